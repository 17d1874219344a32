package fanout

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
	"github.com/cajun-go/cajun/state/memstate"
)

// twoPages is a number of fans that one attempt does not reach.
const twoPages = 1100

func TestReceivers(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 3)
		c.sell("a", twoPages)
		c.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(
				s.Seats.Put(ctx, &crowdv1.Ticket{Block: "north", Seat: -7}, &crowdv1.Ticket{Block: "north", Seat: 8}, &crowdv1.Ticket{Block: "s\x00\x01", Seat: 9}),
				s.sing(ctx, s.Tickets), s.sing(ctx, s.Tickets.From(fanKey(1)).Before(fanKey(3))), s.sing(ctx, cajun.Keys{"ann", fanKey(2), "ann"}),
				s.sing(ctx, s.Seats), s.sing(ctx, s.Seats.Of("north")), s.sing(ctx, s.Seats.Of("west")), s.sing(ctx, cajun.Keys{}),
				cajun.SendAll(ctx, crowdv1cajun.FanPid.Glance, s.next(), cajun.Keys{"ann"}))
		})
		c.Advance(0)
		for key, songs := range map[string][]int64{fanKey(0): {1}, fanKey(1): {1, 2}, fanKey(2): {1, 2, 3}, "ann": {3, 8}, "north": {4},
			"s\x00\x01": {4}, "-7": {5}, "8": {5}, "9": nil} {
			c.want(key, songs...)
		}
		for i := 3; i < twoPages; i++ {
			c.want(fanKey(i), 1)
		}
	})
}

func notifyAll(p crowdv1cajun.FanPid, ctx context.Context, s *crowdv1.Song) error {
	return p.Hear(ctx, s)
}

func TestRefusals(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 1)
		song := new(crowdv1.Song)
		ann := cajun.Keys{"ann"}
		var many cajun.Keys
		for i := range 20_000 {
			many = append(many, fanKey(i))
		}
		c.run("a", func(ctx context.Context, s *stage) error {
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
		c.Advance(0)
		c.want("ann")
	})
}

// TestUndo sends from a handler that fails, from a called one whose caller fails, and from a preview.
func TestUndo(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		refused := errors.New("refused")
		c.sell("a", 3)
		sing := c.request(singToAll)
		if c.try("a", func(ctx context.Context, s *stage) error { return errors.Join(singToAll(ctx, s), refused) }) == nil {
			t.Fatal("the handler has not failed")
		}
		call := func(ctx context.Context, s *stage) error {
			_, err := crowdv1cajun.NewStagePid(s.self, "a").Run(ctx, sing)
			return err
		}
		for i := range 4 { // on both nodes
			_ = c.try(fmt.Sprint("b", i), func(ctx context.Context, s *stage) error { return errors.Join(call(ctx, s), refused) })
		}
		both := c.request(func(ctx context.Context, s *stage) error {
			return errors.Join(singToAll(ctx, s), s.sing(ctx, cajun.Keys{"ann", "bob"}))
		})
		effect, err := cajun.Preview(t.Context(), c.Node(0), "both", func(ctx context.Context) error {
			_, err := crowdv1cajun.NewStagePid(c.Node(0), "a").Run(ctx, both)
			return err
		})
		if text := effect.GetText(); err != nil || !strings.Contains(text, "to the keys in tickets") || !strings.Contains(text, `to the keys "ann", "bob"`) {
			t.Errorf("the preview is %s, %v", text, err)
		}
		c.Advance(time.Minute)
		c.wantAll(3)
		for i := range 4 {
			c.run(fmt.Sprint("b", i), call)
		}
		c.Advance(0)
		c.wantAll(3, 1, 2, 3, 4)
	})
}

// TestOrder puts ordinary messages and a call before and behind messages to many.
func TestOrder(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		last := fanKey(twoPages - 1)
		c.sell("a", twoPages)
		c.whenHeard(func(_ context.Context, f *fan, song int64) error {
			if f.self.Key() == fanKey(0) || song == 1 {
				pass(100 * time.Millisecond)
			}
			return nil
		})
		c.run("a", func(ctx context.Context, s *stage) error {
			p := crowdv1cajun.NewFanPid(s.self, last)
			return errors.Join(p.Hear(ctx, s.next()), p.Hear(ctx, s.next()), p.Hear(ctx, s.next()), s.sing(ctx, cajun.Keys{last}), singToAll(ctx, s),
				s.sing(ctx, cajun.Keys{last}), p.Hear(ctx, s.next()))
		})
		c.run("a", func(ctx context.Context, s *stage) error {
			got, err := crowdv1cajun.NewFanPid(s.self, last).Get(ctx, new(emptypb.Empty))
			if err == nil && !slices.Equal(got.GetHeard(), upTo(7)) {
				t.Errorf("a call behind the messages finds %v", got.GetHeard())
			}
			return err
		})
	})
}

