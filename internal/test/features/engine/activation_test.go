package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestPassivation checks that an actor leaves memory after its idle timeout, and not while it is called or runs a
// long turn.
func TestPassivation(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.followCounters()
		ctx := t.Context()
		pid := w.counterOn(0, owner, "a")
		hook := func() string { return w.hooksOf(key(pid)) }
		harness.Pass(5 * time.Second)
		w.forgetHooks()
		if _, err := pid.Get(ctx, &probev1.GetRequest{}); err != nil {
			t.Fatal(err)
		}
		harness.Pass(5 * time.Second)
		if hook() != "+-" {
			t.Fatalf("hooks of an idle actor: %s, want +-", w.noted())
		}
		w.forgetHooks()
		// Repeated calls keep the actor in memory.
		for range 10 {
			if _, err := pid.Get(ctx, &probev1.GetRequest{}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(1500 * time.Millisecond)
		}
		if hook() != "+" {
			t.Fatalf("hooks of an actor in use: %s, want +", w.noted())
		}
		harness.Pass(1500 * time.Millisecond)
		if hook() != "+-" {
			t.Fatalf("hooks of an actor that is idle again: %s, want +-", w.noted())
		}
		// The idle timeout does not count during a turn.
		w.on("long", func(context.Context, *cajun.Self) error { time.Sleep(10 * time.Second); return nil })
		if _, err := pid.Add(ctx, &probev1.AddRequest{Script: "long"}); err != nil {
			t.Fatal(err)
		}
		if hook() != "+-+" {
			t.Fatalf("hooks of an actor with a long turn: %s, want +-+", w.noted())
		}
	})
}

// TestCallsAtIdleTimeout calls actors exactly when their idle timeout ends. An actor whose call arrives first must
// not leave memory right after the turn.
func TestCallsAtIdleTimeout(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		var mu sync.Mutex
		last := map[*cajun.Self]time.Time{} // when an instance's last turn was
		w.on("turn", func(_ context.Context, self *cajun.Self) error {
			mu.Lock()
			defer mu.Unlock()
			last[self] = time.Now()
			return nil
		})
		left := 0
		early := 0
		w.hook = func(_ context.Context, self *cajun.Self) error {
			context.AfterFunc(self.Context(), func() {
				mu.Lock()
				defer mu.Unlock()
				left++
				if time.Since(last[self]) < time.Second {
					early++
				}
			})
			return nil
		}
		var all sync.WaitGroup
		for k := range 50 {
			all.Go(func() {
				pid := probev1cajun.NewCounterPid(w.Node(0), fmt.Sprint(k))
				for range 20 {
					if _, err := pid.Add(t.Context(), &probev1.AddRequest{Script: "turn"}); err != nil {
						t.Error(err)
					}
					time.Sleep(2 * time.Second)
				}
			})
		}
		all.Wait()
		mu.Lock()
		defer mu.Unlock()
		if early > 0 || left == 0 {
			t.Errorf("%d actors left memory, want some; %d of them left right after a turn, want 0", left, early)
		}
	})
}

// TestSelfPassivate calls Self.Passivate while other calls wait in the mailbox, and calls the actor while OnPassivate
// runs. The waiting calls run before OnPassivate, the later one after the next activation.
func TestSelfPassivate(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newStage()
		leaving := make(chan struct{}, 1)
		leave := make(chan struct{})
		c := harness.Start(t, 1, probev1cajun.HostEcho(func(self *cajun.Self) (*fragile, error) {
			s.note("+")
			return &fragile{
				echo:       &echo{stage: s, self: self},
				onActivate: func() error { return nil },
				onPassivate: func() error {
					s.note("-")
					leaving <- struct{}{}
					<-leave
					return errors.New("this error is only logged")
				},
			}, nil
		}))
		pid := probev1cajun.NewEchoPid(c.Node(0), "a")
		entered := make(chan struct{})
		proceed := make(chan struct{})
		s.on("leave", func(_ context.Context, self *cajun.Self) error {
			self.Passivate()
			self.Passivate()
			close(entered)
			<-proceed
			return nil
		})
		s.on("queued", func(context.Context, *cajun.Self) error { s.note("queued"); return nil })
		s.on("late", func(context.Context, *cajun.Self) error { s.note("late"); return nil })
		call := func(text string) <-chan answer[*probev1.EchoReply] {
			return async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: text}) })
		}
		first := call("leave")
		<-entered
		queued := call("queued")
		synctest.Wait()
		close(proceed)
		<-leaving
		late := call("late")
		synctest.Wait()
		if got := s.noted(); got != "+ queued -" {
			t.Errorf("events while OnPassivate runs: %s, want + queued -", got)
		}
		close(leave)
		for _, done := range []<-chan answer[*probev1.EchoReply]{first, queued, late} {
			if r := <-done; r.err != nil {
				t.Error(r.err)
			}
		}
		synctest.Wait()
		if got := s.noted(); got != "+ queued - + late" {
			t.Errorf("events at the end: %s, want + queued - + late", got)
		}
		self := cajun.NewSelf(c.Node(0), "kind", "key")
		self.Passivate()
		if self.Kind() != "kind" || self.Key() != "key" || self.Epoch() != 0 || self.Logger() == nil {
			t.Error("a Self from NewSelf has another kind or key, an epoch, or no logger")
		}
	})
}

