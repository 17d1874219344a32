package processes

import (
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/dispatch"
	"github.com/cajun-go/cajun/link"
)

// This file has runs that end in the middle of a step, because an import holds their actor, or their node crashes.

// whileHeld holds an actor as an import does, runs f, and releases the actor.
func whileHeld(t *testing.T, c *cajuntest.Cluster, kind *cajun.Kind, key string, f func()) {
	t.Helper()
	isDone := func(action statev1.ImportStep_Action) bool {
		step, _ := proto.Marshal(&statev1.ImportStep{Action: action, Run: 1})
		answer, err := dispatch.Ask(t.Context(), c.Client().Runtime(), kind.Name, key, link.TaskImport, step)
		result := new(statev1.ImportResult)
		if err != nil || proto.Unmarshal(answer, result) != nil {
			t.Fatalf("%v: %q, %v", action, answer, err)
		}
		return result.GetOutcome() == statev1.ImportResult_OUTCOME_DONE
	}
	isDone(statev1.ImportStep_ACTION_HOLD)
	if time.Sleep(time.Second); !isDone(statev1.ImportStep_ACTION_HOLD) {
		t.Fatal("the held actor is still busy")
	}
	if f(); !isDone(statev1.ImportStep_ACTION_RELEASE) {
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

// The first attempt has stored nothing, so the process looks like one that has not begun.
func TestCancelAfterHoldInFirstStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			d.undo(p, "refund")
			return n, d.charge(p)
		}, mode)
		method := agent(c.Client(), "a").Research
		reply := later(t.Context(), method, 1)
		d.want(t, time.Second, "charge")
		whileHeld(t, c, agents, "a", func() {
			if err := cajun.Cancel(t.Context(), method); err != nil {
				t.Fatal(err)
			}
		})
		d.want(t, time.Second, "charge, refund")
		reply()
	})
}

func TestUnscheduleLeavesAnInterruptedProcess(t *testing.T) {
	for _, by := range []string{"hold", "crash"} {
		t.Run(by, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				d := new(diary)
				c := cajuntest.Start(t, 1, host(func(p *process, _ *wrappedInt) error {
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
				if d.want(t, 0, "charge"); by == "hold" {
					whileHeld(t, c, orders, "a", unschedule)
				} else {
					crash(c)
					unschedule()
				}
				d.want(t, 3*time.Minute, "charge, deliver")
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
					return p.With(cajun.StepOptions{Timeout: test.timeout}).Step("charge", func(_ context.Context, key string) error {
						time.Sleep(20 * time.Second)
						d.write("charge", key)
						return nil
					})
				}, mode)
				time.Sleep(time.Second)
				whileHeld(t, c, orders, pid.Key(), func() { cancelOrder(t, pid) })
				d.want(t, 5*time.Second, "")
				d.want(t, 15*time.Second, test.want)
			})
		})
	}
}
