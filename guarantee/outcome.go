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
	// Answered means that the handler itself returned the error, and that its changes were rolled back.
	Answered
	// Kept means that the handler itself returned the error, and kept its changes with cajun.Keep. They are committed, or, after a call in
	// a transaction, they commit with that transaction.
	Kept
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
	case Kept:
		return "Kept"
	}
	return fmt.Sprintf("Outcome(%d)", uint8(o))
}

// After returns the outcome of a call whose earlier attempts ended with o, and whose latest attempt ended with latest. An answer makes the
// whole call Answered or Kept, but no later failure hides that an attempt was Kept: the call is then MaybeExecuted. Otherwise one
// MaybeExecuted attempt makes the whole call MaybeExecuted, and one NotCommitted attempt is not overridden by an attempt that did not run.
func (o Outcome) After(latest Outcome) Outcome {
	switch {
	case latest == Kept:
		return Kept
	case o == Kept:
		return MaybeExecuted
	case latest == Answered:
		return Answered
	case o == MaybeExecuted || latest == MaybeExecuted:
		return MaybeExecuted
	case o == NotCommitted || latest == NotCommitted:
		return NotCommitted
	}
	return NotExecuted
}
