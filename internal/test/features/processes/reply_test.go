package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Agents have processes with replies, and the Go type of orders.
var (
	agents   = &cajun.Kind{Name: "shop.v1.Agent", Delivery: guarantee.ExactlyOnce, Shards: 8}
	plan     = cajun.NewMethod[*wrappedInt, *wrappedInt](agents, "Plan", cajun.MethodOptions{Process: true})
	research = cajun.NewMethod[*wrappedInt, *wrappedInt](agents, "Research", cajun.MethodOptions{Process: true, Retry: guarantee.RetryPolicy{MaxAttempts: 2}})
	shared   = cajun.NewMethod[*wrappedInt, *wrappedInt](agents, "Shared", cajun.MethodOptions{Process: true, Queue: &cajun.QueueOptions{AtOnce: 4, MaxLength: 10}})
	dismiss  = cajun.NewMethod[*wrappedBool, *wrappedBool](agents, "Dismiss", cajun.MethodOptions{})
	hurry    = cajun.NewMethod[*wrappedInt, *wrappedInt](agents, "Hurry", cajun.MethodOptions{})
)

type agentPid struct{ cajun.Pid }

func agent(from cajun.Caller, key string) agentPid { return agentPid{cajun.NewPid(from, agents, key)} }

func (p agentPid) Plan(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return plan.Call(ctx, p.Pid, n)
}
func (p agentPid) Research(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return research.Call(ctx, p.Pid, n)
}
func (p agentPid) Shared(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return shared.Call(ctx, p.Pid, n)
}
func (p agentPid) Hurry(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return hurry.Call(ctx, p.Pid, n)
}

// replying is the code of a process with a reply.
type replying func(p *process, n int64) (int64, error)

func (f replying) run(p *process, n *wrappedInt) (*wrappedInt, error) {
	reply, err := f(p, n.GetValue())
	return number(reply), err
}

// startAgents starts a cluster. Plan runs parent, and the other processes run child.
func startAgents(t *testing.T, parent, child replying, opts ...cajun.Option) *harness.World {
	return harness.Start(t, 3, cajun.Options(opts...), cajun.HostWithState(agents, newOrder, cajun.HandleProcessWithReply(plan, parent.run),
		cajun.HandleProcessWithReply(research, child.run), cajun.HandleProcessWithReply(shared, child.run), cajun.Handle(dismiss, (*order).Remove),
		cajun.Handle(hurry, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
			return agent(o.self, "other").Research(ctx, n)
		})))
}

// ask awaits the child "child".
func ask(p *process, n int64) (int64, error) {
	reply, err := cajun.Await(p, "child", agent(p, "child").Research, number(n))
	return reply.GetValue(), err
}

// later makes a call in a goroutine, and returns a function that waits for its reply or its error as text.
func later(ctx context.Context, method func(context.Context, *wrappedInt) (*wrappedInt, error), n int64) func() string {
	result := make(chan string, 1)
	go func() {
		if reply, err := method(ctx, number(n)); err != nil {
			result <- err.Error()
		} else {
			result <- fmt.Sprint(reply.GetValue())
		}
	}()
	return func() string { return <-result }
}

func crashOwner(c *harness.World, pid agentPid) {
	c.Crash(c.Owner(pid.Pid))
}

func TestSlowCall(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			err := d.step(p, fmt.Sprint(n), time.Second)
			p.Sleep("long", 2*time.Minute)
			return 2 * n, err
		}, mode)
		pid := agent(c.Client(), "a")
		keyed := func() context.Context { return cajun.WithIdempotencyKey(t.Context(), "k") }
		short, cancel := context.WithTimeout(keyed(), 5*time.Second)
		defer cancel()
		if _, err := pid.Research(short, number(1)); cajun.OutcomeOf(err) != guarantee.MaybeExecuted {
			t.Errorf("after its deadline, the call has the error %v", err)
		}
		if _, err := pid.Research(keyed(), number(7)); connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("with another request, the error is %v", err)
		}
		again := later(keyed(), pid.Research, 1)
		keyless := later(t.Context(), pid.Research, 2)
		local := later(keyed(), agent(c.Node((c.Owner(pid.Pid)+1)%3), "a").Research, 1)
		time.Sleep(5 * time.Second)
		crashOwner(c, pid)
		if got := fmt.Sprint(again(), keyless(), local(), later(keyed(), agent(c.Node(c.Owner(pid.Pid)), "a").Research, 1)()); got != "2422" {
			t.Errorf("the replies are %s", got)
		}
		d.want(t, 0, "1, 2")
	})
}

