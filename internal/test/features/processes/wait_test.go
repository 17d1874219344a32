package processes

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/pprof"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/engine"
)

// waitsForApproval is a process that only waits for Approve.
func waitsForApproval(p *process, _ *wrapperspb.Int64Value) error {
	yes, answered := cajun.Wait(p, "approval", 30*day, approved)
	return setEnd(p, fmt.Sprint(yes, ", ", answered))
}

// TestWaitSeesTransactions changes the state of an actor in the transaction of another one. The process must notice that,
// while it runs, and also after its actor has left memory.
func TestWaitSeesTransactions(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		for _, rests := range []bool{false, true} {
			c, pid := start(t, waitsForApproval)
			if rests {
				sleeps(t, c, pid)
				c.Kill(c.Owner(pid))
			}
			err := cajun.Atomically(t.Context(), c.Client(), func(ctx context.Context) error {
				if _, err := approve.Call(ctx, cajun.NewPid(c.Client(), orders, "18"), wrapperspb.Bool(true)); err != nil {
					return err
				}
				_, err := approve.Call(ctx, pid, wrapperspb.Bool(true))
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
			if got := await(t, pid, "end").GetStringValue(); got != "true, true" {
				t.Errorf("the wait ends with %s", got)
			}
		}
	})
}

// TestWakeUpSurvivesKill kills the owner as soon as it has answered the call for which the process waits. The next owner
// must continue, although nobody calls the actor.
func TestWakeUpSurvivesKill(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		for range thorough.Rounds(3, 30) {
			c, pid := start(t, waitsForApproval)
			sleeps(t, c, pid)
			if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
				t.Fatal(err)
			}
			c.Kill(c.Owner(pid))
			if got := await(t, pid, "end").GetStringValue(); got != "true, true" {
				t.Errorf("the wait ends with %s", got)
			}
		}
	})
}

// TestWaitingProcessesNeedNoMemory starts many processes that wait for a month. They need no goroutines, and their actors
// leave memory. Then half of the actors move. All processes continue at their common deadline. For 100,000 of them:
//
//	CAJUN_TESTS=all CAJUN_ROUNDS=50 go test ./internal/test/features/processes -run NeedNoMemory -v -timeout 1h
func TestWaitingProcessesNeedNoMemory(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	thorough.Slow(t, "it waits for seconds of real time")
	n := thorough.Rounds(500, 2000)
	kind := &cajun.Kind{Name: "shop.v1.Order", Delivery: orders.Delivery, IdleTimeout: 500 * time.Millisecond}
	begin := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Fulfil", cajun.MethodOptions{})
	var runs, ended atomic.Int64
	c := harness.Start(t, 2, cajun.HostWithState(kind, newOrder, cajun.HandleProcess(begin,
		func(p *process, _ *wrapperspb.Int64Value) error {
			runs.Add(1)
			_, answered := cajun.Wait(p, "approval", 30*day, approved)
			if !answered {
				ended.Add(1)
			}
			return nil
		})), cajun.WithProcessReplay(false))
	client := c.Client()
	before := runtime.NumGoroutine()
	began := time.Now()
	var all sync.WaitGroup
	for w := range 50 {
		all.Go(func() {
			for i := w; i < n; i += 50 {
				if err := begin.Send(t.Context(), cajun.NewPid(client, kind, fmt.Sprint(i)), wrapperspb.Int64(1)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	harness.Until(t, time.Minute, "all processes wait", func() bool { return runs.Load() >= int64(n) })
	t.Log("started", n, "processes in", time.Since(began), "goroutines:", runtime.NumGoroutine()-before)
	harness.Until(t, time.Minute, "no goroutines", func() bool { // except for idle workers of the node
		var stacks strings.Builder
		if err := pprof.Lookup("goroutine").WriteTo(&stacks, 1); err != nil {
			t.Fatal(err)
		}
		return !strings.Contains(stacks.String(), "runtime/task/process.(*") && !strings.Contains(stacks.String(), "runtime/task/script.(*")
	})
	t.Log("no goroutines after", time.Since(began))
	harness.Until(t, time.Minute, "no actors", func() bool { return gauge(t, c.Node(0), "cajun_actors{")+gauge(t, c.Node(1), "cajun_actors{") == 0 })
	c.Kill(0) // without a restart, because the moves after it would end runs
	began = time.Now()
	clock := engine.PartsOf(extend.Engine(c.Node(1))).Actors().Clock
	if err := clock.AdvanceTo(t.Context(), clock.Now()+int64(31*day)); err != nil {
		t.Fatal(err)
	}
	for last := int64(0); ended.Load() < int64(n); last = ended.Load() { // the time depends on their number
		harness.Until(t, time.Minute, "more processes end", func() bool { return ended.Load() > last })
	}
	t.Log("all ended in", time.Since(began), "runs:", runs.Load())
	if runs.Load() > int64(2*n+n/10) {
		t.Errorf("%d processes have run %d times", n, runs.Load())
	}
}

// TestWaitBesideSteps has a branch that waits for days, while another one makes steps with failures and pauses between
// them. Neither may hold the other up.
func TestWaitBesideSteps(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			var yes bool
			_ = cajun.All(p, "both", 0, func(p *process) error { yes, _ = cajun.Wait(p, "approval", 30*day, approved); return nil }, func(p *process) error {
				for i := range 3 {
					_ = p.Step(fmt.Sprint("step ", i), func(_ context.Context, key string) error {
						if s.call(fmt.Sprint("step ", i), key) < 3 {
							return errors.New("not yet")
						}
						return nil
					})
					time.Sleep(300 * time.Millisecond) // longer than a run stays in memory while it waits
				}
				return p.Turn("steps", func(_ context.Context, o *order) error { return o.set("steps", 1) })
			})
			return setEnd(p, yes)
		}, cajun.WithProcessReplay(false))
		await(t, pid, "steps")
		c.Advance(29 * day)
		if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the wait has missed the answer")
		}
	})
}

// TestSleep sleeps between steps, and for long.
func TestSleep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			for i := range 5 {
				p.Sleep(fmt.Sprint("pause ", i), time.Millisecond)
			}
			if err := p.Turn("short", func(_ context.Context, o *order) error { return o.set("short", 1) }); err != nil {
				return err
			}
			p.Sleep("night", 8*time.Hour)
			return setEnd(p, 1)
		})
		await(t, pid, "short")
		c.Advance(7 * time.Hour) // also waits for everything that is due
		if stateOf(t, pid).GetFields()["end"] != nil {
			t.Fatal("the process has slept too short")
		}
		c.Advance(2 * time.Hour)
		await(t, pid, "end")
	})
}
