package process

import (
	"context"
	"encoding/base64"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file has the step that starts another process, its child, and waits for the reply.
//
// One turn stores the step and the message that starts the child. The end of the child sends an answer, which the actor stores as the
// result of the step. So neither needs a run. A restore can end a child without an answer, so the step
// asks for it from time to time.

// AwaiterHeader is the header of the messages between a step and its child. Its value is the result of EncodeAwaiter.
const AwaiterHeader = "cajun-awaiter"

// EncodeAwaiter returns an awaiter as text.
func EncodeAwaiter(a *statev1.Awaiter) string {
	encoded, _ := proto.MarshalOptions{Deterministic: true}.Marshal(a) // its texts are keys and names, which are UTF-8
	return base64.RawStdEncoding.EncodeToString(encoded)
}

// DecodeAwaiter returns the step that a text names, or nil.
func DecodeAwaiter(text string) *statev1.Awaiter {
	a := new(statev1.Awaiter)
	if encoded, err := base64.RawStdEncoding.DecodeString(text); err != nil || proto.Unmarshal(encoded, a) != nil || a.GetStep() == "" {
		return nil
	}
	return a
}

// TaskRequest returns the request of a task with an Answer or a ChildRequest.
func TaskRequest(content proto.Message) *statev1.Message {
	payload, _ := proto.MarshalOptions{Deterministic: true}.Marshal(content) // its texts were stored or checked before
	return &statev1.Message{Payload: payload}
}

// awaiter returns the part of an awaiter that names a process.
func (s *Processes) awaiter(key string, number uint64) *statev1.Awaiter {
	return &statev1.Awaiter{Kind: s.Kind, Key: key, Process: number}
}

// requestAbout returns the request of a step about its child.
func requestAbout(parent *statev1.Awaiter, step string, child *statev1.Child, cancels bool) *statev1.ChildRequest {
	a := proto.CloneOf(parent)
	a.Step, a.StartedNanos = step, child.GetStartedNanos()
	return &statev1.ChildRequest{Kind: child.GetKind(), Key: child.GetKey(), Awaiter: a, Cancels: cancels}
}

// Start sends the message that starts a child, in the turn of ctx. The message has AwaiterHeader with this value.
type Start func(ctx context.Context, awaiter string) (*statev1.Child, error)

// nextQuestion returns when a step asks for a child that it has started at this time.
func nextQuestion(started, now int64) int64 {
	return nanos.Add(now, min(max(7*time.Duration(min(now-started, int64(24*time.Hour))), 10*time.Minute), 24*time.Hour))
}

// StartChild is one attempt to store the start of the child. It returns the stored row. Its errors are those of RunTurn.
func (s *Step) StartChild(start Start) (*statev1.Step, error) {
	r := s.Run
	p := s.Run.Process
	var next *statev1.Step
	err := r.commitStep(s, func(ctx context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		next = a.Step(p.Number, s.Name)
		if next.GetChild().GetStartedNanos() > max(s.Began, s.Row.GetChild().GetStartedNanos()) {
			return nil, nil // an earlier attempt was stored, although its commit has reported nothing
		}
		if next.GetEndedNanos() != 0 {
			return nil, nil // the postponed child was the victim of a deadlock
		}
		if s.IsCancelledIn(a, row) {
			return nil, ErrCut
		}
		r.Mu.Lock()
		now := r.NextTime()
		r.Mu.Unlock()
		about := requestAbout(p.awaiter(p.Key, p.Number), s.Name, &statev1.Child{StartedNanos: now}, false)
		awaiter := EncodeAwaiter(about.GetAwaiter())
		child, err := resultInTurn(a, func() (*statev1.Child, error) { return start(ctx, awaiter) })
		if err != nil {
			return nil, err
		}
		if child.GetKind() == p.Kind && child.GetKey() == p.Key && child.GetMethod() == r.Method.Spec.Name {
			return nil, Mistake("the child has the same actor and method, so it would wait for its parent: use another actor, or Continue")
		}
		next = proto.CloneOf(s.Row)
		child.StartedNanos = now
		next.Child, next.Retry, next.DueNanos = child, nil, nextQuestion(now, now)
		s.describeResult(next) // the answer is stored without a run
		return r.ProgressChanges(a, row, s.Name, next)
	})
	if err != nil {
		return nil, err
	}
	return next, nil
}

// FailStart returns the changes that give a parent the failure of the message that starts its child, if no attempt should follow. The caller
// then drops the message, because a Resend would start a child without a parent. It must be certain that no attempt has started the child.
// next is the record of the message with this failure. The result is nil for other messages.
func (s *Processes) FailStart(m *statev1.Message, next *statev1.RetryState, f *attempt.Failure) []journal.Change {
	parent := DecodeAwaiter(m.GetHeaders()[AwaiterHeader])
	if parent == nil || link.TaskKind(m.GetTask()) != link.TaskDeliver {
		return nil
	}
	cause := f.Cause
	if cause == nil {
		cause = rpc.Refuse(connect.CodeInternal, "%s", f.Reason)
	}
	if attempt.FateOf(next) != attempt.GiveUp && !rpc.IsLasting(cause.Err()) {
		return nil
	}

	failure := s.stepFailure(cause.Err())
	if f.EndsAbandoned(next) { // the record says why no attempt follows
		failure.Message = next.GetReason()
	}
	failure.Message = "the child was not started: " + failure.GetMessage()
	failure.InternalText = cause.InternalText
	return s.Post(Notices{Answers: []*statev1.Answer{{Awaiter: parent, Failure: failure}}})
}

// AskChild cancels the child, or asks whether it still exists. It returns the stored row, or the reason why the run must end.
func (s *Step) AskChild(cancels bool) (*statev1.Step, error) {
	r := s.Run
	p := s.Run.Process
	var next *statev1.Step
	err := r.Insist("the request to a child", func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		next = a.Step(p.Number, s.Name)
		if next.GetEndedNanos() != 0 || next.GetChild().GetIsPostponed() {
			return nil, nil
		}
		next = proto.CloneOf(next)
		next.IsCancelled, next.DueNanos = cancels, nextQuestion(next.GetChild().GetStartedNanos(), p.Clock.Now())
		request := requestAbout(p.awaiter(p.Key, p.Number), s.Name, next.GetChild(), cancels)
		changes := append(p.Post(Notices{Requests: []*statev1.ChildRequest{request}}), journal.PutStep(p.Number, s.Name, &statev1.StoredTask{Step: next}))
		return append(changes, Wake(p.Number, row, 0)...), nil
	})
	if err != nil {
		return nil, err
	}
	return next, nil
}

// Wake returns the change that ends the sleep of a process, and its pause after a failure if now is not 0.
func Wake(number uint64, row *statev1.StoredTask, now int64) []journal.Change {
	retries := now != 0 && row.GetRetry().GetRetryNanos() > now
	if !retries && row.GetWaitsNanos() == 0 {
		return nil
	}
	row = proto.CloneOf(row)
	row.WaitsNanos = 0
	if retries {
		row.Retry.RetryNanos = now
	}
	return []journal.Change{journal.PutProcess(number, row)}
}

// NoteAnswer gives the run of a process a step whose answer is stored.
func (s *Processes) NoteAnswer(to *statev1.Awaiter, row *statev1.Step) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.byKey[to.GetKey()][to.GetProcess()]; p != nil && p.run != nil {
		if p.arrivals == nil {
			p.arrivals = make(map[string]*statev1.Step)
		}
		p.arrivals[to.GetStep()] = row
		p.run.Nudge()
	}
}

// TakeArrivals returns the rows that NoteAnswer has brought since the last call.
func (r *Run) TakeArrivals() map[string]*statev1.Step {
	p := r.Process
	p.mu.Lock()
	defer p.mu.Unlock()
	rows := p.arrivals
	p.arrivals = nil
	return rows
}
