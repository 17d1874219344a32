//go:build slow && unix

package failpoint

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// cluster consists of node processes, which fail and are started again, and of nodes in this process, which only
// call.
type cluster struct {
	t        testing.TB
	settings settings
	random   seed.Random
	clients  []*cajun.Node
	nodes    []*process.Process
	deck     *deck
	// progress returns the number of calls that the load has made.
	progress func() int64
	keepers  sync.WaitGroup
}

// startEtcd starts etcd in its own process and returns its endpoint.
func startEtcd(t testing.TB) string {
	t.Helper()
	return process.Spawn(t, process.RoleEtcd, "etcd", process.EtcdSettings{Dir: t.TempDir()}).Ready()
}

// startCluster starts nodes that have no point to fail at, and clients.
func startCluster(t testing.TB, nodes int, s settings) *cluster {
	t.Helper()
	s.Verbose = *verbose
	c := &cluster{t: t, settings: s, random: seed.For(t), progress: func() int64 { return 0 }}
	for i := range nodes {
		c.nodes = append(c.nodes, c.launch(i, aim{}))
	}
	for _, n := range c.nodes {
		n.Ready()
	}
	for i := range 2 {
		c.clients = append(c.clients, c.client(fmt.Sprint("client-", i)))
	}
	return c
}

func (c *cluster) launch(i int, a aim) *process.Process {
	s := c.settings
	s.Name, s.Aim, s.Seed = fmt.Sprint("node-", i), a.String(), c.random.Uint64()
	return process.Launch(c.t, roleNode, s.Name, s)
}

func (c *cluster) client(name string) *cajun.Node {
	c.t.Helper()
	stores := cajunetcd.With(clientv3.Config{Endpoints: []string{c.settings.Etcd}})
	if c.settings.Postgres != "" {
		stores = cajunpg.With(c.settings.Postgres)
	}
	node, err := cajun.Start(c.t.Context(), stores, cajun.WithCluster(c.settings.Cluster),
		cajun.WithName(name), cajun.WithLeaseTTL(c.settings.TTL), cajun.WithClientOnly(),
		cajun.WithLogger(slog.New(slog.NewTextHandler(c.t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))))
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() { node.Close() })
	return node
}

// anyClient returns one of the clients.
func (c *cluster) anyClient() *cajun.Node { return c.clients[c.random.IntN(len(c.clients))] }

// fail makes nodes fail at the points of the deck, until that is empty or pauses. When it returns, all nodes run again.
func (c *cluster) fail(d *deck) {
	c.t.Helper()
	c.deck = d
	d.resume()
	for i := range c.nodes {
		c.keepers.Go(func() { c.keep(i) })
	}
	c.keepers.Wait()
	for _, n := range c.nodes {
		n.Ready()
	}
}

// keep starts a node again after each failure, until the deck is empty. The first process gets its point while it
// runs, the later ones when they start.
func (c *cluster) keep(i int) {
	a, more := c.deck.draw()
	if more {
		_ = c.nodes[i].TryTell("aim %v", a)
	}
	for more && !c.t.Failed() {
		if isSpared := c.watch(c.nodes[i], a); isSpared {
			return
		}
		a, more = c.deck.draw()
		c.nodes[i] = c.launch(i, a)
	}
}

const (
	// A node that has not reached its point after retargetAfter fails at the next hit. After killAfter the test kills
	// it wherever it is. That time doubles with each miss of the point, because a slow machine needs longer to reach it.
	retargetAfter = 1500 * time.Millisecond
	killAfter     = 4 * time.Second
)

