package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has runs that end in the middle of a step, because an import holds their actor, or their node crashes.

// importStep makes a step of an import, and reports whether it is done.
func importStep(t *testing.T, c *harness.World, kind *cajun.Kind, key string, action statev1.ImportStep_Action, rows ...*statev1.ImportedRow) bool {
	t.Helper()
	step, _ := proto.Marshal(&statev1.ImportStep{Action: action, Run: 1, Rows: rows})
	answer, err := dispatch.Ask(t.Context(), extend.Engine(c.Client()), kind.Name, key, link.TaskImport, step)
	result := new(statev1.ImportResult)
	if err != nil || proto.Unmarshal(answer, result) != nil {
		t.Fatalf("%v: %q, %v", action, answer, err)
	}
	return result.GetOutcome() == statev1.ImportResult_OUTCOME_DONE
}

// whileHeld holds an actor as an import does, runs f, and releases the actor.
func whileHeld(t *testing.T, c *harness.World, kind *cajun.Kind, key string, f func()) {
	t.Helper()
	importStep(t, c, kind, key, statev1.ImportStep_ACTION_HOLD)
	time.Sleep(time.Second)
	if !importStep(t, c, kind, key, statev1.ImportStep_ACTION_HOLD) {
		t.Fatal("the held actor is still busy")
	}
	f()
	if !importStep(t, c, kind, key, statev1.ImportStep_ACTION_RELEASE) {
		t.Fatal("the actor is not released")
	}
}

// charge has its effect at once, and then waits a minute for the answer.
func (d *diary) charge(p *process) error {
	return p.Step("charge", func(ctx context.Context, key string) error {
		d.write("charge", key)
		select {
		case <-time.After(time.Minute):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// stubborn is a step that ignores its context.
func (d *diary) stubborn(p *process, takes time.Duration) error {
	return p.Step("charge", func(_ context.Context, key string) error {
		time.Sleep(takes)
		d.write("charge", key)
		return nil
	})
}

// The import restores only the row of the process, so it looks like one that has not begun.
func TestCancelAfterHoldInFirstStep(t *testing.T) {
	for _, restores := range []bool{false, true} {
		t.Run(fmt.Sprint(restores), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				store := memstate.New()
				c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
					d.undo(p, "refund")
					return n, d.charge(p)
				}, mode, cajun.WithState(store))
				method := agent(c.Client(), "a").Research
				reply := later(t.Context(), method, 1)
				d.want(t, time.Second, "charge")
				id := state.Actor{Shard: state.Shard{Kind: agents.Name, Number: placement.ShardOf("a", agents.Shards)}, Key: "a"}
				exported, err := state.Peek(t.Context(), store, id, new(state.Fence))
				if err != nil {
					t.Fatal(err)
				}
				var rows []*statev1.ImportedRow
				for _, row := range exported.Rows {
					if strings.HasPrefix(row.Name, string(journal.Process)) {
						rows = append(rows, &statev1.ImportedRow{Key: []byte(row.Name), Value: row.Value})
					}
				}
				if len(rows) != 1 {
					t.Fatalf("the processes are %v", rows)
				}
				whileHeld(t, c, agents, "a", func() {
					if restores && !importStep(t, c, agents, "a", statev1.ImportStep_ACTION_REPLACE, rows...) {
						t.Fatal("the actor is not replaced")
					}
					if err := cajun.Cancel(t.Context(), method); err != nil {
						t.Fatal(err)
					}
				})
				d.want(t, time.Second, "charge, refund")
				reply()
			})
		})
	}
}

// failsOnce is a store whose commits take 2 ms. It refuses the first one with the step "charge" after isArmed is set.
type failsOnce struct {
	isArmed atomic.Bool
}

func (s *failsOnce) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *failsOnce) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(2 * time.Millisecond)
	if strings.Contains(fmt.Sprint(commits), "charge") && s.isArmed.Swap(false) {
		return &state.ConflictError{Actor: commits[0].Actor}
	}
	return next(ctx, commits)
}

