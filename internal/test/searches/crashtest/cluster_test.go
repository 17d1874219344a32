//go:build slow && unix

package crashtest

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// callTimeout is long enough for retried calls to succeed after every fault of the tests.
const callTimeout = 30 * time.Second

// cluster consists of node processes, and a node in this process that calls them.
type cluster struct {
	t      testing.TB
	store  store
	ttl    time.Duration
	caller *cajun.Node
	nodes  []*process.Process
	// hasQueues lets further nodes host importers.
	hasQueues bool
}

// start starts an etcd in this process and a cluster of n nodes. The nodes start one after the
// other, so node 0 is the oldest one and the leader.
func start(t testing.TB, n int, ttl time.Duration) *cluster {
	t.Helper()
	return startOn(t, startEtcd(t), n, ttl)
}

// startOn is like start, but uses a running store.
func startOn(t testing.TB, s store, n int, ttl time.Duration) *cluster {
	t.Helper()
	c := &cluster{t: t, store: s, ttl: ttl}
	for range n {
		c.add()
	}
	c.caller = c.call()
	c.eventually("the caller sees the nodes", func() bool {
		cluster := c.caller.Cluster()
		joining := slices.ContainsFunc(cluster.Members, func(m cajun.ClusterMember) bool { return m.Joining })
		return len(cluster.Members) == n+1 && !joining && cluster.Leader != ""
	})
	return c
}

// call starts a node in this process that hosts no actors.
func (c *cluster) call() *cajun.Node {
	c.t.Helper()
	node, err := cajun.Start(c.t.Context(), c.store.option(), cajun.WithCluster("crash"),
		cajun.WithName("caller"), cajun.WithLeaseTTL(c.ttl), cajun.WithClientOnly(),
		cajun.WithLogger(slog.New(slog.NewTextHandler(c.t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))))
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() { node.Close() })
	return node
}

func nodeName(i int) string { return fmt.Sprint("node-", i) }

func (c *cluster) settings(i int) settings {
	return settings{Name: nodeName(i), Cluster: "crash", Store: c.store, TTL: c.ttl, HasQueues: c.hasQueues}
}

// add starts another node and returns its number.
func (c *cluster) add() int {
	c.t.Helper()
	i := len(c.nodes)
	c.nodes = append(c.nodes, process.Spawn(c.t, roleNode, nodeName(i), c.settings(i)))
	return i
}

// restart starts a node that has ended.
func (c *cluster) restart(i int) {
	c.t.Helper()
	c.nodes[i] = process.Spawn(c.t, roleNode, nodeName(i), c.settings(i))
}

// session returns the session of a node.
func (c *cluster) session(i int) string { c.t.Helper(); return c.nodes[i].Ready() }

func (c *cluster) pid(key string) greeterv1cajun.GreeterPid {
	return greeterv1cajun.NewGreeterPid(c.caller, key)
}

// greet makes one call that adds a mark.
func (c *cluster) greet(ctx context.Context, l guarantee.Level, key, name string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	reply, err := c.pid(key).Greet(cajun.WithLevel(ctx, l), &greeterv1.GreetRequest{Name: name})
	return reply.GetNode(), err
}

// tally returns the counters of an actor.
func (c *cluster) tally(key string) *greeterv1.TallyResponse {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), callTimeout)
	defer cancel()
	reply, err := c.pid(key).Tally(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &greeterv1.TallyRequest{})
	if err != nil {
		c.t.Fatalf("%s cannot be read: %v", key, err)
	}
	return reply
}

// place creates actors, and returns the keys of n actors on node i.
func (c *cluster) place(i, n int) []string {
	c.t.Helper()
	var keys []string
	for k := 0; len(keys) < n; k++ {
		if k == 200*n {
			c.t.Fatalf("node %d gets no actors", i)
		}
		key := fmt.Sprintf("placed-%d-%d", i, k)
		node, err := c.greet(c.t.Context(), guarantee.AtMostOnce, key, "0")
		if err != nil {
			c.t.Fatal(err)
		}
		if node == c.nodes[i].Name() {
			keys = append(keys, key)
		}
	}
	return keys
}

// isMember reports whether a session is a member according to the caller.
func (c *cluster) isMember(session string) bool {
	_, known := c.caller.Member(session)
	return known
}

// eventually polls until the condition is true, and returns how long that took.
func (c *cluster) eventually(what string, holds func() bool) time.Duration {
	c.t.Helper()
	began := time.Now()
	limit := time.NewTimer(process.Limit(30 * time.Second))
	defer limit.Stop()
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-limit.C:
			c.t.Fatalf("never: %s", what)
		}
	}
	return time.Since(began)
}
