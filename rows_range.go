package cajun

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"iter"
	"math"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/rowspec"
	"github.com/cajun-go/cajun/state"
)

const (
	// keysPerRead is the number of keys that one request to the store can have.
	keysPerRead = state.MaxSpans
	// defaultPage and maxPage are numbers of rows. A page also ends at maxPageBytes, so that it fits into a reply.
	defaultPage, maxPage, maxPageBytes = 100, 1000, 1 << 20
	// maxCollected limits the bytes of a slice of rows. Each row counts as collectedOverhead bytes more.
	maxCollected, collectedOverhead = 64 << 20, 64
)

// Range is some rows of a collection, in the order of their keys. K is the type of the field that orders them, and R that of the rows.
// A Range is a value: the methods that select rows return a changed copy. The others need a context like those of [Rows], and return
// copies of the rows.
type Range[K any, R proto.Message] struct {
	of     actor.Collection
	prefix string // the fields that Groups.Of has fixed
	query  collection.Query
	limit  int
}

// bind makes the zero value a whole collection, or the part of it with a prefix.
func (r *Range[K, R]) bind(of actor.Collection, prefix string) {
	*r = Range[K, R]{of: of, prefix: prefix, query: collection.Query{Span: state.PrefixSpan(prefix)}}
}

// encode returns the beginning of the keys with this value. It cuts one that no key can have, which keeps its place among the keys.
func (r Range[K, R]) encode(k K) string {
	key := r.prefix + rowspec.Encode(k)
	return key[:min(len(key), state.MaxRowKeyBytes+1)]
}

func (r Range[K, R]) within(from, to string) Range[K, R] {
	r.query.From, r.query.To = max(r.query.From, from), min(r.query.To, to)
	return r
}

// From selects the rows whose field is at least k.
func (r Range[K, R]) From(k K) Range[K, R] { return r.within(r.encode(k), state.EndOfKeys) }

// After selects the rows whose field is greater than k.
func (r Range[K, R]) After(k K) Range[K, R] {
	return r.within(state.PrefixSpan(r.encode(k)).To, state.EndOfKeys)
}

// UpTo selects the rows whose field is at most k.
func (r Range[K, R]) UpTo(k K) Range[K, R] { return r.within("", state.PrefixSpan(r.encode(k)).To) }

// Before selects the rows whose field is less than k.
func (r Range[K, R]) Before(k K) Range[K, R] { return r.within("", r.encode(k)) }

// Descending returns the last rows first.
func (r Range[K, R]) Descending() Range[K, R] {
	r.query.Descending = true
	return r
}

// Limit sets the maximum number of rows, or the size of a page. 0 means no limit, as for a [Query].
func (r Range[K, R]) Limit(n int) Range[K, R] {
	r.limit = n
	return r
}

// each calls yield for each encoded row. It sees the changes that yield makes.
func (r Range[K, R]) each(ctx context.Context, keysOnly bool, yield func(state.Row) bool) error {
	if r.limit < 0 {
		return rpc.Refuse(connect.CodeInvalidArgument, "the limit of a range is %d: give a positive number, or 0 for no limit", r.limit).Err()
	}
	cursor := &collection.Cursor{Query: r.query, Limit: cmp.Or(r.limit, math.MaxInt), KeysOnly: keysOnly}
	for {
		if row, ok, err := r.of.Next(ctx, cursor); !ok || !yield(row) {
			return err
		}
	}
}

func (r Range[K, R]) decode(value []byte) (row R, err error) {
	decoded := row.ProtoReflect().Type().New().Interface()
	if err := r.of.DecodeRow(value, decoded); err != nil {
		return row, err
	}
	return decoded.(R), nil
}

// tally counts the bytes of a slice of rows.
type tally int

// collect decodes a row, and appends it to a slice that has room for it.
func (r Range[K, R]) collect(rows []R, value []byte, total *tally) ([]R, error) {
	if *total += tally(len(value) + collectedOverhead); *total > maxCollected {
		return nil, rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the rows have more than %d MiB: read them with All or Page, or set a Limit",
			maxCollected>>20).Err()
	}
	row, err := r.decode(value)
	if err != nil {
		return nil, err
	}
	return append(rows, row), nil
}

