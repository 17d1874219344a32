package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state/memstate"
)

// twoPages is a number of fans that one attempt does not reach.
const twoPages = 1100

func TestSendAllReceivers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 3)
		w.sell("a", twoPages)
		w.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(
				s.Seats.Put(ctx, &crowdv1.Ticket{Block: "north", Seat: -7}, &crowdv1.Ticket{Block: "north", Seat: 8}, &crowdv1.Ticket{Block: "s\x00\x01", Seat: 9}),
				s.sing(ctx, s.Tickets), s.sing(ctx, s.Tickets.From(fanKey(1)).Before(fanKey(3))), s.sing(ctx, cajun.Keys{"ann", fanKey(2), "ann"}),
				s.sing(ctx, s.Seats), s.sing(ctx, s.Seats.Of("north")), s.sing(ctx, s.Seats.Of("west")), s.sing(ctx, cajun.Keys{}),
				cajun.SendAll(ctx, crowdv1cajun.FanPid.Glance, s.next(), cajun.Keys{"ann"}))
		})
		w.Advance(0)
		for key, songs := range map[string][]int64{fanKey(0): {1}, fanKey(1): {1, 2}, fanKey(2): {1, 2, 3}, "ann": {3, 8}, "north": {4},
			"s\x00\x01": {4}, "-7": {5}, "8": {5}, "9": nil} {
			w.want(key, songs...)
		}
		for i := 3; i < twoPages; i++ {
			w.want(fanKey(i), 1)
		}
	})
}

func notifyAll(p crowdv1cajun.FanPid, ctx context.Context, s *crowdv1.Song) error {
	return p.Hear(ctx, s)
}

func TestSendAllRefusals(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 1)
		song := new(crowdv1.Song)
		ann := cajun.Keys{"ann"}
		var many cajun.Keys
		for i := range 20_000 {
			many = append(many, fanKey(i))
		}
		w.run("a", func(ctx context.Context, s *stage) error {
			closure := func(p crowdv1cajun.FanPid, ctx context.Context, s *crowdv1.Song) error {
				t.Error("SendAll has run a closure")
				return p.Hear(ctx, s)
			}
			for i, refusal := range []struct {
				err  error
				text string
			}{
				{cajun.SendAll(ctx, closure, song, ann), "runs no function"},
				{cajun.SendAll(ctx, notifyAll, song, ann), "runs no function"},
				{cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, nil, ann), "is nil"},
				{s.sing(t.Context(), ann), "in a handler"},
				{s.sing(ctx, nil), "no receivers"},
				{s.sing(ctx, cajun.Keys{"ann", ""}), "is empty"},
				{s.sing(ctx, many), "in a collection"},
				{s.sing(ctx, s.Tickets.Limit(3)), "Limit"},
				{s.sing(ctx, s.Badges), "a string or an integer"},
				{s.sing(ctx, crowdv1cajun.NewStageCollections(nil).Tickets), "belongs to no actor"},
				{s.sing(cajun.WithIdempotencyKey(ctx, "k"), ann), "idempotency key"},
			} {
				if refusal.err == nil || !strings.Contains(refusal.err.Error(), refusal.text) {
					t.Errorf("refusal %d is %v, want %q", i, refusal.err, refusal.text)
				}
			}
			return nil
		})
		w.Advance(0)
		w.want("ann")
	})
}

// TestSendAllUndo sends from a handler that fails, from a called one whose caller fails, and from a preview.
func TestSendAllUndo(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		refused := errors.New("refused")
		w.sell("a", 3)
		sing := w.request(singToAll)
		if w.try("a", func(ctx context.Context, s *stage) error { return errors.Join(singToAll(ctx, s), refused) }) == nil {
			t.Fatal("the handler has not failed")
		}
		call := func(ctx context.Context, s *stage) error {
			_, err := crowdv1cajun.NewStagePid(s.self, "a").Run(ctx, sing)
			return err
		}
		for i := range 4 { // on both nodes
			_ = w.try(fmt.Sprint("b", i), func(ctx context.Context, s *stage) error { return errors.Join(call(ctx, s), refused) })
		}
		both := w.request(func(ctx context.Context, s *stage) error {
			return errors.Join(singToAll(ctx, s), s.sing(ctx, cajun.Keys{"ann", "bob"}))
		})
		effect, err := cajun.Preview(t.Context(), w.Node(0), "both", func(ctx context.Context) error {
			_, err := crowdv1cajun.NewStagePid(w.Node(0), "a").Run(ctx, both)
			return err
		})
		if text := effect.GetText(); err != nil || !strings.Contains(text, "to the keys in tickets") || !strings.Contains(text, `to the keys "ann", "bob"`) {
			t.Errorf("the preview is %s, %v", text, err)
		}
		w.Advance(time.Minute)
		w.wantAll(3)
		for i := range 4 {
			w.run(fmt.Sprint("b", i), call)
		}
		w.Advance(0)
		w.wantAll(3, 1, 2, 3, 4)
	})
}

