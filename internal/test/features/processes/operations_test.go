package processes

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"go.opentelemetry.io/otel/baggage"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file checks that each request of a Pid passes the interceptors, and that no other does.

// reportTime is how long the workflow Report takes. A wait for it needs several polls.
const reportTime = 45 * time.Second

// tenants is a cluster whose actors have keys such as "acme/1". An inbound interceptor refuses the calls of other tenants.
type tenants struct {
	*harness.World
	kind              *cajun.Kind
	do, read, report  *cajun.Method[*wrappedString, *wrappedString]
	tick, job, follow *cajun.OneWay[*wrappedString]
	events            *cajun.Stream[*wrappedString, *wrappedString]

	mu sync.Mutex
	// inbound and outbound count what the interceptors have seen, by the texts of sighting.
	inbound, outbound map[string]int
	// handlers, hooks and flows have the code of Do, OnActivate and Follow, and ticks counts the runs of Tick. Their keys are those of actors.
	handlers, hooks map[string]func(context.Context, cajun.Caller) error
	flows           map[string]func(*cajun.Process[*tenantActor])
	ticks           map[string]int
}

type tenantActor struct {
	w    *tenants
	self *cajun.Self
}

func (a *tenantActor) OnActivate(ctx context.Context) error { return a.run(ctx, a.w.hooks) }

func (a *tenantActor) run(ctx context.Context, scripts map[string]func(context.Context, cajun.Caller) error) error {
	a.w.mu.Lock()
	script := scripts[a.self.Key()]
	delete(scripts, a.self.Key())
	a.w.mu.Unlock()
	if script == nil {
		return nil
	}
	return script(ctx, a.self)
}

type tenantPid struct {
	cajun.Pid
	w *tenants
}

func (p tenantPid) Do(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return p.w.do.Call(ctx, p.Pid, req)
}

func (p tenantPid) Read(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return p.w.read.Call(ctx, p.Pid, req)
}

func (p tenantPid) Report(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return p.w.report.Call(ctx, p.Pid, req)
}

func (p tenantPid) Tick(ctx context.Context, req *wrappedString) error {
	return p.w.tick.Send(ctx, p.Pid, req)
}

func (p tenantPid) Job(ctx context.Context, req *wrappedString) error {
	return p.w.job.Send(ctx, p.Pid, req)
}

func (p tenantPid) Follow(ctx context.Context, req *wrappedString) error {
	return p.w.follow.Send(ctx, p.Pid, req)
}

func (p tenantPid) workflow() cajun.ProcessCall[*wrappedString, *wrappedString] {
	return cajun.ProcessOfCall(p.Report)
}
func (p tenantPid) timer() cajun.TimerHandle { return cajun.TimerOf(p, "daily") }
func (p tenantPid) queue() cajun.Queue       { return cajun.QueueOf(p.Job) }

// withTenants runs a test with two nodes. The interceptors in opts come behind those that count and guard.
func withTenants(t *testing.T, test func(*tenants), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		k := &cajun.Kind{Name: "tenants.v1.Office", Shards: 4, Delivery: guarantee.ExactlyOnce}
		w := &tenants{kind: k, inbound: map[string]int{}, outbound: map[string]int{}, ticks: map[string]int{},
			handlers: map[string]func(context.Context, cajun.Caller) error{}, hooks: map[string]func(context.Context, cajun.Caller) error{},
			flows:  map[string]func(*cajun.Process[*tenantActor]){},
			do:     cajun.NewMethod[*wrappedString, *wrappedString](k, "Do", cajun.MethodOptions{}),
			read:   cajun.NewMethod[*wrappedString, *wrappedString](k, "Read", cajun.MethodOptions{NoSideEffects: true}),
			report: cajun.NewMethod[*wrappedString, *wrappedString](k, "Report", cajun.MethodOptions{Process: true, Once: cajun.OnceEver}),
			tick:   cajun.NewOneWay[*wrappedString](k, "Tick", cajun.MethodOptions{}),
			job:    cajun.NewOneWay[*wrappedString](k, "Job", cajun.MethodOptions{Queue: &queuespec.Options{StrictOrder: true}}),
			follow: cajun.NewOneWay[*wrappedString](k, "Follow", cajun.MethodOptions{}),
			events: cajun.NewStream[*wrappedString, *wrappedString](k, "Events", cajun.MethodOptions{}),
		}
		w.World = harness.Start(t, 2, w.host(), harness.Quiet(), cajun.WithInbound(w.counting(w.inbound), around(guardTenants).interceptor),
			cajun.WithOutbound(w.counting(w.outbound)), cajun.Options(opts...))
		test(w)
	})
}

