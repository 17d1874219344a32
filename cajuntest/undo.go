package cajuntest

import (
	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
)

// WithUndo returns an option for Start that runs each handler twice, with a rollback in between. Ordinary tests then find code that a
// rollback breaks: a side effect that is not idempotent, a Go field that has to survive a rollback, or with UNDO_KEEP, a field that the
// [cajun.Undoer] does not repair.
//
// Only the second attempt counts, with its calls, messages, timers and events. However, a call that does not use the handler's context,
// such as one with Self.Context(), takes effect twice. A called handler is rolled back and retried together with the handler that
// waits for it. An actor that gets a new instance after a rollback runs its constructor and its hooks for each call.
//
// A handler runs only once if it fails, or if it or an actor that it calls does something that cannot be rolled back: a call outside the
// transaction, as with AT_MOST_ONCE, or a change of an actor without state. Streams, workflows and dry runs also run once. A passing test
// therefore does not prove that every rollback is harmless.
func WithUndo() cajun.Option { return extend.WithHandlerReplay() }
