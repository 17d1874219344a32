package engine_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// TestParticipantWaitsForItsMessage checks an actor that a transaction has changed. Its next call waits for its
// earlier message to the same receiver. The error of the transaction then undoes the changes.
func TestParticipantWaitsForItsMessage(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, owner, "b")
		c := w.counterOn(0, 2, "c")
		w.slowly()
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(c)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow"})
		})
		w.chain("to c", step{c, &probev1.AddRequest{Amount: 10}})
		w.on("twice, then no", func(ctx context.Context, self *cajun.Self) error {
			for _, script := range []string{"", "to c"} {
				if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
					return err
				}
			}
			<-time.After(time.Second)
			return errRehearsed
		})
		if _, err := b.AddOnce(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		_, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "twice, then no"})
		wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
		w.sumOf(t, b, 0)
		w.sumOf(t, c, 1)
	})
}

// TestParticipantWaitsForManyMessages checks a call behind many messages to the same receiver. The receiver has room
// for more messages only after the sender has removed the handled ones. This must work although the sender takes part
// in a transaction.
func TestParticipantWaitsForManyMessages(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 2, "a")
		b := w.counterOn(0, owner, "b")
		c := w.counterOn(0, 1, "c")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for range cajun.MaxSends {
				if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
					return err
				}
			}
			return nil
		})
		w.chain("call b", step{b, &probev1.AddRequest{Amount: 1}})
		w.chain("call c and b", step{c, &probev1.AddRequest{Amount: 1}}, step{b, &probev1.AddRequest{Amount: 1}})
		w.chain("outer", step{a, &probev1.AddRequest{Script: "call b"}})
		other := w.counterOn(0, 1, "other")
		for _, last := range []struct {
			pid    string
			script string
		}{{key(a), "call c and b"}, {key(other), "outer"}} {
			for range 3 {
				if _, err := a.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
					t.Fatal(err)
				}
			}
			began := time.Now()
			if _, err := counterFrom(w.Node(0), last.pid).AddOnce(ctx, &probev1.AddRequest{Script: last.script}); err != nil {
				t.Error(err)
			}
			if took := time.Since(began); took > 10*time.Second {
				t.Errorf("the script %q took %v, want at most 10s", last.script, took)
			}
		}
		w.hasSoon(t, b, 2+6*cajun.MaxSends)
		w.hasSoon(t, c, 1)
	})
}

// TestMessageGrowsOlder checks that a message whose handler is undone because of other transactions is handled in
// the end, although new transactions come all the time.
func TestMessageGrowsOlder(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		c := w.counterOn(0, 2, "c")
		var runs atomic.Int64
		w.on("slow chain", func(ctx context.Context, self *cajun.Self) error {
			runs.Add(1)
			for _, to := range []probev1cajun.CounterPid{b, c} {
				if _, err := counterFrom(self, key(to)).AddOnce(ctx, &probev1.AddRequest{Amount: 1000}); err != nil {
					return err
				}
				<-time.After(30 * time.Millisecond)
			}
			return nil
		})
		ctx, stop := context.WithCancel(testContext(t))
		var clients sync.WaitGroup
		for i := range 6 {
			clients.Go(func() {
				order := []probev1cajun.CounterPid{b, c}
				if i%2 == 0 {
					order = []probev1cajun.CounterPid{c, b}
				}
				for ctx.Err() == nil {
					_ = cajun.Atomically(ctx, w.Node(i%3), func(ctx context.Context) error {
						for _, to := range order {
							if _, err := counterFrom(w.Node(i%3), key(to)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
								return err
							}
							<-time.After(3 * time.Millisecond)
						}
						return nil
					})
				}
			})
		}
		if err := a.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow chain"}); err != nil {
			t.Error(err)
		}
		began := time.Now()
		w.sumOf(t, a, 1)
		t.Logf("the message was handled after %v and %d runs", time.Since(began), runs.Load())
		stop()
		clients.Wait()
	})
}
