package journal

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
)

// This file notes which large values of processes may have no row that refers to them. values_search.go decides that. So it does not
// matter which write has removed such a row, or whether a crash has come before it was stored.
//
// The references in memory are counted. A value without one is in doubt, because a row of the archive or of a backlog may have one.

// valueSet is a set of values.
type valueSet = map[collection.ValueID]bool

// values is what an actor knows about its large values. A value is in at most one of the maps.
type values struct {
	// references counts the items that refer to each value.
	references map[collection.ValueID]int
	// doubts has values that only one dead letter can refer to, each with its number, and the replies for callers.
	doubts map[collection.ValueID]uint64
	// requests has values that any dead letter or element of a backlog can refer to. sought has those that the present walk through
	// these rows has not found yet, and places the rows that are left for it.
	requests, sought valueSet
	places           []valuePlace
	// unused has the values to remove.
	unused valueSet
	// isListed is false if the maps may lack values from the key listFrom on: after a load, and after the removal of unknown rows.
	isListed bool
	listFrom string
	// listAgain is the time at which the first reply for callers has expired in Unix nanoseconds, or 0.
	listAgain int64
}

func newValues() *values {
	return &values{references: make(map[collection.ValueID]int), doubts: make(map[collection.ValueID]uint64),
		requests: valueSet{}, sought: valueSet{}, unused: valueSet{}}
}

// keep ends the doubts about a value. Each move of its row calls it, so a walk cannot miss a row that moves between its steps.
func (v *values) keep(id collection.ValueID) {
	delete(v.doubts, id)
	delete(v.requests, id)
	delete(v.sought, id)
	delete(v.unused, id)
}

// doubt notes a value, unless an item refers to it. number is that of the only dead letter that can do so, or 0 if it is unknown.
func (v *values) doubt(id collection.ValueID, number uint64) {
	v.keep(id)
	switch {
	case v.references[id] > 0:
	case number == 0:
		v.requests[id] = true
	default:
		v.doubts[id] = number
	}
}

// open returns the number of the values that are in doubt or unused.
func (v *values) open() int { return len(v.doubts) + len(v.requests) + len(v.sought) + len(v.unused) }

// relist lets the search begin again with all values.
func (v *values) relist() {
	v.isListed = false
	v.listFrom = ""
	clear(v.sought)
}

// forCallers is set in the ValueID.Process of a reply for callers. The other bits have the time until which it stays, like KeyRow.Expires.
// Only the row of an idempotency key refers to it then, and those are not in memory.
const forCallers = 1 << 63

// OwnerOfReply returns the ValueID.Process of a reply for callers. It outlives their key, also if that is stored some time later.
// Replies of the same hour expire together. It reads only the clock, so it needs no lock.
func (a *Actor) OwnerOfReply() uint64 {
	const hour = int64(time.Hour / time.Second)
	return forCallers | uint64((keyExpiry(a.shard.Journal.clock)/hour+2)*hour)
}

// ValueOf returns the reference that an item has in the place of its request or its result.
func ValueOf(row *statev1.StoredTask) (collection.Value, bool) {
	if s := row.GetStep(); s != nil {
		return collection.ValueIn(s.GetValue())
	}
	return collection.ValueIn(row.GetMessage().GetPayload())
}

func (it *items) ownValues() *values {
	if it.values == nil {
		it.values = newValues()
	}
	return it.values
}

// eachValue calls f for all references of a row, which may be nil.
func eachValue(row *statev1.StoredTask, f func(collection.ValueID)) {
	if v, ok := ValueOf(row); ok {
		f(v.ValueID)
	}
	for _, answer := range row.GetAnswers() {
		if v, ok := collection.ValueIn(answer.GetPayload()); ok {
			f(v.ValueID)
		}
	}
}

// countValues notes that a row replaces the old one with a key. Both may be nil.
func countValues[K comparable](it *items, key K, old, row *statev1.StoredTask) {
	eachValue(row, func(id collection.ValueID) {
		it.ownValues().references[id]++
		it.values.keep(id)
	})
	eachValue(old, func(id collection.ValueID) {
		it.values.references[id]--
		if it.values.references[id] > 0 {
			return
		}
		delete(it.values.references, id)
		// Only accepted messages can enter a backlog, and these have the ID of their call.
		if number, ok := any(key).(uint64); ok && (old.GetStartedNanos() != 0 || old.GetCallId() == "") {
			it.values.doubt(id, number)
		} else {
			it.values.doubt(id, id.Process)
		}
	})
}

// doubtRemoved is called for a change that removes a dead letter of the archive.
func (it *items) doubtRemoved(c Change) {
	eachValue(c.removed, func(id collection.ValueID) { it.ownValues().doubt(id, numberInName(c.name[len(deadRow):])) })
}

// doubtAllValues is called when unknown rows are removed.
func (it *items) doubtAllValues() {
	if it.values != nil {
		it.values.relist()
	}
}

// noteValues notes what the rows of a write do to values. before has the headers without them.
func (a *Actor) noteValues(before collection.Headers, c *collection.Changes) {
	if _, exists := c.Headers().Live(collection.ValuesNumber); !exists {
		return
	}
	v := a.own().ownValues()
	if _, existed := before.Live(collection.ValuesNumber); !existed {
		v.isListed = true
	}
	for id := range c.PutValues {
		v.doubt(id, id.Process)
	}
	for element := range c.Pushed {
		if id, ok := valueInRow(element); ok {
			v.keep(id)
		}
	}
	if c.DropsBacklog() {
		v.relist()
	}
}

// valueInRow is ValueOf for an encoded row.
func valueInRow(encoded []byte) (collection.ValueID, bool) {
	row, _ := DecodeTask(collection.WithoutBorrowed(encoded)) // a damaged row never runs
	v, ok := ValueOf(row)
	return v.ValueID, ok
}

// ValuesDue returns the time of the next ValueSearch in Unix nanoseconds, AtOnce, or 0 for never.
func (a *Actor) ValuesDue() int64 {
	a.assertLocked()
	switch _, exists := a.Headers().Live(collection.ValuesNumber); {
	case !exists:
		return 0
	case a.values == nil || !a.values.isListed || a.values.open() > 0:
		return AtOnce
	}
	return a.values.listAgain
}
