package cajun

import (
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// The methods of Query and StateQuery are not inlined, because the compiler wraps each of them several times in each package that
// names the query. A selection does their work.

// Query finds persisted actors through a secondary index over fields of their state. Generated functions, such as AccountsByOwner, return
// it as a part of a [StateQuery]. P is the type of the Pids. V is the type of the last field of the index, which orders the actors:
//
//	for account, err := range bankv1cajun.AccountsByOwner(node).Is("alice").All(ctx) {
//
// A Query is a value: its methods return a modified copy, so you can derive several queries from one. It has one lower and one upper bound,
// and a later method replaces the bound of an earlier one. Is and Prefix set both, and no later bound passes the limits of the prefix.
//
// A query reads only committed states. So it fails with the code FailedPrecondition if its transaction has changed an actor of its type, and
// if it is the second query in a function of [Atomically]. See docs/queries.md for that, and for what a query sees of concurrent changes.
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
// InvalidArgument. The match is case-sensitive.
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

// All returns the selected actors in the order of the index. Actors with equal values are ordered by key. All reads the index in pages, so
// the result can be large. In [Atomically], it reads one snapshot, as [StateQuery.States] does. After an error, the loop ends.
//
//go:noinline
func (q Query[P, V]) All(ctx context.Context) iter.Seq2[P, error] {
	return pids(q.query.all(ctx), q.pid)
}

// Page returns one page of the selected actors, and the token of the next page. Begin with an empty token. An empty next token means that
// there are no more actors.
//
// A client may keep the token and send it back, for example as a part of a link. A token from another query is rejected with the code
// InvalidArgument. The token contains the key of an actor in readable form.
//
//go:noinline
func (q Query[P, V]) Page(ctx context.Context, token string) (actors []P, next string, err error) {
	keys, next, err := q.query.page(ctx, token)
	for _, key := range keys {
		actors = append(actors, q.pid(key))
	}
	return actors, next, rpc.ForProgram(err)
}

// Count returns the number of selected actors, up to the Limit.
//
//go:noinline
func (q Query[P, V]) Count(ctx context.Context) (int, error) { return q.query.count(ctx) }

// IndexBuildingError is the error of a query whose index is being built, because it was added to an actor type that already has data. Test
// for it with errors.As. The error of the query has the code Unavailable, so retry later.
//
// A *IndexBuildingError has the method Error, and these fields:
//
//	Kind  string // the full name of the actor type
//	Index string // the indexed fields; empty for a query by keys
//	Done  int    // the number of shards whose actors are in the index
//	Total int    // the number of all shards
type IndexBuildingError = query.IndexBuildingError

// pids returns the Pids for a list of keys.
func pids[P any](keys iter.Seq2[string, error], pid func(string) P) iter.Seq2[P, error] {
	return func(yield func(P, error) bool) {
		for key, err := range keys {
			var p P
			if err == nil {
				p = pid(key)
			}
			if !yield(p, rpc.ForProgram(err)) {
				return
			}
		}
	}
}

// StateQuery is a [Query] that can also read the states of its actors, which have the type S.
//
//	for a, err := range bankv1cajun.AccountsByOwner(node).Is("alice").States(ctx) {
//		total += a.State.GetCents()
type StateQuery[P, V any, S proto.Message] struct{ Query[P, V] }

// Stored is an actor with its persisted state.
type Stored[P any, S proto.Message] struct {
	// Pid calls the actor.
	Pid P
	// State belongs to the caller. Changes to it are not persisted.
	State S
}

// Is is [Query.Is].
//
//go:noinline
func (q StateQuery[P, V, S]) Is(v V) StateQuery[P, V, S] { return StateQuery[P, V, S]{q.Query.Is(v)} }

// From is [Query.From].
//
//go:noinline
func (q StateQuery[P, V, S]) From(v V) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.From(v)}
}

// After is [Query.After].
//
//go:noinline
func (q StateQuery[P, V, S]) After(v V) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.After(v)}
}

// UpTo is [Query.UpTo].
//
//go:noinline
func (q StateQuery[P, V, S]) UpTo(v V) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.UpTo(v)}
}

