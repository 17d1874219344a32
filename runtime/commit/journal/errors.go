package journal

import (
	"errors"
	"fmt"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/state"
)

// ErrCorrupt is returned if the stored data of an actor cannot be read by this version.
var ErrCorrupt = errors.New("journal: stored data cannot be read")

// errNewer is the reason of ErrCorrupt for a row that this release does not know.
var errNewer = errors.New("a newer version of Cajun than v" + protocol.Release + " has written it: update the program of this " +
	"node to the version that the other nodes use, or restore a backup from before their update")

// ErrClosed is returned if the journal was closed before the commit was written.
var ErrClosed = errors.New("journal: closed; nothing was written")

// Error means that a turn was not committed, or may not have been. The state in the activation's memory then differs
// from the store, and must be dropped.
type Error struct {
	// Outcome is NotCommitted or MaybeExecuted.
	Outcome guarantee.Outcome
	// Fenced is set if another owner has the shard.
	Fenced bool
	// Outdated is set if the store has refused a commit in Write.With, because its actor has changed or has another
	// owner. Prepare all of them again. Err names the actor or shard.
	Outdated bool
	// Crowded is set if the replies to other calls take the room in the commit. There is room again when their callers
	// have acknowledged them.
	Crowded bool
	Err     error
}

func (e *Error) Error() string { return fmt.Sprintf("journal: %v: %v", e.Outcome, e.Err) }

// Unwrap returns the store's error.
func (e *Error) Unwrap() error { return e.Err }

// notWritten reports whether a store's error guarantees that nothing was written.
func notWritten(err error) bool {
	return isOvertaken(err) || errors.As(err, new(*state.StatementError)) || errors.As(err, new(*TakenError)) ||
		errors.Is(err, state.ErrTooLarge) || errors.Is(err, state.ErrFull) || errors.Is(err, state.ErrInvalid) ||
		errors.Is(err, state.ErrClosed) || errors.Is(err, ErrClosed)
}

// isOvertaken reports whether the store has refused a commit because another transaction or another owner was first.
func isOvertaken(err error) bool {
	return errors.As(err, new(*state.FencedError)) || errors.As(err, new(*state.ConflictError))
}

// tooLarge returns the error of turns that do not fit into a commit. The flag crowded means that they would fit without
// the replies to other calls.
func tooLarge(size, limit int, crowded bool) *Error {
	err := fmt.Errorf("%w: %d bytes of state, replies and messages, at most %d", state.ErrTooLarge, size, limit)
	return &Error{Outcome: guarantee.NotCommitted, Crowded: crowded, Err: err}
}

// notEncoded returns the error of turns with a row that protobuf cannot encode. It wraps state.ErrInvalid, because a
// retry would fail in the same way.
func notEncoded(err error) *Error {
	return &Error{Outcome: guarantee.NotCommitted, Err: fmt.Errorf("%w: %w", state.ErrInvalid, err)}
}

// unknownOutcome returns the error of a turn if this owner cannot find out whether it was stored.
func unknownOutcome(err error) error {
	fenced := new(state.FencedError)
	return &Error{Outcome: guarantee.MaybeExecuted, Fenced: errors.As(err, &fenced), Err: err}
}
