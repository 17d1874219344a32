package journal

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file finds the large values of processes that no row refers to. So it does not matter which write or which release has removed
// such a row, or whether a crash has come before it was stored.
//
// The references in memory are counted. A value without one is in doubt, because a row of the archive or of a backlog may have one.

// values is what an actor knows about its large values.
type values struct {
	// references counts the items that refer to each value.
	references map[collection.ValueID]int
	// doubts has the values to look at, each with the number that its process or its sent message has as a dead letter. That is 0
	// if it is unknown.
	doubts map[collection.ValueID]uint64
	// isListed is false if doubts may lack values: after a load, and after the removal of rows that were not in memory.
	isListed bool
	// listAgain is the time at which the first reply for callers has expired in Unix nanoseconds, or 0.
	listAgain int64
}

// forCallers is set in the ValueID.Process of a reply for callers. The other bits have the time until which it stays, like KeyRow.Expires.
// Only the row of an idempotency key refers to it then, and those are not in memory.
const forCallers = 1 << 63

// OwnerOfReply returns the ValueID.Process of a reply for callers. It outlives their key, also if that is stored some time later.
// Replies of the same hour expire together.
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
		it.values = &values{references: make(map[collection.ValueID]int), doubts: make(map[collection.ValueID]uint64)}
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
		delete(it.values.doubts, id)
	})
	eachValue(old, func(id collection.ValueID) {
		if it.values.references[id]--; it.values.references[id] > 0 {
			return
		}
		delete(it.values.references, id)
		it.values.doubts[id] = id.Process
		// Only accepted messages can enter a backlog, and these have the ID of their call.
		if number, ok := any(key).(uint64); ok && (old.GetStartedNanos() != 0 || old.GetCallId() == "") {
			it.values.doubts[id] = number
		}
	})
}

// doubtAllValues is called when rows are removed that were not in memory.
func (it *items) doubtAllValues() {
	if it.values != nil {
		it.values.isListed = false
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
		if v.references[id] == 0 {
			v.doubts[id] = id.Process
		}
	}
	for element := range c.Pushed {
		if id, ok := valueInRow(element); ok {
			delete(v.doubts, id)
		}
	}
	v.isListed = v.isListed && !c.DropsBacklog()
}

// valueInRow is ValueOf for an encoded row.
func valueInRow(encoded []byte) (collection.ValueID, bool) {
	row := new(statev1.StoredTask)
	_ = proto.Unmarshal(encoded, row) // a damaged row never runs
	v, ok := ValueOf(row)
	return v.ValueID, ok
}

// ValuesDue returns the time of the next ValueSearch in Unix nanoseconds, AtOnce, or 0 for never.
func (a *Actor) ValuesDue() int64 {
	switch _, exists := a.Headers().Live(collection.ValuesNumber); {
	case !exists:
		return 0
	case a.values == nil || !a.values.isListed || len(a.values.doubts) > 0:
		return AtOnce
	}
	return a.values.listAgain
}

// ValueSearch is one search for unused values. All writes must be stored before it, and no turn may run until its end.
type ValueSearch struct {
	from    collection.Source
	headers collection.Headers
	clock   Clock
	// known is a copy of what the actor knows. Its doubts end as the unused values.
	known values
	// isLast is true if the collection has no other values than these.
	isLast bool
}

// SearchValues begins a search.
func (a *Actor) SearchValues() *ValueSearch {
	v, clock := a.own().ownValues(), a.shard.Journal.clock
	known := values{references: maps.Clone(v.references), doubts: maps.Clone(v.doubts)}
	if v.listAgain == 0 || v.listAgain > clock.Now() {
		known.isListed, known.listAgain = v.isListed, v.listAgain
	}
	return &ValueSearch{from: a.ReadRows, headers: a.Headers(), clock: clock, known: known}
}

