package cajuntest

import "github.com/cajun-go/cajun"

// WithUndo returns an option for Start that runs each handler twice, with an undo between. So ordinary tests find code that
// an undo breaks: a field that is derived from the state and lacks [cajun.Undoer], a pointer into the state that the node
// cannot see, and an effect outside of Cajun that is not idempotent.
//
// Only the second run counts, with its calls, messages, timers and events. A handler runs once if it fails, or if it or an
// actor that it calls does what no undo takes back: a call outside of the transaction, as at AT_MOST_ONCE, or a change of an actor
// without a state. Handlers of streams, processes and previews run once, too.
func WithUndo() cajun.Option { return cajun.WithHandlerReplay() }