// All returns the rows. It reads them in pages, so there can be any number. The loop sees what it changes, and ends after an error.
func (r Range[K, R]) All(ctx context.Context) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		err := r.each(ctx, false, func(stored state.Row) bool {
			row, err := r.decode(stored.Value)
			return yield(row, err) && err == nil
		})
		if err != nil {
			var none R
			yield(none, err)
		}
	}
}

// Collect returns the rows as a slice of at most 64 MiB.
func (r Range[K, R]) Collect(ctx context.Context) (rows []R, err error) {
	var total tally
	failure := r.each(ctx, false, func(stored state.Row) bool {
		rows, err = r.collect(rows, stored.Value, &total)
		return err == nil
	})
	if failure != nil {
		return nil, failure
	}
	return rows, err
}

// First returns the first row, or nil if there is none.
func (r Range[K, R]) First(ctx context.Context) (row R, err error) {
	for row, err := range r.Limit(1).All(ctx) {
		return row, err
	}
	return row, nil
}

// Page returns one page of the rows, and the token of the next page. Begin with an empty token. An empty next token means that there
// are no more rows. A page has 100 rows by default, at most 1,000, and fewer if they have 1 MiB.
//
// A client may keep the token and send it back. Page refuses the token of another actor, collection, group or direction with
// InvalidArgument, and no token leads out of the range. A token contains the key of a row in readable form.
func (r Range[K, R]) Page(ctx context.Context, token string) (rows []R, next string, err error) {
	last, size := "", min(cmp.Or(r.limit, defaultPage), maxPage)
	if token != "" {
		if last, err = r.keyIn(token); err != nil {
			return nil, "", err
		}
		r.query = r.query.After(last)
	}
	if size > 0 {
		r.limit = size + 1
	}
	var total tally
	failure := r.each(ctx, false, func(stored state.Row) bool {
		if len(rows) == size || int(total)+len(stored.Value) > maxPageBytes {
			next = r.token(last)
			return false
		}
		rows, err = r.collect(rows, stored.Value, &total)
		last = stored.Name
		return err == nil
	})
	if err = cmp.Or(failure, err); err != nil {
		return nil, "", err
	}
	return rows, next, nil
}

// token returns the token of the page behind a key. Its checksum finds mistakes. It is no secret, because the range limits each page.
func (r Range[K, R]) token(key string) string {
	sum := crc32.ChecksumIEEE(fmt.Appendf(nil, "%s %q %t %q", r.of.Identity(), r.prefix, r.query.Descending, key))
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint32([]byte(key), sum))
}

// keyIn undoes token.
func (r Range[K, R]) keyIn(token string) (string, error) {
	decoded, err := base64.RawURLEncoding.DecodeString(token)
	if n := len(decoded) - crc32.Size; err == nil && n >= 0 && n <= state.MaxRowKeyBytes && r.token(string(decoded[:n])) == token {
		return string(decoded[:n]), nil
	}
	return "", rpc.Refuse(connect.CodeInvalidArgument, "the token is not from a page of these rows in this order: begin with an empty one").Err()
}

// Count returns the number of rows, at most the Limit. Its cost grows with the result.
func (r Range[K, R]) Count(ctx context.Context) (n int, err error) {
	if err := r.each(ctx, true, func(state.Row) bool { n++; return true }); err != nil {
		return 0, err
	}
	return n, nil
}

// DeleteAll deletes the rows. Its cost does not grow with their number. It refuses a range with a Limit.
func (r Range[K, R]) DeleteAll(ctx context.Context) error {
	if r.limit != 0 {
		return rpc.Refuse(connect.CodeInvalidArgument, "no row is deleted, because DeleteAll takes no Limit: select the rows by their keys").Err()
	}
	return r.of.DeleteAll(ctx, r.query.Span)
}
