package collection

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// This file has the reads of a turn.

const (
	// firstPage and longPage limit the rows of the first and of later pages of a loop.
	firstPage, longPage = 128, 1024
	// A loop is long behind longPage rows or longBytes. Its further rows stay out of the cache, because they would replace all others.
	longBytes = 4 << 20
)

// changed returns what the transaction has done to the collections, or nil.
func (t *Turn) changed() *facts {
	if t.result == nil {
		if len(t.prepared)+len(t.own.ops) == 0 {
			return nil
		}
		t.result = newFacts()
		for _, c := range t.prepared {
			for i := range c.ops {
				t.result.apply(&c.ops[i])
			}
		}
	}
	for ; t.applied < len(t.own.ops); t.applied++ {
		t.result.apply(&t.own.ops[t.applied])
	}
	return t.result
}

// Get returns the rows that exist of some keys. Nobody may modify them. guess returns keys that the next turns may need.
func (t *Turn) Get(ctx context.Context, number uint32, keys []string, guess func() []string) (map[string][]byte, error) {
	id := t.Header(number).ID
	found := make(map[string][]byte, len(keys))
	if changed := t.changed(); changed != nil {
		keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
			value, exists, isKnown := changed.get(id, key)
			if exists {
				found[key] = value
			}
			return isKnown
		})
	}
	return found, t.rows.get(ctx, id, keys, found, guess, t.beforeWait)
}

// WillBeStored reports whether the store would have a row after the commit of the turn. A deleted row in a gap counts, because a broadcast
// reads it.
func (t *Turn) WillBeStored(ctx context.Context, number uint32, key string) (bool, error) {
	h := t.Header(number)
	span := state.KeySpan(key)
	if !isInGap(h.Gaps, key) {
		found, err := t.Get(ctx, number, []string{key}, func() []string { return nil })
		return len(found) > 0, err
	}
	var latest *op
	for o := range opsOf(h.ID, t.unstoredTurns()) {
		if o.span.Overlaps(span) {
			latest = o
		}
	}
	if latest != nil {
		return latest.kind == put, nil
	}
	p, err := t.rows.read(ctx, state.RowQuery{Collection: h.ID, Spans: []state.Span{span}, Limit: 1, KeysOnly: true}, t.beforeWait)
	return len(p.Rows) > 0, err
}

// unstoredTurns returns the changes that the store may not have yet, with those of this turn.
func (t *Turn) unstoredTurns() []*Changes {
	t.rows.mu.Lock()
	defer t.rows.mu.Unlock()
	return slices.Concat(t.rows.unstored, t.prepared, []*Changes{t.own})
}

// page returns the beginning of a query, whose span is not empty. It covers something.
func (t *Turn) page(ctx context.Context, number uint32, q Query) (page, error) {
	id := t.Header(number).ID
	changed := t.changed()
	if changed != nil {
		if p := changed.page(id, q); !p.covered.IsEmpty() {
			return p, nil
		}
	}
	p, err := t.rows.page(ctx, id, q, t.beforeWait)
	if err != nil {
		return p, err
	}
	p, isChanged := changed.over(id, q, p)
	if isChanged {
		// A handler may take and delete the first row thousands of times. Its reads must not pass all those rows again.
		empty := p.covered
		if len(p.rows) > 0 {
			empty = q.before(p.rows[0].Name)
		}
		if !empty.IsEmpty() {
			changed.learn(id, empty, nil)
		}
	}
	return p, nil
}

// Cursor is the position of a loop over the rows of a query. It belongs to one turn.
type Cursor struct {
	// Query is the part that the loop has not seen.
	Query
	Number uint32
	// Limit is the maximum number of rows. KeysOnly is true if the loop needs no values.
	Limit    int
	KeysOnly bool

	rows, bytes int
	// ahead is the beginning of the query, as of the generation id after this many ops.
	ahead page
	id    uint64
	ops   int
}

// Next returns the next row of a loop, which nobody may modify. It sees what the turn has changed since the previous row.
func (t *Turn) Next(ctx context.Context, c *Cursor) (row state.Row, ok bool, err error) {
	if c.ops != len(t.own.ops) {
		t.update(c)
	}
	for c.rows < c.Limit && !c.IsEmpty() {
		if len(c.ahead.rows) > 0 {
			row = c.ahead.rows[0]
			c.ahead.rows = c.ahead.rows[1:]
			c.rows, c.bytes = c.rows+1, c.bytes+len(row.Value)
			if c.Descending {
				c.To = row.Name
				c.ahead.covered.To = row.Name
			} else {
				c.From = row.Name + "\x00"
				c.ahead.covered.From = c.From
			}
			return row, true, nil
		}
		if !c.ahead.covered.IsEmpty() {
			c.Span = c.behind(c.ahead.covered)
			c.ahead = page{}
			continue
		}
		c.want = min(c.Limit-c.rows, max(c.rows, firstPage), longPage)
		c.skipsCache = c.rows >= longPage || c.bytes >= longBytes
		c.keysOnly, c.id = c.KeysOnly && c.skipsCache, t.Header(c.Number).ID
		c.ahead, err = t.page(ctx, c.Number, c.Query)
		if err != nil {
			return row, false, err
		}
	}
	return row, false, nil
}

// update applies the latest changes of the turn to the rows that a cursor has read ahead.
func (t *Turn) update(c *Cursor) {
	latest := t.own.ops[c.ops:]
	c.ops = len(t.own.ops)
	switch {
	case c.ahead.covered.IsEmpty():
	case t.Header(c.Number).ID != c.id:
		c.ahead = page{}
	case slices.ContainsFunc(latest, func(o op) bool { return o.id == c.id && o.span.Overlaps(c.ahead.covered) }):
		c.ahead, _ = t.changed().over(c.id, c.Query, c.ahead)
	}
}
