//go:build slow && unix

package crashtest

import (
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// maxFailover is the maximum time until another node hosts the actors of a killed node.
const maxFailover = time.Second

// TestFailover kills nodes of every role under load. Other nodes must host their actors before the
// lease has expired.
func TestFailover(t *testing.T) {
	t.Parallel()
	testFailovers(t, anyMachine)
}

func testFailovers(t *testing.T, m machine) {
	onEachStore(t, func(t *testing.T, s mortal) { testFailover(t, startOn(t, s.store, 5, endlessTTL), m) })
}

func testFailover(t *testing.T, c *cluster, m machine) {
	load := begin(c, 4, 100)
	nodes := []int{0, 1, 2, 3, 4} // live nodes, sorted by age
	pick := func(leads bool) int {
		t.Helper()
		leader := c.caller.Cluster().Leader
		i := slices.IndexFunc(nodes, func(node int) bool { return (c.session(node) == leader) == leads })
		if i < 0 {
			t.Fatalf("there is no match among the nodes %v for leader=%v", nodes, leads)
		}
		return nodes[i]
	}
	// The next leader is the first candidate, so the test looks up the roles.
	for _, victim := range []struct {
		role string
		pick func() int
	}{
		{"the youngest", func() int { return nodes[len(nodes)-1] }},
		{"the leader", func() int { return pick(true) }},
		{"next in line", func() int { return pick(false) }},
		{"the leader who took over", func() int { return pick(true) }},
	} {
		node := victim.pick()
		nodes = slices.DeleteFunc(nodes, func(n int) bool { return n == node })
		first, all := c.failover(node)
		t.Logf("killed %s: first actor back after %v, all after %v", victim.role, first.Round(time.Millisecond), all.Round(time.Millisecond))
		m.within(t, "the actors of "+victim.role+" were back", all, maxFailover)
		c.eventually("another leader", func() bool { l := c.caller.Cluster().Leader; return l != "" && c.isMember(l) })
	}
	load.end()
	load.checkAnswered(t, false)
	load.audit(t)
}

// failover kills a node. It returns the time until the first and the last of some of its actors
// have answered from another node.
func (c *cluster) failover(victim int) (first, all time.Duration) {
	c.t.Helper()
	keys := c.place(victim, 10)
	began := time.Now()
	c.nodes[victim].Kill()
	return c.back(victim, keys, began)
}

// back returns the time since began until the first and the last actor have answered from another
// node.
func (c *cluster) back(from int, keys []string, began time.Time) (first, all time.Duration) {
	c.t.Helper()
	took := make([]time.Duration, len(keys))
	var calls sync.WaitGroup
	for i, key := range keys {
		calls.Go(func() {
			node, err := c.greet(c.t.Context(), guarantee.AtLeastOnce, key, "0")
			took[i] = time.Since(began)
			if err != nil || node == c.nodes[from].Name() {
				c.t.Errorf("%s answers from %q: %v", key, node, err)
			}
		})
	}
	calls.Wait()
	first, all = took[0], took[0]
	for _, d := range took {
		first, all = min(first, d), max(all, d)
	}
	return first, all
}
