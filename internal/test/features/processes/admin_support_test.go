package processes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has the kind for the tests of what operators do with processes.

type (
	// adminRequest has the field pin, which has debug_redact.
	adminRequest = auditv1.AccountState
	adminOrder   struct {
		self  *cajun.Self
		state *adminRequest
	}
	adminProcess = cajun.Process[*adminOrder]
	adminCode    func(*adminProcess) error
)

var (
	adminKind   = &cajun.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce, Shards: 2}
	adminRead   = cajun.NewMethod[*adminRequest, *adminRequest](adminKind, "Read", cajun.MethodOptions{NoSideEffects: true})
	adminRemove = cajun.NewMethod[*adminRequest, *adminRequest](adminKind, "Remove", cajun.MethodOptions{})
	adminQuote  = cajun.NewMethod[*adminRequest, *adminRequest](adminKind, "Quote", cajun.MethodOptions{Process: true, Version: 1})
	adminFulfil = cajun.NewOneWay[*adminRequest](adminKind, "Fulfil", cajun.MethodOptions{})
)

// adminPid is like a generated Pid.
type adminPid struct{ cajun.Pid }

func (p adminPid) Quote(ctx context.Context, r *adminRequest) (*adminRequest, error) {
	return adminQuote.Call(ctx, p.Pid, r)
}

func (p adminPid) Fulfil(ctx context.Context, r *adminRequest) error {
	return adminFulfil.Send(ctx, p.Pid, r)
}

// awaitChild awaits the process Quote of another order. It sleeps for a day if its owner is "slow", and returns its request.
func awaitChild(p *adminProcess, name, owner string) error {
	_, err := cajun.Await(p, name, adminPid{cajun.NewPid(p, adminKind, "child")}.Quote, &adminRequest{Owner: owner, Pin: "child's pin"})
	return err
}

// hostAdminWith returns a program whose process Fulfil has these options.
func hostAdminWith(o cajun.MethodOptions, f adminCode) cajun.Option {
	return cajun.HostWithState(adminKind, func(self *cajun.Self, s *adminRequest) (*adminOrder, error) { return &adminOrder{self, s}, nil },
		cajun.HandleProcess(cajun.NewOneWay[*adminRequest](adminKind, "Fulfil", o), func(p *adminProcess, _ *adminRequest) error { return f(p) }),
		cajun.HandleProcessWithReply(adminQuote, func(p *adminProcess, r *adminRequest) (*adminRequest, error) {
			if r.GetOwner() == "slow" {
				p.Sleep("think", day)
			}
			return r, nil
		}),
		cajun.Handle(adminRead, func(o *adminOrder, _ context.Context, _ *adminRequest) (*adminRequest, error) { return o.state, nil }),
		cajun.Handle(adminRemove, func(o *adminOrder, ctx context.Context, r *adminRequest) (*adminRequest, error) {
			return r, o.self.Delete(ctx)
		}))
}

func hostAdmin(version uint32, f adminCode) cajun.Option {
	return hostAdminWith(cajun.MethodOptions{Version: version}, f)
}

// adminOrders is a cluster with one node, and the outside service of its steps.
type adminOrders struct {
	*harness.World
	store state.Store
	// node is -1 before the first deployment.
	node int

	mu sync.Mutex
	// calls has the names of the steps that have called the service, and keys their keys by actor and name.
	calls []string
	keys  map[string][]string
}

// withAdmin runs a test in fake time.
func withAdmin(t *testing.T, test func(*testing.T, *adminOrders)) {
	withAdminHooks(t, statetest.Hooks{}, test)
}

// withAdminHooks is withAdmin with hooks in the store.
func withAdminHooks(t *testing.T, hooks statetest.Hooks, test func(*testing.T, *adminOrders)) {
	harness.FakeTime(t, func(t *testing.T) {
		store := statetest.Wrap(memstate.New(), hooks)
		t.Cleanup(func() { store.Close() })
		test(t, &adminOrders{World: harness.Start(t, 0, cajun.WithState(store)), store: store, node: -1, keys: make(map[string][]string)})
	})
}

