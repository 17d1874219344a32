package messages

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func leave(key string) stageHandler {
	return func(ctx context.Context, s *stage) error { return s.Tickets.Delete(ctx, key) }
}

// TestRowsChangedAfterSendAll changes rows in the transaction of a SendAll. Ann and bob have tickets before, and only they get the message.
func TestRowsChangedAfterSendAll(t *testing.T) {
	deleteRange := func(ctx context.Context, s *stage) error { return s.Tickets.From("a").DeleteAll(ctx) }
	for name, change := range map[string]stageHandler{
		"single rows":    steps(leave("ann"), join("bob"), join("cay"), leave("dan")),
		"back and forth": steps(leave("ann"), join("ann"), leave("bob"), join("bob"), leave("bob"), join("cay"), leave("cay"), join("dan"), join("dan")),
		"deleted range":  steps(deleteRange, join("ann"), leave("bob"), join("cay"), leave("dan")),
		"deleted actor":  steps(leave("ann"), join("cay"), func(ctx context.Context, s *stage) error { return s.self.Delete(ctx) }),
	} {
		send := steps(join("bob"), post(note(1)))
		for way, f := range map[string]stageHandler{
			"same call":  call("room", send, change),
			"later call": steps(call("room", send), call("room", change)),
			"undone call": steps(call("room", send), func(ctx context.Context, s *stage) error {
				_ = call("other", call("room", change), has(-1))(ctx, s)
				return nil
			}),
			"next owner": steps(call("room", tell("eve", rest(1000)), send), call("room", change)),
		} {
			withStages(t, name+"/"+way, func(_ *testing.T, w *stages) {
				w.run("room", join("ann"))
				w.run("root", f)
				if way == "next owner" {
					owner := w.Owner(crowdv1cajun.NewStagePid(w.Client(), "room"))
					w.Crash(owner)
					<-time.After(30 * time.Second)
				}
				<-time.After(time.Second)
				for key, digit := range map[string]int64{"ann": 1, "bob": 1, "cay": 0, "dan": 0} {
					w.run(key, has(digit))
				}
			})
		}
	}
}

func TestTooManyRowsChangedAfterSendAll(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		err := startStages(t, 1).try("room", steps(post(), func(ctx context.Context, s *stage) (err error) {
			for i := 0; i < 200 && err == nil; i++ {
				err = join(fmt.Sprintf("%0400d", i))(ctx, s)
			}
			return err
		}))
		if err == nil || !strings.Contains(err.Error(), "before SendAll") {
			t.Errorf("got %v", err)
		}
	})
}

// TestFullReceiver has a receiver whose queue is full. An ordinary message has waited for it for long.
func TestFullReceiver(t *testing.T) {
	all := func(digit int64) stageHandler {
		return func(ctx context.Context, s *stage) error {
			return cajun.SendAll(ctx, crowdv1cajun.StagePid.Work, s.stages.request(note(digit)), cajun.Keys{"ann", "bob"})
		}
	}
	withStages(t, "", func(_ *testing.T, w *stages) {
		resume := w.pauseQueue("ann")
		w.run("room", steps(work("ann", note(1)), work("ann", note(2))))
		<-time.After(30 * time.Second)
		w.run("room", steps(all(3), work("ann", note(4)), all(5), work("ann", note(6))))
		<-time.After(50 * time.Millisecond)
		w.run("bob", has(35))
		resume()
		w.run("ann", has(123456))
	})
}

// TestOperatorEndsSendAll ends one that is in its first page, and one that waits behind it.
func TestOperatorEndsSendAll(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		last := fanKey(twoPages - 1)
		w.sell("a", twoPages)
		g := w.hold(fanKey(0), 1)
		admin := extend.Engine(w.Node(0)).Admin()
		w.run("a", steps(singToAll, singToAll, func(ctx context.Context, s *stage) error {
			return errors.Join(s.sing(ctx, cajun.Keys{last}), crowdv1cajun.NewFanPid(s.self, last).Hear(ctx, s.next()))
		}))
		<-g.reached
		shown, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: crowdv1cajun.StageKind, Key: "a"})
		if err != nil {
			t.Fatal(err)
		}
		discard := func(id uint64, want uint32) {
			r, err := admin.DiscardDeadLetters(t.Context(), &adminv1.DiscardDeadLettersRequest{
				Selection: &adminv1.DeadLetterSelection{Kind: crowdv1cajun.StageKind, Key: "a", Id: id}})
			if err != nil || r.GetDiscarded() != want {
				t.Fatalf("the ID %d has ended %v, want %d: %v", id, r, want, err)
			}
		}
		discard(0, 0)
		for _, m := range shown.GetSent()[:2] {
			discard(m.GetId(), 1)
			discard(m.GetId(), 0)
		}
		close(g.opened)
		<-time.After(time.Second)
		w.want(fanKey(0), 1)
		w.want(last, 3, 4)
	})
}