// TestPassivationUnderLoad calls an actor that asks for passivation in each turn. No call may get lost or run twice.
func TestPassivationUnderLoad(t *testing.T) {
	t.Parallel()
	w := startProbes(t, 2)
	w.on("leave", func(_ context.Context, self *cajun.Self) error { self.Passivate(); return nil })
	const callers, each = 4, 100
	errs := make(chan error, callers)
	for i := range callers {
		go func() {
			pid := probev1cajun.NewCounterPid(w.Node(i%2), "a")
			for range each {
				if _, err := pid.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "leave"}); err != nil {
					errs <- err
					return
				}
			}
			errs <- nil
		}()
	}
	for range callers {
		if err := receive(t, "a caller", errs); err != nil {
			t.Error(err)
		}
	}
	wantSum(t, probev1cajun.NewCounterPid(w.Node(0), "a"), callers*each, callers*each)
}

// TestOnPassivateWhenDraining checks that OnPassivate ends before the next owner runs the actor.
func TestOnPassivateWhenDraining(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		pid := w.echoOn(0, 1, "a")
		_, err := pid.Echo(t.Context(), &probev1.EchoRequest{})
		w.Must(err)

		var hasLeft atomic.Bool
		begun := make(chan struct{})
		leave := sync.OnceFunc(func() {
			close(begun)
			<-time.After(time.Second)
			hasLeft.Store(true)
		})
		w.leaving = func(leaving string) {
			if leaving == key(pid) {
				leave()
			}
		}
		w.on("next", func(context.Context, *cajun.Self) error {
			if !hasLeft.Load() {
				t.Error("the next owner runs the actor during OnPassivate")
			}
			return nil
		})

		drained := async(func() (struct{}, error) { return struct{}{}, w.Node(1).Drain(testContext(t)) })
		receive(t, "OnPassivate", begun)
		_, err = pid.Echo(t.Context(), &probev1.EchoRequest{Text: "next"})
		w.Must(err)
		w.Must((<-drained).err)
	})
}

// TestInstanceEndsWhenDraining checks that the context of an instance ends before the next owner activates the actor.
func TestInstanceEndsWhenDraining(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		w.followCounters()
		pid := w.counterOn(0, 1, "a")
		g := w.hold("hold")
		running := async(func() (*probev1.AddReply, error) {
			return pid.Add(t.Context(), &probev1.AddRequest{Amount: 1, Script: "hold"})
		})
		<-g.entered
		var queued []<-chan answer[*probev1.AddReply]
		for range 3 {
			queued = append(queued, async(func() (*probev1.AddReply, error) { return pid.Add(t.Context(), &probev1.AddRequest{Amount: 1}) }))
		}
		synctest.Wait()
		w.forgetHooks()
		drained := async(func() (struct{}, error) { return struct{}{}, w.Node(1).Drain(testContext(t)) })
		synctest.Wait()
		time.Sleep(time.Second)
		g.release()
		if r := <-drained; r.err != nil {
			t.Fatal(r.err)
		}
		if r := <-running; r.err != nil {
			t.Errorf("the call that ran when the drain began: %v", r.err)
		}
		for _, q := range queued {
			if r := <-q; r.err != nil {
				t.Errorf("a call that waited when the drain began: %v", r.err)
			}
		}
		wantSum(t, pid, 4, 4)
		if got := w.hooksOf(key(pid)); got != "-+" {
			t.Errorf("the hooks of the moved actor were %s, want -+", got)
		}
	})
}

// TestSuspendedNodeIsSilent checks that a node whose lease may have expired starts no turns and sends no replies.
func TestSuspendedNodeIsSilent(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 3)
		pid := w.counterOn(1, 1, "a") // the caller and the actor are on the node that is paused
		other := w.counterOn(1, 1, "b")
		g := w.hold("hold")
		during := async(func() (*probev1.AddReply, error) {
			return pid.Add(t.Context(), &probev1.AddRequest{Amount: 1, Script: "hold"})
		})
		<-g.entered
		w.Pause(1)
		harness.Pass(5 * time.Second)
		if w.Node(1).Ready() == nil {
			t.Fatal("the node is ready although its lease has expired")
		}
		before := w.runsOf(key(pid))
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := other.Add(short, &probev1.AddRequest{Amount: 1})
		wantOutcome(t, err, guarantee.NotExecuted)
		g.release()
		synctest.Wait()
		select {
		case r := <-during:
			t.Errorf("a suspended node replied: %v, %v", r.value, r.err)
		default:
		}
		if n := w.runsOf(key(pid)) - before + w.runsOf(key(other)); n != 0 {
			t.Errorf("a suspended node ran %d turns", n)
		}
		// Another node takes over the actor in the meantime.
		there := probev1cajun.NewCounterPid(w.Node(0), key(pid))
		if _, err := there.AddSure(testContext(t), &probev1.AddRequest{Amount: 10}); err != nil {
			t.Fatal(err)
		}
		w.Resume(1)
		r := <-during
		wantOutcome(t, r.err, guarantee.MaybeExecuted)
		if got, err := there.Get(testContext(t), &probev1.GetRequest{}); err != nil || got.GetSum() != 10 {
			t.Errorf("got %v, %v, want 10, without the change of the old owner", got, err)
		}
	})
}
