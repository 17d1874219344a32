// Package guarantee defines the delivery guarantees of the framework as plain values and functions: levels, call IDs, outcomes, retry
// backoff, and the window that deduplicates retried calls. The package starts no goroutine, reads no clock and uses no network, so every
// rule can be tested by itself.
//
// It does not enforce the guarantees. The engine does, with these values: runtime/dispatch retries calls, runtime/actor (call_recall.go)
// recognizes the retries, runtime/commit/journal stores call IDs and replies with the state, and runtime/task/outbox delivers async
// messages. [The path of a call] links to each of these places.
//
// A call can fail after its handler has run. So a program must know whether it may retry the call:
//
//	if _, err := account.Withdraw(ctx, request); err != nil && cajun.OutcomeOf(err) == guarantee.NotExecuted {
//		// The handler has not run, so another call is safe.
//	}
//
// [The path of a call]: https://github.com/cajun-go/cajun/blob/main/runtime/README.md#the-path-of-a-call
package guarantee

import (
	"cmp"
	"fmt"
)

// Level is the delivery guarantee of a call.
type Level uint8

// The levels are in ascending order of strength, so that < and max compare them.
const (
	// Unspecified leaves the choice to the next wider scope: method, service, node.
	Unspecified Level = iota
	// AtMostOnce runs the handler once or not at all.
	AtMostOnce
	// AtLeastOnce retries until the call is answered or its deadline passes.
	AtLeastOnce
	// ExactlyOnce commits state, reply and call ID together, so a call commits exactly once, even if it is retried and either side crashes.
	ExactlyOnce
)

// String returns the level's name as the proto options spell it.
func (l Level) String() string {
	switch l {
	case Unspecified:
		return "UNSPECIFIED"
	case AtMostOnce:
		return "AT_MOST_ONCE"
	case AtLeastOnce:
		return "AT_LEAST_ONCE"
	case ExactlyOnce:
		return "EXACTLY_ONCE"
	}
	return fmt.Sprintf("Level(%d)", uint8(l))
}

// Valid reports whether l is one of the declared levels, Unspecified included.
func (l Level) Valid() bool { return l <= ExactlyOnce }

// Resolve returns the level of one call. declared holds the levels of the method, the service and the node, in this
// order. The first declared level that is not Unspecified applies, or AtMostOnce if all are Unspecified. The level
// asked by the call itself can raise the result, and never lowers it.
func Resolve(asked Level, declared ...Level) Level {
	return max(cmp.Or(declared...), AtMostOnce, asked)
}
