package messages

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func (w workers) setOpen(ctx context.Context, isOpen bool) error {
	w.Change(func(c *queues.Code) {
		c.Handler = func(_ context.Context, a *queues.Worker) error { a.State.IsOpen = isOpen; return nil }
	})
	_, err := w.worker.Run(ctx, job(0))
	return err
}

// awaitingOpen returns a process with some waits for an hour, whose results have a size. It fails if the time of one is over.
func awaitingOpen(waits, size int) func(*cajun.Process[*queues.Worker], *queuesv1.Job) error {
	return func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
		branches := make([]func(*cajun.Process[*queues.Worker]) error, waits)
		for i := range branches {
			branches[i] = func(p *cajun.Process[*queues.Worker]) error {
				if _, ok := cajun.Wait(p, fmt.Sprint("open ", i), time.Hour, func(a *queues.Worker) (string, bool) {
					return strings.Repeat("x", size), a.State.GetIsOpen()
				}); !ok {
					return cajun.Final(errAway)
				}
				return nil
			}
		}
		if waits == 1 {
			return branches[0](p)
		}
		return cajun.All(p, "all", 0, branches...)
	}
}

// storesOtherChange is a hook that stores a change of the state which no wait reads.
func storesOtherChange(ctx context.Context, a *queues.Worker) error {
	a.State.ProtoReflect().SetUnknown([]byte{15 << 3, 1})
	return cajun.Schedule(ctx, a.Pid.Plain, job(0), cajun.Timer{Name: "far", After: day})
}

// The queue is paused, so no process can look at the state itself.
func TestAllWaitsSeeChangeThatIsTakenBack(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for name, load := range map[string]struct{ processes, waits, size int }{
		"processes": {100, 1, 1}, "branches": {1, 150, 1}, "large results": {4, 1, 60_000},
	} {
		for _, way := range []string{"calls", "crash", "late", "late with a hook", "transactions"} {
			t.Run(name+"/"+way, func(t *testing.T) {
				withWorkers(t, func(w workers) {
					w.Change(func(c *queues.Code) { c.Process = awaitingOpen(load.waits, load.size) })
					jobs := span(1, int64(load.processes))
					w.send(w.worker.Wide, jobs...)
					w.Advance(time.Minute)
					w.pause(w.worker.Wide)
					for _, isOpen := range []bool{true, false} {
						if way == "transactions" {
							w.Must(cajun.Atomically(w.TB.Context(), w.client, func(ctx context.Context) error { return w.setOpen(ctx, isOpen) }))
							continue
						}
						w.Must(w.setOpen(w.TB.Context(), isOpen))
						if way != "calls" && isOpen {
							w.crashOwner()
						}
						if way == "late with a hook" && isOpen {
							w.Advance(2 * time.Hour)
							w.Change(func(c *queues.Code) { c.Activate = storesOtherChange })
						} else if way == "late" {
							w.Advance(2 * time.Hour)
						}
					}
					w.resume(w.worker.Wide)
					w.Advance(10 * time.Minute)
					w.wantDoneInAnyOrder(jobs...)
				}, cajun.WithProcessReplay(false))
			})
		}
	}
}

func TestWaitBehindResentProcess(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.Change(func(c *queues.Code) {
			c.Process = func(*cajun.Process[*queues.Worker], *queuesv1.Job) error { return cajun.Final(errAway) }
		})
		w.send(w.worker.Parallel, 1)
		w.Advance(time.Minute)
		w.Change(func(c *queues.Code) { c.Process = awaitingOpen(1, 1) })
		w.send(w.worker.Parallel, 2, 3, 4, 5)
		w.Advance(time.Minute)
		w.Must(w.client.Resend(w.TB.Context(), w.deadLetters()[0]))
		w.Advance(time.Minute)
		w.pause(w.worker.Parallel)
		w.Must(w.setOpen(w.TB.Context(), true))
		w.Must(w.setOpen(w.TB.Context(), false))
		w.resume(w.worker.Parallel)
		w.Advance(time.Minute)
		w.wantDoneInAnyOrder(span(1, 5)...)
	})
}

func TestWaitsSeeEachCallOfATransaction(t *testing.T) {
	for name, c := range map[string]struct {
		processes            int64
		staysOpen, isRefused bool
	}{"few": {3, false, false}, "many": {100, false, true}, "many that miss nothing": {100, true, false}} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.Change(func(c *queues.Code) { c.Process = awaitingOpen(1, 1) })
				jobs := span(1, c.processes)
				w.send(w.worker.Wide, jobs...)
				w.Advance(time.Minute)
				w.Must(cajun.Atomically(w.TB.Context(), w.client, func(ctx context.Context) error {
					if err := w.setOpen(ctx, true); err != nil {
						return err
					}
					w.Change(func(code *queues.Code) {
						code.Handler = func(_ context.Context, a *queues.Worker) error {
							a.State.IsOpen = c.staysOpen
							a.State.Numbers = []int64{0}
							return nil
						}
					})
					if _, err := w.worker.Run(ctx, job(0)); (err != nil) != c.isRefused || (err != nil && !strings.Contains(err.Error(), "two transactions")) {
						w.Errorf("the second call returns %v", err)
					}
					return nil
				}))
				w.Advance(10 * time.Minute)
				if !c.isRefused {
					jobs = span(0, c.processes)
				}
				w.wantDoneInAnyOrder(jobs...)
			}, cajun.WithProcessReplay(false))
		})
	}
}

func TestNoWaitSeesChangeAfterItsTime(t *testing.T) {
	for _, way := range []string{"crash", "slow handler", "slow handler and call"} {
		t.Run(way, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.Change(func(c *queues.Code) {
					c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
						if _, ok := cajun.Wait(p, "open", time.Minute, func(a *queues.Worker) (bool, bool) { return true, a.State.GetIsOpen() }); ok {
							return cajun.Final(errAway)
						}
						return nil
					}
					c.Handler = func(_ context.Context, a *queues.Worker) error {
						time.Sleep(8 * time.Second)
						a.State.IsOpen = true
						return nil
					}
				})
				w.send(w.worker.Wide, span(1, 100)...)
				time.Sleep(55 * time.Second)
				w.pause(w.worker.Wide)
				if way == "crash" {
					time.Sleep(10 * time.Second)
				}
				_, err := w.worker.Run(w.TB.Context(), job(0))
				w.Must(err)
				switch way {
				case "crash":
					w.crashOwner()
				case "slow handler and call":
					w.Must(w.setOpen(w.TB.Context(), true))
				}
				w.resume(w.worker.Wide)
				w.Advance(10 * time.Minute)
				w.wantDoneInAnyOrder(span(1, 100)...)
			}, cajun.WithProcessReplay(false))
		})
	}
}
