package bank

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	cajun "github.com/cajun-go/cajun/runtime"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"

	bankv1 "example.com/programs/dd38a1a/gen/bank/v1"
	"example.com/programs/dd38a1a/gen/bank/v1/bankv1cajun"
)

func start(t *testing.T) *cajuntest.Cluster {
	return cajuntest.Start(t, 3, bankv1cajun.HostAccount(newAccount), bankv1cajun.HostTeller(newTeller))
}

func deposit(t *testing.T, ctx context.Context, to bankv1cajun.AccountPid, cents, want int64) {
	t.Helper()
	if r, err := to.Deposit(ctx, &bankv1.DepositRequest{Cents: cents}); err != nil || r.GetCents() != want {
		t.Fatalf("got %v, %v, want %d cents", r, err, want)
	}
}

func TestCallsAndFailover(t *testing.T) {
	c := start(t)
	alice, bob := bankv1cajun.NewAccountPid(c.Client(), "alice"), bankv1cajun.NewAccountPid(c.Node(0), "bob")
	if alice.String() != bankv1cajun.AccountKind+"/alice" {
		t.Errorf("the Pid is %v", alice)
	}
	deposit(t, t.Context(), alice, 100, 100)
	c.Kill(c.Owner(alice))
	deposit(t, t.Context(), alice, 100, 200)
	once := cajun.Idempotent(t.Context(), "order-4711")
	deposit(t, once, alice, 1, 201)
	deposit(t, once, alice, 1, 201)
	_, err := bankv1cajun.NewTellerPid(c.Client(), "x").Transfer(t.Context(), &bankv1.TransferRequest{From: "alice", To: "bob", Cents: 50})
	if err != nil {
		t.Fatal(err, cajun.OutcomeOf(err))
	}
	deposit(t, t.Context(), alice, 0, 151)
	bob = bankv1cajun.NewAccountPid(c.Client(), "bob")
	deposit(t, cajun.Deliver(t.Context(), guarantee.ExactlyOnce), bob, 0, 50)
	if _, err := bob.Deposit(t.Context(), &bankv1.DepositRequest{Cents: -51}); cajun.OutcomeOf(err) != guarantee.Answered {
		t.Errorf("got %v, %v", err, cajun.OutcomeOf(err))
	}
}

func TestStreamsTimersAndMessages(t *testing.T) {
	c := start(t)
	alice := bankv1cajun.NewAccountPid(c.Client(), "alice")
	events, err := alice.Watch(t.Context(), &bankv1.WatchRequest{})
	if err != nil {
		t.Fatal(err)
	}
	deposit(t, t.Context(), alice, 7, 7)
	var seen []int64
	for event, err := range events {
		if err != nil {
			t.Fatal(err)
		}
		if seen = append(seen, event.GetCents()); len(seen) == 2 {
			break
		}
	}
	if seen[0] != 0 || seen[1] != 7 {
		t.Errorf("the stream has %v", seen)
	}
	if err := alice.Notify(cajun.SetHeader(t.Context(), "from", " by bob"), &bankv1.NotifyRequest{Text: "message"}); err != nil {
		t.Fatal(err)
	}
	if err := cajun.Schedule(t.Context(), alice.Notify, &bankv1.NotifyRequest{Text: "timer"}, cajun.Timer{Name: "a", After: time.Millisecond}); err != nil {
		t.Fatal(err)
	}
	if err := cajun.Unschedule(t.Context(), alice, "none"); err != nil {
		t.Fatal(err)
	}
	for {
		r, err := alice.Balance(t.Context(), &bankv1.BalanceRequest{})
		if err != nil {
			t.Fatal(err)
		}
		notes := strings.Join(r.GetNotes(), ", ")
		if len(r.GetNotes()) == 2 && strings.Contains(notes, "message by bob") && strings.Contains(notes, "timer") {
			break
		}
	}
	for letter, err := range c.Client().DeadLetters(t.Context(), bankv1cajun.AccountKind) {
		t.Errorf("there is a dead letter: %v, %v", letter, err)
	}
}

