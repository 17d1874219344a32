//go:build slow

package storecopytest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// number is the type of requests, replies and states.
type number = wrapperspb.Int64Value

type counter struct {
	state          *number
	key, statement string
}

func (c *counter) add(ctx context.Context, req *number) (_ *number, err error) {
	c.state.Value += req.GetValue()
	if c.statement != "" {
		err = cajunpg.Exec(ctx, c.statement, c.key, c.state.GetValue())
	}
	return wrapperspb.Int64(c.state.GetValue()), err
}

// counters is a cluster of one node, which stops and starts again with other stores.
type counters struct {
	*testing.T
	cluster string
	kind    *cajun.Kind
	add     *cajun.Method[*number, *number]
	// statement runs in each call with the key and the new value, unless it is empty.
	statement string
}

func newCounters(t *testing.T, cluster string) *counters {
	kind := &cajun.Kind{Name: "test.v1.Counter", Shards: 16}
	add := cajun.NewMethod[*number, *number](kind, "Add", cajun.MethodOptions{Delivery: guarantee.ExactlyOnce})
	return &counters{t, cmp.Or(cluster, cajun.DefaultCluster), kind, add, ""}
}

// run starts a node, calls each actor, and stops the node.
func (c *counters) run(store cajun.Option, runs int64) {
	c.Helper()
	c.start(store, runs)()
}

// start starts a node, and calls each of 50 actors twice: with an idempotency key, and with the amount 100. It must be
// the given number of runs, so all but the first call with the key are repeats. The node leaves the cluster on stop.
func (c *counters) start(store cajun.Option, runs int64) (stop func()) {
	c.Helper()
	spawn := func(self *cajun.Self, s *number) (*counter, error) { return &counter{s, self.Key(), c.statement}, nil }
	node, err := cajun.Start(c.Context(), store, cajun.WithCluster(c.cluster),
		cajun.WithLogger(slog.New(slog.DiscardHandler)),
		cajun.HostWithState(c.kind, spawn, cajun.Handle(c.add, (*counter).add)))
	if err != nil {
		c.Fatal(err)
	}
	for i := range 50 {
		pid := cajun.NewPid(node, c.kind, fmt.Sprint(i))
		first := int64(i) + 1
		reply, err := c.add.Call(cajun.WithIdempotencyKey(c.Context(), "the same key"), pid, wrapperspb.Int64(first))
		if err != nil || reply.GetValue() != first {
			c.Fatalf("actor %d: %v, %v", i, reply, err)
		}
		reply, err = c.add.Call(c.Context(), pid, wrapperspb.Int64(100))
		if err != nil || reply.GetValue() != first+runs*100 {
			c.Fatalf("actor %d has %v after %d runs: %v", i, reply, runs, err)
		}
	}
	return func() {
		if err := errors.Join(node.Drain(c.Context()), node.Close()); err != nil {
			c.Error(err)
		}
	}
}

// TestCluster moves a cluster from etcd to PostgreSQL, and from there to another etcd. States, rows and remembered calls must
// survive.
func TestCluster(t *testing.T) {
	postgres, _ := databases(t)
	c := newCounters(t, "shop")
	var etcds [2]*embedetcd.Server
	var addresses [2]string
	for i := range etcds {
		var err error
		if etcds[i], err = embedetcd.Start(t.Context(), ""); err != nil {
			t.Fatal(err)
		}
		defer etcds[i].Close()
		addresses[i] = strings.Replace(etcds[i].Config().Endpoints[0], "http://", "etcd://", 1)
	}
	c.run(cajunetcd.With(etcds[0].Config()), 1)
	c.chat(cajunetcd.With(etcds[0].Config()), 1)
	c.copy(addresses[0], postgres)
	for range 2 { // the first call must create nothing
		if _, err := storecopy.Open(t.Context(), postgres, "shoop", true); err == nil || !strings.Contains(err.Error(), `no schema "cajun_shoop"`) {
			t.Errorf("the error for a cluster without a schema is %v", err)
		}
	}
	c.run(cajunpg.With(postgres), 2)
	c.chat(cajunpg.With(postgres), 2)
	c.copy(postgres, addresses[1])
	c.run(cajunetcd.With(etcds[1].Config()), 3)
	c.chat(cajunetcd.With(etcds[1].Config()), 3)
}

// copy copies the cluster, and checks that a second copy is refused.
func (c *counters) copy(from, to string) {
	c.Helper()
	open := func(address string, existing bool) *storecopy.Stores {
		s, err := storecopy.Open(c.Context(), address, c.cluster, existing)
		if err != nil {
			c.Fatal(err)
		}
		c.Cleanup(func() { s.Close() })
		return s
	}
	source := open(from, true)
	target := open(to, false)
	ignore := func(string, storecopy.Sum) {}
	if sum, err := storecopy.Cluster(c.Context(), source, target, c.cluster, nil, ignore); err != nil || sum.Actors < 50 {
		c.Fatalf("copied %+v: %v", sum, err)
	}
	if _, err := storecopy.Cluster(c.Context(), source, target, c.cluster, nil, ignore); !errors.Is(err, storecopy.ErrNotEmpty) {
		c.Fatalf("a second copy: got %v, want ErrNotEmpty", err)
	}
}
