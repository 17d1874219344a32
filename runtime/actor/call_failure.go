package actor

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file has the failures of calls, and tells their sorts apart.

// turnHasEnded returns the failure of a call that uses the context of a handler after its end.
func turnHasEnded() *rpc.Failure {
	return rpc.Refuse(connect.CodeFailedPrecondition,
		"the handler of this context has returned: make the call before the handler returns, or with another context")
}

// turnIsRetried returns the answer to the repeats of a call whose turn is retried. The caller's
// node sends them again, and then gets the result of the retry.
func turnIsRetried() *rpc.Failure {
	return rpc.Unavailable("the turn was undone because of another transaction, and runs again").WithOutcome(guarantee.NotCommitted)
}

// retryTransaction returns the failure of a call whose transaction must be retried.
func retryTransaction(format string, args ...any) *rpc.Failure {
	return rpc.Because(rpc.Conflict, "the transaction is retried: "+format, args...)
}

// earlierTurnFailed returns the failure of a turn that is undone because an earlier one could not
// be stored.
func earlierTurnFailed() *rpc.Failure {
	return &rpc.Failure{Code: connect.CodeUnavailable, Outcome: guarantee.NotCommitted, Retryable: true,
		Message: "an earlier turn of the actor could not be stored, so this one is undone, too"}
}

// earlierTurnConflicted returns the failure of a turn that is undone because the store has rejected
// the changes of another actor.
func earlierTurnConflicted() *rpc.Failure {
	return retryTransaction("another transaction has changed an actor that it relies on")
}

// notActivated returns the failure of a call whose actor could not be activated. Codes of timeouts,
// cancellations and exceeded limits become CodeUnavailable, because they are not about the call
// itself.
func notActivated(kind string, err error) *rpc.Failure {
	if retry, ok := errors.AsType[retryCause](err); ok {
		return rpc.Unavailable("%s could not be activated, because its hook has to run again: %s", kind, retry.why.Message)
	}
	f := rpc.HandlerError(err)
	f.Message = fmt.Sprintf("%s could not be activated: %s", kind, f.Message)
	f.Outcome = guarantee.NotExecuted
	f.NotActivated = true
	if f.IsTimeoutOrCancel() || f.Code == connect.CodeResourceExhausted {
		f.Code = connect.CodeUnavailable
	}
	if process.WaitsForMemory(err) { // so stored work waits, as if this actor had got no room
		return f.Exceeds(cajunv1.Limit_LIMIT_MEMORY)
	}
	return f
}

// notCommitted returns the failure of a turn whose commit has failed.
func notCommitted(err error) *rpc.Failure {
	f := &rpc.Failure{Code: connect.CodeUnavailable, Outcome: guarantee.MaybeExecuted, Retryable: true, Cause: err,
		Message: "the commit of the turn has failed, and it is unknown whether the turn was stored"}
	e := new(journal.Error)
	if errors.As(err, &e) {
		f.Outcome = e.Outcome
	}
	if f.Outcome == guarantee.NotCommitted {
		f.Message = "the turn could not be stored, and its changes are undone"
	}

	switch {
	case errors.Is(err, state.ErrTooLarge):
		f.Code = connect.CodeResourceExhausted
		f.Retryable = e.Crowded
		_, why, _ := strings.Cut(err.Error(), state.ErrTooLarge.Error())
		f.Message = rpc.CleanText("the turn is too large to be stored, and is undone" + why)
		f = f.Exceeds(cajunv1.Limit_LIMIT_SIZE)
	case errors.As(err, new(*state.PartitionError)):
		f.Code = connect.CodeFailedPrecondition
		f.Retryable = false
		f.Message = rpc.CleanText("the turn is undone: " + err.Error())
	case errors.Is(err, state.ErrInvalid):
		f.Code = connect.CodeInternal
		f.Retryable = false
		f.Message = rpc.CleanText("the state store has rejected the changes of the turn for good; the turn is undone: " +
			err.Error())
	}

	if isRefused(err) {
		describeRefusal(f, err)
	}
	if errors.Is(err, state.ErrFull) {
		f.Code = connect.CodeResourceExhausted
		f.Reason = rpc.StoreFull
		f.Message += ": " + err.Error()
	}
	return f
}

// endedGoroutine returns the failure of a turn whose handler has called runtime.Goexit.
func endedGoroutine(m *rpc.Method) *rpc.Failure {
	return rpc.Refuse(connect.CodeInternal, "the handler of %s ended its goroutine instead of returning",
		m.Path()).WithOutcome(guarantee.NotCommitted)
}

// isContextError reports whether err is a timeout or a cancellation.
func isContextError(err error) bool {
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	code := connect.CodeOf(err)
	return code == connect.CodeCanceled || code == connect.CodeDeadlineExceeded
}

// noRoomBeside refuses a stored task if the actor's state leaves no room for it in a commit. There may be
// room later.
func noRoomBeside(misfit *rpc.Failure) *rpc.Failure {
	f := rpc.Refuse(connect.CodeResourceExhausted,
		"nothing was done, because there is no room beside the actor's state: %s", misfit.Message)
	f.Retryable = misfit.Retryable
	return f
}