func (w *tenants) host() cajun.Option {
	type flow = cajun.Process[*tenantActor]
	return cajun.HostWithState(w.kind, func(self *cajun.Self, _ *wrappedString) (*tenantActor, error) { return &tenantActor{w, self}, nil },
		cajun.Handle(w.do, func(a *tenantActor, ctx context.Context, req *wrappedString) (*wrappedString, error) {
			return req, a.run(ctx, w.handlers)
		}),
		cajun.Handle(w.read, func(_ *tenantActor, _ context.Context, req *wrappedString) (*wrappedString, error) { return req, nil }),
		cajun.HandleProcessWithReply(w.report, func(p *flow, _ *wrappedString) (*wrappedString, error) {
			p.Sleep("compute", reportTime)
			return say("salaries"), nil
		}),
		cajun.HandleOneWay(w.tick, func(a *tenantActor, _ context.Context, _ *wrappedString) error {
			w.locked(func() { w.ticks[a.self.Key()]++ })
			return nil
		}),
		cajun.HandleOneWay(w.job, func(*tenantActor, context.Context, *wrappedString) error {
			return cajun.RetryIn(errors.New("the printer is busy"), time.Hour)
		}),
		cajun.HandleProcess(w.follow, func(p *flow, _ *wrappedString) error {
			var script func(*flow)
			w.locked(func() { script = w.flows[p.Key()] })
			script(p)
			return nil
		}),
		cajun.HandleStream(w.events, func(*tenantActor, context.Context, *wrappedString) (iter.Seq2[*wrappedString, error], error) {
			return func(func(*wrappedString, error) bool) {}, nil
		}))
}

func (w *tenants) locked(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func guardTenants(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
	if tenant, _, _ := strings.Cut(call.Key, "/"); call.Header("tenant") != tenant {
		return nil, connect.NewError(connect.CodePermissionDenied, "not your tenant")
	}
	return next(ctx, call, req)
}

// sighting describes a call to an actor. what is its operation with the name, or else its method.
func sighting(key, what, tenant string) string { return key + " " + what + " by " + tenant }

func (w *tenants) counting(seen map[string]int) cajun.Interceptor {
	return around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		what := call.Method
		if call.Operation != "" {
			what = call.Operation + " " + call.Name
		}

		// An interceptor may rely on the type of the request of a method that it knows.
		_, isOfKind := req.(*wrappedString)
		if isOfKind == (call.Method == "(task)") || !req.ProtoReflect().IsValid() {
			w.Errorf("%s with the method %s has the request %T", what, call.Method, req)
		}
		w.locked(func() { seen[sighting(call.Key, what, call.Header("tenant"))]++ })
		return next(ctx, call, req)
	}).interceptor
}

// passes returns how often the interceptors see a sighting while f runs, and in the next second.
func (w *tenants) passes(text string, f func()) (outbound, inbound int) {
	w.locked(func() {
		delete(w.outbound, text)
		delete(w.inbound, text)
	})
	f()
	harness.Pass(time.Second)
	w.locked(func() { outbound, inbound = w.outbound[text], w.inbound[text] })
	return outbound, inbound
}

func (w *tenants) pid(from cajun.Caller, key string) tenantPid {
	return tenantPid{cajun.NewPid(from, w.kind, key), w}
}

func (w *tenants) as(tenant string) context.Context {
	return cajun.WithHeader(w.TB.Context(), "tenant", tenant)
}

