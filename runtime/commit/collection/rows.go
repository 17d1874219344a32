package collection

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// readAhead is the smallest number of rows that a read of a range asks the store for.
const readAhead = 32

// A Source reads the stored rows of one actor. It sets the actor and the fence of a query.
type Source func(ctx context.Context, q state.RowQuery) (state.RowPage, error)

// ReadError is returned if the store has not answered a read.
type ReadError struct{ Err error }

func (e *ReadError) Error() string { return fmt.Sprintf("rows cannot be read now: %v", e.Err) }

// Unwrap returns the error of the store.
func (e *ReadError) Unwrap() error { return e.Err }

// Rows is the collections of an actor after all turns that were staged. Its methods are safe for concurrent use.
//
// A read of the store sees some of the unstored turns, because commits are on their way. So the reader applies all turns to the
// result that were unstored at its start. That is correct because an op has the same result if it is applied twice.
//
// The handler of a call that was given up may still read while its transaction stages an earlier turn. That read may lack the
// turn, so its result stays out of the cache.
type Rows struct {
	source Source
	limits state.Limits
	*share
	// share.mu guards the other fields.
	headers Headers
	// unstored has the turns whose commits have not ended, in their order. added counts all turns.
	unstored []*Changes
	added    uint64
	// commitID is that of the latest commit of the actor that has ended.
	commitID []byte
}

// New returns the collections of an actor that was loaded with the record of this commit.
func New(source Source, limits state.Limits, cache *Cache, headers Headers, commitID []byte) *Rows {
	return &Rows{source: source, limits: limits, share: &share{cache: cache, facts: newFacts()}, headers: headers, commitID: commitID}
}

// Add adds a turn that was staged.
func (r *Rows) Add(c *Changes) {
	r.lock()
	defer r.unlock()
	for i := range c.headers {
		if _, isKnown := r.headers.index(c.headers[i].ID); !isKnown {
			r.facts.learn(c.headers[i].ID, state.AllKeys(), nil) // a new collection needs no read
		}
	}
	for i := range c.ops {
		if !(Header{ID: c.ops[i].id}).HasPieces() { // no turn reads these
			r.facts.apply(&c.ops[i])
		}
	}
	r.headers, r.unstored, r.added = c.headers, append(r.unstored, c), r.added+1
}

// Added returns the number of turns that were added.
func (r *Rows) Added() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.added
}

// Stored notes that a commit has stored the turns up to a result of Added.
func (r *Rows) Stored(added uint64, commitID []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if left := int(r.added - added); left < len(r.unstored) {
		r.unstored = append([]*Changes(nil), r.unstored[len(r.unstored)-left:]...) // readers may use the old list
	}
	r.commitID = commitID
}

// Release frees the memory of an actor that is not used any more.
func (r *Rows) Release() {
	r.lock()
	defer r.unlock()
	r.facts = newFacts()
}

// Inherit takes the cached rows of an earlier load of the actor, whose unstored turns have failed. It takes nothing if the actor was
// stored meanwhile. r must be unused, and old is released.
func (r *Rows) Inherit(old *Rows) {
	old.lock()
	kept := old.facts
	unstored := old.unstored
	isSame := bytes.Equal(old.commitID, r.commitID)
	old.facts = newFacts()
	old.unlock()
	if !isSame {
		return
	}
	for _, c := range unstored {
		for i := range c.ops {
			kept.doubt(c.ops[i].id, c.ops[i].span)
		}
	}
	r.lock()
	defer r.unlock()
	r.facts = kept
}

// read asks the store. beforeWait is called first.
func (r *Rows) read(ctx context.Context, q state.RowQuery, beforeWait func()) (state.RowPage, error) {
	beforeWait()
	p, err := r.source(ctx, q)
	if err == nil && p.More && len(p.Rows) == 0 {
		err = fmt.Errorf("%w: the store has returned an empty page that is not the last one", state.ErrInvalid)
	}
	if err != nil {
		return p, &ReadError{err}
	}
	return p, nil
}

// resultOf returns what some turns have done within a span, or nil if they have not touched it.
func resultOf(turns []*Changes, id uint64, span state.Span) (result *facts) {
	for _, c := range turns {
		for i := range c.ops {
			if o := &c.ops[i]; o.id == id && o.span.Overlaps(span) {
				if result == nil {
					result = newFacts()
				}
				result.apply(o)
			}
		}
	}
	return result
}

