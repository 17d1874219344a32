package engine_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// step is a call that a handler makes.
type step struct {
	to      probev1cajun.CounterPid
	request *probev1.AddRequest
}

// chain makes handlers with this script call other counters, one after the other.
func (w *probes) chain(script string, steps ...step) {
	w.on(script, func(ctx context.Context, self *cajun.Self) error {
		for _, s := range steps {
			if _, err := counterFrom(self, key(s.to)).AddOnce(ctx, s.request); err != nil {
				return err
			}
		}
		return nil
	})
}

// TestForbiddenCallsOfHandlers checks that calls that a handler must not make are refused, and do not run. Examples
// are writes of read-only methods and calls after the end of the turn.
func TestForbiddenCallsOfHandlers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		w.on("reader writes", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, "b").AddOnce(ctx, &probev1.AddRequest{})
			wantRefusal(t, err, connect.CodeFailedPrecondition, "NO_SIDE_EFFECTS")
			wantRefusal(t, counterFrom(self, "b").NoteOnce(ctx, &probev1.AddRequest{}), connect.CodeFailedPrecondition, "NO_SIDE_EFFECTS")
			return nil
		})
		if _, err := a.Get(ctx, &probev1.GetRequest{Script: "reader writes"}); err != nil {
			t.Error(err)
		}
		w.on("keyed message", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, "b").NoteOnce(cajun.WithIdempotencyKey(ctx, "k"), &probev1.AddRequest{})
		})
		_, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "keyed message"})
		wantOutcome(t, err, guarantee.Answered, "idempotency key")
		w.on("too many", func(ctx context.Context, self *cajun.Self) error {
			for range cajun.MaxSends {
				if err := counterFrom(self, "b").NoteOnce(ctx, &probev1.AddRequest{}); err != nil {
					return err
				}
			}
			return counterFrom(self, "b").NoteOnce(ctx, &probev1.AddRequest{})
		})
		_, err = a.AddOnce(ctx, &probev1.AddRequest{Script: "too many"})
		wantOutcome(t, err, guarantee.Answered, "64 messages")
		var late context.Context
		w.on("keep", func(ctx context.Context, self *cajun.Self) error { late = ctx; return nil })
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "keep"}); err != nil {
			t.Fatal(err)
		}
		wantOutcome(t, counterFrom(w.Node(0), "b").NoteOnce(late, &probev1.AddRequest{}), guarantee.NotExecuted)
		_, err = counterFrom(w.Node(0), "b").AddOnce(late, &probev1.AddRequest{})
		wantOutcome(t, err, guarantee.NotExecuted)
		<-time.After(10 * time.Second)
		if n := w.runsOf("b"); n != 0 {
			t.Errorf("%d refused calls ran, want 0", n)
		}
	})
}

// TestReadOnlyHandlersMayRead checks that a read-only handler may call read-only methods at any delivery level.
func TestReadOnlyHandlersMayRead(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		w.on("read", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, "b").Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
			return err
		})
		if _, err := a.Get(testContext(t), &probev1.GetRequest{Script: "read"}); err != nil {
			t.Error(err)
		}
	})
}

// TestCallThatOutlivesItsHandler checks a handler that returns while one of its goroutines still calls another actor.
// The call is stored with the handler's turn or not at all. Both actors answer later calls.
func TestCallThatOutlivesItsHandler(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 0, "b")
		done := make(chan error, 10)
		arrived := make(chan struct{}, 10)
		w.on("arrive", func(context.Context, *cajun.Self) error { arrived <- struct{}{}; return nil })
		w.on("leaves", func(ctx context.Context, self *cajun.Self) error {
			go func() {
				_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "arrive"})
				done <- err
			}()
			<-arrived
			return nil
		})
		if _, err := a.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "leaves"}); err != nil {
			t.Error(err)
		}
		receive(t, "the call of the goroutine ends", done)
		w.sumOf(t, a, 1)
		ctx, cancel := context.WithTimeout(testContext(t), time.Second)
		defer cancel()
		if r, err := b.Get(ctx, &probev1.GetRequest{}); err != nil || r.GetSum() > 1 {
			t.Errorf("the called actor has the sum %d, want 0 or 1: %v", r.GetSum(), err)
		}
	})
}

// TestManyCallsOfOneTurn checks that a handler may call the same actors often, also from several goroutines.
func TestManyCallsOfOneTurn(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		w.on("often", func(ctx context.Context, self *cajun.Self) error {
			errs := make(chan error, 60)
			for i := range 60 {
				call := func() {
					_, err := probev1cajun.NewEchoPid(self, fmt.Sprint("e", i%30)).EchoOnce(ctx, &probev1.EchoRequest{})
					errs <- err
				}
				if i%2 == 0 {
					call()
				} else {
					go call()
				}
			}
			for range 60 {
				if err := <-errs; err != nil {
					return err
				}
			}
			return nil
		})
		if _, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "often"}); err != nil {
			t.Fatal(err)
		}
		if n := w.runsOf("e0") + w.runsOf("e1"); n != 4 {
			t.Errorf("two actors ran %d calls, want 4", n)
		}
	})
}

// TestGoroutinesOfHandlers checks that goroutines of a handler may still make calls when the handler returns. It
// looks for deadlocks.
func TestGoroutinesOfHandlers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		x := w.echoOn(0, 1, "x")
		b := w.counterOn(0, owner, "b")
		var stray sync.WaitGroup
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			for range 4 {
				stray.Go(func() { _, _ = counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}) })
			}
			return nil
		})
		if _, err := x.Echo(ctx, &probev1.EchoRequest{Text: "chain"}); err != nil {
			t.Log(err)
		}
		stray.Wait()
	})
}

// TestGoroutinesOfHandlersRace checks the same on all processors, for the race detector. It also lets handlers panic.
func TestGoroutinesOfHandlersRace(t *testing.T) {
	w := startProbes(t, 2)
	ctx := testContext(t)
	var stray sync.WaitGroup
	w.on("chain", func(ctx context.Context, self *cajun.Self) error {
		for i := range 4 {
			stray.Go(func() {
				_, _ = counterFrom(self, fmt.Sprint("b", i)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			})
		}
		return nil
	})
	w.on("panic", func(ctx context.Context, self *cajun.Self) error {
		for i := range 4 {
			stray.Go(func() {
				_, _ = counterFrom(self, fmt.Sprint("b", i)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			})
		}
		panic("the test asked for this panic")
	})
	for i := range 20 {
		for _, text := range []string{"chain", "panic"} {
			ctx, cancel := context.WithTimeout(ctx, 200e6)
			_, _ = probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint(text, i)).Echo(ctx, &probev1.EchoRequest{Text: text})
			cancel()
		}
	}
	stray.Wait()
}