// busy returns an actor of acme with a running workflow, a timer, and a queue whose first element fails.
func (w *tenants) busy(name string) tenantPid {
	p := w.pid(w.Client(), "acme/"+name)
	ctx := w.as("acme")
	w.Must(p.workflow().Start(ctx, say("")))
	w.Must(cajun.Schedule(ctx, p.Tick, say(""), cajun.Timer{Name: "daily", After: 24 * time.Hour, Every: 24 * time.Hour}))
	w.Must(p.Job(ctx, say("")))
	w.Must(p.Job(ctx, say("")))
	harness.Pass(time.Second)
	return p
}

// describe returns all that an operation can change in an actor.
func (w *tenants) describe(p tenantPid) (text string) {
	ctx := w.as("acme")
	workflow := harness.Must(p.workflow().Status(ctx))
	queue := harness.Must(p.queue().Status(ctx))
	limits := harness.Must(p.queue().Limits(ctx))
	timer, err := p.timer().Status(ctx)
	w.locked(func() {
		text = fmt.Sprint(workflow.State, timer, err, w.ticks[p.Key()], queue.Length, queue.Paused, queue.Attempts, limits)
	})
	return text
}

// A place is where code can make an operation.
type place int

const (
	outside place = 1 << iota
	otherActor
	ownActor
)

// An operation returns what it reveals, or nil if it changes something.
type operation struct {
	what   string
	places place
	do     func(context.Context, tenantPid) (any, error)
	// before prepares the actor, and may be nil.
	before func(context.Context, tenantPid) error
}

func operations() []operation {
	type pid = tenantPid
	changing := func(do func(context.Context, pid) error) func(context.Context, pid) (any, error) {
		return func(ctx context.Context, p pid) (any, error) { return nil, do(ctx, p) }
	}
	finding := func(do func(cajun.Queue, context.Context) (bool, error)) func(context.Context, pid) (any, error) {
		return changing(func(ctx context.Context, p pid) error {
			found, err := do(p.queue(), ctx)
			if err == nil && !found {
				return errors.New("nothing was found")
			}
			return err
		})
	}
	pauseTimer := func(ctx context.Context, p pid) error { return p.timer().Pause(ctx) }
	pauseQueue := func(ctx context.Context, p pid) error { return p.queue().Pause(ctx) }
	const anywhere, nearby = outside | otherActor | ownActor, outside | ownActor

	return []operation{
		{what: "Workflow.Cancel Report", places: anywhere, do: changing(func(ctx context.Context, p pid) error { return cajun.Cancel(ctx, p.Report) })},
		{what: "Workflow.Status Report", places: nearby, do: func(ctx context.Context, p pid) (any, error) { return p.workflow().Status(ctx) }},
		{what: "Workflow.Wait Report", places: outside, do: func(ctx context.Context, p pid) (any, error) {
			err := p.workflow().Wait(ctx)
			return err == nil, err
		}},
		{what: "Workflow.Result Report", places: outside, do: func(ctx context.Context, p pid) (any, error) {
			reply, err := p.workflow().Result(ctx)
			return reply.GetValue(), err
		}},
		{what: "Timer.Schedule daily", places: anywhere, do: changing(func(ctx context.Context, p pid) error {
			return cajun.Schedule(ctx, p.Tick, say(""), cajun.Timer{Name: "daily", Cron: "0 0 1 7 *"})
		})},
		{what: "Timer.Unschedule daily", places: anywhere, do: changing(func(ctx context.Context, p pid) error { return cajun.Unschedule(ctx, p, "daily") })},
		{what: "Timer.Status daily", places: nearby, do: func(ctx context.Context, p pid) (any, error) { return p.timer().Status(ctx) }},
		{what: "Timer.Pause daily", places: nearby, do: changing(pauseTimer)},
		{what: "Timer.Resume daily", places: nearby, before: pauseTimer, do: changing(func(ctx context.Context, p pid) error { return p.timer().Resume(ctx) })},
		{what: "Timer.Skip daily", places: nearby, do: changing(func(ctx context.Context, p pid) error { return p.timer().Skip(ctx) })},
		{what: "Timer.Trigger daily", places: nearby, do: changing(func(ctx context.Context, p pid) error { return p.timer().Trigger(ctx) })},
		{what: "Queue.Status Job", places: outside, do: func(ctx context.Context, p pid) (any, error) { return p.queue().Status(ctx) }},
		{what: "Queue.Limits Job", places: outside, do: func(ctx context.Context, p pid) (any, error) { return p.queue().Limits(ctx) }},
		{what: "Queue.SetLimits Job", places: ownActor, do: changing(func(ctx context.Context, p pid) error {
			return p.queue().SetLimits(ctx, cajun.QueueLimits{Rate: 7, Per: time.Second})
		})},
		{what: "Queue.Pause Job", places: outside, do: changing(pauseQueue)},
		{what: "Queue.Resume Job", places: outside, before: pauseQueue, do: changing(func(ctx context.Context, p pid) error { return p.queue().Resume(ctx) })},
		{what: "Queue.Retry Job", places: outside, do: finding(cajun.Queue.Retry)},
		{what: "Queue.Skip Job", places: outside, do: finding(cajun.Queue.Skip)},
		{what: "Queue.Clear Job", places: outside, do: changing(func(ctx context.Context, p pid) error { return p.queue().Clear(ctx) })},
	}
}

