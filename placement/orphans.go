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
	// surveys has the latest survey of each kind.
	surveys map[string]kindSurvey
	// found counts the orphans of the last survey, including those that this node may not claim now.
	found int
}

// kindSurvey has the orphans of a kind. It holds until the records or the members change.
type kindSurvey struct {
	version    Version
	generation uint64 // of the members
	orphans    map[uint32]orphanClaim
	found      int
	// next is the earliest time in orphans, or zero.
	next time.Time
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
	var next time.Time
	q.found = 0
	for kind := range q.kinds {
		s, isKnown := q.surveys[kind]
		isCurrent := isKnown && s.version == q.table.Version(kind) && s.generation == q.peers.view.Generation()
		isDue := !s.next.IsZero() && !s.next.After(now)
		if !isCurrent || isDue {
			s = q.surveyKind(kind, now, claim)
			q.surveys[kind] = s
		}
		q.found += s.found
		next = earlier(next, s.next)
	}

	if next.IsZero() {
		return nil
	}
	return time.After(next.Sub(now))
}

// surveyKind is survey for one kind.
func (q *orphanQueue) surveyKind(kind string, now time.Time, claim func(state.Shard)) kindSurvey {
	before := q.surveys[kind].orphans
	s := kindSurvey{version: q.table.Version(kind), generation: q.peers.view.Generation(), orphans: make(map[uint32]orphanClaim)}
	for n, rec := range q.table.Claimed(kind) {
		if !q.peers.orphaned(*rec) {
			continue
		}
		s.found++
		orphan, known := before[n]
		if !known || orphan.modified != rec.Modified || orphan.generation != s.generation {
			rank := q.rank(kind, n)
			if rank < 0 {
				continue // this node may not claim it now, for example because it is still joining
			}
			orphan = orphanClaim{rec.Modified, s.generation, now.Add(time.Duration(rank) * claimDelay)}
		}
		if !orphan.at.After(now) {
			claim(state.Shard{Kind: kind, Number: n})
			// If the shard is still an orphan then, claim it again.
			orphan.at = now.Add(2 * claimDelay)
		}
		s.orphans[n] = orphan
		s.next = earlier(s.next, orphan.at)
	}
	return s
}

// earlier returns the earlier of two times. The zero time stands for never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || (!b.IsZero() && b.Before(a)) {
		return b
	}
	return a
}
