package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestOneAtATime starts processes by a call, by messages of a handler and by a timer. Those of one method run one after the
// other, in the order of their starts.
func TestOneAtATime(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var mu sync.Mutex
		var order []int64
		running := 0
		c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
			return p.Step("work", func(context.Context, string) error {
				mu.Lock()
				running++
				if running > 1 {
					t.Error("two processes run at the same time")
				}
				order = append(order, r.GetValue())
				mu.Unlock()
				time.Sleep(2 * time.Millisecond)
				mu.Lock()
				running--
				mu.Unlock()
				return nil
			})
		}, cajun.WithProcessReplay(false))
		for i := range int64(10) {
			begin(t, pid, i)
		}
		err := cajun.Schedule(t.Context(), func(ctx context.Context, r *wrapperspb.Int64Value) error { return fulfil.Send(ctx, pid, r) },
			wrapperspb.Int64(99), cajun.Timer{Name: "nightly", After: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		c.Advance(2 * time.Hour)
		mu.Lock()
		defer mu.Unlock()
		if want := []int64{4200, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 99}; !slices.Equal(order, want) {
			t.Errorf("the order is %v", order)
		}
	})
}

// TestTimerHasOneWaitingStart lets a timer tick while its process works for hours.
func TestTimerHasOneWaitingStart(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var mu sync.Mutex
		var started []time.Time
		c := harness.Start(t, 1, host(func(p *process, r *wrapperspb.Int64Value) error {
			mu.Lock()
			if n := len(started); n == 0 || !started[n-1].Equal(p.Started()) {
				started = append(started, p.Started())
			}
			mu.Unlock()
			p.Sleep("long work", 10*time.Hour)
			return nil
		}))
		pid := cajun.NewPid(c.Client(), orders, "17")
		err := cajun.Schedule(t.Context(), func(ctx context.Context, r *wrapperspb.Int64Value) error { return fulfil.Send(ctx, pid, r) },
			wrapperspb.Int64(1), cajun.Timer{Name: "hourly", After: time.Hour, Every: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		c.Advance(32 * time.Hour) // the starts are at 1, 2 and 12 or 11 hours
		mu.Lock()
		defer mu.Unlock()
		if len(started) != 4 || started[1].Sub(started[0]) != time.Hour || started[2].Sub(started[1]) < 9*time.Hour {
			t.Errorf("the processes have started at %v", started)
		}
	})
}

// TestRetries checks that a process is retried for 24 hours since its last finished step.
func TestRetries(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		broken := func(name string, until func() bool) func(context.Context, string) error {
			return func(_ context.Context, key string) error {
				s.call(name, key)
				if until() {
					return nil
				}
				return errors.New("away")
			}
		}
		var mu sync.Mutex
		works := false
		c, _ := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			if err := p.Step("first", broken("first", func() bool { mu.Lock(); defer mu.Unlock(); return works })); err != nil {
				return err
			}
			return p.Step("second", broken("second", func() bool { return false }))
		})
		letters := func() (n int) {
			for l, err := range c.Client().DeadLetters(t.Context(), orders.Name) {
				n++
				if err != nil || l.Method != "Fulfil" {
					t.Error(l, err)
				}
			}
			return n
		}
		c.Advance(23 * time.Hour)
		mu.Lock()
		works = true
		mu.Unlock()
		c.Advance(23 * time.Hour)
		if n := letters(); n != 0 || s.count("second") < 10 {
			t.Fatalf("%d dead letters, calls %v", n, s.calls)
		}
		c.Advance(2 * time.Hour)
		if letters() != 1 {
			t.Fatalf("no dead letter after 25 hours without progress: %v", s.calls)
		}
		if len(s.effects) != 2 {
			t.Errorf("the steps got more than one key each: %v", s.effects)
		}
	})
}

