package versions

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has a kind whose methods are declared by hand, because each test deploys its own versions of them.

type (
	text    = wrapperspb.StringValue
	process = cajun.Process[*order]
	code    = func(*process) error
)

// order is an actor with counters.
type order struct {
	self  *cajun.Self
	state *structpb.Struct
}

func newOrder(self *cajun.Self, state *structpb.Struct) (*order, error) {
	return &order{self, state}, nil
}

func (o *order) count(name string) int { return int(o.state.GetFields()[name].GetNumberValue()) }

func (o *order) add(name string) {
	if o.state.Fields == nil {
		o.state.Fields = make(map[string]*structpb.Value)
	}
	o.state.Fields[name] = structpb.NewNumberValue(float64(o.count(name) + 1))
}

// Signal adds 1 to a counter, unless the request is empty, and returns all counters.
func (o *order) Signal(_ context.Context, req *text) (*structpb.Struct, error) {
	if req.GetValue() != "" {
		o.add(req.GetValue())
	}
	return o.state, nil
}

var (
	orders = &cajun.Kind{Name: "shop.v1.Order", Shards: 16, Delivery: guarantee.ExactlyOnce}
	// These are the methods as callers know them.
	fulfil = cajun.NewOneWay[*text](orders, "Fulfil", cajun.MethodOptions{Version: 3, OldestVersion: 1})
	quote  = cajun.NewMethod[*text, *text](orders, "Quote", cajun.MethodOptions{Process: true, Version: 1, OldestVersion: 1})
	tick   = cajun.NewMethod[*text, *structpb.Struct](orders, "Tick", cajun.MethodOptions{Delivery: guarantee.AtMostOnce, StoreWithin: 30 * time.Second})
	signal = cajun.NewMethod[*text, *structpb.Struct](orders, "Signal", cajun.MethodOptions{})
)

type orderPid struct{ cajun.Pid }

func orderOf(from cajun.Caller, key string) orderPid {
	return orderPid{cajun.NewPid(from, orders, key)}
}

func (p orderPid) Fulfil(ctx context.Context, req *text) error { return fulfil.Send(ctx, p.Pid, req) }

func (p orderPid) Quote(ctx context.Context, req *text) (*text, error) {
	return quote.Call(ctx, p.Pid, req)
}

// Tick is Signal with write-behind.
func (p orderPid) Tick(ctx context.Context, req *text) (*structpb.Struct, error) {
	return tick.Call(ctx, p.Pid, req)
}

func (p orderPid) Signal(ctx context.Context, req *text) (*structpb.Struct, error) {
	return signal.Call(ctx, p.Pid, req)
}

// countingStore counts commits, and lets each one take some time.
type countingStore struct {
	commits, delay atomic.Int64

	// rows has the names of all rows that it has stored.
	mu   sync.Mutex
	rows []string
}

func (s *countingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *countingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.commits.Add(1)
	time.Sleep(time.Duration(s.delay.Load()))
	if err := next(ctx, commits); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range commits {
		for _, row := range c.Put {
			s.rows = append(s.rows, row.Name)
		}
	}
	return nil
}

// shop is a cluster with one node.
type shop struct {
	*cajuntest.Cluster
	t     *testing.T
	store *countingStore
	node  int

	// These describe the next deployment.
	options cajun.MethodOptions
	quote   func(*process, *text) (*text, error)

	mu      sync.Mutex
	effects []string
	// request is that of the latest run.
	request string
}

// inShop runs a test twice: with runs that keep their memory, and as in other test clusters, with a replay after each step.
func inShop(t *testing.T, f func(s *shop)) {
	t.Run("plain", func(t *testing.T) { inPlainShop(t, f) })
	t.Run("replayed", func(t *testing.T) { inShopWith(t, f) })
}

func inPlainShop(t *testing.T, f func(s *shop)) {
	inShopWith(t, f, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
}

func inShopWith(t *testing.T, f func(s *shop), options ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) {
		store := new(countingStore)
		c := neutral.Start(t, 0, cajun.WithState(store.open()), cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(options...))
		s := &shop{Cluster: c, t: t, store: store, node: -1}
		s.options.Retry.MaxBackoff = 2 * time.Second
		f(s)
	})
}

func (s *shop) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// host returns a program whose Fulfil has some versions.
func (s *shop) host(oldest, version uint32, c code) cajun.Option {
	options := s.options
	options.OldestVersion, options.Version = oldest, version
	return cajun.HostWithState(orders, newOrder,
		cajun.HandleProcess(cajun.NewOneWay[*text](orders, "Fulfil", options), func(p *process, req *text) error {
			s.mu.Lock()
			s.request = req.GetValue()
			s.mu.Unlock()
			return c(p)
		}),
		cajun.HandleProcessWithReply(quote, s.quote),
		cajun.Handle(signal, (*order).Signal), cajun.Handle(tick, (*order).Signal))
}

