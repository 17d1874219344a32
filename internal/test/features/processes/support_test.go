package processes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const day = 24 * time.Hour

// The tests use a kind whose state is a struct with any fields.
var (
	orders  = &cajun.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce}
	fulfil  = cajun.NewOneWay[*wrapperspb.Int64Value](orders, "Fulfil", cajun.MethodOptions{})
	approve = cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](orders, "Approve", cajun.MethodOptions{})
	status  = cajun.NewMethod[*wrapperspb.BoolValue, *structpb.Struct](orders, "Status", cajun.MethodOptions{NoSideEffects: true})
	signal  = cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](orders, "Signal", cajun.MethodOptions{})
	halt    = cajun.NewMethod[*wrappedInt, *wrappedInt](orders, "Halt", cajun.MethodOptions{})
	remove  = cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](orders, "Remove", cajun.MethodOptions{})
)

type (
	order struct {
		self  *cajun.Self
		state *structpb.Struct
	}
	wrappedInt    = wrapperspb.Int64Value
	wrappedBool   = wrapperspb.BoolValue
	wrappedString = wrapperspb.StringValue
	process       = cajun.Process[*order]
	code          func(*process, *wrapperspb.Int64Value) error
	part          = func(*process) error
)

func newOrder(self *cajun.Self, s *structpb.Struct) (*order, error) { return &order{self, s}, nil }

func (o *order) set(field string, v any) error {
	if o.state.Fields == nil {
		o.state.Fields = make(map[string]*structpb.Value)
	}
	value, err := structpb.NewValue(v)
	o.state.Fields[field] = value
	return err
}

func (o *order) number(field string) float64 { return o.state.GetFields()[field].GetNumberValue() }

// approved is the condition of waits for Approve.
func approved(o *order) (answer, answered bool) {
	v, answered := o.state.GetFields()["approved"]
	return v.GetBoolValue(), answered
}

func (o *order) Approve(_ context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
	return r, o.set("approved", r.GetValue())
}

func (o *order) Status(context.Context, *wrapperspb.BoolValue) (*structpb.Struct, error) {
	return o.state, nil
}

func (o *order) Signal(_ context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
	return r, o.set("signals", o.number("signals")+1)
}

func (o *order) Remove(ctx context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
	return r, o.self.Delete(ctx)
}

// Halt changes the state, and cancels the processes of its actor.
func (o *order) Halt(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return n, errors.Join(o.set("halted", true), cajun.Cancel(ctx, orderPid{cajun.NewPid(o.self, orders, o.self.Key())}.Fulfil))
}

func number(n int64) *wrappedInt { return wrapperspb.Int64(n) }

// orderPid is like a generated Pid.
type orderPid struct{ cajun.Pid }

func (p orderPid) Fulfil(ctx context.Context, n *wrappedInt) error { return fulfil.Send(ctx, p.Pid, n) }

func host(f code) cajun.Option { return hostMethod(fulfil, f) }

func hostMethod(method *cajun.OneWay[*wrappedInt], f code) cajun.Option {
	return cajun.HostWithState(orders, newOrder, cajun.HandleProcess(method, f), cajun.Handle(approve, (*order).Approve),
		cajun.Handle(status, (*order).Status), cajun.Handle(remove, (*order).Remove),
		cajun.Handle(signal, (*order).Signal), cajun.Handle(halt, (*order).Halt))
}

func TestMain(m *testing.M) { os.Exit(thorough.Run(m)) }

// start starts a cluster, and a process of order 17.
func start(t *testing.T, f code, opts ...cajun.Option) (*harness.World, cajun.Pid) {
	t.Helper()
	c := harness.Start(t, 3, host(f), cajun.Options(opts...))
	pid := cajun.NewPid(c.Client(), orders, "17")
	begin(t, pid, 4200)
	return c, pid
}

func begin(t *testing.T, pid cajun.Pid, n int64) {
	t.Helper()
	if err := fulfil.Send(neutral.Context(t), pid, wrapperspb.Int64(n)); err != nil {
		t.Fatal(err)
	}
}

// setEnd sets the field that the tests wait for.
func setEnd(p *process, value any) error {
	return p.Turn("end", func(_ context.Context, o *order) error { return o.set("end", value) })
}

func stateOf(t *testing.T, pid cajun.Pid) *structpb.Struct {
	t.Helper()
	s, err := status.Call(neutral.Context(t), pid, new(wrapperspb.BoolValue))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// await waits until a field of the order is set.
func await(t *testing.T, pid cajun.Pid, field string) (v *structpb.Value) {
	t.Helper()
	harness.Until(t, time.Minute, "the field "+field, func() bool { v = stateOf(t, pid).GetFields()[field]; return v != nil })
	return v
}

// services are the outside services of the processes. They count the calls by name, and the effects by name and key.
type services struct {
	mu      sync.Mutex
	calls   map[string]int
	effects map[string]int
}

func newServices() *services {
	return &services{calls: make(map[string]int), effects: make(map[string]int)}
}

// call returns the number of the call of a service.
func (s *services) call(name, key string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.calls[name]++
	s.effects[fmt.Sprint(name, " ", key)]++
	return s.calls[name]
}

func (s *services) count(name string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.calls[name]
}

// called returns the sorted names of the services that were called.
func (s *services) called() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(slices.Sorted(maps.Keys(s.calls)), " ")
}

