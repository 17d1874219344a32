package processes

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has the kind for the tests of versions. Its methods are declared by hand, because each test deploys its own versions of them.
// The state of its orders has counters.

// count returns the value of a counter.
func (o *order) count(name string) int { return int(o.number(name)) }

func (o *order) add(name string) {
	if o.state.Fields == nil {
		o.state.Fields = make(map[string]*structpb.Value)
	}
	o.state.Fields[name] = structpb.NewNumberValue(float64(o.count(name) + 1))
}

// Count adds 1 to a counter, unless the request is empty, and returns all counters.
func (o *order) Count(_ context.Context, req *wrappedString) (*structpb.Struct, error) {
	if req.GetValue() != "" {
		o.add(req.GetValue())
	}
	return o.state, nil
}

var (
	versionedKind = &cajun.Kind{Name: "shop.v1.Order", Shards: 16, Delivery: guarantee.ExactlyOnce}
	// These are the methods as callers know them.
	versionedFulfil = cajun.NewOneWay[*wrappedString](versionedKind, "Fulfil", cajun.MethodOptions{Version: 3, OldestVersion: 1})
	versionedQuote  = cajun.NewMethod[*wrappedString, *wrappedString](versionedKind, "Quote",
		cajun.MethodOptions{Process: true, Version: 1, OldestVersion: 1})
	versionedTick = cajun.NewMethod[*wrappedString, *structpb.Struct](versionedKind, "Tick",
		cajun.MethodOptions{Delivery: guarantee.AtMostOnce, StoreWithin: 30 * time.Second})
	versionedSignal = cajun.NewMethod[*wrappedString, *structpb.Struct](versionedKind, "Signal", cajun.MethodOptions{})
)

type versionedPid struct{ cajun.Pid }

func versionedOrder(from cajun.Caller, key string) versionedPid {
	return versionedPid{cajun.NewPid(from, versionedKind, key)}
}

func (p versionedPid) Fulfil(ctx context.Context, req *wrappedString) error {
	return versionedFulfil.Send(ctx, p.Pid, req)
}

func (p versionedPid) Quote(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return versionedQuote.Call(ctx, p.Pid, req)
}

// Tick is Signal with write-behind.
func (p versionedPid) Tick(ctx context.Context, req *wrappedString) (*structpb.Struct, error) {
	return versionedTick.Call(ctx, p.Pid, req)
}

func (p versionedPid) Signal(ctx context.Context, req *wrappedString) (*structpb.Struct, error) {
	return versionedSignal.Call(ctx, p.Pid, req)
}

// delayingStore counts commits, and lets each one take some time.
type delayingStore struct {
	commits, delay atomic.Int64

	// rows has the names of all rows that it has stored.
	mu   sync.Mutex
	rows []string
}

func (s *delayingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *delayingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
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

// versionedOrders is a cluster with one node, which each deployment replaces.
type versionedOrders struct {
	*harness.World
	store *delayingStore
	node  int

	// These describe the next deployment.
	options cajun.MethodOptions
	quote   func(*process, *wrappedString) (*wrappedString, error)

	mu      sync.Mutex
	effects []string
	// request is that of the latest run.
	request string
}

// withVersions runs a test twice: with runs that keep their memory, and as in other test clusters, with a replay after each step.
func withVersions(t *testing.T, f func(s *versionedOrders)) {
	t.Run("plain", func(t *testing.T) { withPlainVersions(t, f) })
	t.Run("replayed", func(t *testing.T) { runVersions(t, f) })
}

func withPlainVersions(t *testing.T, f func(s *versionedOrders)) {
	runVersions(t, f, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
}

func runVersions(t *testing.T, f func(s *versionedOrders), options ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) {
		store := new(delayingStore)
		c := harness.Start(t, 0, cajun.WithState(store.open()), harness.Quiet(), cajun.Options(options...))
		s := &versionedOrders{World: c, store: store, node: -1}
		s.options.Retry.MaxBackoff = 2 * time.Second
		f(s)
	})
}

