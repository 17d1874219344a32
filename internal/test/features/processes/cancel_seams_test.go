package processes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file has cancellations that meet dead letters, queues and Continue.

// declinedOnce returns a branch whose step has a final error, and succeeds after a Resend.
func declinedOnce(s *services, d *diary) func(*process) error {
	return func(p *process) error {
		p.Sleep("moment", 5*time.Second)
		return p.Step("charge", func(_ context.Context, key string) error {
			if s.call("charge", key) == 1 {
				return cajun.Final(errBusy)
			}
			d.write("charge", key)
			return nil
		})
	}
}

func resendAll(t *testing.T, c *harness.World) {
	for l, err := range c.Client().DeadLetters(t.Context(), orders.Name) {
		if err == nil {
			err = c.Client().Resend(t.Context(), l)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestResendAfterNestedCompensation(t *testing.T) {
	for name, wrap := range map[string]func(*process, func(*process) error) error{
		"plain": func(p *process, f func(*process) error) error { return f(p) },
		"All":   func(p *process, f func(*process) error) error { return cajun.All(p, "inner", 0, f) },
		"First": func(p *process, f func(*process) error) error {
			_, err := cajun.First(p, "inner", f, func(p *process) error { p.Sleep("limit", day); return nil })
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				s := newServices()
				c, _ := startOne(t, func(p *process) error {
					if err := cajun.All(p, "all", 0, func(p *process) error { return wrap(p, d.trip) }, declinedOnce(s, d)); err != nil {
						return err
					}
					return d.step(p, "confirm", 0)
				}, mode)
				d.want(t, time.Minute, "flight, undo hotel, undo flight")
				resendAll(t, c)
				d.want(t, 3*time.Minute, "flight, undo hotel, undo flight")
			})
		})
	}
}

func TestCancelOfDeadLetter(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, declinedOnce(s, d), mode)
		letter(t, c)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		resendAll(t, c)
		d.want(t, time.Minute, "")
	})
}

func TestLimitAroundChildOfClosedQueue(t *testing.T) {
	for _, way := range []string{"plain", "paused", "RetryAllIn"} {
		t.Run(way, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				c := startAgents(t, func(p *process, n int64) (int64, error) {
					i, err := cajun.First(p, "limit", func(p *process) error {
						_, err := cajun.Await(p, "child", agent(p, "child").Shared, number(n))
						return err
					}, func(p *process) error { p.Sleep("time", 5*time.Second); return nil })
					return int64(i), err
				}, func(p *process, n int64) (int64, error) {
					if way == "plain" {
						return n, p.Step("model", func(context.Context, string) error { return cajun.RetryIn(errBusy, 10*time.Minute) })
					}
					return n, p.Step("model", func(context.Context, string) error { return cajun.RetryAllIn(errBusy, 10*time.Minute) })
				}, mode)
				if way == "paused" {
					if err := cajun.QueueOfCall(agent(c.Client(), "child").Shared).Pause(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute)
				defer cancel()
				began := time.Now()
				if got := later(ctx, agent(c.Client(), "a").Plan, 1)(); time.Since(began) > time.Minute {
					t.Errorf("a limit of 5 s gave %.60q after %v", got, time.Since(began))
				}
			})
		})
	}
}

func TestCancelInOwnTurn(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			if err := p.Turn("budget", func(ctx context.Context, o *order) error { _, err := o.Halt(ctx, number(1)); return err }); err != nil {
				return err
			}
			return s.note(p, "pay")
		}, mode)
		for i := range 19 {
			begin(t, cajun.NewPid(c.Client(), orders, fmt.Sprint("k", i)), 1)
		}
		s.want(t, time.Minute, map[string]int{"pay": 0})
	})
}

func TestCancelBeforeContinue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		_, pid := startOne(t, func(p *process) error {
			p.Sleep("next round", time.Second)
			p.Compensate(func(p *process) error { return d.step(p, "refund", 0) })
			if err := p.Step("charge", func(_ context.Context, key string) error {
				time.Sleep(10 * time.Second)
				d.write("charge", key)
				return nil
			}); err != nil {
				return err
			}
			return p.Continue(number(2))
		}, mode)
		time.Sleep(5 * time.Second)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "charge, refund")
	})
}

func TestCompensationBeforeDeafSibling(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		startOne(t, func(p *process) error {
			_, err := cajun.First(p, "limit", func(p *process) error {
				return cajun.All(p, "all", 0, func(p *process) error { return d.book(p, "flight", 0) }, func(p *process) error {
					return p.Step("deaf", func(_ context.Context, key string) error { time.Sleep(time.Minute); d.write("deaf", key); return nil })
				})
			}, func(p *process) error { p.Sleep("time", 5*time.Second); return nil })
			return err
		}, mode)
		d.want(t, 2*time.Minute, "flight, deaf, undo flight")
	})
}

