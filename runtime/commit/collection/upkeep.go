package collection

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file removes deleted and old rows from the store, in steps of a bounded size. No handler may run during a step.

const (
	// sweptRows limits what one step removes, and sweptBytes the headers that it writes.
	sweptRows, sweptBytes = 2000, 64 << 10
	// searchedRows is the number of rows that one step of a search for old rows reads.
	searchedRows = 1000
	// searchesPerTTL tells how late an old row is deleted at most.
	searchesPerTTL = 8
)

// Specs has the collections that the program declares for a kind, by number.
type Specs map[uint32]*rowspec.Spec

// searched returns the declaration with which a collection is searched for old rows, or nil. A history keeps its ttl without the option.
func (specs Specs) searched(h Header) *rowspec.Spec {
	if s := specs[h.Number()]; s != nil || h.Number() != rowspec.HistoryNumber || h.TTL == 0 {
		return s
	}
	return rowspec.HistoryWith(h.TTL)
}

// nextSearch returns the time of the next search for old rows. It is a multiple of 4, because other times have a meaning in the agenda.
func nextSearch(s *rowspec.Spec, now time.Time) int64 {
	return now.Add(s.TTL/searchesPerTTL).UnixMilli() &^ 3
}

// Due returns when the actor has work on its collections in Unix milliseconds, or 0. The result 1 means at once. A search is left to
// other programs if this one does not declare the collection.
func (specs Specs) Due(hs Headers) (due int64) {
	for _, h := range hs {
		switch {
		case h.needsSweep() || specs.isUnplanned(h):
			return 1
		case h.Due != 0 && (due == 0 || h.Due < due) && (h.IsStaged() || specs.searched(h) != nil):
			due = h.Due
		}
	}
	return due
}

// isUnplanned reports whether a collection was stored by a program with another ttl.
func (specs Specs) isUnplanned(h Header) bool {
	s := specs[h.Number()]
	return s != nil && !h.IsDropped && s.TTL != h.TTL
}

// Plan returns the changes that make the searches for old rows follow the declared ttls, or nil if they do.
func (specs Specs) Plan(hs Headers, now time.Time) *Changes {
	c := newChanges(hs)
	for _, h := range hs {
		if !specs.isUnplanned(h) {
			continue
		}
		h.TTL = specs[h.Number()].TTL
		h.Due = 0
		h.Cursor = ""
		if h.TTL > 0 {
			h.Due = now.UnixMilli() &^ 3
		}
		c.set(h)
	}
	return c.orNil()
}

// PlanWithout is Plan, and also deletes the collections with some numbers unless the program declares them.
func (specs Specs) PlanWithout(numbers []uint32, hs Headers, now time.Time) *Changes {
	return specs.Plan(hs, now).Without(hs, func(h Header) bool { return specs[h.Number()] == nil && slices.Contains(numbers, h.Number()) })
}

// KeepUp returns the changes of the next step of the work that is due, or nil. The turn must be new, and without prepared turns.
func (t *Turn) KeepUp(ctx context.Context, specs Specs, now time.Time) (*Changes, error) {
	if c := specs.Plan(t.own.before, now); c != nil {
		return c, nil
	}
	if h, exists := t.own.before.Packed(); exists && h.Due != 0 && h.Due <= now.UnixMilli() {
		t.own.unstage()
		return t.own, nil
	}
	if err := t.sweep(ctx); err != nil {
		return nil, err
	}
	for _, h := range t.own.before { // also beside sweeps, because a busy actor may always have gaps
		if s := specs.searched(h); s != nil && h.Due != 0 && h.Due <= now.UnixMilli() && t.own.Size().Bytes < sweptBytes {
			if err := t.search(ctx, s, now); err != nil {
				return nil, err
			}
			break
		}
	}
	return t.Changes(), nil
}

// sweep removes the first rows of the gaps from the store.
func (t *Turn) sweep(ctx context.Context) error {
	b := t.sweepBudget()
	for _, h := range t.own.before {
		if !h.needsSweep() || b.rows <= 0 || b.purges <= 0 || t.own.Size().Bytes >= sweptBytes {
			continue
		}
		if err := t.sweepGaps(ctx, h, &b); err != nil {
			return err
		}
	}
	return nil
}

