package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
)

// change changes the first process of order 17 with this status for an operator.
func change(t *testing.T, c *harness.World, status adminv1.Process_Status, to adminv1.ProcessChange) error {
	t.Helper()
	admin := extend.Engine(c.Client()).Admin()
	var id uint64
	harness.Until(t, time.Minute, "a process with the status "+status.String(), func() bool {
		r, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range r.GetProcesses() {
			if p.GetStatus() == status && id == 0 {
				id = p.GetId()
			}
		}
		return id != 0
	})
	r, err := admin.ChangeProcess(t.Context(), &adminv1.ChangeProcessRequest{Kind: orders.Name, Key: "17", Id: id, Change: to})
	if err == nil && !r.GetFound() {
		t.Errorf("the process %d was not found", id)
	}
	return err
}

// TestCancel cancels a process that runs, one that waits, and one that waits for its turn. Their code does not run any more,
// also not to undo something, and the next process of the method begins.
func TestCancel(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		for _, replay := range []bool{false, true} {
			s := newServices()
			ended := make(chan error, 1)
			call := func(p *process, name string) {
				_ = p.Step(name, func(_ context.Context, key string) error { s.call(name, key); return nil })
			}
			c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
				switch r.GetValue() {
				case 4200:
					call(p, "flight")
					p.Compensate(func(p *process) error { call(p, "undo"); return nil })
					if err := p.Step("hotel", func(ctx context.Context, _ string) error {
						<-ctx.Done()
						ended <- context.Cause(ctx)
						return cajun.Final(ctx.Err())
					}); err != nil {
						call(p, "undo")
					}
				case 1:
					cajun.Wait(p, "approval", 30*day, approved)
					call(p, "late")
				case 3:
					return setEnd(p, 3)
				}
				call(p, fmt.Sprint("end of ", r.GetValue()))
				return nil
			}, cajun.WithProcessReplay(replay))
			for n := range int64(3) {
				begin(t, pid, n+1)
			}
			harness.Until(t, time.Minute, "the hotel is booked", func() bool { return strings.Contains(shown(t, c, pid), "hotel…") })
			for _, status := range []adminv1.Process_Status{adminv1.Process_STATUS_RUNNING, adminv1.Process_STATUS_WAITING} {
				if err := change(t, c, status, adminv1.ProcessChange_PROCESS_CHANGE_CANCEL); err != nil {
					t.Fatal(err)
				}
			}
			if err := <-ended; err == nil || !strings.Contains(err.Error(), "cancelled") {
				t.Errorf("the context of the step has ended because of %v", err)
			}
			await(t, pid, "end")
			if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
				t.Fatal(err)
			}
			harness.Until(t, time.Minute, "four records", func() bool {
				return shown(t, c, pid) == "CANCELLED: flight, hotel…; CANCELLED: approval…; ENDED: end of 2; ENDED: end"
			})
			if s.count("undo")+s.count("late")+s.count("end of 1")+s.count("end of 4200") > 0 {
				t.Errorf("a cancelled process has continued: %v", s.calls)
			}
		}
	})
}

// TestRetryNow brings the next run of a failed process forward.
func TestRetryNow(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		kind := cajun.Kind{Name: orders.Name, Delivery: orders.Delivery}
		slow := cajun.NewOneWay[*wrapperspb.Int64Value](&kind, "Fulfil", cajun.MethodOptions{Retry: guarantee.RetryPolicy{InitialBackoff: day, MaxBackoff: day}})
		c := harness.Start(t, 2, cajun.HostWithState(&kind, newOrder, cajun.Handle(status, (*order).Status),
			cajun.HandleProcess(slow, func(p *process, _ *wrapperspb.Int64Value) error {
				if err := p.Step("charge", func(_ context.Context, key string) error {
					if s.call("charge", key) == 1 {
						return errors.New("away")
					}
					return nil
				}); err != nil {
					return err
				}
				cajun.Wait(p, "approval", 30*day, approved)
				return setEnd(p, 1)
			})))
		pid := cajun.NewPid(c.Client(), &kind, "17")
		if err := slow.Send(t.Context(), pid, wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_RETRY); err != nil {
			t.Fatal(err)
		}
		err := change(t, c, adminv1.Process_STATUS_WAITING, adminv1.ProcessChange_PROCESS_CHANGE_RETRY)
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || s.count("charge") != 2 || len(s.effects) != 1 {
			t.Errorf("a retry of a waiting process returns %v, and the effects are %v", err, s.effects)
		}
	})
}

