package detector

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
)

// TestADeadMemberIsRemoved checks that a member whose process is gone is removed long before its lease expires.
func TestADeadMemberIsRemoved(t *testing.T) {
	for name, f := range map[string]fault{"refuses": refuses, "replaced": replaced} {
		t.Run(name, func(t *testing.T) {
			run(t, 6, func(t *testing.T, c *cluster) {
				for i := range 4 { // down to two nodes; a dead node needs two watchers
					dead := c.nodes[i]
					dead.stop()
					c.fail(f, c.others(dead), dead)
					c.closeStreams(dead)
					took := c.within(soon, "removal", func() bool { return !c.isMember(dead) })
					t.Logf("removed after %v", took)
					c.wantMembers(c.nodes[:i+1]...)
				}
				c.wantUnreachable()
			})
		})
	}
}

// TestALargeClusterWaitsForObjections checks the time that a member has to prove that it is alive. In a large cluster,
// its view may show the reports later, by the view's lag. The lag must be added to that time.
func TestALargeClusterWaitsForObjections(t *testing.T) {
	run(t, 200, func(t *testing.T, c *cluster) {
		dead := c.nodes[0]
		c.kill(dead)
		c.within(soon, "report at the first watcher", func() bool {
			return slices.ContainsFunc(c.nodes[1:], func(n *node) bool {
				found := n.view.Refusals(dead.session.ID())
				return member.IsDead(found) && found[0].Watcher.Session == n.session.ID()
			})
		})
		least := proveAliveTime + c.nodes[1].view.Lag() - time.Millisecond // the interval at which within checks
		if took := c.within(soon, "removal", func() bool { return !c.isMember(dead) }); took < least {
			t.Errorf("removed after %v, and it should have %v to prove that it is alive", took, least)
		}
	})
}

// TestSeveralDeadMembersAreRemoved stops several nodes at once, including nodes that watched each other.
func TestSeveralDeadMembersAreRemoved(t *testing.T) {
	run(t, 8, func(t *testing.T, c *cluster) {
		dead := c.nodes[2:5]
		for _, n := range dead {
			c.kill(n)
		}
		c.within(2*soon, "removals", func() bool { return !c.isMember(dead[0]) && !c.isMember(dead[1]) && !c.isMember(dead[2]) })
		c.wantMembers(dead...)
	})
}

// TestOfTwoNodesTheLeaseDecides checks that one watcher cannot remove a member. With two nodes, it is unknown which of
// them has the fault, so the dead one remains until its lease expires. A client is a second watcher.
func TestOfTwoNodesTheLeaseDecides(t *testing.T) {
	run(t, 2, func(t *testing.T, c *cluster) {
		dead := c.nodes[0]
		c.kill(dead)
		pass(dead.session.TTL() / 2)
		if !c.isMember(dead) {
			t.Error("one watcher has removed it")
		}
		c.within(dead.session.TTL(), "end of the lease", func() bool { return !c.isMember(dead) })

		c.add(nil)
		c.add(func(m *member.Member) {
			m.ClientOnly = true
			m.Address = ""
		})
		pass(3 * time.Second)
		dead = c.nodes[1]
		c.kill(dead)
		c.within(soon, "removal with a client's help", func() bool { return !c.isMember(dead) })
	})
}

// TestADeadMemberThatResetsConnectionsFirst simulates a process that is ending. It resets some connections before its
// address refuses them.
func TestADeadMemberThatResetsConnectionsFirst(t *testing.T) {
	run(t, 4, func(t *testing.T, c *cluster) {
		dead := c.nodes[3]
		dead.stop()
		c.fail(resets, c.others(dead), dead)
		c.closeStreams(dead)
		pass(3 * refusalPause / 2)
		c.fail(refuses, c.others(dead), dead)
		c.within(soon, "removal", func() bool { return !c.isMember(dead) })
	})
}

