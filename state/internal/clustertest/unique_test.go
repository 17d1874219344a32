//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
)

// users is a kind whose actors have a name. It is unique, unless the test wants another version of the program.
type users struct {
	kind     *cajun.Kind
	rename   *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	exchange *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	forget   *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	invite   *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
}

type user struct {
	*users
	self  *cajun.Self
	state *greeterv1.GreetRequest
}

func (u *user) rename(_ context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	old := u.state.GetName()
	u.state.Name = r.GetName()
	return &greeterv1.GreetResponse{Greeting: old}, nil
}

// exchange gives the name of the actor to the one with the key in the request, and takes its name.
func (u *user) exchange(ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	reply, err := u.users.rename.Call(ctx, cajun.NewPid(u.self, u.kind, r.GetName()), u.state)
	if err != nil {
		return nil, err
	}
	u.state.Name = reply.GetGreeting()
	return reply, nil
}

// invite gives names to as many other actors as the request says.
func (u *user) invite(ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	u.state.Name = "host of " + r.GetName()
	guests, err := strconv.Atoi(r.GetName())
	for i := range guests {
		name := fmt.Sprint("guest ", i, " of ", guests)
		if _, failure := u.users.rename.Call(ctx, cajun.NewPid(u.self, u.kind, name), &greeterv1.GreetRequest{Name: name}); failure != nil {
			return nil, failure
		}
	}
	return &greeterv1.GreetResponse{}, err
}

func (u *user) forget(ctx context.Context, _ *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	return &greeterv1.GreetResponse{}, u.self.Delete(ctx)
}

func newUsers(unique bool) *users {
	u := &users{kind: &cajun.Kind{Name: "test.v1.User", Delivery: guarantee.ExactlyOnce, Shards: 16}}
	if unique {
		u.kind.Indexes = []cajun.Index{{Name: "!1:bytes", Fields: "name"}}
	}
	u.rename = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](u.kind, "Rename", cajun.MethodOptions{})
	u.exchange = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](u.kind, "Exchange", cajun.MethodOptions{})
	u.invite = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](u.kind, "Invite", cajun.MethodOptions{})
	u.forget = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](u.kind, "Forget", cajun.MethodOptions{})
	return u
}

func (u *users) host() cajun.Option {
	spawn := func(self *cajun.Self, s *greeterv1.GreetRequest) (*user, error) { return &user{u, self, s}, nil }
	return cajun.HostWithState(u.kind, spawn, cajun.Handle(u.rename, (*user).rename), cajun.Handle(u.exchange, (*user).exchange),
		cajun.Handle(u.invite, (*user).invite), cajun.Handle(u.forget, (*user).forget))
}

func call(c *cajuntest.Cluster, m *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse], kind *cajun.Kind, key, name string) error {
	_, err := m.Call(context.Background(), cajun.NewPid(c.Client(), kind, key), &greeterv1.GreetRequest{Name: name})
	return err
}

// eachStore runs a test with the state in memory, in PostgreSQL and in etcd.
func eachStore(t *testing.T, test func(t *testing.T, store state.Store)) {
	t.Parallel()
	t.Run("memory", func(t *testing.T) { test(t, memstate.New()) })
	t.Run("postgres", func(t *testing.T) {
		store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		test(t, store)
	})
	t.Run("etcd", func(t *testing.T) {
		thorough.Only(t, "a third store takes long")
		server, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Close() })
		client, err := clientv3.New(server.Config())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { client.Close() })
		store, err := etcdstate.New(client, "/unique/")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		test(t, store)
	})
}