// TestEachEndIsAnswered ends a process in each way, for a caller and for a parent.
func TestEachEndIsAnswered(t *testing.T) {
	long := func(p *process, _ int64) (int64, error) { p.Sleep("long", day); return 0, nil }
	operator := func(to adminv1.ProcessChange) func(context.Context, *harness.World) error {
		return func(ctx context.Context, c *harness.World) error {
			admin := extend.Engine(c.Client()).Admin()
			r, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: agents.Name, Key: "child"})
			if err == nil {
				_, err = admin.ChangeProcess(ctx, &adminv1.ChangeProcessRequest{Kind: agents.Name, Key: "child", Id: r.GetProcesses()[0].GetId(), Change: to})
			}
			return err
		}
	}
	for want, end := range map[string]struct {
		child replying
		act   func(context.Context, *harness.World) error
	}{
		"42":                                     {child: func(p *process, n int64) (int64, error) { return 42, nil }},
		"out_of_range: too far":                  {child: func(*process, int64) (int64, error) { return 0, connect.NewError(connect.CodeOutOfRange, "too far") }},
		"no retry left after 2":                  {child: func(p *process, _ int64) (int64, error) { return 0, newServices().failing(p, "a", 9, time.Second) }},
		"internal: the process is a dead letter": {child: func(*process, int64) (int64, error) { panic("a bug") }},
		"3": {child: func(p *process, n int64) (int64, error) {
			if n < 3 {
				return 0, p.Continue(number(n + 1))
			}
			return n, nil
		}},
		"canceled: the process was cancelled": {long, func(ctx context.Context, c *harness.World) error {
			return cajun.Cancel(ctx, agent(c.Client(), "child").Research)
		}},
		"canceled: an operator": {long, operator(adminv1.ProcessChange_PROCESS_CHANGE_CANCEL)},
		"not_found: the actor of the process was deleted": {long, func(ctx context.Context, c *harness.World) error {
			_, err := dismiss.Call(ctx, agent(c.Client(), "child").Pid, new(wrappedBool))
			return err
		}},
	} {
		for _, hasParent := range []bool{false, true} {
			t.Run(fmt.Sprint(want, " ", hasParent), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					c := startAgents(t, ask, end.child, mode)
					began := time.Now()
					method := agent(c.Client(), "child").Research
					if hasParent {
						method = agent(c.Client(), "parent").Plan
					}
					result := later(t.Context(), method, 1)
					time.Sleep(5 * time.Second)
					if end.act != nil {
						if err := end.act(t.Context(), c); err != nil {
							t.Fatal(err)
						}
					}
					if got := result(); !strings.Contains(got, want) || time.Since(began) > 10*time.Second {
						t.Errorf("after %v, the result is %s", time.Since(began), got)
					}
				})
			})
		}
	}
}

// TestManyChildren has children in actors of their own, in the parent's actor, and in one whose queue has no room for all.
func TestManyChildren(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for name, of := range map[string]struct {
		children int
		method   func(p *process, i int) func(context.Context, *wrappedInt) (*wrappedInt, error)
	}{
		"own actors": {1000, func(p *process, i int) func(context.Context, *wrappedInt) (*wrappedInt, error) {
			return agent(p, fmt.Sprint(i)).Research
		}},
		"same actor": {20, func(p *process, _ int) func(context.Context, *wrappedInt) (*wrappedInt, error) {
			return agent(p, p.Key()).Research
		}},
		"full queue": {40, func(p *process, _ int) func(context.Context, *wrappedInt) (*wrappedInt, error) {
			return agent(p, "model").Shared
		}},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				var running, most atomic.Int32
				c := startAgents(t, func(p *process, _ int64) (sum int64, _ error) {
					replies := make([]*wrappedInt, of.children)
					err := cajun.All(p, "all", 0, each(of.children, func(p *process, i int) (err error) {
						replies[i], err = cajun.Await(p, fmt.Sprint("child ", i), of.method(p, i), number(int64(i)))
						return err
					})...)
					for _, r := range replies {
						sum += r.GetValue()
					}
					return sum, err
				}, func(p *process, n int64) (int64, error) {
					return n + 1, p.Step("work", func(_ context.Context, key string) error {
						most.Store(max(most.Load(), running.Add(1)))
						defer running.Add(-1)
						time.Sleep(time.Second)
						d.write("", key)
						return nil
					})
				})
				pid := agent(c.Client(), "parent")
				result := later(t.Context(), pid.Plan, 0)
				time.Sleep(1500 * time.Millisecond)
				if name == "full queue" && most.Load() != 4 {
					t.Errorf("%d children have run at once", most.Load())
				}
				crashOwner(c, pid)
				if got := result(); got != fmt.Sprint(of.children*(of.children+1)/2) || len(d.names) != of.children {
					t.Errorf("the sum is %s after %d children", got, len(d.names))
				}
			})
		})
	}
}