// letter returns the first dead letter.
func letter(t *testing.T, c *harness.World) (found cajun.DeadLetter) {
	t.Helper()
	harness.Until(t, time.Minute, "a dead letter", func() bool {
		for l, err := range c.Client().DeadLetters(neutral.Context(t), orders.Name) {
			if err != nil {
				t.Fatal(err)
			}
			found = l
			return true
		}
		return false
	})
	return found
}

// gauge returns the sum of the metrics of a node whose lines contain all texts.
func gauge(t testing.TB, n *cajun.Node, texts ...string) (sum float64) {
	t.Helper()
	for line := range strings.Lines(neutral.Metrics(t, n)) {
		if strings.HasPrefix(line, "#") || slices.ContainsFunc(texts, func(s string) bool { return !strings.Contains(line, s) }) {
			continue
		}
		value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' ')+1:]), 64)
		if err != nil {
			t.Fatal(err)
		}
		sum += value
	}
	return sum
}

// sleeps waits until the process of an actor waits, and has no goroutine.
func sleeps(t *testing.T, c *harness.World, pid cajun.Pid) {
	t.Helper()
	harness.Until(t, time.Minute, "the process sleeps", func() bool {
		owner := c.Owner(pid)
		return owner >= 0 && gauge(t, c.Node(owner), "cajun_processes{", "waiting") > 0 &&
			gauge(t, c.Node(owner), "cajun_processes{", "running") == 0
	})
}

// note runs a step that calls the service with its name.
func (s *services) note(p *process, name string) error {
	return p.Step(name, func(_ context.Context, key string) error { s.call(name, key); return nil })
}

// failure returns the reason why the latest run of an order's process has failed, or "".
func failure(t *testing.T, c *harness.World, pid cajun.Pid) string {
	t.Helper()
	return failureIn(t, c, orders, pid.Key())
}

// failureIn is failure for an actor of any kind.
func failureIn(t *testing.T, c *harness.World, kind *cajun.Kind, key string) string {
	t.Helper()
	r, _ := extend.Engine(c.Client()).Admin().GetActor(neutral.Context(t), &adminv1.GetActorRequest{Kind: kind.Name, Key: key})
	for _, p := range r.GetProcesses() { // none while its owner is away
		if p.GetError() != "" {
			return p.GetError()
		}
	}
	return ""
}

// startOne starts a cluster with one node, and a process of order 17.
func startOne(t *testing.T, f func(*process) error, opts ...cajun.Option) (*harness.World, cajun.Pid) {
	t.Helper()
	c := harness.Start(t, 1, host(func(p *process, _ *wrapperspb.Int64Value) error { return f(p) }), cajun.Options(opts...))
	pid := cajun.NewPid(c.Client(), orders, "17")
	begin(t, pid, 1)
	return c, pid
}

// inBothModes runs a test in fake time as in production, and with a new run after each step. A goroutine that is left at its
// end fails it.
func inBothModes(t *testing.T, test func(t *testing.T, mode cajun.Option)) {
	t.Parallel()
	for name, mode := range map[string]cajun.Option{"replay": cajun.WithProcessReplay(true),
		"production": cajun.Options(cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))} {
		t.Run(name, func(t *testing.T) { harness.FakeTime(t, func(t *testing.T) { test(t, mode) }) })
	}
}

// startDeploying starts a process of order 17 with version 0. deploy kills the node, and starts one that has a version and the same f.
func startDeploying(t *testing.T, f func(*process) error, mode cajun.Option) (_ *harness.World, _ cajun.Pid, deploy func(version uint32)) {
	t.Helper()
	run := func(p *process, _ *wrappedInt) error { return f(p) }
	c := harness.Start(t, 0, mode)
	node := c.Add(host(run))
	pid := cajun.NewPid(c.Client(), orders, "17")
	begin(t, pid, 1)
	return c, pid, func(version uint32) {
		c.Kill(node)
		node = c.Add(hostMethod(cajun.NewOneWay[*wrappedInt](orders, "Fulfil", cajun.MethodOptions{Version: version}), run))
	}
}

func answer(t *testing.T, pid cajun.Pid, yes bool) {
	t.Helper()
	if _, err := approve.Call(neutral.Context(t), pid, wrapperspb.Bool(yes)); err != nil {
		t.Fatal(err)
	}
}
