package cajuntest

import "github.com/cajun-go/cajun"

// WithUndo returns an option for Start that runs each handler twice, with an undo between. So ordinary tests find code that
// an undo breaks: a field that is derived from the state and lacks [cajun.Undoer], a pointer into the state that the node
// cannot see, and an effect outside of Cajun that is not idempotent.
//
// Only the second attempt counts, with its calls, messages, timers and events. But a call with another context than the handler's, such as
// context.Background(), takes effect twice. A called handler is undone and run again together with the handler that waits for it.
// An actor that gets a new instance after an undo runs its constructor and its hooks for each call.
//
// A handler runs once if it fails, or if it or an actor that it calls does what no undo takes back: a call outside of the transaction,
// as at AT_MOST_ONCE, or a change of an actor without a state. Handlers of streams, processes and previews run once, too. So a test
// that passes does not prove that each undo is harmless.
func WithUndo() cajun.Option { return cajun.WithHandlerReplay() }
