package leader

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
)

func TestOneLeader(t *testing.T) {
	run(t, 5, 0, func(t *testing.T, c *cluster) {
		leader := c.leader()
		if leader != c.nodes[0] {
			t.Error("the oldest does not lead")
		}
		for i, n := range c.nodes {
			if session, ok := n.leader.Leader(); !ok || session != leader.session.ID() {
				t.Errorf("node %d knows the leader %q, %v", i, session, ok)
			}
		}
		e, _, err := c.meta.Get(t.Context(), c.space.Leader())
		if err != nil || e.Lease != leader.session.Lease() {
			t.Errorf("the election is not bound to the leader's lease: %+v, %v", e, err)
		}
		c.during(time.Minute)
		if c.leader() != leader {
			t.Error("the leader changed for no reason")
		}
	})
}

// TestNoStampede checks that an election among many nodes needs only a few transactions.
func TestNoStampede(t *testing.T) {
	run(t, 100, 0, func(t *testing.T, c *cluster) {
		old := c.leader()
		for _, n := range c.nodes {
			n.store.mu.Lock()
			n.store.leaderKey = c.space.Leader()
			n.store.mu.Unlock()
		}
		c.kill(old)
		took := c.within(time.Second, "a new leader", func() bool { return len(c.leaders()) == 1 })
		c.during(5 * time.Second)
		attempts := 0
		for _, n := range c.nodes {
			attempts += n.store.elections
		}
		if attempts > 5 {
			t.Errorf("%d attempts", attempts)
		}
		t.Logf("%d attempts, elected after %v", attempts, took)
	})
}

func TestResign(t *testing.T) {
	run(t, 3, 0, func(t *testing.T, c *cluster) {
		old := c.leader()
		if err := old.leader.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := old.leader.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.within(200*time.Millisecond, "a successor", func() bool { return len(c.leaders()) == 1 })
		if c.leader() == old || !c.isMember(old) {
			t.Error("the old leader is still the leader, or is no longer a member")
		}
	})
}

// TestResignIsGuarded checks that a former leader that resigns does not end the election of its successor.
func TestResignIsGuarded(t *testing.T) {
	run(t, 2, 0, func(t *testing.T, c *cluster) {
		old := c.leader()
		old.leader.stop()
		old.leader.work.Wait()
		if _, err := c.meta.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(c.space.Leader())}}); err != nil {
			t.Fatal(err)
		}
		c.within(time.Second, "a successor", func() bool { return c.nodes[1].leads() })
		if err := old.leader.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if _, found, _ := c.meta.Get(t.Context(), c.space.Leader()); !found {
			t.Error("the successor's election was deleted")
		}
	})
}

func (n *node) leads() bool {
	session, ok := n.leader.Leader()
	return ok && session == n.session.ID()
}

// TestPausedLeader checks that a leader without a connection to the store stops acting before it is replaced, and never
// acts again.
func TestPausedLeader(t *testing.T) {
	run(t, 4, 0, func(t *testing.T, c *cluster) {
		old := c.leader()
		term := old.leader.election.Load().term
		old.store.cut()
		c.during(old.session.TTL() + time.Second)
		if now := c.leader(); now == old {
			t.Fatal("it is still the leader without the store")
		}
		old.store.heal()
		c.during(10 * time.Second)
		if old.session.Err() == nil {
			t.Error("its session is not lost")
		}
		if now := c.leader(); now == old || now.leader.election.Load().term <= term {
			t.Error("terms do not rise")
		}
	})
}

// TestSuspendedLeaderRests checks that a short interruption suspends the leader and has no other effect.
func TestSuspendedLeaderRests(t *testing.T) {
	run(t, 3, 0, func(t *testing.T, c *cluster) {
		leader := c.leader()
		leader.store.cut()
		c.within(leader.session.TTL(), "suspended", func() bool { return leader.session.Check() != nil })
		does := func() roleKind {
			state, _ := leader.session.State()
			return leader.leader.role(leader.leader.election.Load(), state.Phase).kind
		}
		if does() != idle {
			t.Error("a suspended leader is active")
		}
		leader.store.heal()
		c.within(time.Second, "resumed", func() bool { return len(c.leaders()) == 1 })
		if c.leader() != leader || does() != leading {
			t.Error("it is not the leader again")
		}
	})
}