// An origin runs code for a tenant, and waits for it. to is the actor that the code is going to use.
type origin struct {
	place place
	run   func(w *tenants, tenant string, to tenantPid, code func(context.Context, cajun.Caller))
}

func origins() map[string]origin {
	type code = func(context.Context, cajun.Caller)
	senderOf := func(tenant string, to tenantPid) string { return tenant + "/sender of " + to.Key() }
	onNode := func(offset int) origin {
		return origin{outside, func(w *tenants, _ string, to tenantPid, f code) {
			f(w.TB.Context(), w.Node((w.Owner(to)+offset)%2))
		}}
	}
	inTurn := func(w *tenants, scripts map[string]func(context.Context, cajun.Caller) error, key string, f code) {
		w.locked(func() {
			scripts[key] = func(ctx context.Context, self cajun.Caller) error {
				f(ctx, self)
				return nil
			}
		})
		tenant, _, _ := strings.Cut(key, "/")
		harness.Must(w.pid(w.Client(), key).Do(w.as(tenant), say("")))
	}
	inWorkflow := func(at place, step func(*cajun.Process[*tenantActor], func(context.Context) error)) origin {
		return origin{at, func(w *tenants, tenant string, to tenantPid, f code) {
			w.inWorkflow(senderOf(tenant, to), func(p *cajun.Process[*tenantActor], done func()) {
				step(p, func(ctx context.Context) error {
					f(ctx, p)
					done()
					return nil
				})
			})
		}}
	}

	return map[string]origin{
		"owner":      onNode(0),
		"other node": onNode(1),
		"client":     {outside, func(w *tenants, _ string, _ tenantPid, f code) { f(w.TB.Context(), w.Client()) }},
		"handler":    {otherActor, func(w *tenants, tenant string, to tenantPid, f code) { inTurn(w, w.handlers, senderOf(tenant, to), f) }},
		"hook":       {otherActor, func(w *tenants, tenant string, to tenantPid, f code) { inTurn(w, w.hooks, senderOf(tenant, to), f) }},
		"own actor":  {ownActor, func(w *tenants, _ string, to tenantPid, f code) { inTurn(w, w.handlers, to.Key(), f) }},
		"turn": inWorkflow(otherActor, func(p *cajun.Process[*tenantActor], f func(context.Context) error) {
			_ = p.Turn("use", func(ctx context.Context, _ *tenantActor) error { return f(ctx) })
		}),
		"step": inWorkflow(outside, func(p *cajun.Process[*tenantActor], f func(context.Context) error) {
			_ = p.With(cajun.StepOptions{Timeout: time.Hour}).Step("use", func(ctx context.Context, key string) error {
				return f(context.WithValue(ctx, stepKey{}, key))
			})
		}),
		"transaction": {0, func(w *tenants, _ string, _ tenantPid, f code) {
			w.Must(cajun.Atomically(w.TB.Context(), w.Client(), func(ctx context.Context) error {
				f(ctx, w.Client())
				return nil
			}))
		}},
	}
}

