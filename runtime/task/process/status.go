package process

import (
	"cmp"
	"fmt"
	"maps"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file describes a process to programs.

// NeedsWait reports whether a process with this status goes on without an operator or a deployment.
func NeedsWait(status *statev1.ProcessStatus) bool {
	state := status.GetState()
	return state == statev1.ProcessStatus_STATE_QUEUED || state == statev1.ProcessStatus_STATE_RUNNING ||
		state == statev1.ProcessStatus_STATE_CANCELLING
}

// StopOf returns why the code of this node cannot continue a process, or "". method may be nil.
func StopOf(method *Method, number uint64, row *statev1.StoredTask, j *journal.Actor) string {
	if method == nil {
		return "the program of its node lacks the method: deploy one that has it"
	}

	hasSteps := false
	for range j.Steps(number) {
		hasSteps = true
		break
	}
	if version, isSupported := method.VersionFor(row, hasSteps); !isSupported {
		return fmt.Sprintf("the program of its node supports only the versions %d to %d: deploy one that supports version %d",
			method.Spec.Options.OldestVersion, method.NewestVersion(), version)
	}
	if Differs(row) {
		return row.GetRetry().GetReason()
	}
	return ""
}

// DescribeOpen describes a process or its dead letter. The caller holds the lock of j.
func (s *Processes) DescribeOpen(key string, number uint64, row *statev1.StoredTask, j *journal.Actor, hasBegun bool) *statev1.ProcessStatus {
	status := &statev1.ProcessStatus{Number: number, StartedNanos: row.GetStartedNanos(), Attempts: row.GetRetry().GetAttempts(),
		Reason: row.GetRetry().GetReason(), Step: cmp.Or(row.GetFailedStep(), s.presentStep(key, number, row, j))}
	stop := StopOf(s.Method(row.GetMessage().GetMethod()), number, row, j)
	switch {
	case j.Process(number) == nil:
		status.State = statev1.ProcessStatus_STATE_DEAD
	case stop != "":
		status.State, status.Reason = statev1.ProcessStatus_STATE_STOPPED, stop
	case row.GetMessage().GetCancelledNanos() != 0:
		status.State = statev1.ProcessStatus_STATE_CANCELLING
	case hasBegun:
		status.State = statev1.ProcessStatus_STATE_RUNNING
	default:
		status.State = statev1.ProcessStatus_STATE_QUEUED
	}
	return status
}

// DescribeDeadStart describes the dead letter of a start that has never become a process.
func DescribeDeadStart(row *statev1.StoredTask) *statev1.ProcessStatus {
	return &statev1.ProcessStatus{State: statev1.ProcessStatus_STATE_DEAD, Attempts: row.GetRetry().GetAttempts(),
		Reason: "its start has failed: " + row.GetRetry().GetReason()}
}

// presentStep returns the name of the open step that has failed most often, or else of the one that has begun last. It is "" without any.
func (s *Processes) presentStep(key string, number uint64, row *statev1.StoredTask, j *journal.Actor) (present string) {
	stored := func(name string) *statev1.Step { return j.Step(number, name) }
	steps := maps.Collect(j.OpenSteps(number))
	for name, began := range s.Running(key)[number] {
		if stored(name) == nil { // the begin of a Turn is stored with its end
			steps[name] = &statev1.Step{BeganNanos: began}
		}
	}

	for name, step := range steps {
		if HasBranches(step.GetKind()) || IsCancelled(step, row, stored) {
			continue
		}
		best := steps[present]
		order := cmp.Or(cmp.Compare(step.GetFailures(), best.GetFailures()), cmp.Compare(step.GetBeganNanos(), best.GetBeganNanos()),
			cmp.Compare(name, present))
		if order > 0 {
			present = name
		}
	}
	return present
}

// DescribeResult describes an ended process by the row of its result. The reply may be the reference to a large value.
func DescribeResult(row *statev1.StoredTask) *statev1.ProcessStatus {
	end := row.GetStep()
	status := describeEnd(end.GetFailure(), end.GetIsCancelled())
	status.Number, status.StartedNanos, status.EndedNanos = row.GetResult().GetNumber(), end.GetBeganNanos(), end.GetEndedNanos()
	status.Reply, status.LacksReply = end.GetValue(), row.GetResult().GetLacksReply()
	return status
}

// DescribePast describes an ended process by a row of journal.ReadPast, which has neither its reply nor the text of its error.
func DescribePast(row *statev1.StoredTask) *statev1.ProcessStatus {
	past := row.GetPast()
	var failure *statev1.Failure
	switch {
	case past.GetCancelled():
		failure = CancelledEnding().failure
	case past.GetFailure() != nil:
		code := past.GetFailure().GetCode()
		failure = &statev1.Failure{Code: code, Message: fmt.Sprintf("the workflow has failed with the code %v; only a method with the "+
			"option once keeps the text", connect.Code(code))}
	}
	status := describeEnd(failure, past.GetCancelled())
	status.Number, status.StartedNanos, status.EndedNanos = row.GetSequence(), row.GetStartedNanos(), past.GetEndedNanos()
	status.LacksReply = true
	return status
}

func describeEnd(failure *statev1.Failure, isCancelled bool) *statev1.ProcessStatus {
	status := &statev1.ProcessStatus{State: statev1.ProcessStatus_STATE_COMPLETED, Failure: failure, Reason: failure.GetMessage()}
	if isCancelled {
		status.State = statev1.ProcessStatus_STATE_CANCELLED
	} else if failure != nil {
		status.State = statev1.ProcessStatus_STATE_FAILED
	}
	return status
}

// FailureOf returns the error of a wait for a process with this status, or nil if it has completed.
func FailureOf(status *statev1.ProcessStatus) *statev1.Failure {
	switch status.GetState() {
	case statev1.ProcessStatus_STATE_DEAD:
		return deadFailure(status.GetReason())
	case statev1.ProcessStatus_STATE_STOPPED:
		return &statev1.Failure{Code: uint32(connect.CodeFailedPrecondition), InternalText: true,
			Message: "the workflow has stopped, and goes on after a deployment or a repair: " + status.GetReason()}
	}
	return status.GetFailure()
}

// deadFailure returns the error for those who wait for a process that has become a dead letter.
func deadFailure(reason string) *statev1.Failure {
	return &statev1.Failure{Code: uint32(connect.CodeInternal), InternalText: true,
		Message: "the process is a dead letter, and may have had effects; an operator can let it go on: " + reason}
}
