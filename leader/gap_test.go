package leader

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

// AwaitGap never finds a gap in a busy host.
func (h *host) AwaitGap(ctx context.Context, _ state.Shard, _ uint64) bool {
	if !h.isBusy.Load() {
		return true
	}
	<-ctx.Done()
	return false
}

// startWaitingMoves uses up maxMoving with moves from node 0 that wait for ever.
func (c *cluster) startWaitingMoves() {
	c.t.Helper()
	c.claimAll()
	c.nodes[0].host.isBusy.Store(true)
	c.add(nil)
	pass(time.Minute)
	if _, moving := c.loads(); moving != maxMoving {
		c.t.Fatalf("%d shards are moving, want %d", moving, maxMoving)
	}
}

// TestWaitingMovesYield checks that an owner gives up its waiting moves when another host begins to drain, because that may be their target.
func TestWaitingMovesYield(t *testing.T) {
	run(t, 2, 2000, func(t *testing.T, c *cluster) {
		c.startWaitingMoves()
		for _, n := range c.nodes { // no leader may plan the moves again
			n.leader.stop()
			n.leader.work.Wait()
		}
		before := c.records()
		c.drain(c.nodes[1])
		pass(100 * time.Millisecond)
		for n, r := range c.records() {
			if r.Owner == c.nodes[0].session.ID() && (r.Phase != placement.Open || r.Epoch != before[n].Epoch) {
				t.Fatalf("shard %d has the record %+v, want it open with the same epoch", n, r)
			}
		}
	})
}

// TestWaitingMovesIgnoreClients lets members leave that have no shards.
func TestWaitingMovesIgnoreClients(t *testing.T) {
	run(t, 2, 2000, func(t *testing.T, c *cluster) {
		c.startWaitingMoves()
		client := c.add(func(m *member.Member) { m.ClientOnly = true })
		empty := c.add(func(m *member.Member) { m.Kinds = nil })
		for _, n := range c.nodes { // no leader may plan the moves again
			n.leader.stop()
			n.leader.work.Wait()
		}
		c.drain(client)
		c.drain(empty)
		pass(100 * time.Millisecond)
		if _, moving := c.loads(); moving != maxMoving {
			t.Fatalf("%d shards are moving, want %d", moving, maxMoving)
		}
	})
}

// TestUrgentMovesPass checks that other moves do not keep the shards of a draining node from moving.
func TestUrgentMovesPass(t *testing.T) {
	run(t, 2, 2000, func(t *testing.T, c *cluster) {
		c.claimAll()
		c.nodes[0].host.stall = make(chan struct{})
		c.add(nil)
		pass(5 * time.Second)
		if _, moving := c.loads(); moving != maxMoving {
			t.Fatalf("%d shards are moving, want %d", moving, maxMoving)
		}
		c.drain(c.nodes[1])
		c.within(5*time.Second, "drained", func() bool { return len(c.nodes[1].manager.Owned()) == 0 })
	})
}

// TestClaimDuringWait checks that a caller learns the owner while a move waits.
func TestClaimDuringWait(t *testing.T) {
	run(t, 1, 600, func(t *testing.T, c *cluster) {
		c.startWaitingMoves()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		for s := range c.nodes[0].manager.Owned() {
			if _, err := c.nodes[0].manager.Claim(ctx, s); err != nil {
				t.Fatal(err)
			}
		}
	})
}