// Before is [Query.Before].
//
//go:noinline
func (q StateQuery[P, V, S]) Before(v V) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.Before(v)}
}

// Prefix is [Query.Prefix].
//
//go:noinline
func (q StateQuery[P, V, S]) Prefix(v V) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.Prefix(v)}
}

// Descending is [Query.Descending].
//
//go:noinline
func (q StateQuery[P, V, S]) Descending() StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.Descending()}
}

// Limit is [Query.Limit].
//
//go:noinline
func (q StateQuery[P, V, S]) Limit(n int) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{q.Query.Limit(n)}
}

// States returns the selected actors with their states, from one consistent snapshot. It reads the store, and neither calls nor locks an
// actor. In a transaction, the states can therefore change before that commits.
//
// The loop must finish within a minute, or it gets an error with the code DeadlineExceeded. After an error, the loop ends.
//
//go:noinline
func (q StateQuery[P, V, S]) States(ctx context.Context) iter.Seq2[Stored[P, S], error] {
	return func(yield func(Stored[P, S], error) bool) {
		for a, err := range q.query.states(ctx, *new(S)) {
			if !yield(storedOf[S](a, q.pid), rpc.ForProgram(err)) {
				return
			}
		}
	}
}

// StatesPage is [Query.Page] with the states. Each page is a separate snapshot, and ends early after 3 MiB.
//
//go:noinline
func (q StateQuery[P, V, S]) StatesPage(ctx context.Context, token string) (actors []Stored[P, S], next string, err error) {
	page, next, err := q.query.statesPage(ctx, *new(S), token)
	for _, a := range page {
		actors = append(actors, storedOf[S](a, q.pid))
	}
	return actors, next, rpc.ForProgram(err)
}

func storedOf[S proto.Message, P any](a query.Stored, pid func(key string) P) (s Stored[P, S]) {
	if a.State != nil {
		s = Stored[P, S]{Pid: pid(a.Key), State: a.State.(S)}
	}
	return s
}

// selection does the work of a [Query]. A program compiles each method of a Query several times for each of its queries. So a
// selection only is a pointer, which these methods copy with little code, and its functions are not inlined into them.
type selection struct {
	query *query.Query // never changed; nil in the zero Query
}

func (s selection) get() (q query.Query) {
	if s.query != nil {
		q = *s.query
	}
	return q
}

//go:noinline
func selectByIndex(from Caller, kind *Kind, index int, equal []any) selection {
	return selection{new(query.New(engineOf(from), kind, kind.Indexes[index], equal...))}
}

//go:noinline
func selectByKey(from Caller, kind *Kind) selection {
	return selection{new(query.ByKey(engineOf(from), kind))}
}

//go:noinline
func (s selection) is(v any) selection {
	return selection{new(s.get().Is(v))}
}

//go:noinline
func (s selection) from(v any, inclusive bool) selection {
	return selection{new(s.get().From(v, inclusive))}
}

//go:noinline
func (s selection) to(v any, inclusive bool) selection {
	return selection{new(s.get().To(v, inclusive))}
}

//go:noinline
func (s selection) prefix(v any) selection {
	return selection{new(s.get().Prefix(v))}
}

//go:noinline
func (s selection) descending() selection {
	return selection{new(s.get().Descending())}
}

//go:noinline
func (s selection) limit(n int) selection {
	return selection{new(s.get().Limit(n))}
}

//go:noinline
func (s selection) all(ctx context.Context) iter.Seq2[string, error] {
	return s.get().All(ctx)
}

//go:noinline
func (s selection) page(ctx context.Context, token string) (keys []string, next string, err error) {
	return s.get().Page(ctx, token)
}

//go:noinline
func (s selection) count(ctx context.Context) (int, error) {
	n, err := s.get().Count(ctx)
	return n, rpc.ForProgram(err)
}

//go:noinline
func (s selection) states(ctx context.Context, like proto.Message) iter.Seq2[query.Stored, error] {
	return s.get().States(ctx, like.ProtoReflect().Type())
}

//go:noinline
func (s selection) statesPage(ctx context.Context, like proto.Message, token string) ([]query.Stored, string, error) {
	return s.get().StatesPage(ctx, like.ProtoReflect().Type(), token)
}
