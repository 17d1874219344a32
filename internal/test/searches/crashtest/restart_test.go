//go:build slow && unix

package crashtest

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestRestartOfTheOnlyNode checks that a node that was killed and restarted does not wait for its
// old lease, also if there is no other node.
func TestRestartOfTheOnlyNode(t *testing.T) {
	testRestartOfTheOnlyNode(t, anyMachine)
}

func testRestartOfTheOnlyNode(t *testing.T, m machine) {
	c := start(t, 1, endlessTTL)
	for life := range 3 {
		if _, err := c.greet(t.Context(), guarantee.ExactlyOnce, "me", "1"); err != nil {
			t.Fatal(err)
		}
		c.nodes[0].Kill()
		began := time.Now()
		c.restart(0)
		up := time.Since(began)
		if got := c.tally("me").GetExactlyOnce(); got != uint64(life+1) {
			t.Errorf("the actor remembers %d calls, want %d", got, life+1)
		}
		took := time.Since(began)
		t.Logf("up %v after the restart, the actor back after %v", up, took)
		m.within(t, "the actor was back", took, 3*time.Second)
	}
}

// TestRestartWithoutOtherMembers checks a node that is alone in its cluster. No other member can
// report the death of the old process, so the node must ask the kernel.
func TestRestartWithoutOtherMembers(t *testing.T) {
	thorough.Only(t, "TestRestartOfTheOnlyNode is similar")
	testRestartWithoutOtherMembers(t, anyMachine)
}

func testRestartWithoutOtherMembers(t *testing.T, m machine) {
	s := settings{Name: "alone", Cluster: "alone", Store: startEtcd(t), TTL: endlessTTL}
	for range 2 {
		began := time.Now()
		node := process.Spawn(t, roleNode, s.Name, s)
		node.Tell("greet 1 %v me 1", guarantee.ExactlyOnce)
		if result := node.Await("result 1 "); result != "ok alone" {
			t.Error(result)
		}
		took := time.Since(began)
		t.Logf("the first reply came after %v", took)
		m.within(t, "the first reply came", took, 5*time.Second)
		node.Kill()
	}
}

// TestFullRestart kills all nodes at once. After the restart, the state must be there, and all
// shards must have an owner again.
func TestFullRestart(t *testing.T) {
	thorough.Only(t, "a cluster of real nodes takes long")
	testFullRestart(t, anyMachine)
}

func testFullRestart(t *testing.T, m machine) {
	c := start(t, 3, endlessTTL)
	load := begin(c, 8, 60)
	c.eventually("calls", func() bool { return load.made() > 500 })
	for _, n := range c.nodes {
		n.Kill()
	}
	began := time.Now()
	claimed := len(c.caller.Cluster().Shards)
	for i := range c.nodes {
		c.nodes[i] = process.Launch(t, roleNode, nodeName(i), c.settings(i))
	}
	for _, n := range c.nodes {
		n.Ready()
	}
	load.end()
	took := time.Since(began)
	load.checkAnswered(t, false)
	load.audit(t)
	t.Logf("%d shards had owners; the last call under way was answered %v after the kill", claimed, took)
	m.within(t, "the last call was answered", took, 5*time.Second)
}

// TestOrphanedShardsAreClaimed restarts all nodes while there are no calls.
func TestOrphanedShardsAreClaimed(t *testing.T) {
	thorough.Only(t, "a cluster of real nodes takes long")
	testOrphanedShardsAreClaimed(t, anyMachine)
}

func testOrphanedShardsAreClaimed(t *testing.T, m machine) {
	c := start(t, 3, endlessTTL)
	for i := range c.nodes {
		c.place(i, 20)
	}
	for _, n := range c.nodes {
		n.Kill()
	}
	began := time.Now()
	claimed := len(c.caller.Cluster().Shards)
	for i := range c.nodes {
		c.nodes[i] = process.Launch(t, roleNode, nodeName(i), c.settings(i))
	}
	for _, n := range c.nodes {
		n.Ready()
	}
	c.eventually("every shard has an owner among the new nodes", func() bool { return c.orphans() == 0 })
	took := time.Since(began)
	t.Logf("%d shards were claimed unasked, %v after the kill", claimed, took)
	m.within(t, "the orphans were claimed", took, 5*time.Second)
}

// orphans counts the shards whose owner is not a live node.
func (c *cluster) orphans() int {
	live := make(map[string]bool)
	for i := range c.nodes {
		live[c.session(i)] = true
	}
	n := 0
	for _, s := range c.caller.Cluster().Shards {
		if !live[s.Owner] {
			n++
		}
	}
	return n
}

// TestStoreRestart kills the store of running nodes and restarts it with its data: at once, and after the TTL of the
// leases. No lease can be renewed in the meantime. After its start, the store grants every lease its full TTL again. So
// nodes suspend and resume, and no node loses its session.
func TestStoreRestart(t *testing.T) {
	t.Parallel()
	testStoreRestarts(t, anyMachine)
}

func testStoreRestarts(t *testing.T, m machine) {
	onEachStore(t, func(t *testing.T, s mortal) { testStoreRestart(t, s, m) })
}

func testStoreRestart(t *testing.T, s mortal, m machine) {
	c := startOn(t, s.store, 3, usualTTL)
	load := begin(c, 8, 60)
	for _, suspended := range []bool{false, true} {
		before := load.made()
		c.eventually("calls", func() bool { return load.made() > before+300 })
		s.kill()
		began := time.Now()
		if suspended {
			c.eventually("nodes without their store are suspended", func() bool { return c.caller.Ready() != nil })
			t.Logf("suspended %v after the store died", time.Since(began))
		}
		s.start()
		up := time.Now()
		c.eventually("nodes resume", func() bool { return c.caller.Ready() == nil })
		if _, err := c.greet(t.Context(), guarantee.ExactlyOnce, "after", "1"); err != nil {
			t.Fatal(err)
		}
		took := time.Since(up)
		t.Logf("the store was away for %v; calls succeeded %v after its restart", up.Sub(began), took)
		m.within(t, "calls succeeded again", took, time.Second)
	}
	began := time.Now()
	load.end()
	m.within(t, "the calls from the time without the store were answered", time.Since(began), 5*time.Second)
	load.checkAnswered(t, false)
	load.audit(t)
	for i, n := range c.nodes {
		if !c.isMember(n.Ready()) {
			t.Errorf("node %d lost its session; its events were %q", i, n.Said())
		}
	}
}
