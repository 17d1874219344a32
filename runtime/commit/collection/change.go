package collection

import (
	"iter"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
)

type opKind uint8

const (
	put   opKind = iota // stores one row
	purge               // deletes the rows in a span from the store
	hide                // makes a span a gap
)

// op is one change of the rows of a collection.
type op struct {
	kind opKind
	// isSweep is true for a purge of rows that were deleted before.
	isSweep bool
	id      uint64
	span    state.Span
	value   []byte
}

// Changes is what one turn does to the collections of its actor. It does not change after the turn.
type Changes struct {
	ops []op
	// before and headers have all headers of the actor before and after the turn. They are the same list until ownsHeaders is true.
	before, headers Headers
	ownsHeaders     bool
	// rows and bytes are what the ops add to a commit at most.
	rows, bytes int
}

func newChanges(hs Headers) *Changes { return &Changes{before: hs, headers: hs} }

// orNil returns c, or nil if it changes nothing.
func (c *Changes) orNil() *Changes {
	if len(c.ops) == 0 && !c.ownsHeaders {
		return nil
	}
	return c
}

// Headers returns all headers of the actor after the turn.
func (c *Changes) Headers() Headers { return c.headers }

// Size is what changes add to a commit at most.
type Size struct {
	// Rows counts against state.Limits.CollectionRows, and Headers against state.Limits.Rows.
	Rows, Headers, Bytes int
}

// headerOverhead is more than a header takes in a commit, besides its gaps and its cursor.
const headerOverhead = 96

// Size returns what the changes add to a commit at most. c may be nil.
func (c *Changes) Size() (s Size) {
	if c == nil {
		return s
	}
	s.Rows = c.rows
	s.Bytes = c.bytes
	for i := range c.headers {
		h := &c.headers[i]
		if old, _ := c.before.find(h.ID); !old.hasSameRow(*h) {
			s.Headers, s.Bytes = s.Headers+1, s.Bytes+2*bytesOf(h.Gaps)+6*len(h.Gaps)+len(h.Cursor)+headerOverhead
		}
	}
	for i := range c.before {
		if _, stays := c.headers.index(c.before[i].ID); !stays {
			s.Headers = s.Headers + 1
			s.Bytes = s.Bytes + headerOverhead
		}
	}
	return s
}

// NeedsUpkeep reports whether the changes begin work in the background. c may be nil.
func (c *Changes) NeedsUpkeep() bool {
	return c != nil && (c.headers.Due() != c.before.Due() || (c.headers.HaveGaps() && !c.before.HaveGaps()))
}

// add adds an op.
func (c *Changes) add(o op) {
	c.ops = append(c.ops, o)
	switch o.kind {
	case put:
		c.rows, c.bytes = c.rows+1, c.bytes+len(o.span.From)+len(o.value)
	case purge:
		c.rows, c.bytes = c.rows+1, c.bytes+len(o.span.From)+len(o.span.To)
	case hide:
	}
}

// set adds or replaces a header. That of a dropped generation ends with its last gap.
func (c *Changes) set(h Header) {
	i, exists := c.headers.index(h.ID)
	if exists && c.headers[i].Last == h.Last && c.headers[i].hasSameRow(h) {
		return
	}
	if !c.ownsHeaders {
		c.headers = slices.Clone(c.headers)
		c.ownsHeaders = true
	}
	switch {
	case !exists:
		c.headers = slices.Insert(c.headers, i, h)
	case h.IsDropped && len(h.Gaps) == 0:
		c.headers = slices.Delete(c.headers, i, i+1)
	default:
		c.headers[i] = h
	}
}

// drop deletes all rows of a collection.
func (c *Changes) drop(id uint64) {
	c.add(op{kind: hide, id: id, span: state.AllKeys()})
	c.set(Header{ID: id, Gaps: []state.Span{state.AllKeys()}, IsDropped: true})
}