// stepKey is the context key of the key of a step.
type stepKey struct{}

// inWorkflow starts Follow with this code, and waits until that calls done.
func (w *tenants) inWorkflow(key string, code func(p *cajun.Process[*tenantActor], done func())) {
	ended := make(chan struct{})
	done := sync.OnceFunc(func() { close(ended) })
	w.locked(func() { w.flows[key] = func(p *cajun.Process[*tenantActor]) { code(p, done) } })
	tenant, _, _ := strings.Cut(key, "/")
	w.Must(w.follow.Send(w.as(tenant), w.pid(w.Client(), key).Pid, say("")))
	<-ended
}

// TestOperationsPassInterceptors makes each operation from each origin, first for another tenant.
func TestOperationsPassInterceptors(t *testing.T) {
	for name, from := range origins() {
		t.Run(name, func(t *testing.T) {
			withTenants(t, func(w *tenants) {
				for _, op := range operations() {
					w.checkOperation(op, from)
				}
			})
		})
	}
}

func (w *tenants) checkOperation(op operation, from origin) {
	target := w.busy(op.what)
	if op.before != nil {
		w.Must(op.before(w.as("acme"), target))
	}
	before := w.describe(target)

	var revealed any
	var err error
	makeAs := func(tenant string) (outbound, inbound int) {
		return w.passes(sighting(target.Key(), op.what, tenant), func() {
			from.run(w, tenant, target, func(ctx context.Context, caller cajun.Caller) {
				key, isStep := ctx.Value(stepKey{}).(string)
				if isStep && (strings.Contains(op.what, ".Skip") || strings.Contains(op.what, ".Trigger")) {
					ctx = cajun.WithIdempotencyKey(ctx, key)
				}
				revealed, err = op.do(cajun.WithHeader(ctx, "tenant", tenant), w.pid(caller, target.Key()))
			})
		})
	}

	if op.places&from.place == 0 {
		_, inbound := makeAs("acme")
		if err == nil || inbound != 0 || w.describe(target) != before {
			w.Errorf("%s is not allowed here, but has the error %v, and has arrived %d times", op.what, err, inbound)
		}
		return
	}

	wantInbound := 0
	if from.place != ownActor {
		wantInbound = 1
		outbound, inbound := makeAs("globex")
		isRefused := connect.CodeOf(err) == connect.CodePermissionDenied && cajun.OutcomeOf(err) == guarantee.NotExecuted && inbound == 1
		isRetried := err == nil && inbound >= 1
		isRight := (from.place == outside && isRefused) || (from.place == otherActor && isRetried)
		if !isRight || outbound != 1 {
			w.Errorf("%s of another tenant has the error %v, after %d outbound and %d inbound passes", op.what, err, outbound, inbound)
		}
		if revealed != nil && !reflect.ValueOf(revealed).IsZero() {
			w.Errorf("%s has revealed %v", op.what, revealed)
		}
		if after := w.describe(target); after != before {
			w.Errorf("%s of another tenant has changed %s to %s", op.what, before, after)
		}
	}

	outbound, inbound := makeAs("acme")
	if err != nil || outbound != 1 || inbound != wantInbound {
		w.Errorf("%s has the error %v, after %d outbound and %d inbound passes", op.what, err, outbound, inbound)
	}
	if revealed == nil && w.describe(target) == before {
		w.Errorf("%s has left %s", op.what, before)
	}
}