// TestDeadProcess sends dead letters again, and discards them.
func TestDeadProcess(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			step := func(name string, fails bool) error {
				return p.Step(name, func(_ context.Context, key string) error {
					if s.call(name, key) == 1 && fails {
						return cajun.Final(errors.New("declined"))
					}
					return nil
				})
			}
			if err := step("voucher", true); err == nil { // the process has decided about this error
				return errors.New("the declined voucher was accepted")
			}
			if err := errors.Join(step("before", false), step("charge", true)); err != nil {
				return fmt.Errorf("no payment: %w", err)
			}
			return setEnd(p, 1)
		})
		l := letter(t, c)
		if l.Attempts != 1 || l.Method != "Fulfil" {
			t.Errorf("the dead letter is %+v", l)
		}
		if err := c.Client().Resend(t.Context(), l); err != nil {
			t.Fatal(err)
		}
		await(t, pid, "end")
		if s.count("voucher") != 1 || s.count("before") != 1 || s.count("charge") != 2 || len(s.effects) != 3 {
			t.Errorf("calls %v, effects %v", s.calls, s.effects)
		}
		s.mu.Lock()
		clear(s.calls)
		s.mu.Unlock()
		begin(t, pid, 2)
		if err := c.Client().Discard(t.Context(), letter(t, c)); err != nil {
			t.Fatal(err)
		}
		c.Advance(2 * day)
		if s.count("charge") != 1 {
			t.Errorf("a discarded process has continued: %v", s.calls)
		}
	})
}

// TestDelete deletes an actor while one of its processes works, and another one waits.
func TestDelete(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		other := cajun.NewOneWay[*wrapperspb.Int64Value](orders, "Other", cajun.MethodOptions{})
		works := make(chan bool)
		deleted := make(chan bool)
		var late sync.Map
		c := harness.Start(t, 2, cajun.HostWithState(orders, newOrder, cajun.HandleProcess(fulfil, waitsForApproval),
			cajun.Handle(status, (*order).Status), cajun.Handle(remove, (*order).Remove),
			cajun.HandleProcess(other, func(p *process, _ *wrapperspb.Int64Value) error {
				_ = p.Step("work", func(context.Context, string) error { close(works); <-deleted; return nil })
				late.Store("step", true)
				return setEnd(p, 1)
			})), cajun.WithProcessReplay(false))
		pid := cajun.NewPid(c.Client(), orders, "17")
		begin(t, pid, 1)
		if err := other.Send(t.Context(), pid, wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		<-works
		if _, err := remove.Call(t.Context(), pid, new(wrapperspb.BoolValue)); err != nil {
			t.Fatal(err)
		}
		close(deleted)
		harness.Until(t, time.Minute, "the processes end", func() bool {
			return gauge(t, c.Node(0), "cajun_processes{")+gauge(t, c.Node(1), "cajun_processes{") == 0
		})
		c.Advance(31 * day)
		if _, found := late.Load("step"); found || len(stateOf(t, pid).GetFields()) > 0 {
			t.Errorf("a process of the deleted actor has continued, and its state is %v", stateOf(t, pid))
		}
	})
}

// TestFormerOwnerCannotStore pauses the owner during a step. The next owner runs the step again with the same key. The
// result of the former owner must not replace the new one.
func TestFormerOwnerCannotStore(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		type run struct {
			key    string
			answer chan string
		}
		runs := make(chan run, 10)
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			got, err := cajun.Step(p, "charge", func(_ context.Context, key string) (string, error) {
				r := run{key, make(chan string, 1)}
				runs <- r
				return <-r.answer, nil
			})
			if err != nil {
				return err
			}
			return setEnd(p, got)
		})
		first := <-runs
		old := c.Owner(pid)
		c.Pause(old)
		second := <-runs
		first.answer <- "former owner"
		c.Resume(old)
		harness.Until(t, time.Minute, "the former owner gives up", func() bool { return c.Node(old).Err() != nil })
		second.answer <- "owner"
		if got := await(t, pid, "end").GetStringValue(); got != "owner" || first.key != second.key || len(first.key) != 32 {
			t.Errorf("the result is of the %s, and the keys are %q and %q", got, first.key, second.key)
		}
	})
}

