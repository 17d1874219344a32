package placement

import (
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// claimDelay is the time that a node gives each node before it in the claim order to claim an orphan.
const claimDelay = 500 * time.Millisecond

// orphanQueue contains the orphans that this node will claim if the nodes before it do not. Only one goroutine uses it,
// except for the method notice.
type orphanQueue struct {
	*claimOrder
	kinds map[string]int // hosted kinds with their number of shards

	// noticed requests a survey.
	noticed sleep.Bell
	orphans map[state.Shard]orphanClaim
	// found counts the orphans of the last survey, including those that this node may not claim now.
	found int
}

// orphanClaim is the time at which this node may claim a shard.
type orphanClaim struct {
	modified   int64  // of the record
	generation uint64 // of the members
	at         time.Time
}

// notice requests a survey if any node may claim the shard of a new record.
func (q *orphanQueue) notice(s state.Shard, rec Record) {
	if _, hosted := q.kinds[s.Kind]; hosted && q.peers.orphaned(rec) {
		q.noticed.Ring()
	}
}

// survey searches the shards of the hosted kinds for orphans, and calls claim for those whose time has come. The result
// fires when the next orphan may be claimed. It is nil if there is none.
func (q *orphanQueue) survey(claim func(state.Shard)) <-chan time.Time {
	now := time.Now()
	generation := q.peers.view.Generation()
	current := make(map[state.Shard]orphanClaim)
	next := time.Duration(-1)
	q.found = 0
	for kind := range q.kinds {
		for n, rec := range q.table.Claimed(kind) {
			if !q.peers.orphaned(*rec) {
				continue
			}
			q.found++
			s := state.Shard{Kind: kind, Number: n}
			orphan, known := q.orphans[s]
			if !known || orphan.modified != rec.Modified || orphan.generation != generation {
				rank := q.rank(kind, s.Number)
				if rank < 0 {
					continue // this node may not claim it now, for example because it is still joining
				}
				orphan = orphanClaim{rec.Modified, generation, now.Add(time.Duration(rank) * claimDelay)}
			}
			if !orphan.at.After(now) {
				claim(s)
				// If the shard is still an orphan then, claim it again.
				orphan.at = now.Add(2 * claimDelay)
			}
			current[s] = orphan
			if wait := orphan.at.Sub(now); next < 0 || wait < next {
				next = wait
			}
		}
	}
	q.orphans = current
	if next < 0 {
		return nil
	}
	return time.After(next)
}
