package collection

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

const (
	// MaxRowBytes is the maximum size of an encoded row.
	MaxRowBytes = 256 << 10
	// MaxGaps and maxGapBytes limit the gaps of a collection. Each row that is put into a gap divides it, until the gap is swept.
	MaxGaps     = 1024
	maxGapBytes = 128 << 10
	// maxHeaders limits the generations of all collections of an actor, including those that wait to be swept.
	maxHeaders = 256
	// fewRows is the number of rows up to which the commit of a turn deletes a range. A larger one becomes a gap.
	fewRows = 256
)

// ErrLimit is wrapped by the error of a change that is above a limit. That change is not made.
var ErrLimit = errors.New("the collection is not changed")

// ErrGaps is the ErrLimit of a change that would make too many gaps.
var ErrGaps = fmt.Errorf("%w, because too many deleted rows are still in the store, and each new row among them divides their range: "+
	"try again in some seconds, when the node has removed them, or use other keys for the new rows", ErrLimit)

// Turn is the collections of an actor as one attempt of a handler sees them. Its methods must not be called concurrently.
type Turn struct {
	rows *Rows
	// prepared has the changes of the earlier calls of the transaction, and earlier is their size.
	prepared []*Changes
	earlier  Size
	own      *Changes
	// result is what these changes have done, up to the op of own with the number applied. Only reads need it, so it is nil before
	// the first read behind a change.
	result  *facts
	applied int
	// loans has the elements of backlogs with common ends. shared is the size of these ends and of the references to them.
	loans  map[loanKey]*loan
	shared int
	// beforeWait is called before each read of the store.
	beforeWait func()
	// IsKept reports whether a broadcast has yet to read rows in a span of a generation. It may be nil. Such rows stay in the store
	// after DeleteAll, as a gap.
	IsKept func(id uint64, span state.Span) bool
}

// Keep adds a span to those of IsKept.
func (t *Turn) Keep(id uint64, kept state.Span) {
	before := t.IsKept
	t.IsKept = func(of uint64, span state.Span) bool {
		return (of == id && kept.Overlaps(span)) || (before != nil && before(of, span))
	}
}

func (t *Turn) keeps(id uint64, spans ...state.Span) bool {
	return t.IsKept != nil && slices.ContainsFunc(spans, func(s state.Span) bool { return t.IsKept(id, s) })
}

// Begin returns a turn on top of the prepared turns of its transaction. hs has the headers after them.
func (r *Rows) Begin(hs Headers, prepared []*Changes, beforeWait func()) *Turn {
	t := &Turn{rows: r, prepared: prepared, own: newChanges(hs), beforeWait: beforeWait}
	for _, c := range prepared {
		t.earlier.Rows = t.earlier.Rows + c.rows
		t.earlier.Bytes = t.earlier.Bytes + c.bytes
	}
	return t
}

// Changes returns what the turn has changed, or nil. t may be nil.
func (t *Turn) Changes() *Changes {
	if t == nil {
		return nil
	}
	t.settleLoans()
	return t.own.orNil()
}

// HasWrites reports whether the turn, which may be nil, has put or deleted a row so far.
func (t *Turn) HasWrites() bool { return t != nil && t.own.orNil() != nil }

// Header returns the header of a collection.
func (t *Turn) Header(number uint32) Header {
	h, _ := t.own.headers.Live(number)
	return h
}

// room returns an error if the turn cannot change so many more rows and bytes, or give a collection this header.
func (t *Turn) room(rows, bytes int, h Header) error {
	maxRows := t.rows.limits.CollectionRows
	maxBytes := t.rows.limits.Bytes / 4 * 3
	free := min(t.shared, t.rows.limits.Bytes/8) // half of what the rows leave to the rest of the commit
	if t.earlier.Rows+t.own.rows+rows > maxRows || t.earlier.Bytes+t.own.bytes+bytes-free > maxBytes {
		return fmt.Errorf("%w, because a transaction changes at most %d rows with %d bytes in this state store, including the "+
			"entries of histories: change them in several calls, or in the steps of a process", ErrLimit, maxRows, maxBytes)
	}
	old, exists := t.own.headers.find(h.ID)
	if (!exists && len(t.own.headers) >= maxHeaders) || (!old.hasSameGaps(h) && (len(h.Gaps) > MaxGaps || bytesOf(h.Gaps) > maxGapBytes)) {
		return ErrGaps
	}
	return nil
}