// TestCallsPassInterceptors has the requests that run a handler.
func TestCallsPassInterceptors(t *testing.T) {
	withTenants(t, func(w *tenants) {
		ctx := w.as("acme")
		do := func(p tenantPid) func(context.Context) error {
			return func(ctx context.Context) error {
				_, err := p.Do(ctx, say(""))
				return err
			}
		}
		for _, c := range []struct {
			name, method string
			call         func(tenantPid) error
		}{
			{"call", "Do", func(p tenantPid) error { return do(p)(ctx) }},
			{"transaction", "Do", func(p tenantPid) error { return cajun.Atomically(ctx, w.Client(), do(p)) }},
			{"preview", "Do", func(p tenantPid) error {
				_, err := cajun.Preview(ctx, w.Client(), "name", do(p))
				return err
			}},
			{"message", "Tick", func(p tenantPid) error { return p.Tick(ctx, say("")) }},
			{"job", "Job", func(p tenantPid) error { return p.Job(ctx, say("")) }},
			{"start", "Report", func(p tenantPid) error { return p.workflow().Start(ctx, say("")) }},
			{"child", "Report", func(p tenantPid) error {
				w.inWorkflow("acme/parent", func(parent *cajun.Process[*tenantActor], done func()) {
					_, _ = cajun.Await(parent, "child", w.pid(parent, p.Key()).Report, say(""))
					done()
				})
				return nil
			}},
			{"stream", "Events", func(p tenantPid) error {
				events, err := w.events.Open(ctx, p.Pid, say(""))
				if err == nil {
					for _, err = range events {
					}
				}
				return err
			}},
			{"watch", "Read", func(p tenantPid) error {
				for _, err := range cajun.Watch(ctx, p.Read, say("")) {
					return err
				}
				return errors.New("there is no result")
			}},
		} {
			p := w.pid(w.Client(), "acme/"+c.name)
			outbound, inbound := w.passes(sighting(p.Key(), c.method, "acme"), func() { w.Must(c.call(p)) })
			if outbound != 1 || inbound != 1 {
				w.Errorf("a %s has %d outbound and %d inbound passes", c.name, outbound, inbound)
			}
		}
	})
}

// TestOperatorsAndEnginePassNoInterceptor has an interceptor in each direction that fails the test for a request without a method.
func TestOperatorsAndEnginePassNoInterceptor(t *testing.T) {
	strict := around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		if call.Method == "(task)" && call.Operation == "" {
			t.Errorf("an interceptor has seen %+v", call)
		}
		return next(ctx, call, req)
	}).interceptor

	withTenants(t, func(w *tenants) {
		p := w.busy("a")
		ctx := w.TB.Context()
		node := w.Node(1 - w.Owner(p))
		harness.Must(extend.Engine(node).Admin().ChangeTimer(ctx,
			&adminv1.ChangeTimerRequest{Kind: w.kind.Name, Key: p.Key(), Name: "daily", Change: adminv1.TimerChange_TIMER_CHANGE_PAUSE}))
		harness.Must(dispatch.QueueNamed(extend.Engine(node), w.kind.Name, p.Key(), "Job").Change(ctx, link.TaskSkipInQueue, 0))
		for letter, err := range node.DeadLetters(ctx, w.kind.Name) {
			w.Must(err)
			w.Must(node.Discard(ctx, letter))
		}
		if timer := harness.Must(p.timer().Status(w.as("acme"))); !timer.Paused || harness.Must(node.CountDeadLetters(ctx, w.kind.Name)) != 0 {
			t.Errorf("the operator has left the timer %+v, or a dead letter", timer)
		}

		// The engine cancels the child of a cancelled parent, with no headers of the program.
		child := w.pid(w.Client(), "acme/child")
		w.inWorkflow("acme/parent", func(parent *cajun.Process[*tenantActor], done func()) {
			done()
			_, _ = cajun.Await(parent, "child", w.pid(parent, child.Key()).Report, say(""))
		})
		harness.Pass(time.Second)
		w.Must(cajun.Cancel(w.as("acme"), w.pid(w.Client(), "acme/parent").Follow))
		if err := child.workflow().Wait(w.as("acme")); connect.CodeOf(err) != connect.CodeCanceled {
			t.Errorf("the child has ended with %v", err)
		}
	}, cajun.WithInbound(strict), cajun.WithOutbound(strict))
}

// onlyForOdd returns an interceptor that applies f to the requests with the header "odd".
func onlyForOdd(f around) cajun.Interceptor {
	return around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		if call.Header("odd") == "" {
			return next(ctx, call, req)
		}
		return f(ctx, call, req, next)
	}).interceptor
}