// The new code replaces a step that has had its effect. The process stops until a rollback.
func TestDeploymentAfterHold(t *testing.T) {
	for _, moment := range []string{"running step", "held result", "failed commit"} {
		t.Run(moment, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				answered := make(chan struct{})
				announce := sync.OnceFunc(func() { close(answered) })
				store := new(failsOnce)
				var isDeployed atomic.Bool
				c, pid := startOne(t, func(p *process) error {
					if isDeployed.Load() {
						return d.step(p, "other charge", 0)
					}
					err := d.charge(p)
					announce()
					time.Sleep(5 * time.Millisecond)
					return errors.Join(err, d.step(p, "deliver", 10*time.Second)) // it may begin before the hold, but does not end
				}, cajun.WithProcessReplay(false), cajun.WithState(store.open()))
				d.want(t, time.Second, "charge")
				store.isArmed.Store(moment == "failed commit")
				if moment != "running step" {
					<-answered
				}
				if moment == "failed commit" {
					time.Sleep(6 * time.Millisecond)
				}
				whileHeld(t, c, orders, pid.Key(), func() { isDeployed.Store(true) })
				d.want(t, 2*time.Minute, "charge")
				wantStop(t, c, `stored the Step "charge"`, `comes to the Step "other charge"`)
				if store.isArmed.Load() {
					t.Error("no commit has failed")
				}

				isDeployed.Store(false)
				d.want(t, 3*time.Minute, "charge, deliver")
			})
		})
	}
}

// The step begins while the hold is stored, and the commit of that begin is refused. It makes no attempt, so new code may replace it.
func TestStepBeginsDuringHold(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		goesOn := make(chan struct{})
		store := new(failsOnce)
		var isDeployed atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			<-goesOn
			if isDeployed.Load() {
				return d.step(p, "other charge", 0)
			}
			return d.charge(p)
		}, cajun.WithProcessReplay(false), cajun.WithState(store.open()))
		time.Sleep(100 * time.Millisecond)
		store.isArmed.Store(true)
		time.AfterFunc(time.Millisecond, func() { close(goesOn) })
		whileHeld(t, c, orders, pid.Key(), func() {
			d.want(t, 0, "")
			isDeployed.Store(true)
		})
		d.want(t, 2*time.Minute, "other charge")
		if store.isArmed.Load() {
			t.Error("no commit has failed")
		}
	})
}

func TestCompensationOfBranchAfterHold(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				d.undo(p, "close")
				return d.charge(p)
			})
		}, mode)
		d.want(t, time.Second, "charge")
		whileHeld(t, c, orders, pid.Key(), func() { cancelOrder(t, pid) })
		d.want(t, time.Second, "charge, close")
	})
}

func TestUnscheduleLeavesAnInterruptedProcess(t *testing.T) {
	for _, by := range []string{"hold", "crash"} {
		t.Run(by, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				c := harness.Start(t, 1, host(func(p *process, _ *wrappedInt) error {
					if err := d.charge(p); err != nil {
						return err
					}
					return d.step(p, "deliver", 0)
				}))
				pid := cajun.NewPid(c.Client(), orders, "a")
				unschedule := func() {
					if err := cajun.Unschedule(t.Context(), orderPid{pid}, "t"); err != nil {
						t.Fatal(err)
					}
				}
				tick(t, pid, 1)
				d.want(t, 0, "charge")
				if by == "hold" {
					whileHeld(t, c, orders, "a", unschedule)
				} else {
					c.Crash(0)
					unschedule()
				}
				d.want(t, 3*time.Minute, "charge, deliver")
			})
		})
	}
}

// queuedOrder is the Pid of an order whose process has a queue.
type queuedOrder struct {
	cajun.Pid
	send func(context.Context, cajun.Pid, *wrappedInt) error
}

func (o queuedOrder) Fulfil(ctx context.Context, n *wrappedInt) error { return o.send(ctx, o.Pid, n) }

