package processes

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file has compensations that delete the actor before other compensations of the same process.

func deleteOrder(p *process) error {
	return p.Turn("close", func(ctx context.Context, o *order) error { return o.self.Delete(ctx) })
}

func TestDeleteBeforeOwnCompensation(t *testing.T) {
	closes := func(p *process) error { p.Compensate(deleteOrder); p.Sleep("work", time.Minute); return errBusy }
	for name, rest := range map[string]func(*process) error{
		"cancelled": closes,
		"failed":    closes,
		"in All":    func(p *process) error { return cajun.All(p, "all", 0, closes) },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := startOne(t, func(p *process) error { return errors.Join(d.book(p, "flight", 0), rest(p)) }, mode)
				answer(t, pid, true)
				d.want(t, 58*time.Second, "flight")
				if name != "failed" {
					cancelOrder(t, pid)
				}
				d.want(t, 5*time.Second, "flight")
				c.Crash(0)
				d.want(t, time.Minute, "flight, undo flight")
				if s := stateOf(t, pid); len(s.GetFields()) > 0 {
					t.Errorf("the actor is not deleted: %v", s)
				}
			})
		})
	}
}

// TestDeleteInCompensationOfBranch has a process that may go on after its branch, so the deletion cannot wait for its end.
func TestDeleteInCompensationOfBranch(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			return errors.Join(d.book(p, "flight", 0), cajun.All(p, "all", 0, func(p *process) error { p.Compensate(deleteOrder); return errBusy }))
		})
		d.want(t, 20*time.Second, "flight")
		r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
		if !strings.Contains(r.String(), "after First or All") {
			t.Errorf("operators do not see the refusal in %v: %v", r, err)
		}
		cancelOrder(t, pid)
		d.want(t, 2*time.Minute, "flight, undo flight")
		wantNoProcess(t, c, pid)
	})
}

func TestDeleteBesideFailedProcess(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		_, pid := startOne(t, func(p *process) error { return errors.Join(d.book(p, "flight", 0), errBusy) })
		d.want(t, time.Second, "flight")
		if _, err := remove.Call(t.Context(), pid, new(wrappedBool)); err == nil {
			t.Error("the actor is deleted with an open compensation")
		}
		d.want(t, time.Minute, "flight, undo flight")
	})
}

// TestDeleteAfterErrorOfBranch has a method without compensations, whose postponed deletion is retried until another process has ended.
func TestDeleteAfterErrorOfBranch(t *testing.T) {
	for _, in := range []string{"All", "First"} {
		t.Run(in, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				c := startAgents(t, func(p *process, _ int64) (int64, error) {
					return 0, surroundings()[in](p, func(p *process) error {
						p.Compensate(deleteOrder)
						return cajun.All(p, "inner", 0, func(p *process) error {
							p.Compensate(func(p *process) error { return d.step(p, "undo", 10*time.Second) })
							p.Sleep("moment", time.Second)
							return errBusy
						}, func(p *process) error {
							p.Compensate(func(p *process) error { return d.step(p, "b", time.Second) })
							p.Compensate(func(p *process) error { return d.step(p, "a", 20*time.Second) })
							return stopped(p)
						})
					})
				}, func(p *process, _ int64) (int64, error) {
					p.Compensate(func(p *process) error { return d.step(p, "other", time.Minute) })
					err := p.Turn("open", func(_ context.Context, o *order) error { return o.set("isOpen", true) })
					p.Sleep("work", day)
					return 0, err
				}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
				pid := agent(c.Client(), "a")
				wantState := func(exists bool) {
					t.Helper()
					r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: agents.Name, Key: pid.Key()})
					if err != nil || strings.Contains(r.GetStateJson(), "isOpen") != exists {
						t.Errorf("the state is %q, with the processes %v: %v", r.GetStateJson(), r.GetProcesses(), err)
					}
				}
				later(t.Context(), pid.Plan, 1)
				later(t.Context(), pid.Research, 1)
				time.Sleep(2 * time.Second)
				if err := errors.Join(cajun.Cancel(t.Context(), pid.Plan), cajun.Cancel(t.Context(), pid.Research)); err != nil {
					t.Fatal(err)
				}
				d.want(t, 30*time.Second, "undo, a, b")
				wantState(true)
				crashOwner(c, pid)
				d.want(t, 5*time.Minute, "undo, a, b, other")
				wantState(false)
			})
		})
	}
}
