package cajun

import (
	"context"

	"github.com/cajun-go/cajun/internal/actor"
)

// Undoer is implemented by actors that derive fields from their state, such as a sum or a set of names. An undo (rollback) restores only the
// state: after an error, a collision of transactions, a refused commit or a preview. OnUndo then runs before the next handler, once
// for one or more undos, and computes these fields again. It must not change the state. Its messages and timers are dropped.
//
// The option undo of the kind says whether the actor gets a new instance, as by a passivation and an activation, but with its streams.
// OnUndo then runs after OnActivate, and for the old instance before its OnPassivate. With UNDO_RENEW, it always gets one, and needs no
// OnUndo. With UNDO_KEEP, OnUndo must also set each field again that points into the state. Without the option, the node searches for
// such fields, and can miss those in shared dependencies. A panic of a handler always makes a new instance, and ends the streams.
//
// If OnUndo returns an error or panics, the node logs that, and calls the constructor again. If it fails for the new
// instance, too, the waiting call fails as after an error of OnActivate. An actor without a state has no undo.
type Undoer interface {
	OnUndo(context.Context) error
}

// WithHandlerReplay makes each handler of an actor with a state run twice, with an undo between. It is for tests: see
// cajuntest.WithUndo. Give all nodes the same Option value, because it tells them which attempts cannot be undone.
func WithHandlerReplay() Option {
	shared := new(actor.Rehearsal)
	return optionFunc(func(c *config) { c.Rehearsal = shared })
}