// DropAll returns the changes that delete all declared collections, or nil if there are none. It reads nothing. They replace the changes
// of the same turn, which may be nil, and keep what these add to backlogs.
func DropAll(hs Headers, replaced *Changes) *Changes {
	c := newChanges(hs)
	for i := 0; replaced != nil && i < len(replaced.ops); i++ {
		if h, _ := replaced.headers.find(replaced.ops[i].id); h.IsBacklog() {
			c.add(replaced.ops[i])
			c.set(h)
		}
	}
	return c.Without(hs, Header.isDeclared).orNil()
}

// ThenDropAll is DropAll for a turn whose rows a broadcast has to read. So they are stored in the deleted collections.
func (c *Changes) ThenDropAll() *Changes {
	next := *c
	next.ops, next.headers, next.ownsHeaders = slices.Clone(c.ops), slices.Clone(c.headers), true
	return next.Without(c.headers, Header.isDeclared)
}

// Encode adds the changes of one or more turns to a commit. A row that several of them change is written once.
func Encode(turns []*Changes, commit *state.Commit) {
	before := turns[0].before
	after := turns[len(turns)-1].headers
	ids := make([]uint64, 0, 8)
	for _, c := range turns {
		for _, hs := range [...]Headers{c.before, c.headers} {
			for i := range hs {
				if at, found := slices.BinarySearch(ids, hs[i].ID); !found {
					ids = slices.Insert(ids, at, hs[i].ID)
				}
			}
		}
	}
	for _, id := range ids {
		old, existed := before.find(id)
		h, exists := after.find(id)
		change := rowsOf(id, turns)
		change.Remove = !exists
		if exists && !old.hasSameGaps(h) {
			change.SetsGaps = true
			change.Gaps = h.Gaps
		}
		if existed && !exists {
			commit.Delete = append(commit.Delete, headerName(id))
		} else if exists && !old.hasSameRow(h) {
			commit.Put = append(commit.Put, h.row())
		}
		if change.Remove || change.SetsGaps || len(change.Purge)+len(change.Put)+len(change.Delete) > 0 {
			commit.Collections = append(commit.Collections, change)
		}
	}
}

// rowsOf returns what some turns do to the stored rows of a collection. Rows in a new gap are stored like others, and swept later.
func rowsOf(id uint64, turns []*Changes) state.CollectionChange {
	change := state.CollectionChange{Collection: id}
	var purges []state.Span
	for o := range opsOf(id, turns) {
		if o.kind == purge {
			purges = append(purges, o.span)
		} else {
			change.Put = append(change.Put, state.Row{Name: o.span.From, Value: o.value})
		}
	}
	if len(purges) == 0 {
		change.Put = latestOf(change.Put)
		return change
	}
	result := newFacts()
	for o := range opsOf(id, turns) {
		result.apply(o)
	}
	change.Put = change.Put[:0]
	result.each(id, Query{Span: state.AllKeys()}, func(f *fact) bool {
		if f.hasRow {
			change.Put = append(change.Put, state.Row{Name: f.From, Value: f.value})
		}
		return true
	})
	// The store purges before it puts, so no put has to divide a purge. A union has only bounds that Size has counted.
	for _, span := range union(purges) {
		if !span.IsKey() {
			change.Purge = append(change.Purge, span)
		} else if _, isPutAgain, _ := result.get(id, span.From); !isPutAgain {
			change.Delete = append(change.Delete, span.From)
		}
	}
	return change
}

// opsOf returns the puts and purges of some turns for a collection.
func opsOf(id uint64, turns []*Changes) iter.Seq[*op] {
	return func(yield func(*op) bool) {
		for _, c := range turns {
			for i := range c.ops {
				if o := &c.ops[i]; o.id == id && o.kind != hide && !yield(o) {
					return
				}
			}
		}
	}
}

// latestOf sorts rows by their keys, and keeps the last one of each key.
func latestOf(rows []state.Row) []state.Row {
	slices.SortStableFunc(rows, func(a, b state.Row) int { return strings.Compare(a.Name, b.Name) })
	kept := rows[:0]
	for i, r := range rows {
		if i+1 == len(rows) || rows[i+1].Name != r.Name {
			kept = append(kept, r)
		}
	}
	return kept
}
