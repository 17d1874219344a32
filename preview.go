package cajun

import (
	"context"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/view/effect"
	"github.com/cajun-go/cajun/runtime/engine"
)

// Effect is what a transaction changes. The page docs/preview.md describes it. It is a protobuf message with these fields:
//
//	Text      string            // all changes, for people
//	Actors    []*effectv1.Actor // the changed fields, messages, timers and deletions of each actor, sorted by kind and key
//	Id        string            // stands for exactly these changes; empty if they cannot be approved
//	Refusal   string            // the reason why Id is empty
//	IsUnknown bool              // the called actor has no state, so the call was not run
type Effect = effectv1.Effect

// ErrNoPreview is the error of a preview with a call that nobody can undo. Find it with errors.Is.
var ErrNoPreview = effect.ErrNoPreview

// Preview runs fn like [Atomically], stores nothing, and returns what would be stored. All calls belong to the transaction, also those
// at AT_MOST_ONCE. What a handler does outside of actors really happens.
//
// The name identifies the calls of fn, for example by a request number. Their handlers get the same [Call].ID in each attempt with this name.
//
//go:noinline // see "Compile time" in docs/architecture.md
func Preview(ctx context.Context, n *Node, name string, fn func(ctx context.Context) error) (*Effect, error) {
	return engine.PartsOf(n.engine).Effects().Preview(ctx, name, fn)
}

// AtomicallyIf is [Preview], but stores the changes if check returns nil. The actors are locked while check runs. Attempts with the same
// name and the same changes have the same Id:
//
//	err := cajun.AtomicallyIf(ctx, node, name, pay, func(e *cajun.Effect) error {
//		if e.Id == "" || e.Id != approved {
//			return errChanged
//		}
//		return nil
//	})
//
//go:noinline // see "Compile time" in docs/architecture.md
func AtomicallyIf(ctx context.Context, n *Node, name string, fn func(ctx context.Context) error, check func(*Effect) error) error {
	return engine.PartsOf(n.engine).Effects().StoreIf(ctx, name, fn, check)
}
