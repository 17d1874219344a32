package journal

import (
	"cmp"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/state"
)

// This file keeps a record of each ended process for some time, because operators want to know what has happened. The records are in the
// archive, see archive.go.

const (
	// pastStep is the number of records that one step of the search for old ones reads, and removes at most.
	pastStep = 64
	// searchesPerKeep is how often an actor searches its archive at most within the time to keep.
	searchesPerKeep = 16
)

// PutPast stores what remains of a process after its end.
func PutPast(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(pastRow, sequence), row: row}
}

// ends has the earliest and the latest end of some processes, in Unix nanoseconds. Both are 0 if there are none.
type ends struct{ first, last int64 }

// add adds an end. It ignores 0.
func (e *ends) add(at int64) {
	if at != 0 {
		e.first, e.last = min(cmp.Or(e.first, at), at), max(e.last, at)
	}
}

func endOf(row *statev1.StoredTask) int64 { return max(row.GetPast().GetEndedNanos(), 1) }

// pastSearch is a search for old records in the archive. They are in the order of their starts, so a record that stays may come before
// old ones.
type pastSearch struct {
	// after is the number of the last record that was read, or 0 between two searches. kept has the ends of the records that stay.
	after uint64
	kept  ends
}

// loadPast notes when the ended processes in the archive become old. first has the rows that the load has returned, and s may be nil.
func (a *Actor) loadPast(s *statev1.PastSummary, first []state.Row) error {
	switch {
	case len(first) == 0:
	case s != nil:
		a.own().ends, a.own().pastSeen = ends{s.GetFirstNanos(), s.GetLastNanos()}, len(first)
	case len(first) < FirstRows:
		return a.loadItems(first)
	default:
		a.own().ends, a.own().pastSeen = ends{1, a.shard.Journal.clock.Now()}, len(first)
	}
	return nil
}

// HasPast reports whether the actor has records of ended processes.
func (it *items) HasPast() bool { return it.ends.last != 0 }

// IsForgotten reports whether the record of an ended process is older than its time to keep.
func (a *Actor) IsForgotten(row *statev1.StoredTask, now int64) bool {
	return nanos.Add(endOf(row), a.shard.KeepsPast) <= now
}

// PastSearchDue returns when the first record in the archive is old, or 0.
func (it *items) PastSearchDue() int64 {
	if it.ends.last == 0 {
		return 0
	}
	return nanos.Add(it.ends.first, it.keepsPast)
}

// PastSearch returns the read for the next step of the search for old records in the archive, if that is due. Give its result to
// ForgetArchived before the next turn.
func (it *items) PastSearch(now int64) (q state.RowQuery, isDue bool) {
	if due := it.PastSearchDue(); due == 0 || due > now {
		return q, false
	}
	return state.RowQuery{Spans: []state.Span{numbersAfter(pastRow, it.search.after)}, Limit: pastStep}, true
}

// ForgetArchived returns the changes that remove the old records of a page. Stage a turn also if there are none, because the time of
// the next search is stored. A record that cannot be read counts as old.
func (a *Actor) ForgetArchived(page state.RowPage, now int64) (changes []Change) {
	a.assertLocked()
	it := &a.own().items
	if it.search.after == 0 {
		it.search.kept = ends{}
	}
	for _, stored := range page.Rows {
		row, err := decodeNumbered(stored)
		it.search.after = max(it.search.after, row.GetSequence())
		if err != nil || a.IsForgotten(row, now) {
			changes = append(changes, Change{name: stored.Name})
			continue
		}
		it.search.kept.add(endOf(row))
		if nanos.Add(row.GetStartedNanos(), it.keepsPast) > now {
			it.search.kept.add(row.GetStartedNanos()) // the following processes have ended after this start
			page.More = false
			break
		}
	}
	switch kept := it.search.kept; {
	case page.More:
		return changes
	case kept.first == 0 && nanos.Add(it.ends.last, it.keepsPast) <= now:
		it.ends = ends{}
	default:
		soonest := now - int64(it.keepsPast-it.keepsPast/searchesPerKeep)
		it.ends.last = max(it.ends.last, kept.last)
		it.ends.first = min(max(kept.first, soonest), it.ends.last)
	}
	it.search = pastSearch{}
	return changes
}

// PastWake returns when an actor that waits for timers, retries or processes has to remove its archived records at the latest, or 0.
// Other actors do that in their upkeep, see pastDue.
func (it *items) PastWake() int64 {
	if it.ends.last == 0 || (len(it.bySequence) == 0 && it.planned() == [4]int64{}) {
		return 0
	}
	return nanos.Add(it.ends.last, it.keepsPast)
}

// pastDue returns the due time in the agenda at which the last record of an ended process is old, or 0.
func (it *items) pastDue() int64 {
	if it.ends.last == 0 {
		return 0
	}
	return upkeepDue(it.ends.last, it.keepsPast)
}