// watch waits until a node has failed, or a pause has spared it. It kills the node if it does not reach its point.
func (c *cluster) watch(n *process.Process, a aim) (isSpared bool) {
	retarget := time.NewTimer(process.Patience(retargetAfter))
	kill := time.NewTimer(process.Patience(killAfter << c.deck.missesOf(a)))
	defer retarget.Stop()
	defer kill.Stop()
	paused := c.deck.paused
	earlier := len(n.Said())
	for {
		_, stopped, news := n.Find("stopped ")
		said := n.Said()[earlier:]
		if slices.Contains(said, "suspect") {
			c.deck.pause()
		}
		if slices.Contains(said, "spared") {
			c.deck.putBack(a)
			return true
		}
		if stopped {
			c.wake(n)
			c.deck.did(a)
			return false
		}
		select {
		case <-news:
			continue
		case <-paused:
			paused = nil
			retarget.Stop()
			_ = n.TryTell("spare")
			continue
		case <-n.Ended():
			if slices.Contains(n.Said()[earlier:], "suspect") {
				c.deck.pause()
			}
			if _, died, _ := n.Find("died "); !died {
				c.t.Errorf("%s ended before it reached %v; its output was %q", n.Name(), a, n.Said())
				return false
			}
			c.deck.did(a)
			return false
		case <-retarget.C:
			a.hit = 1
			_ = n.TryTell("aim %v", a) // the node may have failed just now
			continue
		case <-kill.C:
		}
		n.Kill()
		if _, died, _ := n.Find("died "); died {
			c.deck.did(a)
		} else {
			c.deck.missed(a)
		}
		return false
	}
}

// wake continues a node that has stopped itself, after other nodes have taken over its shards and answered calls.
// Then it ends the node.
func (c *cluster) wake(n *process.Process) {
	session, ready, _ := n.Find("ready ")
	if ready {
		c.until("the stopped node is removed from the members", func() bool { return !c.isMember(session) })
		before := c.progress()
		c.until("the other nodes answer calls", func() bool { return c.progress() > before+100 })
		n.Resume()
		_ = n.TryTell("go-on")
		c.until("the continued node notices that it was removed, and ends", func() bool {
			select {
			case <-n.Ended():
				return true
			default:
				return false
			}
		})
	}
	n.Kill()
}

func (c *cluster) isMember(session string) bool {
	_, known := c.clients[0].Member(session)
	return known
}

// until polls until the condition holds, and reports whether it did within the time limit.
func (c *cluster) until(what string, holds func() bool) bool {
	ctx, cancel := context.WithTimeout(c.t.Context(), process.Limit(20*time.Second))
	defer cancel()
	if !poll(ctx, holds) {
		c.t.Errorf("timeout while waiting for this condition: %s", what)
		return false
	}
	return true
}

// poll calls holds until it returns true or ctx ends.
func poll(ctx context.Context, holds func() bool) bool {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// deck holds the points at which nodes have yet to fail, and the results of the others.
type deck struct {
	mu   sync.Mutex
	aims []aim
	// stopping reports whether a node is about to stop itself. Only one node may do so at a time, because the others
	// have to take over its shards.
	stopping bool
	// paused is closed while isPaused is true.
	isPaused bool
	paused   chan struct{}
	// done counts the failures at each point. misses counts how often a node did not reach the point in time.
	done, misses map[string]int
	log          []string
}

func newDeck(aims []aim) *deck {
	return &deck{aims: aims, done: make(map[string]int), misses: make(map[string]int)}
}

func (d *deck) draw() (aim, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.aims) == 0 || d.isPaused {
		return aim{}, false
	}
	i := slices.IndexFunc(d.aims, func(a aim) bool { return !a.stop || !d.stopping })
	if i < 0 { // the aims that are left are stops, and another node is stopping
		return aim{}, false
	}
	a := d.aims[i]
	d.aims = slices.Delete(d.aims, i, i+1)
	d.stopping = d.stopping || a.stop
	return a, true
}

func (d *deck) did(a aim) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.done[a.point]++
	d.stopping = d.stopping && !a.stop
	d.log = append(d.log, a.String())
}

// maxMisses limits the attempts to reach a point.
const maxMisses = 4

// missesOf returns how often nodes have missed the point of an aim, but less than maxMisses.
func (d *deck) missesOf(a aim) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return min(d.misses[a.point], maxMisses-1)
}

// missed puts an aim back, so that a node tries it again later.
func (d *deck) missed(a aim) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.misses[a.point]++
	d.stopping = d.stopping && !a.stop
	d.log = append(d.log, "killed before it reached "+a.String())
	if d.misses[a.point] < maxMisses {
		a.hit = 1
		d.aims = append(d.aims, a)
	}
}

// String lists the failures in order.
func (d *deck) String() string { return strings.Join(d.log, ", ") }
