package leader

import (
	"testing"
	"time"
)

// soon limits the time from a crash until the member is removed. It is much shorter than the TTL.
const soon = 500 * time.Millisecond

// TestADeadMemberIsRemoved also checks that the removal of another member does not change the leader.
func TestADeadMemberIsRemoved(t *testing.T) {
	run(t, 4, 0, func(t *testing.T, c *cluster) {
		leader := c.leader()
		dead := c.nodes[2]
		c.kill(dead)
		c.within(soon, "removal", func() bool { return !c.isMember(dead) })
		c.during(10 * time.Second)
		if c.leader() != leader {
			t.Error("the leader changed")
		}
		for i, n := range c.nodes {
			if n != dead && !c.isMember(n) {
				t.Errorf("node %d is gone too", i)
			}
		}
	})
}

func TestADeadLeaderIsReplaced(t *testing.T) {
	run(t, 5, 0, func(t *testing.T, c *cluster) {
		for i := range 3 {
			old := c.leader()
			c.kill(old)
			took := c.within(soon, "removal and election", func() bool { return !c.isMember(old) && len(c.leaders()) == 1 })
			t.Logf("a new leader after %v", took)
			if c.leader() != c.nodes[i+1] {
				t.Error("the next oldest node is not the leader")
			}
		}
	})
}

// TestTheLeaderDiesWithOthers stops the leader together with other nodes. The remaining nodes must continue, also if
// one of them was started only afterwards.
func TestTheLeaderDiesWithOthers(t *testing.T) {
	run(t, 6, 0, func(t *testing.T, c *cluster) {
		dead := c.nodes[:3]
		for _, n := range dead {
			c.kill(n)
		}
		took := c.within(2*soon, "removals and election", func() bool {
			return !c.isMember(dead[0]) && !c.isMember(dead[1]) && !c.isMember(dead[2]) && len(c.leaders()) == 1
		})
		t.Logf("a new leader after %v", took)
		if c.leader() != c.nodes[3] {
			t.Error("the next oldest node is not the leader")
		}
		c.kill(c.nodes[3])
		c.kill(c.nodes[4])
		c.add(nil)
		c.add(nil)
		c.within(3*soon, "removals and election", func() bool {
			return !c.isMember(c.nodes[3]) && !c.isMember(c.nodes[4]) && len(c.leaders()) == 1
		})
	})
}
