//go:build slow && unix

// Package update runs nodes of this version beside those of releases, and checks that an outdated one is refused. Each test has a subtest
// with the name of the release that it needs. The slice "releases-nodes" runs them.
package update

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestRollingUpdate replaces the three nodes of a cluster by nodes of this version. While an old client keeps the cluster version,
// it returns them to the released version, and upgrades again. Clients of both versions make calls and keep watches open all the time. No call may fail, and
// each one must have its effect once.
func TestRollingUpdate(t *testing.T) {
	t.Parallel()
	released.Each(t, oldest, func(t *testing.T, r released.Release) {
		thorough.Only(t, "it compiles an earlier release")
		old := compile(t, r.Version, program)
		for name, open := range map[string]func(*testing.T) stores{"etcd": newEtcd, "postgres": newPostgres} {
			t.Run(name, func(t *testing.T) {
				c := &cluster{stores: open(t)}
				if name == "postgres" {
					c.db, c.args = pgtest.Connect(t, c.address), append(c.args, "-copies")
				}
				c.update(old, compile(t, present, program))
			})
		}
	})
}

// update starts a cluster of the released version, and updates it under load.
func (c *cluster) update(released, current string) {
	c.gateways = make(map[string]bool)
	nodes := make([]*process, 3)
	for i := range nodes {
		nodes[i] = c.start(released, fmt.Sprint("released-", i))
	}
	clients := []*process{c.start(released, "released-client", "-client"), c.start(current, "current-client", "-client")}
	stopWeb := c.callGateways()
	c.await(clients)
	for step, next := range []struct {
		node   int
		binary string
	}{{0, current}, {1, current}, {2, current}, {0, released}, {1, released}, {2, released}} {
		old := nodes[next.node]
		nodes[next.node] = c.start(next.binary, fmt.Sprintf("node-%d-%d", next.node, step))
		c.stop(old)
		c.await(clients)
		if c.db != nil {
			c.checkCopies()
		}
	}
	stopWeb()
	for i, old := range nodes {
		nodes[i] = c.start(current, fmt.Sprint("again-", i))
		c.stop(old)
	}
	for _, p := range clients {
		p.stdin.Close()
	}
	var orders []uint64
	for _, p := range clients {
		orders = append(orders, p.report().Orders...)
	}
	c.audit(orders)
	for _, p := range nodes {
		c.stop(p)
	}
}

// checkCopies checks that the views read exact tables.
func (c *cluster) checkCopies() {
	c.t.Helper()
	const views = "select count(*) from pg_views where schemaname = 'actors' and viewname !~ 'history'"
	c.db.CompareCopies("cajun", c.db.Number(views))
}

// pause waits for d. It returns false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// cluster is the nodes and the clients of a test.
type cluster struct {
	stores
	// db is set if the nodes have the option sql_copy.
	db *pgtest.Conn

	mu       sync.RWMutex
	gateways map[string]bool
	calls    atomic.Int64 // through the gateways
}

// start starts a node or a client, and waits until it is ready.
func (c *cluster) start(binary, name string, args ...string) *process {
	c.t.Helper()
	p := c.launch(binary, name, args...)
	if len(args) == 0 {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.gateways[p.ready] = true
	}
	return p
}

// stop sends no more requests to a node, and ends it.
func (c *cluster) stop(p *process) {
	c.t.Helper()
	c.mu.Lock() // waits for the requests
	delete(c.gateways, p.ready)
	c.mu.Unlock()
	p.terminate()
}

// callGateways makes calls through all gateways until the returned function is called.
func (c *cluster) callGateways() (stop func()) {
	ctx, cancel := context.WithCancel(c.t.Context())
	var calls sync.WaitGroup
	for i := range 2 {
		calls.Go(func() {
			for n := 1; pause(ctx, 10*time.Millisecond); n++ {
				if got, err := c.greet(fmt.Sprint("web-", i), n); err != nil || got != fmt.Sprint(n) {
					c.t.Errorf("call %d through a gateway: count %q, %v", n, got, err)
					return
				}
				c.calls.Add(1)
			}
		})
	}
	return func() { cancel(); calls.Wait() }
}

// await waits until the clients have made each sort of call again, and the gateways have answered further calls.
func (c *cluster) await(clients []*process) {
	c.t.Helper()
	want := c.calls.Load() + 12
	for _, p := range clients {
		fmt.Fprintln(p.stdin)
	}
	for _, p := range clients {
		p.next()
	}
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	for c.calls.Load() < want {
		if !pause(ctx, time.Millisecond) {
			c.t.Fatalf("the gateways have answered only %d calls", c.calls.Load())
		}
	}
}

// greet calls a greeter through the n-th gateway, and returns the number of its calls.
func (c *cluster) greet(key string, n int) (string, error) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := slices.Sorted(maps.Keys(c.gateways))
	response, err := http.Post("http://"+all[n%len(all)]+"/actors/"+key+"/greeter.v1.Greeter/Greet", "application/json",
		strings.NewReader("{}"))
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, text)
	}
	var reply struct{ Greetings string }
	if err == nil {
		err = json.NewDecoder(bytes.NewReader(text)).Decode(&reply)
	}
	return reply.Greetings, err
}
