// Package export writes the stored actors of a selection to a file of package exportfile. It only reads the state store.
package export

import (
	"context"
	"errors"
	"io"
	"iter"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/state"
)

var (
	// ErrSelection means that a selection is invalid, or names a kind or an option home that the store does not have.
	ErrSelection = errors.New("the selection is invalid")
	// ErrEmpty means that the selection has no actors. Nothing was written.
	ErrEmpty = errors.New("the selection has no actors")
	// ErrRefused means that the stored data does not allow this export. A repeat does not help.
	ErrRefused = errors.New("the export is refused")
)

// Options configures Write.
type Options struct {
	// WithHidden also exports the fields with debug_redact.
	WithHidden bool
	// AtOneMoment reads all actors at one moment, if the store can do that. It is for a store without nodes.
	AtOneMoment bool
}

// Write exports an actor, a home or a kind. The kind of the selection is a full name or an alias. After an error, the lines have no end
// mark, so no import takes them.
func Write(ctx context.Context, store state.Store, of *adminv1.Selection, o Options, out io.Writer) error {
	return errors.ErrUnsupported
}

// Actor is a stored actor. Its Snapshot is from a read with journal.WithFirstRows.
type Actor struct {
	ID state.Actor
	state.Snapshot
}

// Stored lists the stored actors of a selection, also tombstones, ordered by the identity of their kind, by shard and by key. It begins
// behind the actor after, or at the first one if that is zero. An error ends the list.
func Stored(ctx context.Context, store state.Store, of *adminv1.Selection, after state.Actor) iter.Seq2[Actor, error] {
	return func(yield func(Actor, error) bool) { yield(Actor{}, errors.ErrUnsupported) }
}
