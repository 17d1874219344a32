package cajuntest

import "github.com/cajun-go/cajun"

// WithUndo returns an option for Start that runs each handler twice, with a rollback in between. Ordinary tests then find code that a
// rollback breaks: a field that is derived from the state without a [cajun.Undoer], a pointer into the state that the node cannot detect,
// or a side effect that is not idempotent.
//
// Only the second attempt counts, with its calls, messages, timers and events. However, a call that does not use the handler's context,
// such as one with Self.Context(), takes effect twice. A called handler is rolled back and retried together with the handler that
// waits for it. An actor that gets a new instance after a rollback runs its constructor and its hooks for each call.
//
// A handler runs only once if it fails, or if it or an actor that it calls does something that cannot be rolled back: a call outside the
// transaction, as with AT_MOST_ONCE, or a change of an actor without state. Streams, workflows and dry runs also run once. A passing test
// therefore does not prove that every rollback is harmless.
func WithUndo() cajun.Option { return cajun.WithHandlerReplay() }