// TestUnique lets 64 callers register one name at once, and then changes, exchanges and frees names.
func TestUnique(t *testing.T) {
	eachStore(t, func(t *testing.T, store state.Store) {
		u := newUsers(true)
		c := cajuntest.Start(t, 3, cajun.WithState(store), u.host())
		var winners atomic.Int64
		var owner atomic.Value
		var all sync.WaitGroup
		for i := range 64 {
			all.Go(func() {
				switch err := call(c, u.rename, u.kind, fmt.Sprint(i), "ann"); {
				case err == nil:
					winners.Add(1)
					owner.Store(fmt.Sprint(i))
				case connect.CodeOf(err) != connect.CodeAlreadyExists || !strings.Contains(err.Error(), "the same name") || cajun.OutcomeOf(err) != guarantee.NotCommitted:
					t.Errorf("%d: %v", i, err)
				}
			})
		}
		all.Wait()
		if winners.Load() != 1 {
			t.Fatalf("%d callers have registered the same name", winners.Load())
		}
		ann := owner.Load().(string)
		for _, step := range []struct {
			method    *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
			key, name string
			refused   bool
		}{
			{u.rename, ann, "ann", false}, {u.rename, "x", "", false}, {u.rename, "y", "", false}, // an empty name is none
			{u.rename, "x", "bob", false}, {u.rename, "y", "bob", true}, {u.exchange, "x", ann, false}, // ann is bob now
			{u.rename, "y", "ann", true}, {u.rename, "y", "bob", true},
			{u.rename, "x", "eve", false}, {u.rename, "y", "ann", false}, {u.forget, ann, "", false}, {u.rename, "z", "bob", false},
			{u.exchange, "z", "y", false}, {u.rename, "w", "ann", true}, {u.rename, "w", strings.Repeat("long", 1000), false},
			{u.rename, "v", strings.Repeat("long", 1000), true}, {u.rename, "v", strings.Repeat("long", 1000) + "er", false},
		} {
			if err := call(c, step.method, u.kind, step.key, step.name); (err != nil) != step.refused {
				t.Errorf("%s(%s, %.20s): %v", step.key, step.name, step.name, err)
			}
		}
		err := cajun.Atomically(t.Context(), c.Client(), func(ctx context.Context) error {
			var errs []error
			for _, key := range []string{"p", "q"} {
				_, err := u.rename.Call(ctx, cajun.NewPid(c.Client(), u.kind, key), &greeterv1.GreetRequest{Name: "both"})
				errs = append(errs, err)
			}
			return errors.Join(errs...)
		})
		if connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("two actors with one name in a transaction: %v", err)
		}
	})
}

// TestUniqueInLargeTransactions checks that a transaction that gives names to too many actors is refused at once.
func TestUniqueInLargeTransactions(t *testing.T) {
	t.Parallel()
	bubble.Test(t, testUniqueInLargeTransactions)
}

func testUniqueInLargeTransactions(t *testing.T) {
	u := newUsers(true)
	c := cajuntest.Start(t, 1, u.host())
	for _, n := range []int{28, 29, 45, 62} { // a store in memory takes 60 commits
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		_, err := u.invite.Call(ctx, cajun.NewPid(c.Client(), u.kind, fmt.Sprint("host ", n)), &greeterv1.GreetRequest{Name: fmt.Sprint(n)})
		cancel()
		if (n == 28 && err != nil) || (n > 28 && connect.CodeOf(err) != connect.CodeResourceExhausted) {
			t.Errorf("%d actors: %v", n, err)
		}
	}
}

// TestUniqueNeedsOneDatabase checks that a node does not start if it could not keep values unique.
func TestUniqueNeedsOneDatabase(t *testing.T) {
	t.Parallel()
	_, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(spread.New(memstate.New(), memstate.New())), newUsers(true).host())
	if err == nil || !strings.Contains(err.Error(), "the field name of test.v1.User cannot be unique") {
		t.Errorf("Start returned %v", err)
	}
}

