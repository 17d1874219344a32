package cajun

import (
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/view/query"
)

// StateQuery is a [Query] that can also read the states of its actors, which have the type S.
//
//	for a, err := range bankv1cajun.AccountsByOwner(node).Is("alice").States(ctx) {
//		total += a.State.GetCents()
type StateQuery[P, V any, S proto.Message] struct{ Query[P, V] }

// Stored is an actor with its stored state.
type Stored[P any, S proto.Message] struct {
	// Pid calls the actor.
	Pid P
	// State belongs to the reader. Changes of it are not stored.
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

// States returns the selected actors with their states, all as of one moment. It reads the store, and neither calls nor locks an
// actor. So in a handler, it does not see the changes of the running transaction, and the states can change before its commit.
//
// The loop must end within a minute; then it gets an error with the code DeadlineExceeded. After an error, the loop ends.
//
//go:noinline
func (q StateQuery[P, V, S]) States(ctx context.Context) iter.Seq2[Stored[P, S], error] {
	return func(yield func(Stored[P, S], error) bool) {
		for a, err := range q.query.states(ctx, *new(S)) {
			if !yield(storedOf[S](a, q.pid), err) {
				return
			}
		}
	}
}

// StatesPage is [Query.Page] with the states. Each page is as of a moment of its own, and ends early after 3 MiB.
//
//go:noinline
func (q StateQuery[P, V, S]) StatesPage(ctx context.Context, token string) (actors []Stored[P, S], next string, err error) {
	page, next, err := q.query.statesPage(ctx, *new(S), token)
	for _, a := range page {
		actors = append(actors, storedOf[S](a, q.pid))
	}
	return actors, next, err
}

func storedOf[S proto.Message, P any](a query.Stored, pid func(key string) P) (s Stored[P, S]) {
	if a.State != nil {
		s = Stored[P, S]{Pid: pid(a.Key), State: a.State.(S)}
	}
	return s
}
