package engine_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestMessageToBusyActor checks that a message waits for a busy actor, and does not become a dead letter.
func TestMessageToBusyActor(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, owner, "b")
		w.on("busy", func(context.Context, *cajun.Self) error { time.Sleep(10600 * time.Millisecond); return nil })
		over := make(chan struct{})
		go func() {
			defer close(over)
			for range 5 {
				if _, err := b.Add(testContext(t), &probev1.AddRequest{Script: "busy"}); err != nil {
					t.Error(err)
				}
			}
		}()
		<-time.After(10 * time.Millisecond)
		sentBy["handler"](t, w, a, b, &probev1.AddRequest{Amount: 1})
		<-time.After(10 * time.Minute)
		<-over
		r, err := b.Get(testContext(t), &probev1.GetRequest{})
		if l := w.deadLetters(t); len(l) > 0 || err != nil || r.GetSum() != 1 {
			t.Errorf("the message was handled %d times, want 1; dead letters: %+v", r.GetSum(), l)
		}
	})
}

// TestAttemptsOfMessagesToStatelessActors checks that a message to an actor without state becomes a dead letter after
// its last attempt.
func TestAttemptsOfMessagesToStatelessActors(t *testing.T) {
	for _, way := range []string{"outside", "timer", "handler"} {
		t.Run(way, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				a := w.counterOn(0, 0, "a")
				e := w.echoOn(0, owner, "e")
				w.on("slow", func(ctx context.Context, _ *cajun.Self) error { <-ctx.Done(); return ctx.Err() })
				r := &probev1.EchoRequest{Text: "slow"}
				w.on("send", func(ctx context.Context, self *cajun.Self) error {
					return probev1cajun.NewEchoPid(self, key(e)).NoteSure(ctx, r)
				})
				var err error
				switch way {
				case "outside":
					err = e.NoteSure(ctx, r)
				case "timer":
					err = cajun.Schedule(ctx, e.NoteSure, r, cajun.Timer{Name: "t", After: time.Second})
				case "handler":
					_, err = a.Add(ctx, &probev1.AddRequest{Script: "send"})
				}
				if err != nil {
					t.Fatal(err)
				}
				<-time.After(15 * time.Minute) // longer than ten attempts of 30 seconds and the pauses
				letters := 0
				for _, kind := range []string{probev1cajun.CounterKind, probev1cajun.EchoKind} {
					for _, err := range w.Node(0).DeadLetters(testContext(t), kind) {
						if err != nil {
							t.Fatal(err)
						}
						letters++
					}
				}
				if runs := w.runsOf(key(e)); letters != 1 || runs > 12 {
					t.Errorf("%d dead letters after %d runs, want 1 after at most 12 runs", letters, runs)
				}
			})
		})
	}
}

// TestNewOwnerSendsAfterFailedLoad checks messages after a change of the owner. The new owner first has to load the
// actors with stored messages. A failed load may delay new messages, but must not block them.
func TestNewOwnerSendsAfterFailedLoad(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(failingLoads)
		s := newStage()
		var refuse atomic.Bool
		refuse.Store(true)
		s.on("poison", func(context.Context, *cajun.Self) error {
			if refuse.Load() {
				return errRehearsed
			}
			return nil
		})
		s.on("send", func(ctx context.Context, self *cajun.Self) error {
			return quickNote.Send(ctx, cajun.NewPid(self, quickKind, "z"), &probev1.AddRequest{Amount: 1})
		})
		c := harness.Start(t, 2, cajun.WithState(store.wrap(memstate.New())),
			cajun.HostWithState(quickKind, func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
				return &counter{stage: s, self: self, state: st}, nil
			}, cajun.Handle(quickAdd, (*counter).Add), cajun.HandleOneWay(quickNote, (*counter).Note)))
		pid := func(key string) cajun.Pid { return cajun.NewPid(c.Node(0), quickKind, key) }
		if _, err := quickAdd.Call(testContext(t), pid("x"), &probev1.AddRequest{}); err != nil {
			t.Fatal(err)
		}
		owner := c.Owner(pid("x"))
		if err := quickNote.Send(testContext(t), pid("x"), &probev1.AddRequest{Amount: 1, Script: "poison"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Second) // the message waits for its next attempt
		store.ill.Store(true)
		other := 1 - owner
		c.Kill(owner)
		<-time.After(20 * time.Second)
		store.ill.Store(false)
		refuse.Store(false)
		<-time.After(20 * time.Second)
		n := c.Node(other)
		if _, err := quickAdd.Call(testContext(t), cajun.NewPid(n, quickKind, "y"), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(20 * time.Second)
		r, err := quickAdd.Call(testContext(t), cajun.NewPid(n, quickKind, "z"), &probev1.AddRequest{})
		if err != nil || r.GetSum() != 1 {
			t.Errorf("the sum of z is %d after 20 seconds, want 1: %v", r.GetSum(), err)
		}
	})
}

// failingLoads cannot load the actor "x" while ill is true.
type failingLoads struct {
	ill atomic.Bool
}

func (s *failingLoads) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load})
}

func (s *failingLoads) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if s.ill.Load() && a.Key == "x" {
		return state.Snapshot{}, errRehearsed
	}
	return next(ctx, a, f)
}

var (
	quickKind = &cajun.Kind{Name: "probe.v1.Quick", IdleTimeout: 100 * time.Millisecond, Shards: 1}
	quickAdd  = cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](quickKind, "Add", cajun.MethodOptions{})
	quickNote = cajun.NewOneWay[*probev1.AddRequest](quickKind, "Note", cajun.MethodOptions{Delivery: guarantee.ExactlyOnce})
)