// IsFull reports whether the turn may change no further row, however small.
func (t *Turn) IsFull() bool { return t.earlier.Rows+t.own.rows >= t.rows.limits.CollectionRows }

// Put stores a row, and keeps its value. It reads nothing.
func (t *Turn) Put(s *rowspec.Spec, key string, value []byte, now time.Time) error {
	if len(value) > MaxRowBytes || len(key) > state.MaxRowKeyBytes {
		return fmt.Errorf("%w, because the row has %d bytes and its key %d: at most %d and %d are allowed", ErrLimit, len(value), len(key),
			MaxRowBytes, state.MaxRowKeyBytes)
	}
	h := t.Header(s.Number)
	span := state.KeySpan(key)
	h.Last, h.Gaps = max(h.Last, s.NumberIn(key)), minus(h.Gaps, span)
	if h.Due == 0 && s.TTL > 0 {
		h.Due = nextSearch(s, now)
		h.TTL = s.TTL
	}
	if err := t.room(1, len(key)+len(value), h); err != nil {
		return err
	}
	t.own.add(op{kind: put, id: h.ID, span: span, value: value})
	t.own.set(h)
	return nil
}

// Delete deletes a row. It reads nothing.
func (t *Turn) Delete(number uint32, key string) error {
	h, exists := t.own.headers.Live(number)
	if !exists || len(key) > state.MaxRowKeyBytes {
		return nil
	}
	return t.purge(h, state.KeySpan(key))
}

// purge deletes the rows in some spans with the commit of the turn.
func (t *Turn) purge(h Header, spans ...state.Span) error {
	if err := t.room(len(spans), bytesOf(spans), h); err != nil {
		return err
	}
	for _, span := range spans {
		t.own.add(op{kind: purge, id: h.ID, span: span})
	}
	return nil
}

// DeleteAll deletes the rows in a span, and reports whether there were any. It reads only the first ones.
func (t *Turn) DeleteAll(ctx context.Context, number uint32, span state.Span) (found bool, err error) {
	few := min(fewRows, t.rows.limits.CollectionRows/2)
	n := 0
	bytes := 0
	var all state.Span
	for q := (Query{Span: span}); !q.IsEmpty() && n <= few && bytes <= state.PageBytes; {
		q.want = few + 1 - n
		p, err := t.page(ctx, number, q)
		if err != nil {
			return false, err
		}
		for _, r := range p.rows {
			if n == 0 {
				all.From = r.Name
			}
			all.To, n, bytes = r.Name, n+1, bytes+len(r.Value)
		}
		q.Span = q.behind(p.covered)
	}
	switch h := t.Header(number); {
	case n == 0:
		return false, nil
	case n <= few && bytes <= state.PageBytes && !t.keeps(h.ID, span):
		all.To += "\x00"
		return true, t.purge(h, h.Visible(all)...) // a gap between the rows may have millions
	case span == state.AllKeys():
		next := Header{ID: t.own.headers.unusedAfter(h.ID), Last: h.Last} // numbers are not used again
		err = t.room(0, 0, next)
		if err == nil {
			t.own.drop(h.ID)
			t.own.set(next)
		}
	default:
		h.Gaps = Plus(h.Gaps, span)
		err = t.room(0, 0, h)
		if err == nil {
			t.own.add(op{kind: hide, id: h.ID, span: span})
			t.own.set(h)
		}
	}
	return true, err
}