// undoneBy returns the failure of a turn that is undone because of an earlier one.
func undoneBy(err error) *rpc.Failure {
	if isOutdated(err) {
		return earlierTurnConflicted().WithCause(err)
	}
	return earlierTurnFailed()
}

// isOutdated reports whether the turns of a commit must run again, because another actor has changed or moved.
func isOutdated(err error) bool {
	refused := new(journal.Error)
	return errors.As(err, &refused) && refused.Outcome == guarantee.NotCommitted && refused.Outdated
}

// callNotMade returns the failure of a call that a handler makes after a turn that could not be stored. That must not become the
// answer of a hook or of a called actor, so these run again. durable.deferReply does the same for other turns.
func (t *Turn) callNotMade() *rpc.Failure {
	if t.call.transaction != nil || t.call.sort() == hookTurn {
		t.retry(retryTransaction("an earlier turn of %s could not be stored", t.call.activation.self.Kind()))
	}
	f := earlierTurnFailed()
	f.Outcome = guarantee.NotExecuted
	f.Retryable = false
	f.Message = "the call was not made, because an earlier turn of the calling actor could not be stored"
	return f
}

// errTooOld is the reason why a transaction that is too old runs again.
var errTooOld = fmt.Errorf("the transaction has lasted longer than %v", guarantee.MaxCallTime)

var (
	// errNotStored is the error of a root that must run again.
	errNotStored error = &journal.Error{Outcome: guarantee.NotCommitted, Outdated: true,
		Err: errors.New("another node has not stored the transaction")}
	// errNotKnown is the error of a root that has left memory before the decision.
	errNotKnown error = &journal.Error{Outcome: guarantee.MaybeExecuted,
		Err: errors.New("another node may have stored the transaction")}
)

// refusedStatement returns the reason if the database has refused a statement of the turn, and otherwise nil.
func refusedStatement(err error) *state.StatementError {
	refused := new(state.StatementError)
	of := new(journal.Error)
	if !errors.As(err, &refused) || (errors.As(err, &of) && of.Outdated) {
		return nil
	}
	return refused
}

// isRefused reports whether the store has refused a turn because of its contents: a statement, or the value of a unique field.
func isRefused(err error) bool {
	if refusedStatement(err) != nil || errors.As(err, new(refusedAtStorer)) {
		return true
	}

	_, isTaken := errors.AsType[*journal.TakenError](err)
	of, isOfJournal := errors.AsType[*journal.Error](err)
	runsAgain := isOfJournal && of.Outdated
	return isTaken && !runsAgain
}

// describeRefusal sets the code and the text of the failure of a turn for which isRefused is true.
func describeRefusal(f *rpc.Failure, err error) {
	if refused := refusedStatement(err); refused != nil {
		describeStatement(f, refused)
		return
	}
	if told, ok := errors.AsType[refusedAtStorer](err); ok {
		f.Code = told.fail.Code
		f.Retryable = false
		f.Message = told.fail.Message
		f.InternalText = told.fail.InternalText
		return
	}

	taken := new(journal.TakenError)
	errors.As(err, &taken)
	f.Code = connect.CodeAlreadyExists
	f.Retryable = false
	f.Message = rpc.CleanText("the turn is undone, because " + taken.Error())
}

// describeStatement sets the code and the text of the failure of a turn whose statement was refused. The text has no values
// of the table, unless only callers in the cluster see it.
func describeStatement(f *rpc.Failure, refused *state.StatementError) {
	f.Retryable = false
	if refused.Constraint != "" {
		f.Code = connect.CodeFailedPrecondition
		if refused.Code == "23505" || refused.Code == "23P01" { // a unique or an exclusion constraint
			f.Code = connect.CodeAlreadyExists
		}
		f.Message = rpc.CleanText("the turn is undone, because the constraint " + refused.Constraint + " has refused its statement")
		return
	}
	f.InternalText = true
	f.Message = rpc.CleanText("the turn is undone, because the database has refused its statement: " + refused.Err.Error())
	switch class := refused.Code[:min(2, len(refused.Code))]; {
	case refused.Code == "57014", refused.Code == "53400": // it has taken too long, or has reached a configured limit
		f.Code = connect.CodeResourceExhausted
	case class == "55" && refused.Code != "55P03": // no lock, but an object that is not ready, such as a published table without a key
		f.Code = connect.CodeFailedPrecondition
	case strings.Contains("40 53 55 57 58", class): // conflicts, missing resources, locks, operators, the system
		f.Code = connect.CodeUnavailable
		f.Retryable = true
	case class == "22": // wrong values
		f.Code = connect.CodeInvalidArgument
	case class == "23", class == "P0": // constraints without a name, and errors that a trigger has raised
		f.Code = connect.CodeFailedPrecondition
	default: // for example, the table does not exist
		f.Code = connect.CodeInternal
	}
}

// finalRefusal makes the refusal by a constraint or a unique field the result of a process's turn, because the process has to
// handle it.
func finalRefusal(f *rpc.Failure) *rpc.Failure {
	if f == nil || f.Retryable || !isRefused(f.Cause) {
		return f
	}
	if refused := refusedStatement(f.Cause); refused == nil || refused.Constraint != "" {
		f.Cause = process.NewFinal(f.Err())
	}
	return f
}
