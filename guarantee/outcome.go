package guarantee

import "fmt"

// Outcome tells the caller of a failed call whether the handler has run. The zero value, MaybeExecuted, promises
// nothing.
type Outcome uint8

const (
	// MaybeExecuted means that the handler may have run, and that its changes may have been committed.
	MaybeExecuted Outcome = iota
	// NotExecuted means that the handler did not run, and will never run for this call.
	NotExecuted
	// NotCommitted means that the handler ran, and that none of its changes to the actor's state were committed.
	NotCommitted
	// Answered means that the handler itself returned the error.
	Answered
)

// String returns the outcome's name.
func (o Outcome) String() string {
	switch o {
	case MaybeExecuted:
		return "MaybeExecuted"
	case NotExecuted:
		return "NotExecuted"
	case NotCommitted:
		return "NotCommitted"
	case Answered:
		return "Answered"
	}
	return fmt.Sprintf("Outcome(%d)", uint8(o))
}

// After returns the outcome of a call whose earlier attempts ended with o, and whose latest attempt ended with latest. An answer makes the
// whole call Answered. Otherwise one MaybeExecuted attempt makes the whole call MaybeExecuted, and one NotCommitted attempt is not
// overridden by an attempt that did not run.
func (o Outcome) After(latest Outcome) Outcome {
	switch {
	case latest == Answered:
		return Answered
	case o == MaybeExecuted || latest == MaybeExecuted:
		return MaybeExecuted
	case o == NotCommitted || latest == NotCommitted:
		return NotCommitted
	}
	return NotExecuted
}