// page returns the beginning of a query. It covers something.
func (r *Rows) page(ctx context.Context, id uint64, q Query, beforeWait func()) (page, error) {
	r.lock()
	h, exists := r.headers.find(id)
	cached := r.facts.page(id, q)
	unstored := r.unstored
	added := r.added
	r.unlock()
	if !exists {
		return page{covered: q.Span}, nil
	}
	if !cached.covered.IsEmpty() {
		return cached, nil
	}
	part, isGap := firstPart(h.Gaps, q.Span, q.Descending)
	q = q.within(part)
	if isGap {
		return page{covered: part}, nil
	}
	stored, err := r.read(ctx, state.RowQuery{Collection: id, Spans: []state.Span{part}, Limit: max(q.want, q.ahead, readAhead),
		Descending: q.Descending, KeysOnly: q.keysOnly}, beforeWait)
	if err != nil {
		return page{}, err
	}
	p := page{rows: stored.Rows, covered: part}
	if stored.More {
		p.covered = q.through(p.rows[len(p.rows)-1].Name)
	}
	p, _ = resultOf(unstored, id, p.covered).over(id, q, p)
	if !q.skipsCache {
		r.lock()
		defer r.unlock()
		r.learn(added, id, p)
	}
	return p, nil
}

// learn adds a page to the cache, unless turns were added since its read began. added is their number before. The caller holds the lock.
func (r *Rows) learn(added, id uint64, p page) {
	invariant.Held(&r.mu)
	if r.added == added {
		r.facts.learn(id, p.covered, p.rows)
	}
}

// get adds the rows of some keys to found. If it has to read the store, it also reads the keys that guess returns, for the cache.
func (r *Rows) get(ctx context.Context, id uint64, keys []string, found map[string][]byte, guess func() []string, beforeWait func()) error {
	missing, unstored, added := r.look(id, keys, found)
	if len(missing) == 0 {
		return nil
	}
	var guessed []string
	if len(missing) < state.MaxSpans {
		guessed, _, _ = r.look(id, guess(), nil)
	}
	all := slices.Concat(missing, guessed[:min(len(guessed), max(0, state.MaxSpans-len(missing)))])
	slices.Sort(missing)
	slices.Sort(all)
	all = slices.Compact(all)
	changed := resultOf(unstored, id, state.Span{From: all[0], To: state.KeySpan(all[len(all)-1]).To})
	for len(missing) > 0 {
		spans := make([]state.Span, min(len(all), state.MaxSpans))
		for i := range spans {
			spans[i] = state.KeySpan(all[i])
		}
		stored, err := r.read(ctx, state.RowQuery{Collection: id, Spans: spans, Limit: len(spans) + 1}, beforeWait)
		if err != nil {
			return err
		}
		for stored.More && spans[len(spans)-1].From > stored.Rows[len(stored.Rows)-1].Name {
			spans = spans[:len(spans)-1]
		}
		missing = r.learnKeys(added, id, spans, stored.Rows, changed, missing, found)
		all = all[len(spans):]
		if stored.More {
			all = slices.Compact(slices.Clone(missing)) // the rows are large, so further guesses would cost requests
		}
	}
	return nil
}

// learnKeys notes the stored rows of some keys, with the unstored changes. It adds those of the missing keys to found, and returns
// the keys that are still missing.
func (r *Rows) learnKeys(added, id uint64, spans []state.Span, rows []state.Row, changed *facts, missing []string, found map[string][]byte) []string {
	r.lock()
	defer r.unlock()
	for _, span := range spans {
		p := page{covered: span}
		if len(rows) > 0 && rows[0].Name == span.From {
			p.rows, rows = rows[:1], rows[1:]
		}
		p, _ = changed.over(id, Query{Span: span, want: 1}, p)
		r.learn(added, id, p)
		for ; len(missing) > 0 && missing[0] == span.From; missing = missing[1:] {
			if len(p.rows) > 0 {
				found[span.From] = p.rows[0].Value
			}
		}
	}
	return missing
}

// look adds the cached rows of some keys to found, unless that is nil. It returns the keys that only the store knows, the turns
// that the store may lack, and the number of all turns.
func (r *Rows) look(id uint64, keys []string, found map[string][]byte) (missing []string, unstored []*Changes, added uint64) {
	r.lock()
	defer r.unlock()
	h, isStored := r.headers.find(id)
	for _, key := range keys {
		if !isStored || len(key) > state.MaxRowKeyBytes || isInGap(h.Gaps, key) {
			continue
		}
		if value, exists, isKnown := r.facts.get(id, key); !isKnown {
			missing = append(missing, key)
		} else if exists && found != nil {
			found[key] = value
		}
	}
	return missing, r.unstored, r.added
}
