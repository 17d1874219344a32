package nodes

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	roomv1 "github.com/cajun-go/cajun/internal/test/support/gen/room/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/room/v1/roomv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestChat checks that the history has exactly the last messages, and that a watcher gets each message once.
func TestChat(t *testing.T) {
	const users, posts, keep = 6, 150, 700
	harness.FakeTime(t, func(t *testing.T) {
		ctx := neutral.Context(t)
		store := memstate.New()
		c := startApplication(t, slowed(t, store), hostChat())
		room := roomv1cajun.NewRoomPid(c.Client(), "go")
		for user := range users {
			harness.Must(room.Join(ctx, &roomv1.JoinRequest{User: fmt.Sprint(user), Keep: keep}))
		}
		var watching sync.WaitGroup
		watching.Go(func() { watchRoom(t, room, users*posts) })
		texts := make([]string, users*posts+1) // by number
		whileNodesDie(t, c, func() int { return c.Owner(room) }, users, posts, func(user, i int) {
			m := harness.Must(room.Post(ctx, &roomv1.PostRequest{User: fmt.Sprint(user), Text: fmt.Sprint(user, " says ", i)}))
			if i%10 == 0 {
				m = harness.Must(room.Edit(ctx, &roomv1.EditRequest{User: m.Author, Number: m.Number, Text: m.Text + ", edited"}))
			}
			texts[m.Number] = m.Text
		})
		watching.Wait()

		harness.Must(room.MarkRead(ctx, &roomv1.MarkReadRequest{User: "0", Number: users*posts - 7}))
		next := int64(users * posts)
		for page := harness.Must(room.History(ctx, &roomv1.HistoryRequest{User: "0"})); len(page.Messages) > 0; {
			for _, m := range page.Messages {
				if m.Number != next || m.Text != texts[next] || page.Unread != 7 {
					t.Fatalf("the history has %v and %d unread messages, want %d: %q and 7", m, page.Unread, next, texts[next])
				}
				next--
			}
			page = harness.Must(room.History(ctx, &roomv1.HistoryRequest{User: "0", Before: next + 1}))
		}
		if next != users*posts-keep || store.CollectionRows() != keep+users {
			t.Errorf("the history ends before %d, and the store has %d rows", next, store.CollectionRows())
		}

		harness.Must(room.Close(ctx, &emptypb.Empty{}))
		c.Kill(c.Owner(room)) // The next owner has to remove the rows.
		time.Sleep(time.Minute)
		if store.CollectionRows() != 0 {
			t.Errorf("the store has %d rows of a closed room", store.CollectionRows())
		}
		if _, err := room.History(ctx, &roomv1.HistoryRequest{User: "0"}); connect.CodeOf(err) != connect.CodePermissionDenied {
			t.Errorf("a member of the closed room gets %v", err)
		}
	})
}

// watchRoom reads all messages up to a number. It often ends its stream, and opens another one behind its last message.
func watchRoom(t *testing.T, room roomv1cajun.RoomPid, end int64) {
	random := seed.For(t)
	for last := int64(0); last < end && !t.Failed(); {
		messages, err := room.Watch(neutral.Context(t), &roomv1.WatchRequest{User: "0", After: last})
		if err != nil {
			if connect.CodeOf(err) != connect.CodeUnavailable {
				t.Errorf("the watcher is refused: %v", err)
			}
			time.Sleep(time.Millisecond)
			continue
		}
		for m, err := range messages {
			if err != nil { // The node was killed.
				break
			}
			last++
			if m.Number != last {
				t.Errorf("the watcher gets the message %d after %d", m.Number, last-1)
			}
			if last == end || random.IntN(20) == 0 {
				break
			}
		}
	}
}
