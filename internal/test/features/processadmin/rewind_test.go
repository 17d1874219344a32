package processadmin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// plan returns the request that rewinds the process of order 17, and the names of the steps that may repeat.
func (w *world) plan(step string) (_ *adminv1.RewindProcessRequest, repeated string, _ error) {
	number := w.latest("17").GetNumber()
	plan, err := w.versions().PlanRewind(w.t.Context(), &adminv1.PlanRewindRequest{Kind: orders.Name, Key: "17", Number: number, Step: step})
	var names []string
	for _, s := range plan.GetSteps() {
		names = append(names, s.GetName())
	}
	return &adminv1.RewindProcessRequest{Kind: orders.Name, Key: "17", Number: number, Step: step, Plan: plan.GetPlan()}, strings.Join(names, " "), err
}

func (w *world) rewind(step string) (repeated string) {
	w.t.Helper()
	request, repeated, err := w.plan(step)
	w.must(err)
	reply, err := w.versions().RewindProcess(w.t.Context(), request)
	if err != nil || !reply.GetFound() {
		w.t.Fatalf("the rewind returns %v, %v", reply, err)
	}
	return repeated
}

func (w *world) wantRefusal(step string, parts ...string) {
	w.t.Helper()
	request, _, err := w.plan(step)
	wantError(w.t, err, parts...)
	_, err = w.versions().RewindProcess(w.t.Context(), request)
	wantError(w.t, err, parts...)
}

func (w *world) resendAll() {
	w.t.Helper()
	request := &adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: orders.Name}}
	_, err := extend.Engine(w.Node(w.node)).Admin().ResendDeadLetters(w.t.Context(), request)
	w.must(err)
	time.Sleep(time.Second)
}

// declines runs a step that fails with a final error after a moment, until the service is mended.
func (w *world) declines(p *process, name string, isMended *atomic.Bool) error {
	return p.Step(name, func(_ context.Context, key string) error {
		time.Sleep(100 * time.Millisecond)
		w.call(p, name, key)
		if isMended.Load() {
			return nil
		}
		return cajun.Final(errors.New("declined"))
	})
}

func TestRewindLetsAStoppedProcessGoOn(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		program := func(step string) cajun.Option {
			return host(1, func(p *process) error {
				err := errors.Join(w.steps(p, "reserve", step, "mail"), turn(p, "note"), returns(p, "large", strings.Repeat("x ", 1<<17)))
				p.Sleep("rest", time.Hour)
				return err
			})
		}
		w.deploy(program("charge"))
		w.start("17")
		w.wantCalls("reserve charge mail")
		w.deploy(program("bill"))
		w.Advance(time.Hour)
		w.wantProcess("17", "v1 STOPPED")

		w.wantRefusal("bill", `no step "bill"`)
		request, _, err := w.plan("mail")
		w.must(err)
		if got := w.rewind("charge"); got != "charge mail note large rest" {
			t.Errorf("the steps that may repeat are %q", got)
		}
		w.wantCalls("bill mail")
		w.wantTurns("17", "note;note;")
		w.wantProcess("17", "v1 WAITING")

		_, err = w.versions().RewindProcess(t.Context(), request)
		wantError(t, err, "has gone on")
		w.Advance(time.Hour)
		w.wantProcess("17", "v1 ENDED")
		w.wantCalls("")
	})
}

// The other branch keeps the result of the step that it had begun, and the running step is cancelled.
func TestRewindIntoABranchOfARun(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var hangs atomic.Bool
		hangs.Store(true)
		w.deploy(host(1, func(p *process) error {
			err := cajun.All(p, "both", 0, func(p *process) error { return turn(p, "note") }, func(p *process) error { return w.steps(p, "charge") })
			return errors.Join(err, p.Step("ship", func(ctx context.Context, key string) error {
				w.call(p, "ship", key)
				if hangs.Swap(false) {
					<-ctx.Done()
				}
				return nil
			}))
		}))
		w.start("17")
		w.wantCalls("charge ship")

		w.rewind("charge")
		w.wantCalls("charge ship")
		w.wantTurns("17", "note;")
		w.wantProcess("17", "v1 ENDED")
	})
}