func TestGateway(t *testing.T) {
	c := start(t)
	server := httptest.NewServer(gateway.NewHandler(c.Client()))
	defer server.Close()
	for _, key := range []string{"alice", "a%2Fb", "a/b"} {
		reply, err := http.Post(server.URL+"/actors/"+key+"/bank.v1.Account/Deposit", "application/json", strings.NewReader(`{"cents": 100}`))
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(reply.Body)
		if reply.Body.Close(); err != nil || reply.StatusCode != 200 || !strings.Contains(string(body), "00\"") {
			t.Errorf("%s: %s %s, %v", key, reply.Status, body, err)
		}
	}
	deposit(t, t.Context(), bankv1cajun.NewAccountPid(c.Client(), "a/b"), 0, 200)
}

// TestDynamicKind calls an actor without its generated code.
func TestDynamicKind(t *testing.T) {
	c := start(t)
	for _, node := range []*cajun.Node{c.Client(), c.Node(0)} {
		if names := node.KindNames(); len(names) != 2 || names[0] != bankv1cajun.AccountKind {
			t.Errorf("the kinds are %v", names)
		}
		var kind *cajun.DynamicKind
		kind, err := node.Kind(t.Context(), "bank.v0.Account")
		if err != nil {
			t.Fatal(err)
		}
		if again, err := node.Kind(t.Context(), "bank.v0.Account"); again != kind {
			t.Errorf("the kind has changed: %v", err)
		}
		if (kind.Types() == nil) != (node == c.Node(0)) || kind.Name() != "bank.v0.Account" || kind.Descriptor().FullName() != "bank.v1.Account" {
			t.Errorf("the kind is %s, %v, %v", kind.Name(), kind.Descriptor(), kind.Types())
		}
		var m *cajun.DynamicMethod
		m, ok := kind.Method("Deposit")
		if !ok || m.OneWay() || m.Streams() || m.NoSideEffects() || m.Level(node) != guarantee.ExactlyOnce || m.KeyField().Name() != "account" {
			t.Errorf("the method is %v", m.Descriptor())
		}
		request := m.NewRequest(true)
		encoded, err := proto.Marshal(&bankv1.DepositRequest{Account: "bob", Cents: 5})
		if err != nil || proto.Unmarshal(encoded, request) != nil {
			t.Fatal(err)
		}
		var reply cajun.Reply
		if reply, err = m.Call(t.Context(), node, "bob", request); err != nil || reply.Replayed {
			t.Fatal(reply, err)
		}
		watch, _ := kind.Method("Watch")
		events, err := watch.Open(t.Context(), node, "bob", watch.NewRequest(false))
		if err != nil {
			t.Fatal(err)
		}
		for _, err := range events {
			if err != nil {
				t.Error(err)
			}
			break
		}
	}
	deposit(t, t.Context(), bankv1cajun.NewAccountPid(c.Client(), "bob"), 0, 10)
}

func TestStores(t *testing.T) {
	var closed atomic.Bool
	var service cajun.Service
	node, err := cajun.Start(t.Context(), nil, cajun.Options(nil, nil), cajun.WithLogger(nil), cajun.WithName(""), cajun.WithStores(nil),
		bankv1cajun.HostAccount(newAccount), cajun.WithCluster("bank"),
		cajun.WithStores(func(_ context.Context, cluster string) (metadata.Store, state.Store, func() error, error) {
			if cluster != "bank" {
				t.Errorf("the cluster is %s", cluster)
			}
			return memmeta.New(), memstate.New(), func() error { closed.Store(true); return nil }, nil
		}),
		cajun.WithService(func(n *cajun.Node) (cajun.Service, error) {
			server := httptest.NewServer(gateway.NewHandler(n))
			service = closer{server}
			return service, nil
		}))
	if err != nil {
		t.Fatal(err)
	}
	deposit(t, t.Context(), bankv1cajun.NewAccountPid(node, "alice"), cajun.DefaultMaxAttempts, 10)
	if err := node.Close(); err != nil || !closed.Load() || service == nil {
		t.Errorf("the stores are closed: %v, %v", closed.Load(), err)
	}
}

type closer struct{ *httptest.Server }

func (c closer) Close() error { c.Server.Close(); return nil }
