package processes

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
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// plan returns the request that rewinds the process of order 17, and the names of the steps that may repeat.
func (w *adminOrders) plan(step string) (_ *adminv1.RewindProcessRequest, repeated string, _ error) {
	number := w.latest("17").GetNumber()
	plan, err := w.versions().PlanRewind(w.Context(), &adminv1.PlanRewindRequest{Kind: adminKind.Name, Key: "17", Number: number, Step: step})
	var names []string
	for _, s := range plan.GetSteps() {
		names = append(names, s.GetName())
	}
	return &adminv1.RewindProcessRequest{Kind: adminKind.Name, Key: "17", Number: number, Step: step, Plan: plan.GetPlan()}, strings.Join(names, " "), err
}

func (w *adminOrders) rewind(step string) (repeated string) {
	w.Helper()
	request, repeated, err := w.plan(step)
	w.Must(err)
	reply, err := w.versions().RewindProcess(w.Context(), request)
	if err != nil || !reply.GetFound() {
		w.Fatalf("the rewind returns %v, %v", reply, err)
	}
	return repeated
}

func (w *adminOrders) wantRefusal(step string, parts ...string) {
	w.Helper()
	request, _, err := w.plan(step)
	harness.WantError(w.TB, err, parts...)
	_, err = w.versions().RewindProcess(w.Context(), request)
	harness.WantError(w.TB, err, parts...)
}

func (w *adminOrders) resendAll() {
	w.Helper()
	request := &adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: adminKind.Name}}
	_, err := extend.Engine(w.Node(w.node)).Admin().ResendDeadLetters(w.Context(), request)
	w.Must(err)
	time.Sleep(time.Second)
}

// declines runs a step that fails with a final error after a moment, until the service is mended.
func (w *adminOrders) declines(p *adminProcess, name string, isMended *atomic.Bool) error {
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
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(step string) cajun.Option {
			return hostAdmin(1, func(p *adminProcess) error {
				err := errors.Join(w.steps(p, "reserve", step, "mail"), namedTurn(p, "note"), stepReturning(p, "large", strings.Repeat("x ", 1<<17)))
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
		w.Must(err)
		if got := w.rewind("charge"); got != "charge mail note large rest" {
			t.Errorf("the steps that may repeat are %q", got)
		}
		w.wantCalls("bill mail")
		w.wantTurns("17", "note;note;")
		w.wantProcess("17", "v1 WAITING")

		_, err = w.versions().RewindProcess(t.Context(), request)
		harness.WantError(t, err, "has gone on")
		w.Advance(time.Hour)
		w.wantProcess("17", "v1 ENDED")
		w.wantCalls("")
	})
}

// The other branch keeps the result of the step that it had begun, and the running step is cancelled.
func TestRewindIntoABranchOfARun(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		var hangs atomic.Bool
		hangs.Store(true)
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			err := cajun.All(p, "both", 0, func(p *adminProcess) error { return namedTurn(p, "note") },
				func(p *adminProcess) error { return w.steps(p, "charge") })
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
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		var runs atomic.Int64
		w.deploy(cajun.WithProcessReplay(false), hostAdmin(1, func(p *adminProcess) (err error) {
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
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			p.Compensate(func(p *adminProcess) error {
				err := w.steps(p, "apologize")
				p.Sleep("calm down", day)
				return err
			})
			_, err := cajun.First(p, "race", func(p *adminProcess) error {
				p.Compensate(func(p *adminProcess) error { return w.steps(p, "refund") })
				err := w.steps(p, "charge")
				p.Sleep("slow", day)
				return err
			}, func(p *adminProcess) error { p.Sleep("fast", time.Minute); return nil })
			return errors.Join(err, w.steps(p, "mail"), awaitChild(p, "quote", "slow"))
		}))
		w.start("17")
		w.Advance(time.Minute)
		w.wantCalls("charge refund mail")
		w.wantRefusal("slow", `compensation "refund"`)

		w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_COMPENSATE))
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
			withAdmin(t, func(t *testing.T, w *adminOrders) {
				var isMended atomic.Bool
				w.deploy(hostAdminWith(cajun.MethodOptions{Version: 1, Queue: queue}, func(p *adminProcess) error {
					err := errors.Join(w.steps(p, "reserve"), w.declines(p, "charge", &isMended))
					if err != nil {
						return errors.Join(err, namedTurn(p, "failed"), w.steps(p, "alert"))
					}
					return w.steps(p, "ship")
				}))
				again := func() {
					switch name {
					case "resend":
						w.resendAll()
					case "retry":
						w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_RETRY))
					default:
						_, err := cajun.QueueOf(adminPid{w.pid("17")}.Fulfil).Retry(t.Context())
						w.Must(err)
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
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		var isMended atomic.Bool
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			return errors.Join(w.declines(p, "charge", &isMended), namedTurn(p, "note"), awaitChild(p, "quote", "slow"), namedTurn(p, "last"))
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
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		var isMended atomic.Bool
		w.deploy(cajun.WithProcessReplay(false), hostAdmin(1, func(p *adminProcess) error {
			branches := []func(*adminProcess) error{
				func(p *adminProcess) error { return w.declines(p, "charge", &isMended) },
				func(p *adminProcess) error { return namedTurn(p, "note") },
			}
			for i := range 80 {
				branches = append(branches, func(p *adminProcess) error { p.Sleep(fmt.Sprint(i), time.Hour); return nil })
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