// TestUniqueWithKills changes, exchanges and frees a few names at random while nodes are killed. In the end, no two actors have
// the same name, and each name can be used again after its actor was deleted.
func TestUniqueWithKills(t *testing.T) {
	eachStore(t, func(t *testing.T, store state.Store) {
		u := newUsers(true)
		c := cajuntest.Start(t, 4, cajun.WithState(store), u.host())
		const actors, names = 12, 6
		var all sync.WaitGroup
		var changed, taken atomic.Int64
		first := seed.First(t)
		for i := range 8 {
			all.Go(func() {
				r := rand.New(rand.NewPCG(first+uint64(i), 7))
				for range thorough.Rounds(40, 80) {
					method := u.rename
					name := fmt.Sprint("name ", r.IntN(names))
					switch r.IntN(6) {
					case 0:
						method = u.forget
					case 1:
						method, name = u.exchange, fmt.Sprint(r.IntN(actors))
					case 2:
						name = ""
					}
					err := call(c, method, u.kind, fmt.Sprint(r.IntN(actors)), name)
					if err == nil {
						changed.Add(1)
						continue
					}
					switch connect.CodeOf(err) {
					case connect.CodeAlreadyExists:
						taken.Add(1)
					case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeFailedPrecondition: // a call of itself
					default:
						t.Error(err)
					}
				}
			})
		}
		running, end := context.WithCancel(t.Context())
		go func() { all.Wait(); end() }()
		for n := 0; sleep.For(running, 300*time.Millisecond); n++ {
			c.Kill(n % 3)
			c.Restart(n % 3)
		}
		t.Log(changed.Load(), "changes, and", taken.Load(), "were refused")
		owners := make(map[string]string)
		for i := range actors {
			reply, err := u.rename.Call(t.Context(), cajun.NewPid(c.Client(), u.kind, fmt.Sprint(i)), &greeterv1.GreetRequest{})
			name := reply.GetGreeting()
			if other, twice := owners[name]; err != nil || (twice && name != "") {
				t.Errorf("%d and %s have the name %q: %v", i, other, name, err)
			}
			owners[name] = fmt.Sprint(i)
		}
		for i := range names {
			if err := call(c, u.rename, u.kind, fmt.Sprint("new ", i), fmt.Sprint("name ", i)); err != nil {
				t.Errorf("the name %d is not free: %v", i, err)
			}
		}
	})
}

// TestUniqueForExistingActors makes a field unique that existing actors have. The pass in the background lists those with the same
// value. They still work, and the pass ends when they have different ones.
func TestUniqueForExistingActors(t *testing.T) {
	t.Parallel()
	before := newUsers(false)
	u := newUsers(true)
	c := cajuntest.Start(t, 0)
	c.Add(before.host())
	for key, name := range map[string]string{"a": "ann", "b": "ann", "c": "bob"} {
		if err := call(c, before.rename, before.kind, key, name); err != nil {
			t.Fatal(err)
		}
	}
	c.Kill(0)
	c.Add(u.host())
	failed := func() (errs []string, complete bool) {
		all, err := engine.PartsOf(extend.Engine(c.Client())).Indexes().Status(t.Context())
		if err != nil || len(all) != 1 {
			return nil, false
		}
		for _, f := range all[0].Pass.GetFailed() {
			errs = append(errs, f.GetKey()+": "+f.GetError())
		}
		return errs, len(all[0].Incomplete) == 0
	}
	var errs []string
	pgtest.Until(t, "the pass has found the two", func() bool { errs, _ = failed(); return len(errs) > 0 })
	if len(errs) != 1 || (!strings.Contains(errs[0], `a: the actor "b" has the same name`) && !strings.Contains(errs[0], `b: the actor "a" has the same name`)) {
		t.Errorf("the status has the errors %q", errs)
	}
	for _, key := range []string{"a", "b"} { // an actor keeps its name, although another one has it
		if err := call(c, u.rename, u.kind, key, "ann"); err != nil {
			t.Error(err)
		}
	}
	for _, name := range []string{"ann", "bob"} {
		if err := call(c, u.rename, u.kind, "d", name); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("another %s: %v", name, err)
		}
	}
}