// Read asks the store. It may be called beside the methods of the actor.
func (s *ValueSearch) Read(ctx context.Context) error {
	h, _ := s.headers.Live(collection.ValuesNumber)
	if !s.known.isListed {
		all, err := collection.ListValues(ctx, s.from, h)
		if err != nil {
			return err
		}
		for _, id := range all {
			if _, isKnown := s.known.doubts[id]; !isKnown && s.known.references[id] == 0 {
				s.known.doubts[id] = id.Process
			}
		}
	}
	s.passReplies()
	if err := s.passDeadLetters(ctx); err != nil {
		return err
	}
	if err := s.passWaitingRequests(ctx); err != nil || len(s.known.references) > 0 {
		return err
	}
	var err error
	s.isLast, err = collection.HasOnly(ctx, s.from, h, func(id collection.ValueID) bool { _, isUnused := s.known.doubts[id]; return isUnused })
	return err
}

// passReplies ends the doubts about the replies that callers may still ask for.
func (s *ValueSearch) passReplies() {
	for id := range s.known.doubts {
		if id.Process&forCallers == 0 {
			continue
		}
		if left := KeyRetention - keyAge(s.clock, int64(id.Process&^forCallers)); left >= 0 {
			at := s.clock.Now() + int64(left+time.Minute)
			s.known.listAgain = min(cmp.Or(s.known.listAgain, at), at)
			delete(s.known.doubts, id)
		}
	}
}

// passDeadLetters ends the doubts about the values of the processes and the sent messages in the archive.
func (s *ValueSearch) passDeadLetters(ctx context.Context) error {
	isArchived := make(map[uint64]bool)
	for _, number := range slices.Compact(slices.Sorted(maps.Values(s.known.doubts))) {
		if number == 0 || number&forCallers != 0 {
			continue
		}
		err := s.from.Each(ctx, state.RowQuery{Limit: 1}, state.KeySpan(numberedName(deadRow, number)), func(row state.Row) bool {
			task, err := decodeTask(row)
			isArchived[number] = err != nil || !isHeld(task)
			return false
		})
		if err != nil {
			return err
		}
	}
	maps.DeleteFunc(s.known.doubts, func(_ collection.ValueID, number uint64) bool { return isArchived[number] })
	return nil
}

// passWaitingRequests ends the doubts about the requests of dead letters and of the elements of backlogs.
func (s *ValueSearch) passWaitingRequests(ctx context.Context) error {
	left := 0
	for _, process := range s.known.doubts {
		if process == 0 {
			left++
		}
	}
	pass := func(id uint64, span state.Span) error {
		if left == 0 {
			return nil
		}
		return s.from.Each(ctx, state.RowQuery{Collection: id, Limit: archivePage}, span, func(row state.Row) bool {
			id, ok := valueInRow(row.Value)
			if process, isInDoubt := s.known.doubts[id]; ok && isInDoubt && process == 0 {
				delete(s.known.doubts, id)
				left--
			}
			return left > 0
		})
	}
	for _, h := range s.headers {
		if h.IsBacklog() && !h.HasPieces() && !h.IsDropped {
			if err := pass(h.ID, state.AllKeys()); err != nil {
				return err
			}
		}
	}
	return pass(state.RecordRows, state.PrefixSpan(deadRow))
}

// maxRemovedValues is the number of values that one write removes at most.
const maxRemovedValues = 16

// EndSearch returns the changes of rows that remove unused values, or nil. The caller must submit a write, because the agenda changes.
func (a *Actor) EndSearch(s *ValueSearch) *collection.Changes {
	v, hs := a.values, a.Headers()
	if v.doubts, v.isListed, v.listAgain = s.known.doubts, true, s.known.listAgain; s.isLast {
		clear(v.doubts)
		return (*collection.Changes)(nil).Without(hs, collection.Header.HasPieces)
	}
	var ids []collection.ValueID
	for id := range v.doubts {
		delete(v.doubts, id)
		if ids = append(ids, id); len(ids) == maxRemovedValues {
			break
		}
	}
	if ids == nil {
		return nil
	}
	return collection.WithoutPieces(hs, ids)
}
