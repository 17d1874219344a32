package processes

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// This file checks that a workflow with a long log is not replayed while its actor is in memory.

// longFlow is a workflow with many finished steps. It counts the passes through its code.
type longFlow struct {
	diary
	passes, ended atomic.Int64
}

// start starts it with n steps, after which it calls rest.
func (f *longFlow) start(t *testing.T, n int, rest func(*process) error, opts ...cajun.Option) (*harness.World, cajun.Pid) {
	t.Helper()
	c, pid := startOne(t, func(p *process) error {
		f.passes.Add(1)
		defer f.ended.Add(1)
		for i := range n {
			got, err := cajun.Step(p, fmt.Sprint("step ", i), func(context.Context, string) (int, error) { return i, nil })
			if err != nil || got != i {
				return errors.Join(err, errors.New("another result"))
			}
		}
		return rest(p)
	}, cajun.WithProcessReplay(false), cajun.Options(opts...))
	time.Sleep(time.Second)
	return c, pid
}

// rounds calls wait three times, and has a step after each.
func (f *longFlow) rounds(wait func(p *process, round int)) func(*process) error {
	return func(p *process) error {
		for i := range 3 {
			wait(p, i)
			if err := f.step(p, fmt.Sprint(i), 0); err != nil {
				return err
			}
		}
		return nil
	}
}

func (f *longFlow) wantPasses(t *testing.T, begun, ended int64) {
	t.Helper()
	if f.passes.Load() != begun || f.ended.Load() != ended {
		t.Errorf("the code has begun %d times and ended %d times, want %d and %d", f.passes.Load(), f.ended.Load(), begun, ended)
	}
}

func awaitSignal(p *process, round int) {
	cajun.Wait(p, fmt.Sprint("wait ", round), day, func(o *order) (bool, bool) { return true, o.number("signals") > float64(round) })
}

func sleepShortly(p *process, round int) { p.Sleep(fmt.Sprint("sleep ", round), 5*time.Second) }

func sendSignals(t *testing.T, pid cajun.Pid, n int) {
	t.Helper()
	for range n {
		if _, err := signal.Call(t.Context(), pid, new(wrappedBool)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Second)
	}
}

func TestLongLogIsNotReplayed(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	for name, wait := range map[string]func(*process, int){
		"Wait":  awaitSignal,
		"Sleep": sleepShortly,
		"First": func(p *process, round int) {
			_, _ = cajun.First(p, fmt.Sprint("first ", round),
				func(p *process) error { awaitSignal(p, round); return nil },
				func(p *process) error { p.Sleep(fmt.Sprint("limit ", round), day); return nil })
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				f := new(longFlow)
				c, pid := f.start(t, 20, f.rounds(wait))
				sleeps(t, c, pid) // so it has no place among the runs
				sendSignals(t, pid, 3)
				f.want(t, time.Second, "0, 1, 2")
				f.wantPasses(t, 1, 1)
			})
		})
	}
}

// TestSearchServesNextRun has a signal that finds the actor without the code. Its turn replays the log to get the condition.
func TestSearchServesNextRun(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		f := new(longFlow)
		c, pid := f.start(t, 20, f.rounds(awaitSignal))
		c.Crash(0)
		time.Sleep(10 * time.Second)
		sendSignals(t, pid, 3)
		f.want(t, time.Second, "0, 1, 2")
		f.wantPasses(t, 2, 2)
	})
}

func TestKeptCodeIsCancelled(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		f := new(longFlow)
		_, pid := f.start(t, 20, func(p *process) error {
			f.undo(p, "undo")
			p.Sleep("sleep", day)
			return f.step(p, "too late", 0)
		})
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Fatal(err)
		}
		f.want(t, time.Second, "undo")
		f.wantPasses(t, 1, 1)
	})
}

func TestKeptCodeEnds(t *testing.T) {
	for name, end := range map[string]func(*testing.T, *harness.World, cajun.Pid) error{
		"deletion": func(t *testing.T, _ *harness.World, pid cajun.Pid) error {
			_, err := remove.Call(t.Context(), pid, new(wrappedBool))
			return err
		},
		"passivation": func(_ *testing.T, c *harness.World, _ cajun.Pid) error {
			c.Advance(time.Hour)
			return nil
		},
		"drain": func(t *testing.T, c *harness.World, _ cajun.Pid) error {
			began := time.Now()
			err := c.Node(0).Close()
			if took := time.Since(began); took > time.Second {
				t.Errorf("the node has needed %v to stop", took)
			}
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				f := new(longFlow)
				c, pid := f.start(t, 20, func(p *process) error { p.Sleep("sleep", day); return nil })
				f.wantPasses(t, 1, 0)
				if err := end(t, c, pid); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Second)
				f.wantPasses(t, 1, 1)
			})
		})
	}
}

// TestResumedCodeStopsAtLostCause asks about an error after the run that has delivered it has ended.
func TestResumedCodeStopsAtLostCause(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		f := new(longFlow)
		c, pid := f.start(t, 20, func(p *process) error {
			err := failWith(p, "open", &fs.PathError{Op: "open", Path: "a", Err: syscall.ENOENT})
			p.Sleep("pause", time.Minute)
			_, isFound := errors.AsType[*fs.PathError](err)
			return setEnd(p, isFound)
		})
		time.Sleep(2 * time.Minute)

		if end := stateOf(t, pid).GetFields()["end"]; end != nil {
			t.Fatalf("the workflow has gone on with the answer %v", end)
		}
		if l := letter(t, c); !strings.Contains(l.Reason, "could not be stored") {
			t.Error(l.Reason)
		}
	})
}
