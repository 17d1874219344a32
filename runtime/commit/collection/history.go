package collection

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file has what differs for the log with the history of an actor. The engine writes it after the handler, and it may outlive
// its actor. So it does not count as a state.

// EntrySort tells what an entry means for the history.
type EntrySort uint8

const (
	// WithoutValues is an entry that lists no changes.
	WithoutValues EntrySort = iota
	// WithValues keeps the history until its actor is deleted.
	WithValues
	// Deletion deletes all earlier entries.
	Deletion
)

// Edit is one change of a handler. Value is nil if it deletes the rows in Span.
type Edit struct {
	Number uint32
	Span   state.Span
	Value  []byte
}

// Edits yields the changes in their order. c may be nil.
func (c *Changes) Edits(yield func(Edit) bool) {
	for i := 0; c != nil && i < len(c.ops); i++ {
		if o := &c.ops[i]; !o.isSweep && !yield(Edit{Header{ID: o.id}.Number(), o.span, o.value}) {
			return
		}
	}
}

// History returns the header of the history.
func (hs Headers) History() Header {
	h, _ := hs.Live(rowspec.HistoryNumber)
	return h
}

// KeepValues reports whether the history has entries with values.
func (hs Headers) KeepValues() bool {
	h := hs.History()
	return h.HasValues && (h.TTL == 0 || h.Due != 0) // the search that finds no entry plans no other one
}

// continued returns a copy of c for further changes. If c is nil, they begin with these headers.
func (c *Changes) continued(hs Headers) *Changes {
	if c == nil {
		return newChanges(hs)
	}
	next := *c
	next.ops, next.headers, next.ownsHeaders = slices.Clip(c.ops), slices.Clone(c.headers), true
	return &next
}

// WithEntry returns c with one more entry of the history. If c is nil, hs has the headers of the actor. encode gets the number of the
// entry. WithEntry checks no limits, because Turn.Reserve has kept the room.
func (c *Changes) WithEntry(hs Headers, s *rowspec.Spec, sort EntrySort, now time.Time, encode func(number int64) []byte) *Changes {
	c = c.continued(hs)
	h := c.headers.History()
	h.Last++
	key := rowspec.Encode(h.Last)
	if sort == Deletion { // a gap and no new generation, so that the numbers go on
		h.Gaps = []state.Span{{To: key}}
		c.add(op{kind: hide, id: h.ID, span: h.Gaps[0]})
	}
	h.HasValues = sort == WithValues || (sort == WithoutValues && h.HasValues)
	if h.Due == 0 && s.TTL > 0 {
		h.Due = nextSearch(s, now)
		h.TTL = s.TTL
	}
	c.add(op{kind: put, id: h.ID, span: state.KeySpan(key), value: encode(h.Last)})
	c.set(h)
	return c
}

// WithoutHistory returns c with the deletion of the whole history. If c is nil, hs has the headers of the actor.
func (c *Changes) WithoutHistory(hs Headers) *Changes {
	return c.Without(hs, func(h Header) bool { return h.Number() == rowspec.HistoryNumber })
}

// Reserve keeps room for rows that the engine adds to the turn.
func (t *Turn) Reserve(rows int) { t.earlier.Rows += rows }
