package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file cancels processes whose code has not begun. Their compensations may take back what a handler has done.

func cancelOrder(t *testing.T, pid cajun.Pid) {
	t.Helper()
	if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
		t.Fatal(err)
	}
}

// bookRequest books the number in the request for a minute.
func (d *diary) bookRequest(p *process, n *wrappedInt) error {
	return d.book(p, fmt.Sprint(n.GetValue()), time.Minute)
}

func TestCancelInTurnOfStart(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := harness.Start(t, 1, mode, cajun.HostWithState(orders, newOrder, cajun.HandleProcess(fulfil, d.bookRequest),
			cajun.Handle(halt, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
				own := orderPid{cajun.NewPid(o.self, orders, o.self.Key())}
				return n, errors.Join(own.Fulfil(ctx, number(1)), cajun.Cancel(ctx, own.Fulfil), own.Fulfil(ctx, number(2)))
			})))
		if _, err := halt.Call(t.Context(), cajun.NewPid(c.Client(), orders, "a"), number(0)); err != nil {
			t.Fatal(err)
		}
		d.want(t, 3*time.Minute, "undo 1, 2")
	})
}

// TestCancelOfRetriedStart has a start that an interceptor refuses for a while. After some attempts, it is retried as a dead letter.
func TestCancelOfRetriedStart(t *testing.T) {
	for name, wait := range map[string]time.Duration{"message": time.Millisecond, "dead letter": 2 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				var isOpen atomic.Bool
				d := new(diary)
				c := harness.Start(t, 1, host(d.bookRequest), cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
					return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
						if _, starts := req.(*wrappedInt); starts && !isOpen.Load() {
							return nil, errBusy
						}
						return next(ctx, call, req)
					}
				}))
				pid := cajun.NewPid(c.Client(), orders, "a")
				begin(t, pid, 1)
				d.want(t, wait, "")
				cancelOrder(t, pid)
				if _, err := remove.Call(t.Context(), pid, new(wrappedBool)); !strings.Contains(fmt.Sprint(err), "would lose its compensations") {
					t.Errorf("the deletion returns %v", err)
				}
				c.Crash(0)
				isOpen.Store(true)
				d.want(t, 5*time.Minute, "undo 1")
			})
		})
	}
}

// eager is an actor that starts processes when it enters memory. Such starts reach a queue only behind the first call.
type eager struct {
	own   jobPid
	start func(context.Context, jobPid) error
}

func (e *eager) OnActivate(ctx context.Context) error { return e.start(ctx, e.own) }

// TestCancelOnWayToQueue has accepted starts that are no elements yet. Behind many of them, only a notice has the cancellation.
func TestCancelOnWayToQueue(t *testing.T) {
	type text = wrapperspb.StringValue
	for _, starts := range []int{1, 14} {
		t.Run(fmt.Sprint(starts), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				kind := &cajun.Kind{Name: "shop.v1.Job", Delivery: cajun.ExactlyOnce}
				run := cajun.NewOneWay[*text](kind, "Run", cajun.MethodOptions{Queue: new(cajun.QueueOptions)})
				stop := cajun.NewMethod[*text, *text](kind, "Stop", cajun.MethodOptions{})
				var left atomic.Int64
				left.Store(int64(starts))
				start := func(ctx context.Context, own jobPid) (err error) {
					for range left.Swap(0) {
						err = errors.Join(err, own.Run(ctx, new(text)))
					}
					return err
				}
				spawn := func(self *cajun.Self, _ *text) (*eager, error) {
					return &eager{jobPid{cajun.NewPid(self, kind, "a"), run}, start}, nil
				}
				c := harness.Start(t, 1, cajun.HostWithState(kind, spawn,
					cajun.HandleProcess(run, func(p *cajun.Process[*eager], _ *text) error {
						note := func(p *cajun.Process[*eager], name string) error {
							return p.Step(name, func(_ context.Context, key string) error { d.write(name, key); return nil })
						}
						p.Compensate(func(p *cajun.Process[*eager]) error { return note(p, "undo") })
						p.Sleep("pause", time.Second)
						return note(p, "charge")
					}),
					cajun.Handle(stop, func(e *eager, ctx context.Context, r *text) (*text, error) { return r, cajun.Cancel(ctx, e.own.Run) })))
				if _, err := stop.Call(t.Context(), cajun.NewPid(c.Client(), kind, "a"), new(text)); err != nil {
					t.Fatal(err)
				}
				d.want(t, time.Minute, strings.Repeat("undo, ", starts-1)+"undo")
			})
		})
	}
}

