package journal

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file finds and removes unused values in small steps, between which turns run.

// These are the numbers of values that one step lists, looks up in the archive, and removes at most.
const maxListedValues, maxCheckedValues, maxRemovedValues = 128, 128, 16

// valuePlace has rows that may refer to requests.
type valuePlace struct {
	collection uint64
	span       state.Span
}

// ValueSearch is one step of the search for unused values. All writes must be stored before it, and no turn may run until its end.
type ValueSearch struct {
	from   collection.Source
	header collection.Header

	// checked has some doubts. Of their numbers, only those in absent can be in the archive. archived gets those that are.
	checked  map[collection.ValueID]uint64
	absent   []uint64
	archived map[uint64]bool
	// If lists is true, listed gets the values from the key listFrom on, which then moves behind them.
	lists    bool
	listFrom string
	listed   []collection.ValueID
	// If place is not nil, found gets the values of its next page. It then has the rest, or is nil.
	place *valuePlace
	found []collection.ValueID
	// If mayBeLast is still true after Read, last has all values of the collection.
	mayBeLast bool
	last      []collection.ValueID
}

// SearchValues begins a step.
func (a *Actor) SearchValues() *ValueSearch {
	a.assertLocked()
	v := a.own().ownValues()
	if v.listAgain != 0 && v.listAgain <= a.shard.Journal.clock.Now() {
		v.listAgain = 0
		v.relist()
	}
	s := &ValueSearch{from: a.ReadRows, checked: make(map[collection.ValueID]uint64), archived: make(map[uint64]bool),
		lists: !v.isListed, listFrom: v.listFrom, mayBeLast: len(v.references) == 0 && v.open() <= maxRemovedValues}
	s.header, _ = a.Headers().Live(collection.ValuesNumber)
	for id, number := range v.doubts {
		s.checked[id] = number
		if number&forCallers == 0 && a.dead[number] == nil && a.bySequence[number] == nil {
			s.absent = append(s.absent, number)
		}
		if len(s.checked) == maxCheckedValues {
			break
		}
	}
	if v.isListed && len(v.sought) == 0 && len(v.requests) > 0 {
		v.sought, v.requests, v.places = v.requests, valueSet{}, placesOfRequests(a.Headers())
	}
	if len(v.sought) > 0 {
		s.place = new(v.places[0])
	}
	return s
}

// placesOfRequests returns the backlogs, and then the dead letters.
func placesOfRequests(hs collection.Headers) (places []valuePlace) {
	for _, h := range hs {
		if h.IsBacklog() && !h.HasPieces() && !h.IsDropped {
			places = append(places, valuePlace{h.ID, state.AllKeys()})
		}
	}
	return append(places, valuePlace{state.RecordRows, state.PrefixSpan(deadRow)})
}

// Read asks the store. It may be called beside the methods of the actor.
func (s *ValueSearch) Read(ctx context.Context) (err error) {
	err = s.readArchive(ctx)
	if err == nil && s.lists {
		s.listed, s.listFrom, err = collection.ListValues(ctx, s.from, s.header, s.listFrom, maxListedValues)
	}
	if err == nil && s.place != nil {
		err = s.readPlace(ctx)
	}
	if err == nil && s.mayBeLast {
		var next string
		s.last, next, err = collection.ListValues(ctx, s.from, s.header, "", maxRemovedValues)
		s.mayBeLast = next == ""
	}
	return err
}

func (s *ValueSearch) readArchive(ctx context.Context) error {
	slices.Sort(s.absent)
	rows, err := source(func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
		q.KeysOnly = true
		return s.from(ctx, q)
	}).numbered(ctx, deadRow, slices.Compact(s.absent))
	for _, row := range rows {
		s.archived[numberInName(row.Name[len(deadRow):])] = true
	}
	return err
}

func (s *ValueSearch) readPlace(ctx context.Context) error {
	page, err := s.from(ctx, state.RowQuery{Collection: s.place.collection, Spans: []state.Span{s.place.span}, Limit: archivePage})
	if err != nil {
		return err
	}
	for _, row := range page.Rows {
		if id, ok := valueInRow(row.Value); ok {
			s.found = append(s.found, id)
		}
		s.place.span.From = state.KeySpan(row.Name).To
	}
	if !page.More || s.place.span.IsEmpty() {
		s.place = nil
	}
	return nil
}

// EndSearch returns the changes of rows that remove unused values, or nil. The caller must submit a write, because the agenda changes.
func (a *Actor) EndSearch(s *ValueSearch) *collection.Changes {
	a.assertLocked()
	v := a.values
	hs := a.Headers()
	v.endWalk(s)
	v.endList(s)
	v.endChecks(s, a.shard.Journal.clock)
	if s.mayBeLast && !slices.ContainsFunc(s.last, func(id collection.ValueID) bool { return !v.unused[id] }) {
		a.values = newValues()
		return (*collection.Changes)(nil).Without(hs, collection.Header.HasPieces)
	}
	var ids []collection.ValueID
	for id := range v.unused {
		delete(v.unused, id)
		ids = append(ids, id)
		if len(ids) == maxRemovedValues {
			break
		}
	}
	if ids == nil {
		return nil
	}
	return collection.WithoutPieces(hs, ids)
}

// endWalk notes a page of a backlog or of the dead letters. After the last one, the values that were not found are unused.
func (v *values) endWalk(s *ValueSearch) {
	for _, id := range s.found {
		delete(v.sought, id)
	}
	switch {
	case len(v.sought) == 0:
	case s.place != nil:
		v.places[0] = *s.place
	case len(v.places) > 1:
		v.places = v.places[1:]
	default:
		maps.Copy(v.unused, v.sought)
		clear(v.sought)
	}
}

func (v *values) endList(s *ValueSearch) {
	if !s.lists {
		return
	}
	for _, id := range s.listed {
		if v.doubts[id] == 0 && !v.unused[id] {
			v.doubt(id, id.Process)
		}
	}
	v.isListed = s.listFrom == ""
	v.listFrom = s.listFrom
}

// endChecks keeps the values of archived dead letters, and the replies that callers may still ask for.
func (v *values) endChecks(s *ValueSearch, clock Clock) {
	for id, number := range s.checked {
		delete(v.doubts, id)
		if id.Process&forCallers != 0 {
			if left := KeyRetention - keyAge(clock, int64(id.Process&^forCallers)); left >= 0 {
				at := clock.Now() + int64(left+time.Minute)
				v.listAgain = min(cmp.Or(v.listAgain, at), at)
				continue
			}
		}
		if !s.archived[number] {
			v.unused[id] = true
		}
	}
}