// deploy replaces the node.
func (w *adminOrders) deploy(program ...cajun.Option) {
	if w.node >= 0 {
		w.Kill(w.node)
	}
	w.node = w.Add(program...)
	time.Sleep(10 * time.Second)
}

func (w *adminOrders) pid(key string) cajun.Pid { return cajun.NewPid(w.Node(w.node), adminKind, key) }

func (w *adminOrders) versions() adminv1connect.VersionServiceHandler {
	return extend.Engine(w.Node(w.node)).Versions()
}

func (w *adminOrders) api() adminv1connect.ProcessServiceHandler {
	return extend.Engine(w.Node(w.node)).Processes()
}

func (w *adminOrders) start(keys ...string) {
	w.Helper()
	for _, key := range keys {
		w.Must(adminFulfil.Send(w.Context(), w.pid(key), &adminRequest{Owner: "Ada", Pin: "secret pin"}))
	}
	time.Sleep(time.Second)
}

func (w *adminOrders) call(p *adminProcess, name, key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.calls = append(w.calls, name)
	w.keys[p.Key()+" "+name] = append(w.keys[p.Key()+" "+name], key)
}

// steps runs steps that call the service.
func (w *adminOrders) steps(p *adminProcess, names ...string) error {
	for _, name := range names {
		err := p.Step(name, func(_ context.Context, key string) error {
			w.call(p, name, key)
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// wantCalls checks the calls since the last check, and that no step has had two keys.
func (w *adminOrders) wantCalls(want string) {
	w.Helper()
	time.Sleep(time.Second)
	w.mu.Lock()
	defer w.mu.Unlock()
	if got := strings.Join(w.calls, " "); got != want {
		w.Errorf("the service has got %q, want %q", got, want)
	}
	w.calls = nil
	for name, keys := range w.keys {
		if len(slices.Compact(slices.Clone(keys))) > 1 {
			w.Errorf("the step %s has had the keys %q", name, keys)
		}
	}
}

// namedTurn runs a Turn that adds its name to the state.
func namedTurn(p *adminProcess, name string) error {
	return p.Turn(name, func(_ context.Context, o *adminOrder) error {
		o.state.Owner += name + ";"
		return nil
	})
}

func (w *adminOrders) wantTurns(key, want string) {
	w.Helper()
	got, err := adminRead.Call(w.Context(), w.pid(key), new(adminRequest))
	w.Must(err)
	if got.GetOwner() != want {
		w.Errorf("the turns are %q, want %q", got.GetOwner(), want)
	}
}

// latest returns the latest process Fulfil of an actor.
func (w *adminOrders) latest(key string) (found *adminv1.Process) {
	w.Helper()
	actor, err := extend.Engine(w.Node(w.node)).Admin().GetActor(w.Context(), &adminv1.GetActorRequest{Kind: adminKind.Name, Key: key})
	w.Must(err)
	for _, p := range actor.GetProcesses() {
		if p.GetMethod() == "Fulfil" {
			found = p
		}
	}
	return found
}

// wantProcess checks the version and the status of the latest process, such as "v2 WAITING", and parts of its error.
func (w *adminOrders) wantProcess(key, want string, reason ...string) {
	w.Helper()
	time.Sleep(time.Second)
	p := w.latest(key)
	got := fmt.Sprintf("v%d %s", p.GetVersion(), strings.TrimPrefix(p.GetStatus().String(), "STATUS_"))
	if got != want || !hasAll(p.GetError(), reason...) {
		w.Fatalf("the process of %s is %s with the error %q, want %s with %q", key, got, p.GetError(), want, reason)
	}
}

func (w *adminOrders) change(key string, to adminv1.ProcessChange) error {
	request := &adminv1.ChangeProcessRequest{Kind: adminKind.Name, Key: key, Id: w.latest(key).GetId(), Change: to}
	_, err := extend.Engine(w.Node(w.node)).Admin().ChangeProcess(w.Context(), request)
	return err
}

func hasAll(text string, parts ...string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
}
