package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has cancellations in actors with several processes or dead letters.

func resendAgents(t *testing.T, c *harness.World) (count int) {
	t.Helper()
	for l, err := range c.Client().DeadLetters(t.Context(), agents.Name) {
		count++
		if err == nil {
			err = c.Client().Resend(t.Context(), l)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return count
}

// TestDeleteBesideOtherCompensations cancels three processes, some of which delete the actor in their last compensation. These turns
// also start a process of another actor, which shows that they are stored.
func TestDeleteBesideOtherCompensations(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for _, deleters := range []int64{1, 2, 3} {
		for _, dies := range []bool{false, true} {
			t.Run(fmt.Sprint(deleters, " ", dies), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					s := newServices()
					c := startAgents(t, func(p *process, _ int64) (int64, error) {
						return cajun.Turn(p, "read", func(_ context.Context, o *order) (int64, error) { return int64(o.number("used")), nil })
					}, func(p *process, n int64) (int64, error) {
						p.Compensate(func(p *process) error {
							p.Sleep("undo", time.Duration(n)*time.Second)
							return p.Turn("close", func(ctx context.Context, o *order) error {
								if err := fulfil.Send(ctx, cajun.NewPid(o.self, orders, "log"), number(n)); err != nil || n >= deleters {
									return err
								}
								return o.self.Delete(ctx)
							})
						})
						if dies && n == 2 {
							p.Compensate(declinedOnce(s, d))
						}
						return n, errors.Join(p.Turn("use", func(_ context.Context, o *order) error { return o.set("used", 1) }), stopped(p))
					}, mode, host(func(p *process, n *wrappedInt) error { return s.note(p, fmt.Sprint(n.GetValue())) }))
					pid := agent(c.Client(), "a")
					for n := range int64(3) {
						later(t.Context(), pid.Shared, n)
					}
					d.want(t, time.Second, "")
					if err := cajun.Cancel(t.Context(), pid.Shared); err != nil {
						t.Fatal(err)
					}
					d.want(t, 10*time.Second, "")
					crashOwner(c, pid)
					resendAgents(t, c)
					s.want(t, 2*time.Minute, map[string]int{"0": 1, "1": 1, "2": 1})
					if used := later(t.Context(), pid.Plan, 0)(); used != "0" {
						t.Errorf("the actor is not deleted: %s", used)
					}
				})
			})
		}
	}
}

// TestCancelReachesArchive has more dead letters in the archive than one write changes. A later one is not cancelled.
func TestCancelReachesArchive(t *testing.T) {
	for _, way := range []string{"program", "handler"} {
		t.Run(way, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				const n = journal.ResidentDeadProcesses + journal.MaxChanges
				s := newServices()
				isMended := new(atomic.Bool)
				c, pid := startOne(t, func(p *process) error {
					return p.Step("charge", func(context.Context, string) error {
						s.call(fmt.Sprint("charged ", isMended.Load()), "")
						if isMended.Load() {
							return nil
						}
						return cajun.Final(errBusy)
					})
				})
				for range n - 1 {
					begin(t, pid, 1)
				}
				s.want(t, 10*time.Second, map[string]int{"charged false": n})
				cancellations()[way].cancel(t, c, pid)
				c.Crash(0)
				begin(t, pid, 1)
				s.want(t, 10*time.Second, map[string]int{"charged false": n + 1})
				isMended.Store(true)
				resendAll(t, c)
				s.want(t, 10*time.Second, map[string]int{"charged true": 1})
				r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
				wantNoProcess(t, c, pid)
				if err != nil || r.GetDeadLetterCount() != 0 {
					t.Errorf("the actor counts %d dead letters: %v", r.GetDeadLetterCount(), err)
				}
			})
		})
	}
}

// TestStartWaitsWhileCancelReadsArchive makes these reads slow, as many dead letters do. See docs/known-issues.md.
func TestStartWaitsWhileCancelReadsArchive(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const n = journal.ResidentDeadProcesses + journal.MaxChanges // it takes several reads
		var isSlow atomic.Bool
		store := statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
			if isSlow.Load() && call.Method == statetest.Rows {
				time.Sleep(3 * time.Second)
			}
			return nil
		}})
		s := newServices()
		_, pid := startOne(t, func(p *process) error {
			return p.Step("charge", func(context.Context, string) error {
				s.call("charged", "")
				return cajun.Final(errBusy)
			})
		}, cajun.WithState(store))
		for range n - 1 {
			begin(t, pid, 1)
		}
		s.want(t, 10*time.Second, map[string]int{"charged": n})

		isSlow.Store(true)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		begin(t, pid, 1)
		s.want(t, 2*time.Second, map[string]int{"charged": n})
		isSlow.Store(false)
		s.want(t, 10*time.Second, map[string]int{"charged": n + 1})
	})
}

func TestCancelOfDeadLetterWithKey(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		isMended := new(atomic.Bool)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			if !isMended.Load() {
				panic("a fault")
			}
			return n, d.book(p, fmt.Sprint(n), 0)
		}, mode)
		pid := agent(c.Client(), "a")
		for n := range int64(2) {
			later(cajun.WithIdempotencyKey(t.Context(), fmt.Sprint(n)), pid.Research, n)()
		}
		if err := cajun.Cancel(cajun.WithIdempotencyKey(t.Context(), "0"), pid.Research); err != nil {
			t.Fatal(err)
		}
		isMended.Store(true)
		resendAgents(t, c)
		d.want(t, time.Minute, "undo 0, 1")
	})
}

// TestFailedCompensationOfChild checks that the compensation is not lost, although the parent goes on.
func TestFailedCompensationOfChild(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c := startAgents(t, func(p *process, n int64) (int64, error) {
			first, err := cajun.First(p, "work", func(p *process) error { _, err := ask(p, n); return err },
				func(p *process) error { p.Sleep("limit", time.Second); return nil })
			return int64(first), err
		}, func(p *process, n int64) (int64, error) {
			p.Compensate(declinedOnce(s, d))
			return n, d.step(p, "never", 20*time.Second)
		}, mode)
		if first, letters := later(t.Context(), agent(c.Client(), "parent").Plan, 0)(), resendAgents(t, c); first != "1" || letters != 1 {
			t.Errorf("the reply is %s, with %d dead letters", first, letters)
		}
		d.want(t, time.Minute, "charge")
	})
}

// TestDeleteThatReturnsNilDeletes has a compensation whose retry does not call Delete again, after another one has left the deletion to it.
func TestDeleteThatReturnsNilDeletes(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, func(p *process, _ int64) (int64, error) {
			return cajun.Turn(p, "read", func(_ context.Context, o *order) (int64, error) { return int64(o.number("closed")), nil })
		}, func(p *process, n int64) (int64, error) {
			p.Compensate(func(p *process) error {
				return p.Turn("close", func(ctx context.Context, o *order) error {
					if o.number("closed") == 1 {
						return nil
					}
					return errors.Join(o.set("closed", 1), o.self.Delete(ctx))
				})
			})
			return n, stopped(p)
		}, mode)
		pid := agent(c.Client(), "a")
		for n := range int64(2) {
			later(t.Context(), pid.Shared, n)
		}
		d.want(t, time.Second, "")
		if err := cajun.Cancel(t.Context(), pid.Shared); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "")
		if closed := later(t.Context(), pid.Plan, 0)(); closed != "0" {
			t.Errorf("the actor is not deleted: %s", closed)
		}
	})
}