// TestOddInboundInterceptors pauses a timer from both nodes. That takes effect if and only if it returns nil.
func TestOddInboundInterceptors(t *testing.T) {
	type message = proto.Message
	for name, test := range map[string]struct {
		wantError string
		intercept around
	}{
		"swallows": {"neither passed Timer.Pause on", func(context.Context, cajun.Call, message, cajun.Invoker) (message, error) { return nil, nil }},
		"fails after next": {"too late", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			_, _ = next(ctx, call, req)
			return nil, errors.New("too late")
		}},
		"assumes a type": {"panicked at Timer.Pause", func(_ context.Context, _ cajun.Call, req message, _ cajun.Invoker) (message, error) {
			return req.(*wrappedString), nil
		}},
		"exits": {"panicked", func(context.Context, cajun.Call, message, cajun.Invoker) (message, error) {
			runtime.Goexit()
			return nil, nil
		}},
		"ignores the deadline": {"deadline", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			<-time.After(time.Minute)
			return next(ctx, call, req)
		}},
		"is slow": {"", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			<-time.After(3 * time.Second)
			return next(ctx, call, req)
		}},
		"replaces all": {"", func(_ context.Context, call cajun.Call, _ message, next cajun.Invoker) (message, error) {
			_, _ = next(context.Background(), call, nil)
			_, err := next(context.Background(), call, say("other"))
			return say("other"), err
		}},
		"reads its context": {"", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			served, _ := cajun.CallFrom(ctx)
			got := fmt.Sprint(served.Operation, " ", cajun.Principal(ctx), " ", baggage.FromContext(ctx), " ", call.ID != "" && call.Peer != "")
			if got != "Timer.Pause ann plan=gold true" {
				return nil, errors.New(got)
			}
			return next(ctx, call, req)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			withTenants(t, func(w *tenants) {
				ctx := cajun.WithPrincipal(cajun.WithHeader(w.as("acme"), "odd", "yes"), "ann")
				ctx = baggage.ContextWithBaggage(ctx, harness.Must(baggage.Parse("plan=gold")))
				for offset := range 2 {
					p := w.busy(fmt.Sprint(offset))
					err := w.pid(w.Node((w.Owner(p)+offset)%2), p.Key()).timer().Pause(ctx)
					harness.Pass(2 * time.Minute)

					if test.wantError != "" {
						harness.WantError(t, err, test.wantError)
					}
					if timer := harness.Must(p.timer().Status(w.as("acme"))); timer.Paused != (err == nil) || timer.Paused != (test.wantError == "") {
						t.Errorf("the timer is %+v after the error %v", timer, err)
					}
				}
			}, cajun.WithInbound(onlyForOdd(test.intercept)))
		})
	}
}

func TestInboundInterceptorOfOperationCallsItsActor(t *testing.T) {
	var cluster atomic.Pointer[tenants]
	ask := onlyForOdd(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		w := cluster.Load()
		if _, err := w.pid(w.Node(0), call.Key).Do(cajun.WithHeader(ctx, "tenant", "acme"), say("")); err != nil {
			return nil, err
		}
		return next(ctx, call, req)
	})
	withTenants(t, func(w *tenants) {
		cluster.Store(w)
		w.Must(cajun.Cancel(cajun.WithHeader(w.as("acme"), "odd", "yes"), w.busy("a").Report))
	}, cajun.WithInbound(ask))
}