// TestSuspendedNodeDoesNotRun checks that a node with a suspended session does not try to become the leader.
func TestSuspendedNodeDoesNotRun(t *testing.T) {
	run(t, 2, 0, func(t *testing.T, c *cluster) {
		n := c.nodes[1]
		role := n.leader.role(&election{}, member.Suspended)
		if role.kind != idle {
			t.Errorf("role %v", role)
		}
		n.store.cut()
		c.within(n.session.TTL(), "suspended", func() bool { return n.session.Check() != nil })
		before := time.Now()
		if err := n.leader.tryElection(t.Context()); err == nil || time.Since(before) > 0 {
			t.Error("it tried to become the leader")
		}
	})
}

// TestElectionNeedsTheMemberKey checks that a node that is no longer a member is not elected.
func TestElectionNeedsTheMemberKey(t *testing.T) {
	run(t, 2, 0, func(t *testing.T, c *cluster) {
		n := c.nodes[1]
		ops := []metadata.Op{metadata.Delete(c.space.Leader()), metadata.Delete(n.session.Key())}
		for _, node := range c.nodes {
			node.leader.stop()
			node.leader.work.Wait()
		}
		if _, err := c.meta.Commit(t.Context(), metadata.Txn{Then: ops}); err != nil {
			t.Fatal(err)
		}
		// The session has not noticed yet that its key is gone.
		if err := n.leader.tryElection(t.Context()); err == nil && n.leads() {
			t.Error("elected")
		}
		if _, found, _ := c.meta.Get(t.Context(), c.space.Leader()); found {
			t.Error("it wrote the election")
		}
	})
}

func TestClientsDoNotLead(t *testing.T) {
	run(t, 0, 0, func(t *testing.T, c *cluster) {
		client := c.add(func(m *member.Member) { m.ClientOnly = true })
		c.during(time.Minute)
		if len(c.leaders()) != 0 {
			t.Fatal("a client leads")
		}
		worker := c.add(nil)
		c.within(time.Second, "a leader", func() bool { return len(c.leaders()) == 1 })
		synctest.Wait()
		if session, ok := client.leader.Leader(); !ok || session != worker.session.ID() {
			t.Error("the client does not know the leader")
		}
	})
}

// TestDrainingNodesComeLast checks that a draining node becomes the leader only if there is no other node.
func TestDrainingNodesComeLast(t *testing.T) {
	run(t, 3, 0, func(t *testing.T, c *cluster) {
		old := c.nodes[0]
		second := c.nodes[1]
		third := c.nodes[2]
		if err := second.session.Update(t.Context(), func(m *member.Member) { m.Draining = true }); err != nil {
			t.Fatal(err)
		}
		c.kill(old)
		c.within(time.Second, "a new leader", func() bool { return len(c.leaders()) == 1 })
		if c.leader() != third {
			t.Error("the draining node leads")
		}
		c.kill(third)
		c.within(7*time.Second, "the last one leads", func() bool { return len(c.leaders()) == 1 })
		if c.leader() != second {
			t.Error("the draining node is not the leader")
		}
	})
}

// TestObserveGoesForwardOnly checks that older election results are ignored.
func TestObserveGoesForwardOnly(t *testing.T) {
	run(t, 1, 0, func(t *testing.T, c *cluster) {
		l := c.leader().leader
		e := l.election.Load()
		l.observe(election{session: "old", term: 1, revision: e.revision})
		l.observe(election{revision: e.revision - 1})
		if now := l.election.Load(); now.term != e.term || now.session != e.session {
			t.Errorf("now %+v", now)
		}
		l.follower().Apply(metadata.Batch{Events: []metadata.Event{{
			Entry: metadata.Entry{Key: c.space.Leader() + "board", Created: 1 << 40, Modified: 1 << 40},
		}}})
		if now := l.election.Load(); now.term != e.term {
			t.Errorf("another key counts: %+v", now)
		}
	})
}