// TestChildIsCancelledBeforeCompensation has a parent that fails while another branch awaits a child.
func TestChildIsCancelledBeforeCompensation(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, func(p *process, n int64) (int64, error) {
			d.undo(p, "undo parent")
			return 0, cajun.All(p, "all", 0, func(p *process) error { _, err := ask(p, n); return err },
				func(p *process) error { p.Sleep("work", 10*time.Second); return errBusy })
		}, func(p *process, _ int64) (int64, error) {
			err := d.book(p, "child", 0)
			p.Sleep("long", day)
			return 0, err
		}, mode)
		if got := later(t.Context(), agent(c.Client(), "a").Plan, 1)(); !strings.Contains(got, errBusy.Error()) {
			t.Errorf("the caller gets %s", got)
		}
		d.want(t, time.Minute, "child, undo child, undo parent")
	})
}

func TestRetryAllInWithReply(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			return n, p.Step("model", func(_ context.Context, key string) error {
				if s.call("model", key) == 1 {
					return cajun.RetryAllIn(errBusy, 10*time.Minute)
				}
				d.write(fmt.Sprint(n), key)
				return nil
			})
		}, mode)
		one := later(t.Context(), agent(c.Client(), "a").Shared, 1)
		time.Sleep(5 * time.Second)
		two := later(t.Context(), agent(c.Client(), "a").Shared, 2)
		d.want(t, time.Minute, "")
		one()
		two()
	})
}

func TestCompensationWaitsForQueue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			err := d.book(p, "flight", 0)
			p.Sleep("journey", day)
			return n, err
		}, mode)
		method := agent(c.Client(), "a").Shared
		reply := later(t.Context(), method, 1)
		queue := cajun.QueueOfCall(method)
		d.want(t, time.Minute, "flight")
		if err := errors.Join(queue.Pause(t.Context()), cajun.Cancel(t.Context(), method)); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight")
		if err := queue.Resume(t.Context()); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight, undo flight")
		reply()
	})
}

// TestCancelBeforeAdmission has a process that its queue has never let begin.
func TestCancelBeforeAdmission(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) { return n, d.book(p, "flight", 0) }, mode)
		method := agent(c.Client(), "a").Shared
		if err := cajun.QueueOfCall(method).Pause(t.Context()); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		reply := later(ctx, method, 1)
		d.want(t, time.Second, "")
		if err, got := cajun.Cancel(t.Context(), method), reply(); err != nil || !strings.Contains(got, "before it had begun") {
			t.Errorf("the caller gets %s, and Cancel %v", got, err)
		}
	})
}

func TestDeleteDuringCompensation(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			p.Compensate(func(p *process) error { return d.step(p, "refund", time.Minute) })
			return d.step(p, "charge", time.Minute)
		}, mode)
		d.want(t, time.Second, "")
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		if _, err := remove.Call(t.Context(), pid, wrapperspb.Bool(false)); !strings.Contains(fmt.Sprint(err), "would lose its compensations") {
			t.Errorf("the deletion returns %v", err)
		}
		d.want(t, 2*time.Minute, "refund")
		r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
		if !strings.Contains(r.String(), `"charge"`) {
			t.Errorf("operators do not see the cancelled step in %v: %v", r, err)
		}
		if _, err := remove.Call(t.Context(), pid, wrapperspb.Bool(false)); err != nil {
			t.Error(err)
		}
	})
}

// TestCancelDuringContinue ends a round while the handler that cancels it still runs.
func TestCancelDuringContinue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := harness.Start(t, 1, mode, cajun.HostWithState(orders, newOrder,
			cajun.HandleProcess(fulfil, func(p *process, n *wrappedInt) error {
				p.Sleep("round", time.Second)
				return cmp.Or(d.book(p, "flight", 10*time.Second), p.Continue(n))
			}),
			cajun.Handle(halt, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
				defer time.Sleep(2 * time.Second)
				return o.Halt(ctx, n)
			})))
		pid := cajun.NewPid(c.Client(), orders, "a")
		begin(t, pid, 1)
		d.want(t, 10*time.Second, "")
		if _, err := halt.Call(t.Context(), pid, number(1)); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight, undo flight")
	})
}

// TestOnlyCompensationsDelete tries a deletion in the turn that cancels, beside the dead letter of a compensation, and in that compensation.
func TestOnlyCompensationsDelete(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			p.Compensate(func(p *process) error {
				return p.Turn("delete", func(ctx context.Context, o *order) error {
					s.call(fmt.Sprint("deleted ", o.self.Delete(ctx) == nil), "")
					return nil
				})
			})
			p.Compensate(declinedOnce(s, d))
			return cmp.Or(p.Turn("close", func(ctx context.Context, o *order) error {
				_, err := o.Halt(ctx, number(1))
				s.call(fmt.Sprint("deleted ", o.self.Delete(ctx) == nil), "")
				return err
			}), d.step(p, "next", time.Minute))
		}, mode)
		letter(t, c)
		if _, err := remove.Call(t.Context(), pid, wrapperspb.Bool(false)); err == nil {
			t.Error("the actor is deleted with an open compensation")
		}
		resendAll(t, c)
		s.want(t, time.Minute, map[string]int{"charge": 2, "deleted false": 1, "deleted true": 1})
	})
}
