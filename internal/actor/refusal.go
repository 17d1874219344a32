package actor

import (
	"errors"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/state"
)

// refusedStatement returns the reason if the database has refused a statement of the turn, and otherwise nil.
func refusedStatement(err error) *state.StatementError {
	refused, of := new(state.StatementError), new(journal.Error)
	if !errors.As(err, &refused) || errors.As(err, &of) && of.Outdated {
		return nil
	}
	return refused
}

// isRefused reports whether the store has refused a turn because of its contents: a statement, or the value of a unique field.
func isRefused(err error) bool {
	taken, of := new(journal.TakenError), new(journal.Error)
	return refusedStatement(err) != nil || errors.As(err, &taken) && !(errors.As(err, &of) && of.Outdated)
}

// describeRefusal sets the code and the text of the failure of a turn for which isRefused is true.
func describeRefusal(f *rpc.Failure, err error) {
	if refused := refusedStatement(err); refused != nil {
		describeStatement(f, refused)
		return
	}
	taken := new(journal.TakenError)
	errors.As(err, &taken)
	f.Code, f.Retryable, f.Message = connect.CodeAlreadyExists, false, rpc.CleanText("the turn is undone, because "+taken.Error())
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
		f.Code, f.Retryable = connect.CodeUnavailable, true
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
