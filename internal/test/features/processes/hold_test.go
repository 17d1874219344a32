package processes

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// starter starts a process in each home. With isRated, its queue has one run per second.
type starter func(isRated bool, f func(*process) error)

// holdSteps starts a cluster with moves that wait, and returns when the step long begins. They hold new steps from 5 s after that.
func holdSteps(t *testing.T, timeout time.Duration, long func(context.Context, func() error)) (start starter) {
	kind := &cajun.Kind{Name: "moves.v1.Held", Home: "tenant", Shards: 256, Delivery: guarantee.ExactlyOnce}
	plain := cajun.NewOneWay[*wrappedInt](kind, "Plain", cajun.MethodOptions{Queue: &cajun.QueueOptions{AtOnce: 9}})
	rated := cajun.NewOneWay[*wrappedInt](kind, "Rated", cajun.MethodOptions{Queue: &cajun.QueueOptions{AtOnce: 50, Rate: 1, Per: time.Second}})
	reply := cajun.NewMethod[*wrappedInt, *wrappedInt](kind, "Reply", cajun.MethodOptions{Process: true})
	var code sync.Map
	var count int64
	run := func(p *process, n *wrappedInt) error {
		f, _ := code.Load(n.GetValue())
		return f.(func(*process) error)(p)
	}
	answer := replying(func(p *process, _ int64) (int64, error) { return 0, busy(p, "answer", 0) })
	c := harness.Start(t, 1, cajun.WithProcessReplay(false), cajun.HostWithState(kind, newOrder, cajun.HandleProcess(plain, run),
		cajun.HandleProcess(rated, run), cajun.HandleProcessWithReply(reply, answer.run)))
	start = func(isRated bool, f func(*process) error) {
		method := plain
		count++
		if isRated {
			method = rated
		}
		code.Store(count, f)
		for home := range homeCount {
			if err := method.Send(t.Context(), cajun.NewPid(c.Client(), kind, fmt.Sprint("t", home, "/a")), number(count)); err != nil {
				t.Fatal(err)
			}
		}
	}
	start(false, func(p *process) error { return busy(p, "old", 10*time.Second) })
	c.Add()
	time.Sleep(5 * time.Second)
	start(false, func(p *process) error {
		return p.With(cajun.StepOptions{Timeout: timeout}).Step("long", func(ctx context.Context, key string) error {
			long(ctx, func() error {
				_, err := reply.Call(cajun.WithIdempotencyKey(ctx, key), cajun.NewPid(p, kind, p.Key()), number(0))
				return err
			})
			return nil
		})
	})
	return start
}

// busy is a step that takes some time.
func busy(p *process, name string, d time.Duration) error {
	return p.Step(name, func(ctx context.Context, _ string) error { spend(ctx, d); return nil })
}

func spend(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// TestAwaitedStepsAreNotHeld has a step that calls a process of its actor.
func TestAwaitedStepsAreNotHeld(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var ended atomic.Int64
		holdSteps(t, time.Hour, func(ctx context.Context, call func() error) {
			spend(ctx, 7*time.Second)
			if call() == nil {
				ended.Add(1)
			}
		})
		time.Sleep(9 * time.Second)
		if ended.Load() != homeCount {
			t.Errorf("%d steps have ended, want %d", ended.Load(), homeCount)
		}
	})
}

// TestHoldsAreBounded has steps that always overlap. Short ones beside them wait for a bounded time, and most of the time not at all.
func TestHoldsAreBounded(t *testing.T) {
	for timeout, want := range map[time.Duration]time.Duration{time.Hour: time.Minute, 200 * time.Second: 40 * time.Second} {
		t.Run(timeout.String(), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				start := holdSteps(t, timeout, func(context.Context, func() error) {})
				for _, first := range []time.Duration{170 * time.Second, 85 * time.Second} {
					start(false, func(p *process) (err error) {
						for i, takes := 0, first; err == nil; i, takes = i+1, 170*time.Second {
							err = busy(p.With(cajun.StepOptions{Timeout: timeout}), fmt.Sprint(i), takes)
						}
						return err
					})
					time.Sleep(2 * time.Second)
				}
				var log beginLog
				start(false, func(p *process) (err error) {
					for i := 0; err == nil; i++ {
						err = log.step(p, fmt.Sprint(i), 5*time.Second)
					}
					return err
				})
				time.Sleep(20 * time.Minute)
				if gaps := log.gaps(); slices.Max(gaps) > want+6*time.Second || slices.Max(gaps) < want || len(gaps) < 180*homeCount {
					t.Errorf("%d steps have begun, at most %v apart", len(gaps), slices.Max(gaps))
				}
			})
		})
	}
}

func TestHoldKeepsTheRate(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		start := holdSteps(t, time.Hour, func(ctx context.Context, _ func() error) { spend(ctx, 2*time.Minute) })
		var log beginLog
		for range 30 {
			start(true, func(p *process) error { return log.step(p, "call", 0) })
		}
		time.Sleep(90 * time.Second)
		if gaps := log.gaps(); len(gaps) != 29*homeCount || slices.Min(gaps) < time.Second || slices.Max(gaps) < 15*time.Second {
			t.Errorf("the times between the steps are %v", gaps)
		}
	})
}

// beginLog has the begins of steps by the keys of their actors.
type beginLog struct {
	mu    sync.Mutex
	times map[string][]time.Time
}

func (l *beginLog) step(p *process, name string, d time.Duration) error {
	return p.Step(name, func(ctx context.Context, _ string) error {
		l.mu.Lock()
		if l.times == nil {
			l.times = make(map[string][]time.Time)
		}
		l.times[p.Key()] = append(l.times[p.Key()], time.Now())
		l.mu.Unlock()
		spend(ctx, d)
		return nil
	})
}

// gaps returns the times between the steps of each actor.
func (l *beginLog) gaps() (all []time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, times := range l.times {
		for i, at := range times[1:] {
			all = append(all, at.Sub(times[i]))
		}
	}
	return all
}