// The queue closes while the first step runs, so the process is not due after the crash.
func TestUnscheduleLeavesAnInterruptedProcessOfPausedQueue(t *testing.T) {
	for _, test := range []struct {
		name             string
		queue            cajun.QueueOptions
		isHeld, restarts bool
	}{
		{name: "with a rate", queue: cajun.QueueOptions{Rate: 10, Per: time.Second}},
		{name: "with a rate, after a hold", queue: cajun.QueueOptions{Rate: 10, Per: time.Second}, isHeld: true},
		{name: "after a deployment", restarts: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				check := func(err error) {
					t.Helper()
					if err != nil {
						t.Fatal(err)
					}
				}
				d := new(diary)
				kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce}
				method := cajun.NewOneWay[*wrappedInt](kind, "Fulfil", cajun.MethodOptions{Queue: &test.queue})
				c := harness.Start(t, 1, cajun.HostWithState(kind, newOrder, cajun.HandleProcess(method, func(p *process, _ *wrappedInt) error {
					if err := d.charge(p); err != nil {
						return err
					}
					return d.step(p, "deliver", 0)
				})))
				pid := queuedOrder{cajun.NewPid(c.Client(), kind, "a"), method.Send}
				check(cajun.Schedule(t.Context(), pid.Fulfil, number(1), cajun.Timer{Name: "t", After: time.Second}))
				d.want(t, 2*time.Second, "charge")
				check(cajun.QueueOf(pid.Fulfil).Pause(t.Context()))
				if test.isHeld {
					whileHeld(t, c, kind, "a", func() {})
				} else {
					c.Crash(0)
				}
				if test.restarts {
					d.want(t, 20*time.Second, "charge")
					check(c.Node(0).Drain(t.Context()))
					c.Node(0).Close()
					c.Restart(0)
				}
				check(cajun.Unschedule(t.Context(), pid, "t"))
				check(cajun.QueueOf(pid.Fulfil).Resume(t.Context()))
				d.want(t, 10*time.Minute, "charge, deliver")
			})
		})
	}
}

// A step ignores its context. The hold does not wait for it, but the compensation does, up to the timeout of the step.
func TestCompensationAfterHoldWaitsForStep(t *testing.T) {
	for _, test := range []struct {
		timeout time.Duration
		want    string
	}{{time.Minute, "charge, refund"}, {10 * time.Second, "refund, charge"}} {
		t.Run(test.timeout.String(), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := startOne(t, func(p *process) error {
					d.undo(p, "refund")
					return d.stubborn(p.With(cajun.StepOptions{Timeout: test.timeout}), 20*time.Second)
				}, mode)
				time.Sleep(time.Second)
				whileHeld(t, c, orders, pid.Key(), func() { cancelOrder(t, pid) })
				d.want(t, 5*time.Second, "")
				d.want(t, 15*time.Second, test.want)
			})
		})
	}
}

// The next owner would know nothing of the step.
func TestMoveAfterHoldWaitsForStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var diaries [16]diary
		c := harness.Start(t, 1, host(func(p *process, n *wrappedInt) error {
			diaries[n.GetValue()].undo(p, "refund")
			return diaries[n.GetValue()].stubborn(p.With(cajun.StepOptions{Timeout: time.Hour}), 20*time.Minute)
		}))
		var pids []cajun.Pid
		for i := range diaries {
			pid := cajun.NewPid(c.Client(), orders, fmt.Sprint(i))
			begin(t, pid, int64(i))
			time.Sleep(time.Second)
			whileHeld(t, c, orders, pid.Key(), func() { cancelOrder(t, pid) })
			pids = append(pids, pid)
		}
		c.Add()
		time.Sleep(30 * time.Minute)
		for i := range diaries {
			diaries[i].want(t, 0, "charge, refund")
		}
		if !slices.ContainsFunc(pids, func(pid cajun.Pid) bool { return c.Owner(pid) == 1 }) {
			t.Error("no actor has moved")
		}
	})
}

// A panic in another branch ends the run, and the next one would follow soon.
func TestFailedRunWaitsForStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		_, pid := startOne(t, func(p *process) error {
			d.undo(p, "refund")
			return cajun.All(p, "all", 0, func(p *process) error { return d.stubborn(p, time.Minute) }, func(p *process) error {
				p.Sleep("moment", 10*time.Second)
				if s.call("code", "") == 1 {
					panic("a fault")
				}
				return nil
			})
		}, mode)
		time.Sleep(20 * time.Second)
		cancelOrder(t, pid)
		d.want(t, 45*time.Second, "charge, refund") // a second attempt of the step would still run
	})
}
