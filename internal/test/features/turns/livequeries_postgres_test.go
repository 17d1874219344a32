package turns

import (
	"context"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state/pgstate"
)

// startLiveRoomsOnPostgres starts a cluster in real time whose states are in PostgreSQL.
func startLiveRoomsOnPostgres(t *testing.T) *liveRooms {
	store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	return startLiveRooms(t, cajun.WithState(store))
}

// TestWatchedLogsOnPostgres follows a log over rows and one over an index, while several writers append and the owner is killed.
func TestWatchedLogsOnPostgres(t *testing.T) {
	const writers, posts = 4, 30
	w := startLiveRoomsOnPostgres(t)
	ctx := pgtest.Deadline(t)
	var all sync.WaitGroup
	readAll := func() {
		for name, log := range map[string]func(context.Context, *livev1.After) (*livev1.Page, error){
			"rows": w.room("log").Messages, "index": w.room("log").Indexed,
		} {
			all.Go(func() {
				head := int64(0)
				for page, err := range cajun.Watch(ctx, log, new(livev1.After)) {
					for _, m := range page.GetTexts() {
						head++
						if m.GetNumber() != head {
							t.Errorf("%s: message %d has come in place of %d", name, m.GetNumber(), head)
							return
						}
					}
					if ctx.Err() != nil {
						t.Errorf("%s: the reader is at message %d: %v", name, head, err)
					}
					if head == writers*posts {
						return
					}
				}
			})
		}
	}
	readAll()
	req := w.with(postMessage)
	for writer := range writers {
		all.Go(func() {
			for i := range posts {
				w.run("log", req)
				if writer == 0 && i == posts/2 {
					readAll()
					w.Kill(w.Owner(w.room("log")))
				}
			}
		})
	}
	all.Wait()
}

// TestWatchedValueOnPostgres watches two rooms that each transaction changes together. Each result is whole, newer, and already in the database.
func TestWatchedValueOnPostgres(t *testing.T) {
	const changes = 60
	w := startLiveRoomsOnPostgres(t)
	ctx := pgtest.Deadline(t)
	raise := w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		r.state.Number++
		return r.other("b").Write(ctx, &liveText{Number: r.state.GetNumber()})
	})
	number := w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		return &liveText{Number: r.state.GetNumber()}, nil
	})
	both := w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		b, err := r.other("b").Get(ctx, number)
		if err == nil && b.GetNumber() != r.state.GetNumber() {
			b.Text = "half of a transaction"
		}
		return b, err
	})
	var writer sync.WaitGroup
	defer writer.Wait()
	last := int64(-1)
	for reply, err := range cajun.Watch(ctx, w.room("a").Get, both) {
		if err != nil || reply.GetText() != "" || reply.GetNumber() <= last {
			t.Fatalf("after %d, the result is %v, %v", last, reply, err)
		}
		if last < 0 {
			writer.Go(func() {
				for range changes {
					w.run("a", raise)
				}
			})
		} else if n, err := livev1cajun.RoomsByNumber(w.client).After(reply.GetNumber() - 1).Count(ctx); n != 2 || err != nil {
			t.Fatalf("the database has %d rooms with the result %v: %v", n, reply, err)
		}
		if last = reply.GetNumber(); last == changes {
			break
		}
	}
}
