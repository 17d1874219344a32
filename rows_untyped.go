package cajun

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/base/rowspec"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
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

// rowRange does the work of a [Range]. It has no type parameters, so it is compiled once, and not for each collection in each
// package of a program. A parameter "like" is a message of the type of the rows, and may be a nil pointer.
type rowRange struct {
	of         actor.Collection
	prefix     string // the fields that Groups.Of has fixed
	span       state.Span
	descending bool
	limit      int
}

// wholeRange returns the rows of a collection whose keys have a prefix.
func wholeRange(of actor.Collection, prefix string) rowRange {
	return rowRange{of: of, prefix: prefix, span: state.PrefixSpan(prefix)}
}

// encode returns the beginning of the keys with this value. It cuts one that no key can have, which keeps its place among the keys.
func (r *rowRange) encode(k any) string {
	key := r.prefix + rowspec.Encode(k)
	return key[:min(len(key), state.MaxRowKeyBytes+1)]
}

func (r *rowRange) from(k any)   { r.span.From = max(r.span.From, r.encode(k)) }
func (r *rowRange) after(k any)  { r.span.From = max(r.span.From, state.PrefixSpan(r.encode(k)).To) }
func (r *rowRange) upTo(k any)   { r.span.To = min(r.span.To, state.PrefixSpan(r.encode(k)).To) }
func (r *rowRange) before(k any) { r.span.To = min(r.span.To, r.encode(k)) }

func (r rowRange) query() collection.Query {
	return collection.Query{Span: r.span, Descending: r.descending}
}

// each calls yield for each encoded row. It sees the changes that yield makes.
func (r rowRange) each(ctx context.Context, keysOnly bool, yield func(state.Row) bool) error {
	if r.limit < 0 {
		return rpc.Refuse(connect.CodeInvalidArgument, "the limit of a range is %d: give a positive number, or 0 for no limit", r.limit).Err()
	}
	cursor := &collection.Cursor{Query: r.query(), Limit: cmp.Or(r.limit, math.MaxInt), KeysOnly: keysOnly}
	for {
		if row, ok, err := r.of.Next(ctx, cursor); !ok || !yield(row) {
			return err
		}
	}
}

func (r *rowRange) decode(value []byte, like proto.Message) (proto.Message, error) {
	row := like.ProtoReflect().Type().New().Interface()
	if err := r.of.DecodeRow(value, row); err != nil {
		return nil, err
	}
	return row, nil
}

// tally counts the bytes of a slice of rows.
type tally int

// keep decodes a row, and passes it to add if the slice of the caller has room for it.
func (r *rowRange) keep(value []byte, total *tally, like proto.Message, add func(proto.Message)) error {
	if *total += tally(len(value) + collectedOverhead); *total > maxCollected {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the rows have more than %d MiB: read them with All or Page, or set a Limit",
			maxCollected>>20).Err()
	}
	row, err := r.decode(value, like)
	if err == nil {
		add(row)
	}
	return err
}

// get returns the row with a key, or nil.
func (r rowRange) get(ctx context.Context, k any, like proto.Message) (row proto.Message, err error) {
	err = r.getAll(ctx, 1, func(int) any { return k }, like, func(m proto.Message) { row = m })
	return row, err
}

// getAll passes the rows with n keys to add. The function key returns these keys.
func (r rowRange) getAll(ctx context.Context, n int, key func(i int) any, like proto.Message, add func(proto.Message)) error {
	var total tally
	for done := 0; done < n; done += keysPerRead {
		encoded := make([]string, min(n-done, keysPerRead))
		for i := range encoded {
			encoded[i] = r.encode(key(done + i))
		}
		found, err := r.of.Get(ctx, encoded)
		if err != nil {
			return err
		}
		for _, key := range encoded {
			if value, exists := found[key]; exists {
				if err := r.keep(value, &total, like, add); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (r rowRange) delete(ctx context.Context, k any) error { return r.of.Delete(ctx, r.encode(k)) }

// all is the loop of [Range.All].
func (r rowRange) all(ctx context.Context, like proto.Message, yield func(proto.Message, error) bool) {
	err := r.each(ctx, false, func(stored state.Row) bool {
		row, err := r.decode(stored.Value, like)
		return yield(row, err) && err == nil
	})
	if err != nil {
		yield(nil, err)
	}
}

// collect passes the rows of [Range.Collect] to add.
func (r rowRange) collect(ctx context.Context, like proto.Message, add func(proto.Message)) (err error) {
	var total tally
	failure := r.each(ctx, false, func(stored state.Row) bool {
		err = r.keep(stored.Value, &total, like, add)
		return err == nil
	})
	return cmp.Or(failure, err)
}

// first returns the first row, or nil.
func (r rowRange) first(ctx context.Context, like proto.Message) (row proto.Message, err error) {
	r.limit = 1
	failure := r.each(ctx, false, func(stored state.Row) bool {
		row, err = r.decode(stored.Value, like)
		return false
	})
	return row, cmp.Or(failure, err)
}

// page passes the rows of [Range.Page] to add.
func (r rowRange) page(ctx context.Context, token string, like proto.Message, add func(proto.Message)) (next string, err error) {
	last := ""
	size := min(cmp.Or(r.limit, defaultPage), maxPage)
	if token != "" {
		if last, err = r.keyIn(token); err != nil {
			return "", err
		}
		r.span = r.query().After(last).Span
	}
	if size > 0 {
		r.limit = size + 1
	}
	var total tally
	n := 0
	failure := r.each(ctx, false, func(stored state.Row) bool {
		if n == size || int(total)+len(stored.Value) > maxPageBytes {
			next = r.token(last)
			return false
		}
		err = r.keep(stored.Value, &total, like, add)
		n = n + 1
		last = stored.Name
		return err == nil
	})
	return next, cmp.Or(failure, err)
}

// token returns the token of the page behind a key. Its checksum finds mistakes. It is no secret, because the range limits each page.
func (r rowRange) token(key string) string {
	sum := crc32.ChecksumIEEE(fmt.Appendf(nil, "%s %q %t %q", r.of.Identity(), r.prefix, r.descending, key))
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint32([]byte(key), sum))
}

// keyIn undoes token.
func (r rowRange) keyIn(token string) (string, error) {
	decoded, err := base64.RawURLEncoding.DecodeString(token)
	if n := len(decoded) - crc32.Size; err == nil && n >= 0 && n <= state.MaxRowKeyBytes && r.token(string(decoded[:n])) == token {
		return string(decoded[:n]), nil
	}
	return "", rpc.Refuse(connect.CodeInvalidArgument, "the token is not from a page of these rows in this order: begin with an empty one").Err()
}

func (r rowRange) count(ctx context.Context) (n int, err error) {
	if err := r.each(ctx, true, func(state.Row) bool { n++; return true }); err != nil {
		return 0, err
	}
	return n, nil
}

func (r rowRange) deleteAll(ctx context.Context) error {
	if r.limit != 0 {
		return rpc.Refuse(connect.CodeInvalidArgument, "no row is deleted, because DeleteAll takes no Limit: select the rows by their keys").Err()
	}
	return r.of.DeleteAll(ctx, r.span)
}