// host returns a program whose Fulfil has some versions.
func (s *versionedOrders) host(oldest, version uint32, c part) cajun.Option {
	options := s.options
	options.OldestVersion, options.Version = oldest, version
	return cajun.HostWithState(versionedKind, newOrder,
		cajun.HandleProcess(cajun.NewOneWay[*wrappedString](versionedKind, "Fulfil", options), func(p *process, req *wrappedString) error {
			s.mu.Lock()
			s.request = req.GetValue()
			s.mu.Unlock()
			return c(p)
		}),
		cajun.HandleProcessWithReply(versionedQuote, s.quote),
		cajun.Handle(versionedSignal, (*order).Count), cajun.Handle(versionedTick, (*order).Count))
}

// deploy kills the node, and starts one with this program.
func (s *versionedOrders) deploy(oldest, version uint32, c part, more ...cajun.Option) {
	if s.node >= 0 {
		s.Kill(s.node)
	}
	s.node = s.Add(s.host(oldest, version, c), cajun.Options(more...))
}

// run deploys code with version 1, and starts a process.
func (s *versionedOrders) run(c part) {
	s.deploy(1, 1, c)
	s.start("")
}

func (s *versionedOrders) order() versionedPid { return versionedOrder(s.Client(), "a") }

func (s *versionedOrders) start(request string) {
	s.Helper()
	s.Must(s.order().Fulfil(s.Context(), wrapperspb.String(request)))
}

func (s *versionedOrders) cancel() {
	s.Helper()
	s.Must(cajun.Cancel(s.Context(), s.order().Fulfil))
}

// signal calls Signal, and returns the counters.
func (s *versionedOrders) signal(name string) *order {
	s.Helper()
	state, err := s.order().Signal(s.Context(), wrapperspb.String(name))
	s.Must(err)
	return &order{state: state}
}

func (s *versionedOrders) note(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

// step is a Step that has its effect, and then takes some time.
func (s *versionedOrders) step(p *process, name string, takes time.Duration) error {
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
func (s *versionedOrders) stepCode(name string, takes time.Duration) part {
	return func(p *process) error { return s.step(p, name, takes) }
}

// countingTurn is a Turn that adds 1 to a counter.
func countingTurn(p *process, name, counter string) error {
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

// inNumberedBranches runs f in n branches, each with its number as the name.
func inNumberedBranches(p *process, n int, f func(p *process, name string) error) error {
	branches := make([]part, n)
	for i := range branches {
		branches[i] = func(p *process) error { return f(p, fmt.Sprint(i)) }
	}
	return cajun.All(p, "all", 0, branches...)
}

// processes returns those of the order that have not ended.
func (s *versionedOrders) processes() (open []*adminv1.Process) {
	s.Helper()
	reply, err := extend.Engine(s.Client()).Admin().GetActor(s.Context(), &adminv1.GetActorRequest{Kind: versionedKind.Name, Key: "a"})
	s.Must(err)
	for _, p := range reply.GetProcesses() {
		if p.GetEnded() == nil {
			open = append(open, p)
		}
	}
	return open
}

// wantEffects checks all effects after some time.
func (s *versionedOrders) wantEffects(after time.Duration, effects string) {
	s.Helper()
	time.Sleep(after)
	s.mu.Lock()
	got := strings.Join(s.effects, ", ")
	s.mu.Unlock()
	if got != effects {
		s.Fatalf("the effects are %q, want %q; the processes are %v", got, effects, s.processes())
	}
}

// wantEnded is wantEffects for a process that has to end.
func (s *versionedOrders) wantEnded(after time.Duration, effects string) {
	s.Helper()
	s.wantEffects(after, effects)
	if open := s.processes(); len(open) > 0 {
		s.Fatalf("these processes have not ended: %v", open)
	}
}

// wantOpen checks that there is one process, with these parts in its reason, and returns it.
func (s *versionedOrders) wantOpen(isDead bool, parts ...string) *adminv1.Process {
	s.Helper()
	open := s.processes()
	if len(open) != 1 || isDead != (open[0].GetStatus() == adminv1.Process_STATUS_DEAD) {
		s.Fatalf("the processes are %v, want one that is a dead letter: %v", open, isDead)
	}
	for _, part := range parts {
		if !strings.Contains(open[0].GetError(), part) {
			s.Errorf("the reason %q lacks %q", open[0].GetError(), part)
		}
	}
	return open[0]
}

// wantWaiting is wantOpen for a process that counts no failure.
func (s *versionedOrders) wantWaiting(parts ...string) {
	s.Helper()
	if p := s.wantOpen(false, parts...); p.GetAttempts() != 0 {
		s.Errorf("the process has failed: %v", p)
	}
}