func TestOutboundInterceptorsOfWait(t *testing.T) {
	type message = proto.Message
	for name, test := range map[string]struct {
		wantError string
		intercept around
	}{
		"adds the header": {"", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			return next(cajun.WithHeader(ctx, "tenant", "acme"), call, req)
		}},
		"shortens the deadline": {"goes on", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			ctx, cancel := context.WithTimeout(cajun.WithHeader(ctx, "tenant", "acme"), time.Second)
			defer cancel()
			return next(ctx, call, req)
		}},
		"drops the error": {"return what next returned", func(ctx context.Context, call cajun.Call, req message, next cajun.Invoker) (message, error) {
			_, _ = next(ctx, call, req)
			return new(statev1.DeadList), nil
		}},
		"swallows": {"return what next returned", func(context.Context, cajun.Call, message, cajun.Invoker) (message, error) { return nil, nil }},
	} {
		t.Run(name, func(t *testing.T) {
			withTenants(t, func(w *tenants) {
				// The key of the start is no obstacle.
				ctx := cajun.WithIdempotencyKey(cajun.WithHeader(w.TB.Context(), "odd", "yes"), "key")
				reply, err := w.busy("a").workflow().Result(ctx)
				if test.wantError != "" {
					harness.WantError(t, err, test.wantError)
				} else if reply.GetValue() != "salaries" {
					t.Errorf("the result is %v, %v", reply, err)
				}
			}, cajun.WithOutbound(onlyForOdd(test.intercept)))
		})
	}
}

// TestStoredOperationStaysGuarded lets the next owner of a sender deliver its cancellation, until the interceptor gives that up.
func TestStoredOperationStaysGuarded(t *testing.T) {
	var isFinal atomic.Bool
	refuse := onlyForOdd(func(context.Context, cajun.Call, proto.Message, cajun.Invoker) (proto.Message, error) {
		if isFinal.Load() {
			return nil, cajun.Final(errors.New("never"))
		}
		return nil, cajun.RetryIn(errors.New("not now"), time.Second)
	})
	withTenants(t, func(w *tenants) {
		p := w.busy("a")
		origins()["handler"].run(w, "acme", p, func(ctx context.Context, self cajun.Caller) {
			ctx = cajun.WithHeader(cajun.WithHeader(ctx, "tenant", "acme"), "odd", "yes")
			w.Must(cajun.Cancel(ctx, w.pid(self, p.Key()).Report))
		})
		w.Crash(0)
		w.Crash(1)
		harness.Pass(5 * time.Second)
		isFinal.Store(true)

		w.Must(p.workflow().Wait(w.as("acme")))
		harness.Pass(time.Minute)
		var letters []cajun.DeadLetter
		for letter, err := range w.Node(0).DeadLetters(w.TB.Context(), w.kind.Name) {
			w.Must(err)
			if letter.Method != "Job" {
				letters = append(letters, letter)
			}
		}
		if len(letters) != 1 || !strings.Contains(letters[0].Reason, "never") || !letters[0].NextAttempt.IsZero() {
			t.Errorf("the dead letters are %+v", letters)
		}
	}, cajun.WithInbound(refuse))
}

// TestRecordedReplyStaysGuarded has another tenant that knows an idempotency key and its request.
func TestRecordedReplyStaysGuarded(t *testing.T) {
	withTenants(t, func(w *tenants) {
		as := func(tenant, key string) context.Context {
			return cajun.WithIdempotencyKey(cajun.WithHeader(w.Context(), "tenant", tenant), key)
		}
		for node := range 2 {
			key := fmt.Sprint("acme/", node)
			pid := tenantPid{cajun.NewPid(w.Node(node), w.kind, key), w}
			w.locked(func() {
				w.handlers[key] = func(context.Context, cajun.Caller) error { time.Sleep(time.Second); return nil }
			})

			for name, call := range map[string]func(context.Context, *wrappedString) (*wrappedString, error){"Do": pid.Do, "Report": pid.Report} {
				steal := func() {
					if reply, err := call(as("globex", name), say("order")); connect.CodeOf(err) != connect.CodePermissionDenied {
						w.Errorf("%s: another tenant gets %v, %v", name, reply, err)
					}
				}
				var during sync.WaitGroup
				during.Go(func() { <-time.After(100 * time.Millisecond); steal() })
				first, err := call(as("acme", name), say("order"))
				during.Wait()
				steal()

				again, errAgain := call(as("acme", name), say("order"))
				if err != nil || errAgain != nil || again.GetValue() != first.GetValue() {
					w.Errorf("%s: the tenant gets %v, %v, and then %v, %v", name, first, err, again, errAgain)
				}
			}
		}
	})
}