// TestSendAllOrder puts ordinary messages and a call before and behind messages to many.
func TestSendAllOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		last := fanKey(twoPages - 1)
		w.sell("a", twoPages)
		w.whenHeard(func(_ context.Context, f *fan, song int64) error {
			if f.self.Key() == fanKey(0) || song == 1 {
				<-time.After(100 * time.Millisecond)
			}
			return nil
		})
		w.run("a", func(ctx context.Context, s *stage) error {
			p := crowdv1cajun.NewFanPid(s.self, last)
			return errors.Join(p.Hear(ctx, s.next()), p.Hear(ctx, s.next()), p.Hear(ctx, s.next()), s.sing(ctx, cajun.Keys{last}), singToAll(ctx, s),
				s.sing(ctx, cajun.Keys{last}), p.Hear(ctx, s.next()))
		})
		w.run("a", func(ctx context.Context, s *stage) error {
			got, err := crowdv1cajun.NewFanPid(s.self, last).Get(ctx, new(emptypb.Empty))
			if err == nil && !slices.Equal(got.GetHeard(), span(1, 7)) {
				t.Errorf("a call behind the messages finds %v", got.GetHeard())
			}
			return err
		})
	})
}

// TestSendAllToDeletedRows deletes all receivers in the handler that sends, and while the message is under way.
func TestSendAllToDeletedRows(t *testing.T) {
	for name, test := range map[string]struct {
		fans   int
		delete stageHandler
	}{
		"few":   {3, func(ctx context.Context, s *stage) error { return s.Tickets.DeleteAll(ctx) }},
		"range": {twoPages, func(ctx context.Context, s *stage) error { return s.Tickets.From("f").DeleteAll(ctx) }},
		"actor": {twoPages, func(ctx context.Context, s *stage) error { return s.self.Delete(ctx) }},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := memstate.New()
				w := startStages(t, 1, cajun.WithState(store))
				w.sell("a", test.fans+1)
				g := w.hold("ann", 1)
				w.run("a", func(ctx context.Context, s *stage) error {
					err := errors.Join(s.Tickets.Delete(ctx, fanKey(test.fans)), s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: "fresh"}),
						s.sing(ctx, cajun.Keys{"ann"}), singToAll(ctx, s))
					if name == "range" {
						return err
					}
					return errors.Join(err, test.delete(ctx, s))
				})
				w.run("a", test.delete)
				w.run("a", singToAll) // to nobody
				<-time.After(time.Second)
				close(g.opened)
				w.Advance(time.Second)
				w.wantAll(test.fans, 2)
				w.want("fresh", 2)
				w.want(fanKey(test.fans))
				if n := store.CollectionRows(); n != 0 {
					t.Errorf("%d deleted rows stay in the store", n)
				}
			})
		})
	}
}

// TestFailingReceiver lets the handler of one fan fail for some seconds.
func TestFailingReceiver(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		w.sell("a", 5)
		var isBroken atomic.Bool
		var ids sync.Map
		isBroken.Store(true)
		w.whenHeard(func(ctx context.Context, f *fan, song int64) error {
			call, _ := cajun.CallFrom(ctx)
			if before, _ := ids.LoadOrStore(call.ID, fmt.Sprint(f.self.Key(), song)); before != fmt.Sprint(f.self.Key(), song) {
				t.Errorf("two calls have the ID %s", call.ID)
			}
			if f.self.Key() == fanKey(4) && song == 1 && isBroken.Load() {
				return errors.New("broken")
			}
			return nil
		})
		for range 3 {
			w.run("a", singToAll)
		}
		<-time.After(time.Second)
		w.wantAll(4, 1, 2, 3)
		w.want(fanKey(4))
		isBroken.Store(false)
		w.Advance(time.Minute)
		w.want(fanKey(4), 1, 2, 3)
		n := 0
		for range ids.Range {
			n++
		}
		if n != 15 {
			t.Errorf("15 messages have %d IDs", n)
		}
	})
}

