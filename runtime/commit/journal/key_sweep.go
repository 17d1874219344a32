package journal

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file deletes the rows of expired idempotency keys, if the store cannot do that. See key_pruning.go for the others.
//
// The rows are in the order of their names, and nothing lists them by age. Instead, a sweep reads
// all of them, some time after the first one has expired. Each step of it is a turn, which deletes rows and stores where the next step
// begins. The agenda lists the next step, so it needs no call, and survives a crash.

const (
	// sweepDelay is the time from the first expiry to a sweep, and so the shortest time between two sweeps.
	sweepDelay = 2 * time.Hour
	// maxSweepPage limits the rows that a step reads.
	maxSweepPage = 1000
	// sweepNow is a due time that has passed, and for which IsUpkeep is true.
	sweepNow = AtOnce + 2
	// planBytes is more than a sweepPlan takes in the record, besides its name.
	planBytes = 48
)

// sweepPlan is a statev1.KeySweep. It is zero only if the store has no keys of the actor.
type sweepPlan struct {
	due, firstExpiry int64
	from             string
}

// cover adds a key to the plan.
func (p *sweepPlan) cover(clock Clock, expires int64) {
	if p.firstExpiry == 0 || expires < p.firstExpiry {
		p.firstExpiry = expires
	}
	if p.due == 0 {
		*p = planFor(clock, p.firstExpiry)
	}
}

// planFor returns the plan of the next sweep. firstExpiry is 0 if there are no keys.
func planFor(clock Clock, firstExpiry int64) sweepPlan {
	if firstExpiry == 0 {
		return sweepPlan{}
	}
	return sweepPlan{due: upkeepDue(clock.Now(), KeyRetention+sweepDelay-keyAge(clock, firstExpiry)), firstExpiry: firstExpiry}
}

// appendTo adds the plan to an encoded record. It does not count against MaxTurn, because it is not the program's data.
func (p sweepPlan) appendTo(record []byte) ([]byte, error) {
	return proto.MarshalOptions{}.MarshalAppend(record, &statev1.ActorRecord{
		KeySweep: &statev1.KeySweep{DueMillis: p.due, FirstExpiry: p.firstExpiry, From: []byte(p.from)}})
}

// sweepAt returns the due time of the plan. It is 0 if the actor has no keys, or leaves them to the store.
func (a *Actor) sweepAt() int64 {
	if a.shard.Journal.pruner != nil && !a.keys.mustSweep {
		return 0
	}
	return a.keys.plan.due
}

// sweepBytes returns more than the plan takes in the record after a turn.
func (a *Actor) sweepBytes(t Write) int {
	switch {
	case t.Sweep != nil:
		return planBytes + len(t.Sweep.plan.from)
	case t.Call.Key != "" || a.keys.plan.due != 0:
		return planBytes + len(a.keys.plan.from)
	}
	return 0
}

// lacksSweep reports whether a stored actor has keys, and needs a plan to delete them.
func (j *Journal) lacksSweep(record *statev1.ActorRecord, rows []state.Row) bool {
	return j.pruner == nil && record.GetKeySweep() == nil && HasKeys(rows)
}

// HasKeys reports whether the rows of a stored actor have an idempotency key.
func HasKeys(rows []state.Row) bool {
	return slices.ContainsFunc(rows, func(r state.Row) bool { return isKeyRow(r.Name) })
}

// AgendaIn returns the agenda for an actor that is copied to a store. If nothing would delete its keys there, it is due for a sweep.
func AgendaIn(to state.Store, stored state.Snapshot, agenda state.Agenda) state.Agenda {
	record := new(statev1.ActorRecord)
	if state.PrunerOf(to) != nil || !HasKeys(stored.Rows) || proto.Unmarshal(stored.Record, record) != nil || record.GetKeySweep() != nil {
		return agenda
	}
	return withSweep(agenda, sweepNow)
}

// SweepDue returns the time of the next step in Unix nanoseconds, or 0. If needsWake is false, the search for due upkeep is enough to
// start it. So most actors with keys take no memory until then.
func (a *Actor) SweepDue() (at int64, needsWake bool) {
	a.assertLocked()
	k := &a.keys
	if a.sweepAt() == 0 {
		return 0, false
	}
	return k.plan.due * int64(time.Millisecond), k.isPartial || k.plan.due == sweepNow || !a.items.isEmpty() || a.collections != nil
}