// TestAMemberThatDiedUnseen checks that a dead member is found even if no other node had a stream to it.
func TestAMemberThatDiedUnseen(t *testing.T) {
	run(t, 3, func(t *testing.T, c *cluster) {
		dead := c.add(func(m *member.Member) { m.Address = "n9" })
		c.kill(dead)
		c.within(3*checkInterval, "removal", func() bool { return !c.isMember(dead) })
	})
}

// TestNoLiveMemberIsRemoved checks that a live node is not removed if a firewall refuses connections to it. The node
// only loses its actors. A node whose own connections are refused must not cause the removal of others.
func TestNoLiveMemberIsRemoved(t *testing.T) {
	for _, nodes := range []int{2, 3, 4, 9} {
		run(t, nodes, func(t *testing.T, c *cluster) {
			n := c.nodes[1]
			c.fail(refuses, c.others(n), n)
			c.closeStreams(n)
			pass(time.Minute)
			c.wantMembers()
			if nodes == 2 { // they communicate over the stream that node 1 has opened
				c.wantUnreachable()
			} else {
				c.wantUnreachable(1)
			}
			c.fail(healthy, c.others(n), n)
			pass(time.Minute)
			c.wantUnreachable()

			old := c.nodes[0] // usually the leader
			c.fail(refuses, []*node{old}, c.others(old)...)
			c.closeStreams(old)
			pass(time.Minute)
			c.wantMembers()
			if got := c.unreachable(); nodes == 3 || nodes == 4 {
				c.wantUnreachable() // the others have dialed it
			} else if len(got) > 1 {
				t.Errorf("%d nodes: unreachable are %v", nodes, got)
			}
		})
	}
}

// TestALiveNodeObjectsToItsRemoval simulates a firewall that refuses all connections from and to a node. To the others,
// the node seems dead. It proves through the metadata store that it is alive.
func TestALiveNodeObjectsToItsRemoval(t *testing.T) {
	run(t, 4, func(t *testing.T, c *cluster) {
		n := c.nodes[0]
		c.fail(refuses, c.others(n), n)
		c.fail(refuses, []*node{n}, c.others(n)...)
		c.closeStreams(n)
		pass(time.Minute)
		c.wantMembers()
		c.wantUnreachable(0)
		if err := n.session.Err(); err != nil {
			t.Errorf("its session: %v", err)
		}
	})
}

// TestOneRefusingLink checks that a fault between only two nodes has no effect on members and shards.
func TestOneRefusingLink(t *testing.T) {
	run(t, 3, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		c.fail(refuses, []*node{a}, b)
		c.fail(refuses, []*node{b}, a)
		c.cut(a, b)
		pass(time.Minute)
		c.wantMembers()
		c.wantUnreachable()
	})
}

func TestANodeThatCannotBeReached(t *testing.T) {
	for name, f := range map[string]fault{"silent": silent, "bad certificate": badTLS} {
		t.Run(name, func(t *testing.T) {
			run(t, 4, func(t *testing.T, c *cluster) {
				n := c.nodes[0]
				c.fail(f, c.others(n), n)
				c.fail(f, []*node{n}, c.others(n)...)
				c.closeStreams(n)
				took := c.within(3*time.Second, "reports", func() bool { m, _ := c.nodes[1].view.Get(n.session.ID()); return m.Unreachable != "" })
				t.Logf("unreachable after %v", took)
				pass(time.Second)
				c.wantUnreachable(0)
				c.wantMembers()
				if m, _ := n.view.Get(n.session.ID()); f == badTLS && !strings.Contains(m.Unreachable, "unknown authority") {
					t.Errorf("the reason: %s", m.Unreachable)
				}
				// The reason in the report is updated if it changes.
				c.fail(badTLS, c.others(n), n)
				pass(10 * checkBackoff.Longest)
				if m, _ := c.nodes[1].view.Get(n.session.ID()); !strings.Contains(m.Unreachable, "unknown authority") {
					t.Errorf("the reason later: %s", m.Unreachable)
				}
				writes := c.meta.writes.Load()
				pass(time.Hour)
				if n := c.meta.writes.Load() - writes; n != 0 {
					t.Errorf("%d reports although nothing has changed", n)
				}
				c.wantUnreachable(0)
				c.fail(healthy, c.others(n), n)
				c.fail(healthy, []*node{n}, c.others(n)...)
				pass(2 * (stableBackoff.First + checkBackoff.Longest + checkInterval))
				c.wantUnreachable()
			})
		})
	}
}