// deploy kills the node, and starts one with this program.
func (s *shop) deploy(oldest, version uint32, c code, more ...cajun.Option) {
	if s.node >= 0 {
		s.Kill(s.node)
	}
	s.node = s.Add(s.host(oldest, version, c), cajun.Options(more...))
}

// run deploys code with version 1, and starts a process.
func (s *shop) run(c code) {
	s.deploy(1, 1, c)
	s.start("")
}

func (s *shop) order() orderPid { return orderOf(s.Client(), "a") }

func (s *shop) start(request string) {
	s.t.Helper()
	s.must(s.order().Fulfil(neutral.Context(s.t), wrapperspb.String(request)))
}

func (s *shop) cancel() {
	s.t.Helper()
	s.must(cajun.Cancel(neutral.Context(s.t), s.order().Fulfil))
}

// signal calls Signal, and returns the counters.
func (s *shop) signal(name string) *order {
	s.t.Helper()
	state, err := s.order().Signal(neutral.Context(s.t), wrapperspb.String(name))
	s.must(err)
	return &order{state: state}
}

func (s *shop) note(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

// step is a Step that has its effect, and then takes some time.
func (s *shop) step(p *process, name string, takes time.Duration) error {
	return p.Step(name, func(ctx context.Context, _ string) error {
		s.note(name)
		select {
		case <-time.After(takes):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// stepCode returns step as a branch or a compensation.
func (s *shop) stepCode(name string, takes time.Duration) code {
	return func(p *process) error { return s.step(p, name, takes) }
}

// turn is a Turn that adds 1 to a counter.
func turn(p *process, name, counter string) error {
	return p.Turn(name, func(_ context.Context, o *order) error {
		o.add(counter)
		return nil
	})
}

// waitFor waits until a counter is positive.
func waitFor(p *process, counter string, atMost time.Duration) bool {
	_, ok := cajun.Wait(p, counter, atMost, func(o *order) (bool, bool) { return true, o.count(counter) > 0 })
	return ok
}

// parallel runs f in n branches, each with its number as the name.
func parallel(p *process, n int, f func(p *process, name string) error) error {
	branches := make([]code, n)
	for i := range branches {
		branches[i] = func(p *process) error { return f(p, fmt.Sprint(i)) }
	}
	return cajun.All(p, "all", 0, branches...)
}

// processes returns those of the order that have not ended.
func (s *shop) processes() (open []*adminv1.Process) {
	s.t.Helper()
	reply, err := extend.Engine(s.Client()).Admin().GetActor(neutral.Context(s.t), &adminv1.GetActorRequest{Kind: orders.Name, Key: "a"})
	s.must(err)
	for _, p := range reply.GetProcesses() {
		if p.GetEnded() == nil {
			open = append(open, p)
		}
	}
	return open
}

// wantEffects checks all effects after some time.
func (s *shop) wantEffects(after time.Duration, effects string) {
	s.t.Helper()
	time.Sleep(after)
	s.mu.Lock()
	got := strings.Join(s.effects, ", ")
	s.mu.Unlock()
	if got != effects {
		s.t.Fatalf("the effects are %q, want %q; the processes are %v", got, effects, s.processes())
	}
}

// wantEnded is wantEffects for a process that has to end.
func (s *shop) wantEnded(after time.Duration, effects string) {
	s.t.Helper()
	s.wantEffects(after, effects)
	if open := s.processes(); len(open) > 0 {
		s.t.Fatalf("these processes have not ended: %v", open)
	}
}

// wantOpen checks that there is one process, with these parts in its reason, and returns it.
func (s *shop) wantOpen(isDead bool, parts ...string) *adminv1.Process {
	s.t.Helper()
	open := s.processes()
	if len(open) != 1 || isDead != (open[0].GetStatus() == adminv1.Process_STATUS_DEAD) {
		s.t.Fatalf("the processes are %v, want one that is a dead letter: %v", open, isDead)
	}
	for _, part := range parts {
		if !strings.Contains(open[0].GetError(), part) {
			s.t.Errorf("the reason %q lacks %q", open[0].GetError(), part)
		}
	}
	return open[0]
}

// wantWaiting is wantOpen for a process that counts no failure.
func (s *shop) wantWaiting(parts ...string) {
	s.t.Helper()
	if p := s.wantOpen(false, parts...); p.GetAttempts() != 0 {
		s.t.Errorf("the process has failed: %v", p)
	}
}