// Sweep makes a step of the sweep in the turn of a handler, whose change has failed with ErrGaps. Rows that are put into a deleted range
// leave many gaps with few rows or none, faster than the background removes them.
func (t *Turn) Sweep(ctx context.Context, number uint32) error {
	h := t.Header(number)
	b := t.sweepBudget()
	if len(h.Gaps) == 0 {
		return nil
	}
	return t.sweepGaps(ctx, h, &b)
}

// budget is the number of rows that a step of the sweep may still remove, and of the spans in which they may lie.
type budget struct{ rows, purges int }

func (t *Turn) sweepBudget() budget {
	most := t.rows.limits.CollectionRows
	return budget{rows: min(sweptRows, 8*most), purges: max((most-t.earlier.Rows-t.own.rows)/4, 1)}
}

// sweepGaps removes the first gaps of a collection. A gap without rows costs nothing in the commit.
func (t *Turn) sweepGaps(ctx context.Context, h Header, b *budget) error {
	if t.keeps(h.ID, h.Gaps...) {
		return nil
	}
	keys := t.unstoredKeys(h.ID) // before the read, which may miss them
	spans := h.Gaps[:min(len(h.Gaps), state.MaxSpans)]
	stored, err := t.rows.read(ctx, state.RowQuery{Collection: h.ID, Spans: spans, Limit: b.rows, KeysOnly: true}, t.beforeWait)
	if err != nil {
		return err
	}
	swept := state.Span{To: spans[len(spans)-1].To}
	if stored.More {
		swept.To = state.KeySpan(stored.Rows[len(stored.Rows)-1].Name).To
	}
	for _, r := range stored.Rows {
		keys = append(keys, r.Name)
	}
	slices.Sort(keys)
	for _, span := range spans {
		span.To = min(span.To, swept.To)
		if i, _ := slices.BinarySearch(keys, span.From); i == len(keys) || keys[i] >= span.To {
			continue
		}
		if b.purges == 0 || t.room(1, len(span.From)+len(span.To), h) != nil {
			swept.To = span.From
			break
		}
		t.own.add(op{kind: purge, isSweep: true, id: h.ID, span: span})
		b.purges--
	}
	h.Gaps, b.rows = minus(h.Gaps, swept), b.rows-len(stored.Rows)
	t.own.set(h)
	return nil
}

// unstoredKeys returns the keys that were put into a collection, and that the store may not have yet.
func (t *Turn) unstoredKeys(id uint64) (keys []string) {
	for _, c := range t.unstoredTurns() {
		for i := range c.ops {
			if o := &c.ops[i]; o.id == id && o.kind == put {
				keys = append(keys, o.span.From)
			}
		}
	}
	return keys
}

// search continues the search for old rows in a collection, and deletes those that it finds.
func (t *Turn) search(ctx context.Context, s *rowspec.Spec, now time.Time) error {
	h := t.Header(s.Number)
	c := &Cursor{Query: Query{Span: state.Span{From: h.Cursor, To: state.EndOfKeys}}, Number: s.Number, Limit: longPage + searchedRows,
		rows: longPage} // as in a long loop, which skips the cache
	var old []state.Span
	isRun := false
	isEmpty := h.Cursor == ""
	for len(old) < max(t.rows.limits.CollectionRows/2, 1) && c.bytes < state.PageBytes {
		row, ok, err := t.Next(ctx, c)
		if err != nil {
			return err
		}
		if !ok {
			break
		}
		span := state.KeySpan(row.Name)
		switch n := len(old); {
		case !s.IsOld(row.Value, now):
			isRun = false
			isEmpty = false
		case isRun && len(h.Visible(state.Span{From: old[n-1].From, To: span.To})) == 1:
			old[n-1].To = span.To
		default:
			old = append(old, span)
			isRun = true
		}
	}
	for _, span := range old {
		t.own.add(op{kind: purge, id: h.ID, span: span})
	}
	h.Cursor = c.From
	switch {
	case c.IsEmpty() && isEmpty:
		h.Due = 0
		h.Cursor = "" // the next Put plans a search
	case c.IsEmpty():
		h.Due = nextSearch(s, now)
		h.Cursor = ""
	}
	t.own.set(h)
	return nil
}