// TestSkipWait ends waits before their time. Only test clusters allow that.
func TestSkipWait(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const skip = adminv1.ProcessChange_PROCESS_CHANGE_SKIP_WAIT
		code := func(p *process, _ *wrapperspb.Int64Value) error {
			p.Sleep("night", 8*time.Hour)
			_, answered := cajun.Wait(p, "approval", 30*day, approved)
			return setEnd(p, answered)
		}
		c, pid := start(t, code)
		for _, step := range []string{"night…", "approval…"} {
			harness.Until(t, time.Minute, step, func() bool {
				return strings.HasPrefix(shown(t, c, pid), "WAITING") && strings.HasSuffix(shown(t, c, pid), step)
			})
			if err := change(t, c, adminv1.Process_STATUS_WAITING, skip); err != nil {
				t.Fatal(err)
			}
		}
		if await(t, pid, "end").GetBoolValue() {
			t.Error("the skipped wait has got an answer")
		}
		c, _ = start(t, code, cajun.WithWaitSkipping(false))
		err := change(t, c, adminv1.Process_STATUS_WAITING, skip)
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "WithWaitSkipping") {
			t.Errorf("in another cluster, the change returns %v", err)
		}
	})
}

// TestSlowStep lists a step that has run for more than a minute, but no wait.
func TestSlowStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		end := make(chan bool)
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			return cajun.All(p, "both", 0, pausing("night", 8*time.Hour), func(p *process) error {
				return p.Step("charge", func(context.Context, string) error { <-end; return nil })
			})
		}, cajun.WithProcessReplay(false))
		defer close(end)
		harness.Until(t, time.Minute, "both steps run", func() bool { return strings.Contains(shown(t, c, pid), "night…, charge…") })
		slow := func() []*adminv1.SlowStep {
			r, err := extend.Engine(c.Client()).Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
			if err != nil {
				t.Fatal(err)
			}
			return r.GetSlowSteps()
		}
		if all := slow(); len(all) > 0 {
			t.Errorf("after less than a minute, the slow steps are %v", all)
		}
		clock := engine.PartsOf(extend.Engine(c.Node(c.Owner(pid)))).Actors().Clock
		if err := clock.AdvanceTo(t.Context(), clock.Now()+int64(2*time.Minute)); err != nil {
			t.Fatal(err)
		}
		if all := slow(); len(all) != 1 || all[0].GetStep() != "charge" || all[0].GetKey() != "17" || all[0].GetMethod() != "Fulfil" {
			t.Errorf("the slow steps are %v", all)
		}
	})
}

// TestDeadProcessShown shows the steps of a process that is a dead letter. It can be retried and cancelled like others.
func TestDeadProcessShown(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			call := func(name string, works bool) error {
				return p.Step(name, func(_ context.Context, key string) error {
					s.call(name, key)
					if works {
						return nil
					}
					return cajun.Final(errors.New("declined"))
				})
			}
			return errors.Join(call("flight", true), call("charge", false))
		})
		for range 2 {
			harness.Until(t, time.Minute, "a dead letter", func() bool { return shown(t, c, pid) == "DEAD: flight, charge!" })
			if err := change(t, c, adminv1.Process_STATUS_DEAD, adminv1.ProcessChange_PROCESS_CHANGE_RETRY); err != nil {
				t.Fatal(err)
			}
		}
		if err := change(t, c, adminv1.Process_STATUS_DEAD, adminv1.ProcessChange_PROCESS_CHANGE_CANCEL); err != nil {
			t.Fatal(err)
		}
		if got := shown(t, c, pid); got != "CANCELLED: flight, charge!" || s.count("flight") != 1 || s.count("charge") != 3 {
			t.Errorf("the actor has %s, and the calls were %v", got, s.calls)
		}
	})
}