// TestCancellationReachesChildren checks that the compensations of a parent follow those of its child.
func TestCancellationReachesChildren(t *testing.T) {
	for want, cancel := range map[string]func(context.Context, agentPid) error{
		"flight, undo hotel, undo flight, undo plan": func(ctx context.Context, pid agentPid) error {
			return errors.Join(cajun.Cancel(cajun.WithIdempotencyKey(ctx, "other"), pid.Research), cajun.Cancel(cajun.WithIdempotencyKey(ctx, "k"), pid.Plan))
		},
		"flight, hotel, car": func(ctx context.Context, pid agentPid) error {
			return cajun.Cancel(cajun.WithIdempotencyKey(ctx, "other"), pid.Plan)
		},
		"flight, undo hotel, undo flight": func(ctx context.Context, pid agentPid) error {
			_, err := dismiss.Call(ctx, pid.Pid, new(wrappedBool))
			return err
		},
	} {
		for _, crashAt := range []time.Duration{0, 3 * time.Second} {
			t.Run(fmt.Sprint(want, " ", crashAt), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					c := startAgents(t, func(p *process, n int64) (int64, error) {
						p.Compensate(func(p *process) error { return d.step(p, "undo plan", 0) })
						return ask(p, n)
					}, func(p *process, n int64) (int64, error) { return n, d.trip(p) }, mode)
					pid := agent(c.Client(), "parent")
					result := later(cajun.WithIdempotencyKey(t.Context(), "k"), pid.Plan, 1)
					time.Sleep(5 * time.Second)
					if err := cancel(t.Context(), pid); err != nil {
						t.Fatal(err)
					}
					time.Sleep(crashAt)
					crashOwner(c, pid)
					d.want(t, 2*time.Minute, want)
					result()
				})
			})
		}
	}
}

func TestRefusedAwaits(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := startAgents(t, func(p *process, n int64) (int64, error) {
			methods := []func(context.Context, *wrappedInt) (*wrappedInt, error){agent(p, p.Key()).Plan, agent(p, "a").Hurry, agent(p, "").Research,
				func(ctx context.Context, n *wrappedInt) (*wrappedInt, error) { return agent(p, "a").Research(ctx, n) }}
			_, err := cajun.Await(p, "child", methods[n], number(n))
			return 0, err
		}, nil)
		for n, want := range []string{"would wait for its parent", "no process with a reply", "invalid_argument", "no method of a Pid"} {
			if got := later(t.Context(), agent(c.Client(), fmt.Sprint(n)).Plan, int64(n))(); !strings.Contains(got, want) {
				t.Errorf("the result is %s, want %s", got, want)
			}
		}
		if got := later(t.Context(), agent(c.Client(), "a").Hurry, 0)(); !strings.Contains(got, "start a workflow that calls cajun.Await") {
			t.Errorf("a handler gets %s", got)
		}
		if status, err := cajun.QueueOfCall(agent(c.Client(), "a").Shared).Status(t.Context()); err != nil || status.Length != 0 {
			t.Errorf("the queue has %+v, %v", status, err)
		}
	})
}

// TestPostponedChildBesideStep lets the run of the parent stay while the queue of its children is full.
func TestPostponedChildBesideStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, func(p *process, _ int64) (int64, error) {
			return 1, cajun.All(p, "all", 0, append(each(12, func(p *process, i int) error {
				_, err := cajun.Await(p, fmt.Sprint("child ", i), agent(p, "model").Shared, number(0))
				return err
			}), func(p *process) error { return d.step(p, "slow", time.Minute) })...)
		}, func(p *process, _ int64) (int64, error) { return 0, d.step(p, "work", time.Second) }, mode)
		result := later(t.Context(), agent(c.Client(), "parent").Plan, 0)
		d.want(t, 30*time.Second, strings.Repeat("work, ", 11)+"work")
		result()
	})
}

