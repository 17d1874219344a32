package cajun

import (
	"context"
	"iter"

	"github.com/cajun-go/cajun/internal/view/query"
)

// The methods of Query and StateQuery are not inlined, because the compiler wraps each of them several times in each package that
// names the query. A selection does their work.

// Query finds stored actors by an index over fields of their state. Generated functions, such as AccountsByOwner,
// return it as a part of a [StateQuery]. P is the type of the Pids. V is the type of the last field of the index, which orders the actors:
//
//	for account, err := range bankv1cajun.AccountsByOwner(node).Is("alice").All(ctx) {
//
// A Query is a value: the methods return a changed copy. So a Query can be the start of several others. It has one lower
// and one upper limit, and a later method replaces the limit of an earlier one. Is and Prefix set both.
//
// The page docs/queries.md describes what a query sees of changes at the same time.
type Query[P, V any] struct {
	query selection
	pid   func(key string) P
}

// Is selects the actors whose field equals v.
//
//go:noinline
func (q Query[P, V]) Is(v V) Query[P, V] { return Query[P, V]{q.query.is(v), q.pid} }

// From selects the actors whose field is at least v.
//
//go:noinline
func (q Query[P, V]) From(v V) Query[P, V] { return Query[P, V]{q.query.from(v, true), q.pid} }

// After selects the actors whose field is greater than v.
//
//go:noinline
func (q Query[P, V]) After(v V) Query[P, V] { return Query[P, V]{q.query.from(v, false), q.pid} }

// UpTo selects the actors whose field is at most v.
//
//go:noinline
func (q Query[P, V]) UpTo(v V) Query[P, V] { return Query[P, V]{q.query.to(v, true), q.pid} }

// Before selects the actors whose field is less than v.
//
//go:noinline
func (q Query[P, V]) Before(v V) Query[P, V] { return Query[P, V]{q.query.to(v, false), q.pid} }

// Prefix selects the actors whose field begins with v. The field is a string or bytes; otherwise the query fails with the code
// InvalidArgument. Upper and lower case differ.
//
//go:noinline
func (q Query[P, V]) Prefix(v V) Query[P, V] { return Query[P, V]{q.query.prefix(v), q.pid} }

// Descending reverses the order: the greatest value comes first.
//
//go:noinline
func (q Query[P, V]) Descending() Query[P, V] { return Query[P, V]{q.query.descending(), q.pid} }

// Limit sets the maximum number of actors that All returns, or the size of a page. A page has 100 actors by default,
// and at most 1,000.
//
//go:noinline
func (q Query[P, V]) Limit(n int) Query[P, V] { return Query[P, V]{q.query.limit(n), q.pid} }

// All returns the selected actors in the order of the index. Actors with equal values have the order of their keys. All
// reads the index in pages, so the result can be large. After an error, the loop ends.
//
//go:noinline
func (q Query[P, V]) All(ctx context.Context) iter.Seq2[P, error] {
	return pids(q.query.all(ctx), q.pid)
}

// Page returns one page of the selected actors, and the token of the next page. Begin with an empty token. An empty
// next token means that there are no more actors.
//
// A client may keep the token and send it back, for example as a part of a link. A token from another query is refused
// with the code InvalidArgument. The token contains the key of an actor in readable form.
//
//go:noinline
func (q Query[P, V]) Page(ctx context.Context, token string) (actors []P, next string, err error) {
	keys, next, err := q.query.page(ctx, token)
	for _, key := range keys {
		actors = append(actors, q.pid(key))
	}
	return actors, next, err
}

// Count returns the number of the selected actors, at most the Limit.
//
//go:noinline
func (q Query[P, V]) Count(ctx context.Context) (int, error) { return q.query.count(ctx) }

// IndexBuildingError is the error of a query whose index is being built, because it was added to a kind that already
// has data. Find it with errors.As. The error of the query has the code Unavailable, so try again later.
//
// A *IndexBuildingError has the method Error, and these fields:
//
//	Kind  string // the full name of the kind
//	Index string // the indexed fields; empty for a query by keys
//	Done  int    // the number of shards whose actors are in the index
//	Total int    // the number of all shards
type IndexBuildingError = query.IndexBuildingError

// ListOption selects actors by their keys, for generated functions such as ListAccounts.
//
// Deprecated: use a generated function such as AccountsByKey, and select with the methods of its [Query].
type ListOption func(*ListKeys)

// ListKeys is what a [ListOption] changes. It selects the keys that begin with its field Prefix and come after its field After.
type ListKeys = query.Keys

// KeyPrefix selects the actors whose keys begin with prefix.
//
// Deprecated: use [Query.Prefix], as in AccountsByKey(node).Prefix(prefix).All(ctx).
func KeyPrefix(prefix string) ListOption { return func(k *ListKeys) { k.Prefix = prefix } }

// KeyAfter selects the actors whose keys come after key. No actor needs to have this key.
//
// Deprecated: use [Query.After], as in AccountsByKey(node).After(key).All(ctx). To go on within a prefix, write
// Prefix(prefix).After(key), and leave After out if key is less than prefix.
func KeyAfter(key string) ListOption { return func(k *ListKeys) { k.After = key } }

// pids returns the Pids for a list of keys.
func pids[P any](keys iter.Seq2[string, error], pid func(string) P) iter.Seq2[P, error] {
	return func(yield func(P, error) bool) {
		for key, err := range keys {
			var p P
			if err == nil {
				p = pid(key)
			}
			if !yield(p, err) {
				return
			}
		}
	}
}