// TestDeleteBeforeCancelledLine has a compensation that deletes the actor, while cancelled processes wait behind its own.
func TestDeleteBeforeCancelledLine(t *testing.T) {
	for _, deleters := range []int64{1, 3} {
		t.Run(fmt.Sprint(deleters), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c := harness.Start(t, 1, mode, host(func(p *process, n *wrappedInt) error {
					if n.GetValue() < deleters {
						p.Compensate(deleteOrder)
					}
					return d.bookRequest(p, n)
				}))
				pid := cajun.NewPid(c.Client(), orders, "a")
				answer(t, pid, true)
				for n := range int64(3) {
					begin(t, pid, n)
				}
				cancelOrder(t, pid)
				d.want(t, 15*time.Second, "undo 0")
				c.Crash(0)
				d.want(t, time.Minute, "undo 0, undo 1, undo 2")
				if s := stateOf(t, pid); len(s.GetFields()) > 0 {
					t.Errorf("the actor is not deleted: %v", s)
				}
			})
		})
	}
}

// TestTickBehindCancelledTick checks that a cancelled process which waits for its turn does not stand for a later tick of its timer.
func TestTickBehindCancelledTick(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		_, pid := start(t, d.bookRequest)
		tick(t, pid, 1)
		cancelOrder(t, pid)
		tick(t, pid, 2)
		d.want(t, 2*time.Minute, "undo 4200, undo 1, 2")
	})
}

// TestUnscheduleAfterCancel does both in one turn. Behind many processes, only a notice has the cancellation of the tick.
func TestUnscheduleAfterCancel(t *testing.T) {
	for _, before := range []int{1, 13} {
		t.Run(fmt.Sprint(before), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				c := harness.Start(t, 1, cajun.HostWithState(orders, newOrder, cajun.HandleProcess(fulfil, d.bookRequest),
					cajun.Handle(halt, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
						own := orderPid{cajun.NewPid(o.self, orders, o.self.Key())}
						return n, errors.Join(cajun.Cancel(ctx, own.Fulfil), cajun.Unschedule(ctx, own, "t"))
					})))
				pid := cajun.NewPid(c.Client(), orders, "a")
				for range before {
					begin(t, pid, 0)
				}
				tick(t, pid, 1)
				if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
					t.Fatal(err)
				}
				d.want(t, 3*time.Minute, strings.Repeat("undo 0, ", before)+"undo 1")
			})
		})
	}
}

// tick lets the timer "t" start a process.
func tick(t *testing.T, pid cajun.Pid, n int64) {
	t.Helper()
	if err := cajun.Schedule(t.Context(), orderPid{pid}.Fulfil, number(n), cajun.Timer{Name: "t", After: time.Second}); err != nil {
		t.Fatal(err)
	}
	time.Sleep(2 * time.Second)
}

// TestCancelBehindSendAll has a start that the actor has sent to itself, and that is still on its way. Cancel cannot reach it there.
func TestCancelBehindSendAll(t *testing.T) {
	const onlyCancel, sendAndCancel, onlySend = 0, 1, 2
	for _, start := range []string{"message", "SendAll", "none"} {
		t.Run(start, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				c := harness.Start(t, 1, cajun.HostWithState(orders, newOrder, cajun.HandleProcess(fulfil, d.bookRequest),
					cajun.Handle(halt, func(o *order, ctx context.Context, n *wrappedInt) (_ *wrappedInt, err error) {
						own := orderPid{cajun.NewPid(o.self, orders, o.self.Key())}
						if n.GetValue() != onlyCancel {
							to := map[bool]string{true: "a", false: "b"}[start == "SendAll"]
							if err = cajun.SendAll(ctx, orderPid.Fulfil, n, cajun.Keys{to}); err == nil && start == "message" {
								err = own.Fulfil(ctx, n)
							}
						}
						if err == nil && n.GetValue() != onlySend {
							err = cajun.Cancel(ctx, own.Fulfil)
						}
						return n, err
					})))
				call := func(n int64) error {
					_, err := halt.Call(t.Context(), cajun.NewPid(c.Client(), orders, "a"), number(n))
					time.Sleep(time.Second)
					return err
				}
				if err := call(sendAndCancel); strings.Contains(fmt.Sprint(err), "nothing was cancelled") == (start == "none") {
					t.Fatalf("in the turn of the start, the error is %v", err)
				}
				if err := errors.Join(call(onlySend), call(onlyCancel)); err != nil {
					t.Fatal(err)
				}
				if start != "none" {
					d.want(t, 20*time.Second, fmt.Sprint("undo ", onlySend))
				}
			})
		})
	}
}
