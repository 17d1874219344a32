package journal

import (
	"context"
	"maps"
	"slices"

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
	// doubts has the values to look at, each with the process that has had it. That is 0 for a request that has not started one.
	doubts map[collection.ValueID]uint64
	// isListed is false if doubts may lack values: after a load, and after the removal of rows that were not in memory.
	isListed bool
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

// countValues notes that a row replaces the old one with a key. Both may be nil.
func countValues[K comparable](it *items, key K, old, row *statev1.StoredTask) {
	if v, ok := ValueOf(row); ok {
		it.ownValues().references[v.ValueID]++
		delete(it.values.doubts, v.ValueID)
	}
	v, ok := ValueOf(old)
	if !ok {
		return
	}
	if it.values.references[v.ValueID]--; it.values.references[v.ValueID] > 0 {
		return
	}
	delete(it.values.references, v.ValueID)
	it.values.doubts[v.ValueID] = v.Process
	if number, ok := any(key).(uint64); ok && old.GetStartedNanos() != 0 {
		it.values.doubts[v.ValueID] = number
	}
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

// MayHaveUnusedValues reports whether a ValueSearch is due.
func (a *Actor) MayHaveUnusedValues() bool {
	_, exists := a.Headers().Live(collection.ValuesNumber)
	return exists && (a.values == nil || !a.values.isListed || len(a.values.doubts) > 0)
}

// ValueSearch is one search for unused values. All writes must be stored before it, and no turn may run until its end.
type ValueSearch struct {
	from    collection.Source
	headers collection.Headers
	// known is a copy of what the actor knows. Its doubts end as the unused values.
	known values
	// isLast is true if the collection has no other values than these.
	isLast bool
}

// SearchValues begins a search.
func (a *Actor) SearchValues() *ValueSearch {
	v := a.own().ownValues()
	return &ValueSearch{from: a.ReadRows, headers: a.Headers(), known: values{maps.Clone(v.references), maps.Clone(v.doubts), v.isListed}}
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
	if err := s.passArchivedProcesses(ctx); err != nil {
		return err
	}
	if err := s.passWaitingRequests(ctx); err != nil || len(s.known.references) > 0 {
		return err
	}
	var err error
	s.isLast, err = collection.HasOnly(ctx, s.from, h, func(id collection.ValueID) bool { _, isUnused := s.known.doubts[id]; return isUnused })
	return err
}

// passArchivedProcesses ends the doubts about the values of the processes in the archive.
func (s *ValueSearch) passArchivedProcesses(ctx context.Context) error {
	isArchived := make(map[uint64]bool)
	for _, process := range slices.Compact(slices.Sorted(maps.Values(s.known.doubts))) {
		if process == 0 {
			continue
		}
		err := s.from.Each(ctx, state.RowQuery{Limit: 1}, state.KeySpan(numberedName(deadRow, process)), func(row state.Row) bool {
			task, err := decodeTask(row)
			isArchived[process] = err != nil || task.GetIsArchived()
			return false
		})
		if err != nil {
			return err
		}
	}
	maps.DeleteFunc(s.known.doubts, func(_ collection.ValueID, process uint64) bool { return isArchived[process] })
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
	if v.doubts, v.isListed = s.known.doubts, true; s.isLast {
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