func TestRewindOfMoreStepsThanAWriteHas(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var runs atomic.Int64
		w.deploy(cajun.WithProcessReplay(false), host(1, func(p *process) (err error) {
			for i := range 150 {
				err = errors.Join(err, p.Step(fmt.Sprint(i), func(context.Context, string) error { runs.Add(1); return nil }))
			}
			p.Sleep("rest", day)
			return err
		}))
		w.start("17")
		w.rewind("10")
		w.wantProcess("17", "v1 WAITING")
		if runs.Load() != 290 {
			t.Errorf("%d steps have run", runs.Load())
		}
	})
}

func TestRewindRefusesWhatIsNotExact(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.deploy(host(1, func(p *process) error {
			p.Compensate(func(p *process) error {
				err := w.steps(p, "apologize")
				p.Sleep("calm down", day)
				return err
			})
			_, err := cajun.First(p, "race", func(p *process) error {
				p.Compensate(func(p *process) error { return w.steps(p, "refund") })
				err := w.steps(p, "charge")
				p.Sleep("slow", day)
				return err
			}, func(p *process) error { p.Sleep("fast", time.Minute); return nil })
			return errors.Join(err, w.steps(p, "mail"), child(p, "quote", "slow"))
		}))
		w.start("17")
		w.Advance(time.Minute)
		w.wantCalls("charge refund mail")
		w.wantRefusal("slow", `compensation "refund"`)

		w.must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_COMPENSATE))
		w.wantCalls("apologize")
		w.wantRefusal("mail", "is cancelled")
		w.rewind("apologize")
		w.wantCalls("apologize")
		w.Advance(day)
		w.wantProcess("17", "v1 CANCELLED")
	})
}

func TestResendRewindsToTheError(t *testing.T) {
	for name, queue := range map[string]*cajun.QueueOptions{"resend": nil, "retry": nil, "queue": {StrictOrder: true}} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				var isMended atomic.Bool
				w.deploy(hostWith(cajun.MethodOptions{Version: 1, Queue: queue}, func(p *process) error {
					err := errors.Join(w.steps(p, "reserve"), w.declines(p, "charge", &isMended))
					if err != nil {
						return errors.Join(err, turn(p, "failed"), w.steps(p, "alert"))
					}
					return w.steps(p, "ship")
				}))
				again := func() {
					switch name {
					case "resend":
						w.resendAll()
					case "retry":
						w.must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_RETRY))
					default:
						_, err := cajun.QueueOf(orderPid{w.pid("17")}.Fulfil).Retry(t.Context())
						w.must(err)
					}
				}
				w.start("17")
				w.wantCalls("reserve charge alert")
				again()
				w.wantCalls("charge")
				w.wantProcess("17", "v1 DEAD")

				isMended.Store(true)
				again()
				w.wantCalls("charge ship")
				w.wantTurns("17", "failed;")
				w.wantProcess("17", "v1 ENDED")
			})
		})
	}
}

// The code goes on behind the error in any case. Its turn and its child must not run twice.
func TestResendKeepsTurnsAndChildren(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var isMended atomic.Bool
		w.deploy(host(1, func(p *process) error {
			return errors.Join(w.declines(p, "charge", &isMended), turn(p, "note"), child(p, "quote", "slow"), turn(p, "last"))
		}))
		w.start("17")
		w.Advance(day)
		w.wantProcess("17", "v1 DEAD")

		isMended.Store(true)
		w.resendAll()
		w.wantCalls("charge charge")
		w.wantTurns("17", "note;last;")
		w.wantProcess("17", "v1 ENDED")
	})
}

// The error has cancelled more branches than a write has rows.
func TestResendReopensCancelledBranches(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var isMended atomic.Bool
		w.deploy(cajun.WithProcessReplay(false), host(1, func(p *process) error {
			branches := []func(*process) error{
				func(p *process) error { return w.declines(p, "charge", &isMended) },
				func(p *process) error { return turn(p, "note") },
			}
			for i := range 80 {
				branches = append(branches, func(p *process) error { p.Sleep(fmt.Sprint(i), time.Hour); return nil })
			}
			if err := cajun.All(p, "all", 0, branches...); err != nil {
				return err
			}
			return w.steps(p, "ship")
		}))
		w.start("17")
		w.wantProcess("17", "v1 DEAD")

		isMended.Store(true)
		w.resendAll()
		w.wantCalls("charge charge")
		w.Advance(time.Hour)
		w.wantCalls("ship")
		w.wantTurns("17", "note;")
	})
}
