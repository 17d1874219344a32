package placement

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// lostFence is the fence of an owner that the metadata store does not know any more.
var lostFence = state.Fence{Epoch: 7, Session: "lost"}

// leaveAgenda stores an actor with or without an agenda, under the fence lostFence.
func (c *cluster) leaveAgenda(s state.Shard, agenda *state.Agenda) {
	c.t.Helper()
	if err := c.state.Seal(c.t.Context(), []state.Seal{{Shard: s, Fence: lostFence}})[0]; err != nil {
		c.t.Fatal(err)
	}
	commit := state.Commit{Actor: state.Actor{Shard: s, Key: "a"}, Fence: lostFence, Agenda: agenda}
	if err := c.state.Commit(c.t.Context(), []state.Commit{commit}); err != nil {
		c.t.Fatal(err)
	}
}

// TestShardsWithAgendasAreClaimedWithoutRecords checks that nodes claim the shards that have an agenda and no record,
// and share them evenly. There are several pages of shards. Shards without an agenda must stay unclaimed.
func TestShardsWithAgendasAreClaimedWithoutRecords(t *testing.T) {
	shards := 2*agendaPage + 500
	run(t, 0, shards, func(t *testing.T, c *cluster) {
		for n := range shards {
			if n%2 == 1 {
				c.leaveAgenda(shard(n), &state.Agenda{Due: 1})
			} else if n%4 == 0 {
				c.leaveAgenda(shard(n), nil)
			}
		}
		c.blind = true // until all nodes have started
		for range 3 {
			c.add()
		}
		c.nodes[0].fences.failLists(false)
		c.advance(time.Minute)
		for n := range shards {
			rec, found := c.record(shard(n))
			if found != (n%2 == 1) {
				t.Fatalf("shard %d: record %+v, %v", n, rec, found)
			}
			if found {
				c.check(shard(n), c.bySession(rec.Owner))
			}
			if found && rec.Epoch <= lostFence.Epoch {
				t.Errorf("shard %d is claimed with epoch %d, and its fence had %d", n, rec.Epoch, lostFence.Epoch)
			}
		}
		for name, load := range c.loads() {
			// The sessions are random, so the loads differ with a standard deviation of 8 %.
			if want := shards / 2 / 3; load < want*6/10 || load > want*14/10 {
				t.Errorf("%s serves %d shards, want about %d", name, load, want)
			}
		}
		if asked := c.nodes[1].fences.lists() + c.nodes[2].fences.lists(); asked > 0 || c.nodes[0].fences.lists() == 0 {
			t.Errorf("the oldest node asked for agendas %d times, the others %d times", c.nodes[0].fences.lists(), asked)
		}
	})
}

// TestSearchForAgendasGoesOn checks that the search for agendas continues after failures of the state store, and after
// the end of the node that has started it.
func TestSearchForAgendasGoesOn(t *testing.T) {
	run(t, 0, 8, func(t *testing.T, c *cluster) {
		c.leaveAgenda(shard(3), &state.Agenda{Dead: 1})
		oldest := c.addWith(func(cfg *member.Config) { cfg.Member.Kinds = nil }) // does not host the kind
		c.advance(time.Minute)
		if _, found := c.record(shard(3)); found {
			t.Fatal("a shard was claimed that no node hosts")
		}
		c.blind = true
		first := c.add()
		c.blind = false
		second := c.add()
		c.advance(time.Minute)
		if _, found := c.record(shard(3)); found || first.fences.lists() < 3 || first.fences.lists() > 15 {
			t.Fatalf("the record exists: %v; the node asked %d times within a minute", found, first.fences.lists())
		}
		first.crash()
		c.advance(first.session.TTL() + time.Second)
		c.check(shard(3), second)
		if oldest.fences.lists() > 0 {
			t.Error("a node asked for agendas of a kind that it does not host")
		}
	})
}

// TestSearchForAgendasDoesNotDependOnOneNode checks that another node searches for agendas if the oldest node is alive
// but cannot list them.
func TestSearchForAgendasDoesNotDependOnOneNode(t *testing.T) {
	run(t, 0, 8, func(t *testing.T, c *cluster) {
		c.leaveAgenda(shard(3), &state.Agenda{Due: 1})
		c.blind = true
		c.add()
		c.blind = false
		second := c.add()
		c.advance(2*recordDelay + time.Minute)
		rec, _ := c.record(shard(3))
		if second.fences.lists() == 0 || rec.Owner == "" {
			t.Errorf("the second node asked %d times, and the record is %+v", second.fences.lists(), rec)
		}
	})
}

// TestSearchForAgendasIsRepeated checks that a node retries the search if it cannot list the agendas at first.
func TestSearchForAgendasIsRepeated(t *testing.T) {
	run(t, 0, 8, func(t *testing.T, c *cluster) {
		c.leaveAgenda(shard(3), &state.Agenda{Due: 1})
		c.blind = true
		n := c.add()
		c.advance(10 * time.Second)
		n.fences.failLists(false)
		c.advance(time.Minute)
		c.check(shard(3), n)
	})
}

func (f *faultyState) agendaShards(ctx context.Context, kind string, from uint32, limit int, next statetest.AgendaShardsFunc) ([]uint32, error) {
	f.mu.Lock()
	f.listed++
	blind := f.blind
	f.mu.Unlock()
	if blind {
		return nil, errNoAnswer
	}
	return next(ctx, kind, from, limit)
}

// lists returns the number of calls of AgendaShards.
func (f *faultyState) lists() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.listed
}

func (f *faultyState) failLists(fail bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.blind = fail
}
