package placement

import (
	"slices"
	"sync"
)

// claimOrder decides which node should claim a shard without an owner. Its methods are safe for concurrent use.
type claimOrder struct {
	peers peers
	table *Table
	plans sync.Map // of *kindPlan, by kind
}

// kindPlan is the plan for one kind and one generation of the members.
type kindPlan struct {
	mu         sync.Mutex
	planner    *Planner
	generation uint64 // 0 before the first plan
	candidates []Candidate
	// free contains the shards that were never claimed, until one of them is needed. After most changes of the members,
	// a node never has to plan these shards.
	free []uint32
}

// planned returns the wanted owner of a shard, and the candidates for its kind. It makes one plan per generation of the
// members, because shards lose their owners only when members change. One common plan also balances many first uses at
// the same time.
func (o *claimOrder) planned(kind string, shard uint32) (wanted string, candidates []Candidate) {
	plan, known := o.plans.Load(kind)
	if !known {
		plan, _ = o.plans.LoadOrStore(kind, &kindPlan{planner: NewPlanner(kind)})
	}
	p := plan.(*kindPlan)
	p.mu.Lock()
	defer p.mu.Unlock()
	if snap := o.peers.view.Snapshot(); p.generation != snap.Generation() {
		live := func(session string) bool { return session == o.peers.me || snap.Has(session) }
		p.generation, p.candidates = snap.Generation(), Candidates(kind, snap.All())
		p.free = p.planner.planClaimed(Holders(o.table.Records(kind), live), p.candidates)
	}
	if _, free := slices.BinarySearch(p.free, shard); free {
		p.planner.planFree(p.free)
		p.free = nil
	}
	return p.planner.wantedOwner(shard), p.candidates
}

// sessions returns the sessions that may claim a shard, in the order in which callers should ask them.
func (o *claimOrder) sessions(kind string, shard uint32) []string {
	first, last, candidates := o.claimants(kind, shard)
	return moveToEnds(Order(kind, shard, candidates), first, last)
}

// moveToEnds moves one session to the beginning of an order, and another one to the end. It ignores sessions that are
// not in the order.
func moveToEnds(order []string, first, last string) []string {
	if i := slices.Index(order, first); i > 0 {
		copy(order[1:], order[:i])
		order[0] = first
	}
	if i := slices.Index(order, last); i >= 0 {
		order = append(slices.Delete(order, i, i+1), last)
	}
	return order
}

// claimants returns the candidates that may claim a shard, and the sessions that come first and last regardless of the
// shard's order.
func (o *claimOrder) claimants(kind string, shard uint32) (first, last string, candidates []Candidate) {
	rec, found := o.table.Lookup(kind, shard)
	first, candidates = o.planned(kind, shard)
	if found {
		if holder := rec.Holder(o.peers.live); holder != "" {
			first = holder
		}
		if rec.Phase == Released && rec.Target == "" {
			last = rec.Owner // the last owner could not serve the shard
		}
	}
	return first, last, candidates
}

// claimRank returns the index of a session in ClaimOrder, or -1. It does not sort, because every node calls it for each
// shard of a node that has died.
func claimRank(session, kind string, shard uint32, first, last string, candidates []Candidate) int {
	me := slices.IndexFunc(candidates, func(c Candidate) bool { return c.Session == session && !c.Draining })
	if me < 0 {
		return -1
	}
	salt := shardSalt(kind, shard)
	mine := candidates[me].rank(salt)
	before := 0
	for _, c := range candidates {
		switch {
		case c.Draining, c.Session == session, c.Session == last:
		case session == last, c.Session == first, session != first && c.rank(salt).compare(mine) < 0:
			before++
		}
	}
	return before
}