// TestASplitInHalves checks that one half of the nodes stays reachable, and that all nodes agree which one.
func TestASplitInHalves(t *testing.T) {
	run(t, 6, func(t *testing.T, c *cluster) {
		c.split([]*node{c.nodes[0], c.nodes[2], c.nodes[4]}, []*node{c.nodes[1], c.nodes[3], c.nodes[5]})
		pass(5 * time.Second)
		c.wantUnreachable(1, 3, 5)
		c.wantMembers()
	})
}

// TestAFlappingNode checks that an unstable connection does not move actors each time it fails.
func TestAFlappingNode(t *testing.T) {
	run(t, 3, func(t *testing.T, c *cluster) {
		n := c.nodes[2]
		changes := 0
		was := false
		for range 60 {
			c.split([]*node{n}, c.nodes[:2])
			for range 2 {
				for range 50 {
					pass(100 * time.Millisecond)
					if m, _ := c.nodes[0].view.Get(n.session.ID()); (m.Unreachable != "") != was {
						was = !was
						changes++
					}
				}
				c.fail(healthy, c.nodes[:2], n)
				c.fail(healthy, []*node{n}, c.nodes[:2]...)
			}
		}
		t.Logf("%d changes in ten minutes", changes)
		if changes < 1 || changes > 8 {
			t.Errorf("%d changes", changes)
		}
		pass(stableBackoff.Longest + time.Minute)
		c.wantUnreachable()
	})
}

// TestWhoWatchesWhom checks that clients, which have no address, are not watched, and that each node watches only a few
// others.
func TestWhoWatchesWhom(t *testing.T) {
	run(t, 40, func(t *testing.T, c *cluster) {
		client := c.add(func(m *member.Member) {
			m.ClientOnly = true
			m.Address = ""
		})
		pass(10 * time.Second)
		c.mu.Lock()
		defer c.mu.Unlock()
		watched := make(map[string]int)
		for pair := range c.probes {
			watched[pair[1]]++
		}
		if len(watched) != 40 || watched[client.session.ID()] != 0 {
			t.Errorf("%d members are watched", len(watched))
		}
		if len(c.streams) > 40*8 { // watchers change while the cluster grows
			t.Errorf("%d streams", len(c.streams))
		}
	})
}

func TestASuspendedNodeRemovesNobody(t *testing.T) {
	run(t, 3, func(t *testing.T, c *cluster) {
		dead := c.nodes[2]
		for _, n := range c.nodes[:2] {
			n.session.Abandon() // its Check fails from now on
		}
		c.kill(dead)
		pass(soon)
		if !c.isMember(dead) {
			t.Error("removed by a node that may not act")
		}
	})
}

// TestANodeObjectsAfterANewRevision gives a member record a revision that its session has not written, as a store does after a loss.
func TestANodeObjectsAfterANewRevision(t *testing.T) {
	run(t, 4, func(t *testing.T, c *cluster) {
		n := c.nodes[0]
		e, _, err := c.meta.Get(t.Context(), c.space.Member(n.session.ID()))
		if err == nil {
			_, err = c.meta.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(e.Key, e.Value, e.Lease)}})
		}
		if err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		c.fail(refuses, c.others(n), n)
		c.fail(refuses, []*node{n}, c.others(n)...)
		c.closeStreams(n)
		pass(time.Minute)
		c.wantMembers()
	})
}
