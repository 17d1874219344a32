package cajun

import (
	"context"
	"strconv"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// ProcessHandle refers to the latest workflow of one method of one actor. With the option once, the actor and the method are the ID of the
// workflow. A handle is only a name, so any node can make one at any time, including a client node.
type ProcessHandle struct{ process dispatch.Process }

// ProcessOf returns the handle of a workflow without a reply. Pass the method of a Pid, such as order.Fulfil. Other functions are treated
// as in [QueueOf]. To start the workflow, call the method.
func ProcessOf[Req proto.Message](method func(context.Context, Req) error) ProcessHandle {
	return ProcessHandle{dispatch.ProcessOf(method)}
}

// ProcessCall is the [ProcessHandle] of a workflow with a reply.
type ProcessCall[Req, Res proto.Message] struct{ ProcessHandle }

// ProcessOfCall is [ProcessOf] for a workflow with a reply.
func ProcessOfCall[Req, Res proto.Message](method func(context.Context, Req) (Res, error)) ProcessCall[Req, Res] {
	return ProcessCall[Req, Res]{ProcessHandle{dispatch.ProcessOfCall(method)}}
}

// ProcessState tells how far a workflow has come.
type ProcessState int

const (
	// ProcessNotFound means that no start has arrived, that the actor was deleted, or that the record of the end has expired.
	ProcessNotFound ProcessState = iota
	// ProcessQueued means that the start is accepted, and the code has not begun.
	ProcessQueued
	// ProcessRunning includes waits, and steps that are retried.
	ProcessRunning
	// ProcessCancelling means that the workflow is cancelled, and has yet to finish its compensations.
	ProcessCancelling
	// ProcessStopped means that the deployed code does not fit the workflow. It goes on after a deployment or a repair.
	ProcessStopped
	// ProcessDeadLetter means that the workflow or its start is a [DeadLetter]. It goes on after a resend.
	ProcessDeadLetter
	// ProcessCompleted means that the code has returned no error.
	ProcessCompleted
	// ProcessFailed means that the workflow has ended with an error.
	ProcessFailed
	// ProcessCancelled means that the workflow has ended after [Cancel], or that an operator has cancelled or discarded it.
	ProcessCancelled
)

// String returns the state in lower case, such as "dead letter".
func (s ProcessState) String() string {
	names := [...]string{"not found", "queued", "running", "cancelling", "stopped", "dead letter", "completed", "failed", "cancelled"}
	if s < 0 || int(s) >= len(names) {
		return "ProcessState(" + strconv.Itoa(int(s)) + ")"
	}
	return names[s]
}

// ProcessStatus describes a workflow at one moment.
type ProcessStatus struct {
	State ProcessState
	// Step is the name of the open step, or of the one that has made the workflow a dead letter. Among the steps of several branches, it is
	// the one with the most failures, or else the latest one.
	Step string
	// Attempts is the number of failed attempts since the workflow last made progress.
	Attempts int
	// Reason is the latest error, or says why the workflow has stopped or was cancelled. It may contain internal details.
	Reason string
	// Started and Ended are cluster times, or zero if that has not happened.
	Started, Ended time.Time
}

// Status describes the workflow. It reflects each start that has returned outside of handlers. Without a workflow, it returns the state
// [ProcessNotFound] and no error.
//
// A handler or a [Turn] can only ask about its own actor, and only for a method with the option once.
func (h ProcessHandle) Status(ctx context.Context) (ProcessStatus, error) {
	s, err := h.process.Status(ctx)
	status := ProcessStatus{State: ProcessState(s.GetState()), Step: s.GetStep(), Attempts: int(s.GetAttempts()), Reason: s.GetReason()}
	if started := s.GetStartedNanos(); started != 0 {
		status.Started = time.Unix(0, started)
	}
	if ended := s.GetEndedNanos(); ended != 0 {
		status.Ended = time.Unix(0, ended)
	}
	return status, rpc.ForProgram(err)
}

// Wait returns nil when the workflow has completed. Otherwise it returns the workflow's error, or an error with the code canceled after a
// cancellation, internal for a [DeadLetter], failed_precondition if the workflow has stopped, and not_found if there is none. These
// errors have the outcome Answered.
//
// Wait survives crashes of the actor's node, and has no timeout. If ctx ends, the workflow goes on. A handler cannot wait, but a [Step] can.
// The method needs the option once if [WithProcessHistory] is 0.
func (h ProcessHandle) Wait(ctx context.Context) error { return rpc.ForProgram(h.process.Wait(ctx)) }

// Start starts the workflow like an async message, and returns when the start is durable. In a handler, it commits with the turn. A start
// that the option once drops is no error.
func (c ProcessCall[Req, Res]) Start(ctx context.Context, req Req) error {
	return rpc.ForProgram(c.process.Start(ctx, req))
}

// Result is [ProcessHandle.Wait] with the reply. It needs the option once, because only then does the actor keep the latest result.
func (c ProcessCall[Req, Res]) Result(ctx context.Context) (Res, error) {
	reply, err := c.process.Result(ctx)
	typed, _ := reply.(Res)
	return typed, rpc.ForProgram(err)
}
