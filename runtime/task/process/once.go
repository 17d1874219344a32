package process

import (
	"context"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has what the option once adds to a process: its end stores a result, and the awaiter of a surplus start gets a refusal.
// Package storedtask decides which start is surplus.

// maxResidentReply is the maximum size of a reply in the row of a result, in bytes. That row stays in the memory of its actor.
const maxResidentReply = 16 << 10

// surplusType is the full name of the detail with which a surplus call is refused.
const surplusType = "cajun.state.v1.SurplusStart"

// IsOnce reports whether the method has the option once. m may be nil.
func (m *Method) IsOnce() bool { return m != nil && m.Spec.Options.Once != 0 }

// KeepsReply reports whether programs can read the reply or the error of a process later, so that it needs no awaiter.
func (m *Method) KeepsReply() bool { return m.IsOnce() && m.Spec.Replies() }

// keptReply returns the reply of the run as its result stores it.
func (r *Run) keptReply(a Actor) ([]byte, error) {
	reply := r.Ending.reply
	if !r.Method.IsOnce() || len(reply) <= maxResidentReply {
		return reply, nil
	}
	v, err := a.PutValue(r.Process.Number, reply)
	return v.Encode(), err
}

// resultChange returns the change that stores how a process of the method has ended.
func (m *Method) resultChange(number uint64, row *statev1.StoredTask, e Ending, now int64) journal.Change {
	end := &statev1.Step{Value: e.keptReply, Failure: proto.CloneOf(e.failure), IsCancelled: e.isCancelled,
		BeganNanos: row.GetStartedNanos(), EndedNanos: now}
	result := &statev1.ProcessResult{Number: number, KeepsActor: m.Spec.Options.Once == rpc.OnceEver}
	return journal.PutResult(row.GetMessage().GetMethod(), &statev1.StoredTask{Step: end, Result: result})
}

// RefuseSurplus returns the changes that tell an awaiter that its start is dropped because of an earlier process. The answer to a call is
// stored under its key, so that no retry starts a process later. The node of the caller then waits for the earlier one, see SurplusOf.
func (s *Processes) RefuseSurplus(m *Method, to *statev1.Awaiter, earlier uint64) []journal.Change {
	failure := &statev1.Failure{Code: uint32(connect.CodeAlreadyExists), Message: m.Spec.Path() + " was not started, because it has the " +
		"option once, and its actor already has a workflow: get the result of that one with cajun.ProcessOfCall, or use another actor"}
	if to.GetCallKey() != "" {
		detail, _ := proto.Marshal(&statev1.SurplusStart{Number: earlier}) // it has only a number
		failure.Details = []*statev1.Detail{{Type: surplusType, Value: detail}}
	}
	return s.Post(Notices{Answers: []*statev1.Answer{{Awaiter: to, Failure: failure}}})
}

// SurplusOf returns the number of the earlier process if RefuseSurplus has made a failure, which may be nil.
func SurplusOf(fail *rpc.Failure) (earlier uint64, isSurplus bool) {
	if fail == nil {
		return 0, false
	}
	for _, d := range fail.Details {
		detail := new(statev1.SurplusStart)
		if d.Type == surplusType && proto.Unmarshal(d.Value, detail) == nil {
			return detail.GetNumber(), true
		}
	}
	return 0, false
}

// IsStepOf reports whether ctx is that of a step of a process with this actor and method.
func IsStepOf(ctx context.Context, actor rpc.ActorID, method string) bool {
	attempt, _ := ctx.Value(attemptKey{}).(attemptValue)
	if attempt.step == nil {
		return false
	}
	r := attempt.step.Run
	return r.Process.Kind == actor.Kind && r.Process.Key == actor.Key && r.Process.Method(method) == r.Method
}
