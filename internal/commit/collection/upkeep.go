package collection

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file removes deleted and old rows from the store, in steps of a bounded size. No handler may run during a step.

const (
	// sweptRows and sweptGaps limit what one step removes, and sweptBytes the headers that it writes.
	sweptRows, sweptGaps, sweptBytes = 2000, 16, 64 << 10
	// searchedRows is the number of rows that one step of a search for old rows reads.
	searchedRows = 1000
	// searchesPerTTL tells how late an old row is deleted at most.
	searchesPerTTL = 8
)

// Specs has the collections that the program declares for a kind, by number.
type Specs map[uint32]*rowspec.Spec

// nextSearch returns the time of the next search for old rows. It is a multiple of 4, because other times have a meaning in the agenda.
func nextSearch(s *rowspec.Spec, now time.Time) int64 {
	return now.Add(s.TTL/searchesPerTTL).UnixMilli() &^ 3
}

// Due returns when the actor has work on its collections in Unix milliseconds, or 0. The result 1 means at once. A search is left to
// other programs if this one does not declare the collection.
func (specs Specs) Due(hs Headers) (due int64) {
	for _, h := range hs {
		switch s := specs[h.Number()]; {
		case len(h.Gaps) > 0 || specs.isUnplanned(h):
			return 1
		case s != nil && h.Due != 0 && (due == 0 || h.Due < due):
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
		if h.TTL, h.Due, h.Cursor = specs[h.Number()].TTL, 0, ""; h.TTL > 0 {
			h.Due = now.UnixMilli() &^ 3
		}
		c.set(h)
	}
	return c.orNil()
}

// KeepUp returns the changes of the next step of the work that is due, or nil. The turn must be new, and without prepared turns.
func (t *Turn) KeepUp(ctx context.Context, specs Specs, now time.Time) (*Changes, error) {
	if c := specs.Plan(t.own.before, now); c != nil {
		return c, nil
	}
	if err := t.sweep(ctx); err != nil {
		return nil, err
	}
	for _, h := range t.own.before { // also beside sweeps, because a busy actor may always have gaps
		if s := specs[h.Number()]; s != nil && h.Due != 0 && h.Due <= now.UnixMilli() && t.own.Size().Bytes < sweptBytes {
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
	rows, gaps := min(sweptRows, 8*t.rows.limits.CollectionRows), min(sweptGaps, max(t.rows.limits.CollectionRows/4, 1))
	for _, h := range t.own.before {
		spans := h.Gaps[:min(len(h.Gaps), gaps)]
		if len(spans) == 0 || rows <= 0 || t.own.Size().Bytes >= sweptBytes {
			continue
		}
		stored, err := t.rows.read(ctx, state.RowQuery{Collection: h.ID, Spans: spans, Limit: rows, KeysOnly: true}, t.beforeWait)
		if err != nil {
			return err
		}
		end := state.EndOfKeys
		if stored.More {
			end = state.KeySpan(stored.Rows[len(stored.Rows)-1].Name).To
		}
		for _, span := range spans {
			if span.To = min(span.To, end); !span.IsEmpty() {
				t.own.add(op{kind: purge, id: h.ID, span: span})
				h.Gaps = minus(h.Gaps, span)
			}
		}
		t.own.set(h)
		rows, gaps = rows-len(stored.Rows), gaps-len(spans)
	}
	return nil
}

// search continues the search for old rows in a collection, and deletes those that it finds.
func (t *Turn) search(ctx context.Context, s *rowspec.Spec, now time.Time) error {
	h := t.Header(s.Number)
	c := &Cursor{Query: Query{Span: state.Span{From: h.Cursor, To: state.EndOfKeys}}, Number: s.Number, Limit: longPage + searchedRows,
		rows: longPage} // as in a long loop, which skips the cache
	var old []state.Span
	isRun, isEmpty := false, h.Cursor == ""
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
			isRun, isEmpty = false, false
		case isRun && len(h.Visible(state.Span{From: old[n-1].From, To: span.To})) == 1:
			old[n-1].To = span.To
		default:
			old, isRun = append(old, span), true
		}
	}
	for _, span := range old {
		t.own.add(op{kind: purge, id: h.ID, span: span})
	}
	switch h.Cursor = c.From; {
	case c.IsEmpty() && isEmpty:
		h.Due, h.Cursor = 0, "" // the next Put plans a search
	case c.IsEmpty():
		h.Due, h.Cursor = nextSearch(s, now), ""
	}
	t.own.set(h)
	return nil
}
