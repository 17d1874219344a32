package cajun

import (
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/actor"
)

// The compiler wraps each method of a collection up to twelve times in each package that names it. So the methods leave their work
// to a rowRange, and are not inlined into these wrappers. Only All is, because a loop would otherwise allocate its variables.

// Range is some rows of a collection, in the order of their keys. K is the type of the field that orders them, and R that of the rows.
// A Range is a value: the methods that select rows return a changed copy. The others need a context like those of [Rows], and return
// copies of the rows.
type Range[K any, R proto.Message] struct{ rows rowRange }

// bind makes the zero value a whole collection, or the part of it with a prefix.
//
//go:noinline
func (r *Range[K, R]) bind(of actor.Collection, prefix string) { r.rows = wholeRange(of, prefix) }

// From selects the rows whose field is at least k.
//
//go:noinline
func (r Range[K, R]) From(k K) Range[K, R] {
	r.rows.from(k)
	return r
}

// After selects the rows whose field is greater than k.
//
//go:noinline
func (r Range[K, R]) After(k K) Range[K, R] {
	r.rows.after(k)
	return r
}

// UpTo selects the rows whose field is at most k.
//
//go:noinline
func (r Range[K, R]) UpTo(k K) Range[K, R] {
	r.rows.upTo(k)
	return r
}

// Before selects the rows whose field is less than k.
//
//go:noinline
func (r Range[K, R]) Before(k K) Range[K, R] {
	r.rows.before(k)
	return r
}

// Descending returns the last rows first.
//
//go:noinline
func (r Range[K, R]) Descending() Range[K, R] {
	r.rows.descending = true
	return r
}

// Limit sets the maximum number of rows, or the size of a page. 0 means no limit, as for a [Query].
//
//go:noinline
func (r Range[K, R]) Limit(n int) Range[K, R] {
	r.rows.limit = n
	return r
}

// All returns the rows. It reads them in pages, so there can be any number. The loop sees what it changes, and ends after an error.
func (r Range[K, R]) All(ctx context.Context) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		r.rows.all(ctx, *new(R), func(m proto.Message, err error) bool {
			row, _ := m.(R)
			return yield(row, err)
		})
	}
}

// Collect returns the rows as a slice of at most 64 MiB.
//
//go:noinline
func (r Range[K, R]) Collect(ctx context.Context) (rows []R, err error) {
	if err := r.rows.collect(ctx, *new(R), func(m proto.Message) { rows = append(rows, m.(R)) }); err != nil {
		return nil, err
	}
	return rows, nil
}

// First returns the first row, or nil if there is none.
//
//go:noinline
func (r Range[K, R]) First(ctx context.Context) (row R, err error) {
	m, err := r.rows.first(ctx, row)
	row, _ = m.(R)
	return row, err
}

// Page returns one page of the rows, and the token of the next page. Begin with an empty token. An empty next token means that there
// are no more rows. A page has 100 rows by default, at most 1,000, and fewer if they have 1 MiB.
//
// A client may keep the token and send it back. Page refuses the token of another actor, collection, group or direction with
// InvalidArgument, and no token leads out of the range. A token contains the key of a row in readable form.
//
//go:noinline
func (r Range[K, R]) Page(ctx context.Context, token string) (rows []R, next string, err error) {
	if next, err = r.rows.page(ctx, token, *new(R), func(m proto.Message) { rows = append(rows, m.(R)) }); err != nil {
		return nil, "", err
	}
	return rows, next, nil
}

// Count returns the number of rows, at most the Limit. Its cost grows with the result.
//
//go:noinline
func (r Range[K, R]) Count(ctx context.Context) (n int, err error) { return r.rows.count(ctx) }

// DeleteAll deletes the rows. Its cost does not grow with their number. It refuses a range with a Limit.
//
//go:noinline
func (r Range[K, R]) DeleteAll(ctx context.Context) error { return r.rows.deleteAll(ctx) }
