package query

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

const (
	// defaultPage is the number of actors on a page if the query has no limit. maxPage is the maximum.
	defaultPage, maxPage = 100, 1000
	// maxPageBytes bounds the states on a page. It is below the size of a message that gRPC clients accept.
	maxPageBytes = 3 << 20
	// maxToken is the maximum length of a page token.
	maxToken = 2048
)

// Query finds actors by an index, or by their keys. It is a value: the methods return a changed copy.
type Query struct {
	caller dispatch.Caller
	kind   *rpc.Kind
	index  rpc.Index
	values index.Values
	equal  []any // the values of the first fields
	// low and high limit the encoded value of the index, or the key. They are empty without a limit.
	low, high string
	// floor and ceiling are the limits of the prefix, which no later bound passes. They are empty without one.
	floor, ceiling string
	// is contains the encoded value if there is only one, or the beginning of all.
	is         string
	descending bool
	limit      int
	fail       *rpc.Failure
	// hasBegun is true for the further pages of a scan. What the scan's own loop changes is later than the query.
	hasBegun bool
}

// New returns the query for all actors in an index of their kind whose first fields have the values equal.
func New(from dispatch.Caller, kind *rpc.Kind, x rpc.Index, equal ...any) Query {
	q := Query{caller: from, kind: kind, index: x, equal: equal}
	var err error
	q.values, err = index.ValuesOf(x.Name)
	if err != nil {
		q.fail = rpc.FailedPrecondition("the index over %s of %s is invalid: %v", x.Fields, kind.Name, err).WithCause(err)
	} else if len(equal) > 0 {
		q.checkHome(equal[0])
	}
	return q
}

// checkHome refuses the first value of an index within homes if no home can have this name. The query would find nothing, and the caller
// has probably passed a key.
func (q *Query) checkHome(first any) {
	if home, _ := first.(string); q.fail == nil && q.index.IsInHome() && (home == "" || state.HomeOf(home) != home) {
		q.fail = rpc.Refuse(connect.CodeInvalidArgument, "the index over %s of %s needs a home, which is not empty and has no slash: pass "+
			"the part of a key before its first slash, such as Self.Home", q.index.Fields, q.kind.Name).Exceeds(cajunv1.Limit_LIMIT_KEY)
	}
}

// ByKey returns the query for all actors of a kind with a stored state. Their values are their keys.
func ByKey(from dispatch.Caller, kind *rpc.Kind) Query {
	return Query{caller: from, kind: kind, index: rpc.Index{Name: journal.Directory}}
}

func (q Query) isByKey() bool { return q.index.Name == journal.Directory }

// encode returns the bytes of the entries whose last field has this value.
func (q *Query) encode(value any) string {
	key, _ := value.(string)
	switch {
	case q.fail != nil:
		return ""
	case !q.isByKey():
		return q.values.Prefix(append(slices.Clip(q.equal), value)...)
	case !utf8.ValidString(key):
		q.fail = rpc.Refuse(connect.CodeInvalidArgument, "the key or prefix %q is not UTF-8", key)
	}
	return key
}

// Is selects the actors whose last field has a value.
func (q Query) Is(value any) Query {
	if len(q.equal) == 0 {
		q.checkHome(value)
	}
	q.is = q.encode(value)
	q.low = q.is
	q.high = q.is + "\x00"
	return q
}

// Prefix selects the actors whose last field is a text with a beginning.
func (q Query) Prefix(beginning any) Query {
	var err error
	q.low = q.encode(beginning)
	switch {
	case q.fail != nil:
	case q.isByKey():
		q.high = afterPrefix(q.low)
	default:
		q.low, err = q.values.Beginning(append(slices.Clip(q.equal), beginning)...)
		if err != nil {
			q.fail = rpc.Refuse(connect.CodeInvalidArgument, "the index over %s of %s cannot find this prefix: %v", q.index.Fields, q.kind.Name, err)
		}
		q.high = index.After(q.low)
	}
	q.is = q.low
	q.floor, q.ceiling = q.low, q.high
	return q
}

// From selects values from a value on. Without inclusive, the value itself does not match.
func (q Query) From(value any, inclusive bool) Query {
	q.is, q.low = "", q.encode(value)
	if !inclusive {
		q.low += "\x00"
	}
	q.low = max(q.low, q.floor)
	return q
}

// To selects values up to a value. Without inclusive, the value itself does not match.
func (q Query) To(value any, inclusive bool) Query {
	q.is, q.high = "", q.encode(value)
	if inclusive || q.high == "" { // no key is empty
		q.high += "\x00"
	}
	if q.ceiling != "" {
		q.high = min(q.high, q.ceiling)
	}
	return q
}

// InIndex returns the query for another index of the kind. It selects the entries whose encoded values are at least low, and less than
// high. An empty high is the end of the index.
func (q Query) InIndex(x rpc.Index, low, high string) Query {
	other := New(q.caller, q.kind, x)
	other.low = low
	other.high = high
	return other
}