// TestDeletedRows deletes all receivers in the handler that sends, and while the message is under way.
func TestDeletedRows(t *testing.T) {
	for name, test := range map[string]struct {
		fans   int
		delete function
	}{
		"few":   {3, func(ctx context.Context, s *stage) error { return s.Tickets.DeleteAll(ctx) }},
		"range": {twoPages, func(ctx context.Context, s *stage) error { return s.Tickets.From("f").DeleteAll(ctx) }},
		"actor": {twoPages, func(ctx context.Context, s *stage) error { return s.self.Delete(ctx) }},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				store := memstate.New()
				c := start(t, 1, cajun.WithState(store))
				c.sell("a", test.fans+1)
				g := c.hold("ann", 1)
				c.run("a", func(ctx context.Context, s *stage) error {
					err := errors.Join(s.Tickets.Delete(ctx, fanKey(test.fans)), s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: "fresh"}),
						s.sing(ctx, cajun.Keys{"ann"}), singToAll(ctx, s))
					if name == "range" {
						return err
					}
					return errors.Join(err, test.delete(ctx, s))
				})
				c.run("a", test.delete)
				c.run("a", singToAll) // to nobody
				pass(time.Second)
				close(g.opened)
				c.Advance(time.Second)
				c.wantAll(test.fans, 2)
				c.want("fresh", 2)
				c.want(fanKey(test.fans))
				if n := store.CollectionRows(); n != 0 {
					t.Errorf("%d deleted rows stay in the store", n)
				}
			})
		})
	}
}

// TestFailingReceiver lets the handler of one fan fail for some seconds.
func TestFailingReceiver(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		c.sell("a", 5)
		var isBroken atomic.Bool
		var ids sync.Map
		isBroken.Store(true)
		c.whenHeard(func(ctx context.Context, f *fan, song int64) error {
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
			c.run("a", singToAll)
		}
		pass(time.Second)
		c.wantAll(4, 1, 2, 3)
		c.want(fanKey(4))
		isBroken.Store(false)
		c.Advance(time.Minute)
		c.want(fanKey(4), 1, 2, 3)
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
	inBubble(t, func(t *testing.T) {
		const turns, perTurn = 18, 60
		c := start(t, 1)
		c.sell("a", 2)
		c.whenHeard(func(_ context.Context, f *fan, _ int64) error {
			if f.self.Key() == fanKey(1) {
				panic("broken")
			}
			return nil
		})
		for range turns {
			c.run("a", func(ctx context.Context, s *stage) (err error) {
				for range perTurn {
					err = errors.Join(err, singToAll(ctx, s))
				}
				return err
			})
		}
		pass(time.Second)
		c.wantAll(1, upTo(turns*perTurn)...)
		if letters := c.deadLetters(crowdv1cajun.FanKind); len(letters) != turns*perTurn-1024 || !strings.Contains(letters[0].Reason, "SendAll") {
			t.Errorf("the broken fan has %d dead letters", len(letters))
		}
	})
}

// TestDeadLetters has a handler that is given up at once, and a row that is no key of an actor.
func TestDeadLetters(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		c.sell("a", 3)
		c.whenHeard(func(_ context.Context, f *fan, _ int64) error {
			if f.self.Key() == fanKey(2) {
				return errors.New("broken")
			}
			return nil
		})
		c.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(s.Tickets.Put(ctx, new(crowdv1.Ticket)), cajun.SendAll(ctx, crowdv1cajun.FanPid.Glance, s.next(), s.Tickets))
		})
		c.Advance(0)
		c.wantAll(2, 1)
		if letters := c.deadLetters(crowdv1cajun.StageKind); len(letters) != 1 || !strings.Contains(letters[0].Reason, "is empty") {
			t.Errorf("the stage has the dead letters %v", letters)
		}
		letters := c.deadLetters(crowdv1cajun.FanKind)
		c.whenHeard(nil)
		if len(letters) != 1 {
			t.Fatalf("the fans have the dead letters %v", letters)
		}
		if err := c.Node(0).Resend(t.Context(), letters[0]); err != nil {
			t.Fatal(err)
		}
		c.Advance(0)
		c.wantAll(3, 1)
	})
}

// TestHandlerThatHangs has a fan whose handler never ends in time. An operator sees one message with its progress meanwhile.
func TestHandlerThatHangs(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		last := fanKey(twoPages - 1)
		c.sell("a", twoPages)
		g := c.hold(last, 1)
		c.run("a", singToAll)
		<-g.reached
		pass(time.Second)
		shown, err := extend.Engine(c.Node(0)).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: crowdv1cajun.StageKind, Key: "a"})
		if sent := shown.GetSent(); err != nil || len(sent) != 1 || sent[0].GetReceivers() != "the keys in tickets" || sent[0].GetPassed() != 1024 {
			t.Errorf("the operator sees %v, %v", sent, err)
		}
		c.run("a", singToAll)
		pass(9*time.Second + time.Microsecond) // the others wait for one timeout, and for no further attempt of the sender
		c.wantAll(twoPages-1, 1, 2)
		close(g.opened)
		c.Advance(time.Minute)
		c.want(last, 1, 2)
	})
}

// TestQueue sends to a method with a rate. The kill makes the receivers store the second song without a first attempt.
func TestQueue(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		c.sell("a", 5)
		learn := func(ctx context.Context, s *stage) error {
			return cajun.SendAll(ctx, crowdv1cajun.FanPid.Learn, s.next(), s.Tickets)
		}
		c.run("a", learn)
		pass(time.Second)
		g := c.hold("ann", 0)
		c.run("a", func(ctx context.Context, s *stage) error {
			return errors.Join(cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, new(crowdv1.Song), cajun.Keys{"ann"}), learn(ctx, s))
		})
		<-g.reached
		c.Kill(c.Owner(crowdv1cajun.NewStagePid(c.Client(), "a")))
		close(g.opened)
		c.run("a", learn)
		pass(20 * time.Second)
		c.wantAll(5, 1)
		c.Advance(5 * time.Minute)
		c.wantAll(5, 1, 2, 3)
	})
}