// TestCancelBesideManyCallers has more callers than a node has numbers for the calls to one actor. One came through a gateway.
func TestCancelBesideManyCallers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := startAgents(t, nil, func(p *process, _ int64) (int64, error) { p.Sleep("long", day); return 0, nil })
		pid := agent(c.Client(), "a")
		var results []func() string
		for range 100 {
			results = append(results, later(t.Context(), pid.Research, 0))
		}
		keyed := later(cajun.WithIdempotencyKey(t.Context(), rpc.GatewayKey("ann", "k")), pid.Research, 0)
		time.Sleep(time.Second)
		if err := cajun.Cancel(cajun.WithPrincipal(cajun.WithIdempotencyKey(t.Context(), "k"), "ann"), pid.Research); err != nil || !strings.Contains(keyed(), "canceled") {
			t.Fatal(err)
		}
		if err := cajun.Cancel(t.Context(), pid.Research); err != nil {
			t.Fatal(err)
		}
		for _, result := range results {
			if got := result(); !strings.Contains(got, "canceled") {
				t.Fatalf("the result is %s", got)
			}
		}
	})
}

// TestInternalTextStaysInternal passes the error of a step through a turn, and returns the connect error in it.
func TestInternalTextStaysInternal(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			cause := []error{errBusy, connect.NewError(connect.CodeOutOfRange, "too far")}[n]
			err := failWith(p, "a", cajun.Final(cause))
			coded, _ := errors.AsType[*connect.Error](p.Turn("b", func(context.Context, *order) error { return err }))
			return 0, coded
		})
		for n, want := range []bool{true, false} {
			if _, err := agent(c.Client(), "a").Research(t.Context(), number(int64(n))); rpc.HandlerError(err).InternalText != want {
				t.Errorf("the text of %v is internal: %v", err, !want)
			}
		}
	})
}

// TestCallOfProcessInStep calls a child that takes longer than an attempt of the step.
func TestCallOfProcessInStep(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c := startAgents(t, func(p *process, hasKey int64) (int64, error) {
			reply, err := cajun.Step(p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 5}}), "child", func(ctx context.Context, key string) (*wrappedInt, error) {
				if hasKey == 1 {
					ctx = cajun.WithIdempotencyKey(ctx, key)
				}
				return agent(p, "child").Research(ctx, number(7))
			})
			return reply.GetValue(), err
		}, func(p *process, n int64) (int64, error) {
			err := d.step(p, "charge", 0)
			p.Sleep("long", 12*time.Minute)
			return n, err
		}, mode)
		if got := later(t.Context(), agent(c.Client(), "a").Plan, 0)(); !strings.Contains(got, "call cajun.Await") || strings.Contains(got, "no retry left") {
			t.Errorf("without a key, the result is %s", got)
		}
		if got := later(t.Context(), agent(c.Client(), "a").Plan, 1)(); got != "7" {
			t.Errorf("with a key, the result is %s", got)
		}
		d.want(t, time.Hour, "charge")
	})
}

// TestEndOfParentCancelsChild ends a parent without its code.
func TestEndOfParentCancelsChild(t *testing.T) {
	for name, end := range map[string]func(context.Context, *harness.World) error{
		"operator": func(ctx context.Context, c *harness.World) error {
			admin := extend.Engine(c.Client()).Admin()
			r, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: agents.Name, Key: "parent"})
			if err == nil {
				_, err = admin.ChangeProcess(ctx, &adminv1.ChangeProcessRequest{Kind: agents.Name, Key: "parent", Id: r.GetProcesses()[0].GetId(),
					Change: adminv1.ProcessChange_PROCESS_CHANGE_CANCEL})
			}
			return err
		},
		"deletion": func(ctx context.Context, c *harness.World) error {
			_, err := dismiss.Call(ctx, agent(c.Client(), "parent").Pid, new(wrappedBool))
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c := startAgents(t, ask, func(p *process, _ int64) (int64, error) { return 0, d.book(p, "flight", time.Minute) }, mode)
				result := later(t.Context(), agent(c.Client(), "parent").Plan, 1)
				time.Sleep(5 * time.Second)
				if err := end(t.Context(), c); err != nil {
					t.Fatal(err)
				}
				result()
				d.want(t, 2*time.Minute, "undo flight")
			})
		})
	}
}
