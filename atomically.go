package cajun

import (
	"context"

	"github.com/cajun-go/cajun/internal/dispatch"
)

// Atomically runs fn and stores together what its calls change, or nothing if fn returns an
// error. The calls need the context that fn gets. Calls at AT_MOST_ONCE do not take part.
// With calls that only read, fn gets a consistent view of several actors. fn itself cannot send
// a stored message: send it afterwards, or let a handler send it.
//
// Atomically may run fn several times, because other transactions can be in the way. It returns
// the error of fn, or an error of its own. [OutcomeOf] returns whether the changes may be stored.
// An attempt that is repeated may have seen half of another transaction, so its error or its panic is dropped.
// Atomically ends with the deadline of ctx, or after the time of [WithCallTimeout].
//
// Handlers need no Atomically, because a handler and its calls are one transaction already.
// Atomically refuses their contexts.
func Atomically(ctx context.Context, from Caller, fn func(ctx context.Context) error) error {
	return dispatch.Atomically(ctx, engineOf(from), fn)
}