// Sweep is a step of a sweep, see Write.
type Sweep struct {
	plan sweepPlan
	// rows has the names of the rows to delete, and bytes is their size.
	rows  []string
	bytes int
}

// add adds a row to delete, if the step has room. The other half of a commit is for the state, the index and further turns.
func (s *Sweep) add(name string, limits state.Limits) bool {
	if len(s.rows) > 0 && (len(s.rows) >= limits.Rows/2 || s.bytes+len(name) > min(limits.Bytes, MaxTurn)/8) {
		return false
	}
	s.rows, s.bytes = append(s.rows, name), s.bytes+len(name)
	return true
}

// SweepQuery returns what the next step needs from ReadRows. It returns false if all keys are in memory.
func (a *Actor) SweepQuery() (state.RowQuery, bool) {
	a.assertLocked()
	span := state.PrefixSpan(keyRow)
	span.From = max(span.From, a.keys.plan.from)
	// A longer page would be read in vain if most of its rows have expired.
	limit := min(maxSweepPage, 4*a.shard.Journal.store.Limits().Rows)
	return state.RowQuery{Collection: state.RecordRows, Spans: []state.Span{span}, Limit: limit}, a.keys.isPartial
}

// NextSweep returns the next step for the result of SweepQuery. No turn may run from that call until the step is staged.
func (a *Actor) NextSweep(page state.RowPage) *Sweep {
	a.assertLocked()
	if a.keys.isPartial {
		return a.sweepPage(page)
	}
	j := a.shard.Journal
	s := new(Sweep)
	a.discard(a.keys.expire(j.clock)...)
	for len(a.obsolete) > 0 && (a.keys.isCached(a.obsolete[0]) || s.add(a.obsolete[0], j.store.Limits())) {
		a.obsolete = a.obsolete[1:]
	}
	if len(a.keys.rows) > 0 {
		s.plan = planFor(j.clock, a.keys.aging[0].expires)
	}
	if len(a.obsolete) > 0 {
		s.plan.due = sweepNow
	}
	return s
}

// sweepPage returns the step that deletes the expired keys of a page.
func (a *Actor) sweepPage(page state.RowPage) *Sweep {
	j := a.shard.Journal
	k := &a.keys
	s := &Sweep{plan: sweepPlan{due: sweepNow, firstExpiry: k.plan.firstExpiry}}
	if k.plan.from == "" {
		s.plan.firstExpiry = 0
		for _, row := range k.rows { // the store may not have them yet
			if !isOver(j.clock, row.GetExpires()) {
				s.plan.cover(j.clock, row.GetExpires())
			}
		}
	}
	stored := new(statev1.KeyRow)
	for _, row := range page.Rows {
		expires := keyExpiry(j.clock) // a row that cannot be read stays
		if newer, ok := k.rows[row.Name[len(keyRow):]]; ok {
			expires = newer.GetExpires() // the key may have been used again in a turn that is not stored yet
		} else if proto.Unmarshal(row.Value, stored) == nil {
			expires = stored.GetExpires()
		}
		if !isOver(j.clock, expires) {
			s.plan.cover(j.clock, expires)
		} else if !s.add(row.Name, j.store.Limits()) {
			s.plan.from = row.Name
			return s
		}
	}
	if page.More {
		s.plan.from = state.KeySpan(page.Rows[len(page.Rows)-1].Name).To
	} else {
		s.plan = planFor(j.clock, s.plan.firstExpiry)
	}
	return s
}

// addSweep adds a step to a stage.
func (a *Actor) addSweep(s *stage, step *Sweep) {
	k := &a.own().keys
	s.sweep, k.plan, k.mustSweep = step, step.plan, step.plan.due == sweepNow
	if step.plan.due == 0 {
		*k = keys{} // the actor has no key left
	}
}

// addDeletions adds the deletions of the step to a commit. It leaves out the rows that later turns of the commit write again.
func (s *Sweep) addDeletions(c *state.Commit) {
	for _, name := range s.rows {
		if !writes(c, name) {
			c.Delete = append(c.Delete, name)
		}
	}
}

// writes reports whether a commit writes the row with this name.
func writes(c *state.Commit, name string) bool {
	return slices.ContainsFunc(c.Put, func(r state.Row) bool { return r.Name == name })
}
