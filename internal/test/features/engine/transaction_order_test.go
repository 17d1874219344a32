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

// TestOppositeCalls checks that two actors that call each other at the same time do not block each other forever.
func TestOppositeCalls(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, owner, "b")
		for name, pid := range map[string]string{"toA": key(a), "toB": key(b)} {
			w.on(name, func(ctx context.Context, self *cajun.Self) error {
				<-time.After(time.Second)
				_, err := counterFrom(self, pid).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
				return err
			})
		}
		var both sync.WaitGroup
		both.Go(func() { _, _ = a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "toB"}) })
		both.Go(func() { _, _ = b.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "toA"}) })
		both.Wait()
		for _, pid := range []interface {
			Add(context.Context, *probev1.AddRequest) (*probev1.AddReply, error)
		}{a, b} {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
			defer cancel()
			if _, err := pid.Add(ctx, &probev1.AddRequest{}); err != nil {
				t.Errorf("%v does not answer: %v", pid, err)
			}
		}
	})
}

// TestRepeatedOppositeCalls checks the same for handlers that call each other several times.
func TestRepeatedOppositeCalls(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, owner, "b")
		for i, pid := range []string{key(a), key(b)} {
			w.on(fmt.Sprint("to ", pid), func(ctx context.Context, self *cajun.Self) error {
				select {
				case <-time.After(time.Duration(1+5*i) * time.Second):
				case <-ctx.Done():
					return ctx.Err()
				}
				for range 3 {
					_, _ = counterFrom(self, pid).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
				}
				return nil
			})
		}
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		var both sync.WaitGroup
		both.Go(func() { _, _ = a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "to " + key(b)}) })
		both.Go(func() { _, _ = b.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "to " + key(a)}) })
		both.Wait()
		for _, pid := range []probev1cajun.CounterPid{a, b} {
			if _, err := pid.AddOnce(testContext(t), &probev1.AddRequest{}); err != nil {
				t.Errorf("%v does not answer: %v", pid, err)
			}
		}
	})
}

// TestDeadlockWithTwoMessages checks a deadlock with messages. A handler of a waits for its earlier message to b. The
// handler of this message waits for an earlier message from b to a, which waits for the first handler.
func TestDeadlockWithTwoMessages(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 1+owner, "b")
		c := w.counterOn(0, 0, "c")
		ctx := testContext(t)
		w.on("to a", func(ctx context.Context, self *cajun.Self) error {
			<-time.After(50 * time.Millisecond)
			return counterFrom(self, key(a)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		w.on("to b", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "back"})
		})
		w.chain("back", step{a, &probev1.AddRequest{Amount: 10}})
		want := int64(1)
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "pause"}); err != nil {
				return err
			}
			_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 100})
			want = 101
			if cajun.OutcomeOf(err) == guarantee.Answered && connect.CodeOf(err) == connect.CodeAborted {
				want = 1 // b has ended the deadlock with an error
			}
			return err
		})
		w.on("pause", func(context.Context, *cajun.Self) error { <-time.After(200 * time.Millisecond); return nil })
		busy := async(func() (*probev1.AddReply, error) { return b.AddOnce(ctx, &probev1.AddRequest{Script: "to a"}) })
		<-time.After(10 * time.Millisecond)
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "to b"}); err != nil {
			t.Fatal(err)
		}
		_, _ = a.AddOnce(ctx, &probev1.AddRequest{Script: "chain"})
		receive(t, "the call of b returns", busy)
		<-time.After(2 * time.Minute)
		w.sumOf(t, a, 11)
		w.sumOf(t, b, want)
		w.sumOf(t, c, 1)
	})
}

// TestOppositeMessagesWithCalls checks two actors that have sent a message to each other. The handler of each message
// calls the other actor.
func TestOppositeMessagesWithCalls(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		pids := []probev1cajun.CounterPid{w.counterOn(0, 1, "a"), w.counterOn(0, 1+owner, "b")}
		var sent sync.WaitGroup
		for i, other := range []int{1, 0} {
			w.on(fmt.Sprint("send", i), func(ctx context.Context, self *cajun.Self) error {
				<-time.After(50 * time.Millisecond) // until both handlers run
				return counterFrom(self, key(pids[other])).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: fmt.Sprint("back", other)})
			})
			w.chain(fmt.Sprint("back", i), step{pids[other], &probev1.AddRequest{Amount: 10}})
			sent.Go(func() {
				if _, err := pids[i].AddOnce(ctx, &probev1.AddRequest{Script: fmt.Sprint("send", i)}); err != nil {
					t.Error(err)
				}
			})
		}
		sent.Wait()
		<-time.After(time.Minute)
		for _, pid := range pids {
			w.sumOf(t, pid, 11)
		}
	})
}

// TestWaitingIsNoFailedAttempt checks a message whose handler has to wait for an earlier message of its actor. The
// waiting time must not count as failed attempts, so the message does not become a dead letter.
func TestWaitingIsNoFailedAttempt(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, owner, "b")
		c := w.counterOn(0, 2, "c")
		gate := w.hold("wait")
		busy := async(func() (*probev1.AddReply, error) {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
			defer cancel()
			return c.AddOnce(ctx, &probev1.AddRequest{Script: "wait"})
		})
		receive(t, "the handler of c runs", gate.entered)
		w.on("to c", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(c)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		w.on("to b", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(b)).NoteSure(ctx, &probev1.AddRequest{Amount: 1, Script: "call c"})
		})
		w.chain("call c", step{c, &probev1.AddRequest{Amount: 10}})
		for _, s := range []struct {
			pid    probev1cajun.CounterPid
			script string
		}{{b, "to c"}, {a, "to b"}} {
			if _, err := s.pid.AddOnce(ctx, &probev1.AddRequest{Script: s.script}); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(2 * time.Minute)
		if l := w.deadLetters(t); len(l) > 0 {
			t.Errorf("the message became a dead letter: %+v", l)
		}
		gate.release()
		receive(t, "the call of c returns", busy)
		w.sumOf(t, c, 11)
		w.sumOf(t, b, 1)
	})
}