// TestDrain drains the node of a process that works. Running steps end, and no step runs again after its result is stored.
func TestDrain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			for i := range 50 {
				if err := p.Step(fmt.Sprint("step ", i), func(ctx context.Context, key string) error {
					s.call(key, key)
					time.Sleep(5 * time.Millisecond)
					return ctx.Err()
				}); err != nil {
					return err
				}
			}
			return setEnd(p, 1)
		}, cajun.WithProcessReplay(false))
		for n := range 2 {
			harness.Until(t, time.Minute, "some steps", func() bool { s.mu.Lock(); defer s.mu.Unlock(); return len(s.calls) > 10*(n+1) })
			if err := c.Node(c.Owner(pid)).Drain(t.Context()); err != nil {
				t.Fatal(err)
			}
			stateOf(t, pid)
		}
		await(t, pid, "end")
		for key, n := range s.calls {
			if n != 1 {
				t.Errorf("the step %s ran %d times", key, n)
			}
		}
		if len(s.calls) != 50 {
			t.Errorf("%d steps", len(s.calls))
		}
	})
}

// TestNewVersions changes the code while a process waits. New steps behind the wait run, and stored ones do not. A node without the method
// leaves the process alone.
func TestNewVersions(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		step := func(p *process, name string) {
			_ = p.Step(name, func(_ context.Context, key string) error { s.call(name, key); return nil })
		}
		c := harness.Start(t, 0)
		old := c.Add(host(func(p *process, _ *wrapperspb.Int64Value) error {
			step(p, "charge")
			cajun.Wait(p, "approval", 30*day, approved)
			return setEnd(p, "old")
		}))
		pid := cajun.NewPid(c.Client(), orders, "17")
		begin(t, pid, 1)
		sleeps(t, c, pid)
		without := c.Add(cajun.HostWithState(orders, newOrder, cajun.Handle(approve, (*order).Approve), cajun.Handle(status, (*order).Status)))
		c.Kill(old)
		if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		if stateOf(t, pid).GetFields()["end"] != nil {
			t.Fatal("the process has ended on a node without it")
		}
		c.Add(host(func(p *process, _ *wrapperspb.Int64Value) error {
			step(p, "charge")
			cajun.Wait(p, "approval", 30*day, approved)
			step(p, "voucher")
			return setEnd(p, "new")
		}))
		c.Kill(without)
		if got := await(t, pid, "end").GetStringValue(); got != "new" || s.count("charge") != 1 || s.count("voucher") != 1 {
			t.Errorf("the end is %s, and the steps are %v", got, s.calls)
		}
	})
}

// TestChangedType reads the result of a step as another type. The process must not take this for an answer.
func TestChangedType(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var mu sync.Mutex
		runs := 0
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			mu.Lock()
			runs++
			first := runs == 1
			mu.Unlock()
			if first {
				_, err := cajun.Step(p, "x", func(context.Context, string) (string, error) { return "text", nil })
				return err
			}
			_, err := cajun.Step(p, "x", func(context.Context, string) (int, error) { return 1, nil })
			return setEnd(p, fmt.Sprint("wrong: ", err))
		})
		wantStop(t, c, `"x"`, "cannot read it as int")
		if s := stateOf(t, pid); len(s.GetFields()) > 0 {
			t.Errorf("the state is %v", s)
		}
	})
}

// TestEndlessConversation lets the last turn of a process start the next one.
func TestEndlessConversation(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		_, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
			return p.Turn("next", func(ctx context.Context, o *order) error {
				if r.GetValue() == 4205 {
					return o.set("end", r.GetValue())
				}
				return fulfil.Send(ctx, cajun.NewPid(o.self, orders, p.Key()), wrapperspb.Int64(r.GetValue()+1))
			})
		})
		if got := await(t, pid, "end").GetNumberValue(); got != 4205 {
			t.Error(got)
		}
	})
}