// Descending reverses the order.
func (q Query) Descending() Query {
	q.descending = !q.descending
	return q
}

// Limit sets the maximum number of actors. 0 means no limit.
func (q Query) Limit(n int) Query {
	q.limit = max(n, 0)
	return q
}

// part returns the part of the index with the actors of the query.
func (q Query) part() state.Range {
	part := state.Range{Descending: q.descending, Limit: q.limit}
	if q.isByKey() {
		part.From.Key = q.low
		part.To.Key = q.high
		return part
	}
	prefix := q.values.Prefix(q.equal...)
	from := prefix
	to := index.After(prefix)
	if q.high != "" {
		from = q.values.Present(q.equal...)
		to = q.high // no limit matches an absent field
	}
	part.From.Value = cmp.Or(q.low, from)
	part.To.Value = to
	return part
}

// Count returns the number of the actors, at most the limit.
func (q Query) Count(ctx context.Context) (int, error) {
	if q.fail != nil {
		return 0, q.fail.Err()
	}
	n, err := q.count(ctx, q.part())
	return min(n, cmp.Or(q.limit, n)), err
}

// States returns the actors with their states, which have the type t. All are as of one moment.
func (q Query) States(ctx context.Context, t protoreflect.MessageType) iter.Seq2[Stored, error] {
	return func(yield func(Stored, error) bool) {
		if q.fail != nil {
			yield(Stored{}, q.fail.Err())
		} else if err := q.read(ctx, q.part(), t, func(s Stored) bool { return yield(s, nil) }); err != nil {
			yield(Stored{}, err)
		}
	}
}

// Page returns the keys of the actors after a page token, and the token of the next page. An empty token stands for the
// first page, and means that there is no next page.
func (q Query) Page(ctx context.Context, token string) (keys []string, next string, err error) {
	part, size, err := q.pageAfter(token)
	if err != nil {
		return nil, "", err
	}
	found, err := q.find(ctx, part, size+1)
	if err != nil {
		return nil, "", err
	}
	if len(found) > size {
		found = found[:size]
		next = q.token(found[size-1].Position())
	}
	for _, f := range found {
		keys = append(keys, f.Actor.Key)
	}
	return keys, next, nil
}

// StatesPage is Page with the states. A page ends early after maxPageBytes.
func (q Query) StatesPage(ctx context.Context, t protoreflect.MessageType, token string) (page []Stored, next string, err error) {
	part, size, err := q.pageAfter(token)
	if err != nil {
		return nil, "", err
	}
	part.Limit = size + 1
	bytes := 0
	err = q.read(ctx, part, t, func(a Stored) bool {
		bytes += a.size
		if len(page) == size || (bytes > maxPageBytes && len(page) > 0) {
			next = q.token(page[len(page)-1].position)
			return false
		}
		page = append(page, a)
		return true
	})
	if err != nil {
		return nil, "", err
	}
	return page, next, nil
}

// pageAfter returns the part of the index behind a page token, and the size of a page.
func (q Query) pageAfter(token string) (part state.Range, size int, err error) {
	if q.fail != nil {
		return part, 0, q.fail.Err()
	}
	part = q.part()
	if token != "" {
		last, ok := q.parse(token)
		if !ok {
			return part, 0, rpc.Refuse(connect.CodeInvalidArgument, "the page token is not from this query: begin with an empty token").Err()
		}
		part = part.Behind(last)
	}
	return part, min(cmp.Or(q.limit, defaultPage), maxPage), nil
}

// mark identifies the query in its tokens. The limits of a range are not part of it, because a limit such as the
// present time differs between two pages.
func (q Query) mark() []byte {
	text := fmt.Sprintf("%q %q %q %q %t", q.kind.Name, q.index.Name, q.values.Prefix(q.equal...), q.is, q.descending)
	sum := sha256.Sum256([]byte(text))
	return sum[:8]
}

// token returns a text that stands for a position in the query.
func (q Query) token(last state.Position) string {
	b := binary.AppendUvarint(q.mark(), uint64(len(last.Value)))
	b = append(append(b, last.Value...), last.Key...)
	return base64.RawURLEncoding.EncodeToString(b)
}

// parse returns the position of a token. It returns false if the token is not from this query. A forged token cannot
// lead out of the range of the query.
func (q Query) parse(token string) (state.Position, bool) {
	b, err := base64.RawURLEncoding.DecodeString(token)
	mark := q.mark()
	if err != nil || len(token) > maxToken || len(b) < len(mark) || string(b[:len(mark)]) != string(mark) {
		return state.Position{}, false
	}
	b = b[len(mark):]
	size, n := binary.Uvarint(b)
	if n <= 0 || size > state.MaxValueBytes || size >= uint64(len(b)-n) {
		return state.Position{}, false
	}
	value := string(b[n : n+int(size)])
	key := string(b[n+int(size):])
	last := state.Position{Value: value, Key: key}
	return last, (state.Actor{Shard: state.Shard{Kind: "k"}, Key: key}).Check() == nil
}