// TestReceiverThatAlwaysFails sends more messages to a broken fan than it can keep.
func TestReceiverThatAlwaysFails(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const turns, perTurn = 18, 60
		w := startStages(t, 1)
		w.sell("a", 2)
		w.whenHeard(func(_ context.Context, f *fan, _ int64) error {
			if f.self.Key() == fanKey(1) {
				panic("broken")
			}
			return nil
		})
		for range turns {
			w.run("a", func(ctx context.Context, s *stage) (err error) {
				for range perTurn {
					err = errors.Join(err, singToAll(ctx, s))
				}
				return err
			})
		}
		<-time.After(time.Second)
		w.wantAll(1, span(1, turns*perTurn)...)
		if letters := w.deadLetters(crowdv1cajun.FanKind); len(letters) != turns*perTurn-1024 || !strings.Contains(letters[0].Reason, "SendAll") {
			t.Errorf("the broken fan has %d dead letters", len(letters))
		}
	})
}

// TestSendAllDeadLetters has a handler that is given up at once, and a row that is no key of an actor.
func TestSendAllDeadLetters(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		w.sell("a", 3)
		w.whenHeard(func(_ context.Context, f *fan, _ int64) error {
			if f.self.Key() == fanKey(2) {
				return errors.New("broken")
			}
			return nil
		})
		w.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(s.Tickets.Put(ctx, new(crowdv1.Ticket)), cajun.SendAll(ctx, crowdv1cajun.FanPid.Glance, s.next(), s.Tickets))
		})
		w.Advance(0)
		w.wantAll(2, 1)
		if letters := w.deadLetters(crowdv1cajun.StageKind); len(letters) != 1 || !strings.Contains(letters[0].Reason, "is empty") {
			t.Errorf("the stage has the dead letters %v", letters)
		}
		letters := w.deadLetters(crowdv1cajun.FanKind)
		w.whenHeard(nil)
		if len(letters) != 1 {
			t.Fatalf("the fans have the dead letters %v", letters)
		}
		if err := w.Node(0).Resend(t.Context(), letters[0]); err != nil {
			t.Fatal(err)
		}
		w.Advance(0)
		w.wantAll(3, 1)
	})
}

// TestSendAllHandlerThatHangs has a fan whose handler never ends in time. An operator sees one message with its progress meanwhile.
func TestSendAllHandlerThatHangs(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		last := fanKey(twoPages - 1)
		w.sell("a", twoPages)
		g := w.hold(last, 1)
		w.run("a", singToAll)
		<-g.reached
		<-time.After(time.Second)
		shown, err := extend.Engine(w.Node(0)).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: crowdv1cajun.StageKind, Key: "a"})
		if sent := shown.GetSent(); err != nil || len(sent) != 1 || sent[0].GetReceivers() != "the keys in tickets" || sent[0].GetPassed() != 1024 {
			t.Errorf("the operator sees %v, %v", sent, err)
		}
		w.run("a", singToAll)
		<-time.After(9*time.Second + time.Microsecond) // the others wait for one timeout, and for no further attempt of the sender
		w.wantAll(twoPages-1, 1, 2)
		close(g.opened)
		w.Advance(time.Minute)
		w.want(last, 1, 2)
	})
}

// TestSendAllToQueue sends to a method with a rate. The kill makes the receivers store the second song without a first attempt.
func TestSendAllToQueue(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 2)
		w.sell("a", 5)
		learn := func(ctx context.Context, s *stage) error {
			return cajun.SendAll(ctx, crowdv1cajun.FanPid.Learn, s.next(), s.Tickets)
		}
		w.run("a", learn)
		<-time.After(time.Second)
		g := w.hold("ann", 0)
		w.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, new(crowdv1.Song), cajun.Keys{"ann"}), learn(ctx, s))
		})
		<-g.reached
		w.Kill(w.Owner(crowdv1cajun.NewStagePid(w.Client(), "a")))
		close(g.opened)
		w.run("a", learn)
		<-time.After(20 * time.Second)
		w.wantAll(5, 1)
		w.Advance(5 * time.Minute)
		w.wantAll(5, 1, 2, 3)
	})
}
