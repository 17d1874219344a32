package processadmin

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const day = 24 * time.Hour

type (
	// request has the field pin, which has debug_redact.
	request = auditv1.AccountState
	order   struct {
		self  *cajun.Self
		state *request
	}
	process = cajun.Process[*order]
	code    func(*process) error
)

var (
	orders = &cajun.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce, Shards: 2}
	read   = cajun.NewMethod[*request, *request](orders, "Read", cajun.MethodOptions{NoSideEffects: true})
	remove = cajun.NewMethod[*request, *request](orders, "Remove", cajun.MethodOptions{})
	quote  = cajun.NewMethod[*request, *request](orders, "Quote", cajun.MethodOptions{Process: true, Version: 1})
	fulfil = cajun.NewOneWay[*request](orders, "Fulfil", cajun.MethodOptions{})
)

// orderPid is like a generated Pid.
type orderPid struct{ cajun.Pid }

func (p orderPid) Quote(ctx context.Context, r *request) (*request, error) {
	return quote.Call(ctx, p.Pid, r)
}

func (p orderPid) Fulfil(ctx context.Context, r *request) error { return fulfil.Send(ctx, p.Pid, r) }

// child awaits the process Quote of another order. It sleeps for a day if its owner is "slow", and returns its request.
func child(p *process, name, owner string) error {
	_, err := cajun.Await(p, name, orderPid{cajun.NewPid(p, orders, "child")}.Quote, &request{Owner: owner, Pin: "child's pin"})
	return err
}

// hostWith returns a program whose process Fulfil has these options.
func hostWith(o cajun.MethodOptions, f code) cajun.Option {
	return cajun.HostWithState(orders, func(self *cajun.Self, s *request) (*order, error) { return &order{self, s}, nil },
		cajun.HandleProcess(cajun.NewOneWay[*request](orders, "Fulfil", o), func(p *process, _ *request) error { return f(p) }),
		cajun.HandleProcessWithReply(quote, func(p *process, r *request) (*request, error) {
			if r.GetOwner() == "slow" {
				p.Sleep("think", day)
			}
			return r, nil
		}),
		cajun.Handle(read, func(o *order, _ context.Context, _ *request) (*request, error) { return o.state, nil }),
		cajun.Handle(remove, func(o *order, ctx context.Context, r *request) (*request, error) { return r, o.self.Delete(ctx) }))
}

func host(version uint32, f code) cajun.Option {
	return hostWith(cajun.MethodOptions{Version: version}, f)
}

func TestMain(m *testing.M) { os.Exit(thorough.Run(m)) }

// world is a cluster with one node, and the outside service of its steps.
type world struct {
	*cajuntest.Cluster
	t     *testing.T
	store state.Store
	// node is -1 before the first deployment.
	node int

	mu sync.Mutex
	// calls has the names of the steps that have called the service, and keys their keys by actor and name.
	calls []string
	keys  map[string][]string
}

// inWorld runs a test in fake time.
func inWorld(t *testing.T, test func(*testing.T, *world)) {
	inWorldWith(t, statetest.Hooks{}, test)
}

// inWorldWith is inWorld with hooks in the store.
func inWorldWith(t *testing.T, hooks statetest.Hooks, test func(*testing.T, *world)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		store := statetest.Wrap(memstate.New(), hooks)
		t.Cleanup(func() { store.Close() })
		test(t, &world{Cluster: neutral.Start(t, 0, cajun.WithState(store)), t: t, store: store, node: -1, keys: make(map[string][]string)})
	})
}

// deploy replaces the node.
func (w *world) deploy(program ...cajun.Option) {
	if w.node >= 0 {
		w.Kill(w.node)
	}
	w.node = w.Add(program...)
	time.Sleep(10 * time.Second)
}

func (w *world) pid(key string) cajun.Pid { return cajun.NewPid(w.Node(w.node), orders, key) }

func (w *world) versions() adminv1connect.VersionServiceHandler {
	return extend.Engine(w.Node(w.node)).Versions()
}

func (w *world) api() adminv1connect.ProcessServiceHandler {
	return extend.Engine(w.Node(w.node)).Processes()
}

func (w *world) start(keys ...string) {
	w.t.Helper()
	for _, key := range keys {
		w.must(fulfil.Send(neutral.Context(w.t), w.pid(key), &request{Owner: "Ada", Pin: "secret pin"}))
	}
	time.Sleep(time.Second)
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) call(p *process, name, key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.calls = append(w.calls, name)
	w.keys[p.Key()+" "+name] = append(w.keys[p.Key()+" "+name], key)
}

// steps runs steps that call the service.
func (w *world) steps(p *process, names ...string) error {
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
func (w *world) wantCalls(want string) {
	w.t.Helper()
	time.Sleep(time.Second)
	w.mu.Lock()
	defer w.mu.Unlock()
	if got := strings.Join(w.calls, " "); got != want {
		w.t.Errorf("the service has got %q, want %q", got, want)
	}
	w.calls = nil
	for name, keys := range w.keys {
		if len(slices.Compact(slices.Clone(keys))) > 1 {
			w.t.Errorf("the step %s has had the keys %q", name, keys)
		}
	}
}

// turn runs a Turn that adds its name to the state.
func turn(p *process, name string) error {
	return p.Turn(name, func(_ context.Context, o *order) error {
		o.state.Owner += name + ";"
		return nil
	})
}

func (w *world) wantTurns(key, want string) {
	w.t.Helper()
	got, err := read.Call(neutral.Context(w.t), w.pid(key), new(request))
	w.must(err)
	if got.GetOwner() != want {
		w.t.Errorf("the turns are %q, want %q", got.GetOwner(), want)
	}
}

// latest returns the latest process Fulfil of an actor.
func (w *world) latest(key string) (found *adminv1.Process) {
	w.t.Helper()
	actor, err := extend.Engine(w.Node(w.node)).Admin().GetActor(neutral.Context(w.t), &adminv1.GetActorRequest{Kind: orders.Name, Key: key})
	w.must(err)
	for _, p := range actor.GetProcesses() {
		if p.GetMethod() == "Fulfil" {
			found = p
		}
	}
	return found
}

// wantProcess checks the version and the status of the latest process, such as "v2 WAITING", and parts of its error.
func (w *world) wantProcess(key, want string, reason ...string) {
	w.t.Helper()
	time.Sleep(time.Second)
	p := w.latest(key)
	got := fmt.Sprintf("v%d %s", p.GetVersion(), strings.TrimPrefix(p.GetStatus().String(), "STATUS_"))
	if got != want || !hasAll(p.GetError(), reason...) {
		w.t.Fatalf("the process of %s is %s with the error %q, want %s with %q", key, got, p.GetError(), want, reason)
	}
}

func (w *world) change(key string, to adminv1.ProcessChange) error {
	request := &adminv1.ChangeProcessRequest{Kind: orders.Name, Key: key, Id: w.latest(key).GetId(), Change: to}
	_, err := extend.Engine(w.Node(w.node)).Admin().ChangeProcess(neutral.Context(w.t), request)
	return err
}

func hasAll(text string, parts ...string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
}

func wantError(t testing.TB, err error, parts ...string) {
	t.Helper()
	if err == nil || !hasAll(err.Error(), parts...) {
		t.Errorf("the error is %v, want one with %q", err, parts)
	}
}
