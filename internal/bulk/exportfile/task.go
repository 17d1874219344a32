package exportfile

import (
	"encoding/base64"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has what the writer and the reader know about stored tasks.

const (
	// TaskMethod is the method of the messages and idempotency keys that the engine makes for itself. It equals rpc.TaskMethodName.
	TaskMethod = "(task)"
	// noticeMethod is the method of a row that has the name of a process, and only has messages to send.
	noticeMethod = processview.NoticeMethod
	// awaiterHeader equals process.AwaiterHeader.
	awaiterHeader = "cajun-awaiter"
	// These are the values of link.TaskAnswer and link.TaskChildRequest.
	answerTask, childRequestTask = 61, 62
)

// taskType is a type of lines with a StoredTask beside the record.
type taskType struct {
	name   string
	stored journal.TaskSort
	sort   Sort
	// plural describes such lines in a Note.
	plural string
}

// taskTypes returns the types in the order of their rows. Steps follow their process, and are not among them.
func taskTypes() [9]taskType {
	return [...]taskType{
		{"dead_letter", journal.DeadLetter, DeadLetter, "dead letters"},
		{"ended_process", journal.EndedProcess, Other, "ended processes"},
		{"received", journal.Received, Message, "accepted messages"},
		{"sent", journal.Sent, Message, "messages to other actors"},
		{"process", journal.Process, Process, "processes"},
		{"queue", journal.QueueState, Other, "queues"},
		{resultLine, journal.Step, Other, "results of processes"},
		{"timer", journal.Timer, Timer, "timers"},
		{"queued", journal.Queued, Queued, "elements of queues"},
	}
}

func findType(matches func(taskType) bool) (t taskType, found bool) {
	for _, t := range taskTypes() {
		if matches(t) {
			return t, true
		}
	}
	return t, false
}

// isNamed reports whether the rows have a name in the place of a number.
func (t taskType) isNamed() bool {
	return t.stored == journal.Timer || t.stored == journal.QueueState || t.name == resultLine
}

// headerAwaiter returns the awaiter in the headers of a message, or nil.
func headerAwaiter(m *statev1.Message) *statev1.Awaiter {
	text, found := m.GetHeaders()[awaiterHeader]
	if !found {
		return nil
	}
	a := new(statev1.Awaiter)
	if encoded, err := base64.RawStdEncoding.DecodeString(text); err != nil || decode(encoded, a) != nil {
		return nil
	}
	return a
}

// A reference calls its function with the identity of a kind and a key, which that may change.
type reference func(kind, key *string) error

// inAwaiter passes the parent of an awaiter, which may be nil.
func (visit reference) inAwaiter(a *statev1.Awaiter) error {
	if a.GetKind() == "" {
		return nil
	}
	return visit(&a.Kind, &a.Key)
}

func (visit reference) inChildRequest(q *statev1.ChildRequest) error {
	if q.GetKind() != "" {
		if err := visit(&q.Kind, &q.Key); err != nil {
			return err
		}
	}
	return visit.inAwaiter(q.GetAwaiter())
}

// awaitersOf returns who waits for the replies in a task. Some may be nil.
func awaitersOf(t *statev1.StoredTask) []*statev1.Awaiter {
	awaiters := []*statev1.Awaiter{t.GetAwaiter(), t.GetMessage().GetFormerAwaiter()}
	for _, answer := range t.GetAnswers() {
		awaiters = append(awaiters, answer.GetAwaiter())
	}
	return awaiters
}

// inTask passes the parents and children of processes that a task names.
func (visit reference) inTask(t *statev1.StoredTask) error {
	for _, a := range awaitersOf(t) {
		if err := visit.inAwaiter(a); err != nil {
			return err
		}
	}
	for _, q := range t.GetChildRequests() {
		if err := visit.inChildRequest(q); err != nil {
			return err
		}
	}
	for _, s := range append([]*statev1.Step{t.GetStep()}, t.GetPast().GetSteps()...) {
		if child := s.GetChild(); child.GetKind() != "" {
			if err := visit(&child.Kind, &child.Key); err != nil {
				return err
			}
		}
	}
	if err := visit.inHeaders(t.GetMessage()); err != nil {
		return err
	}
	return visit.inNotice(t.GetMessage())
}

func (visit reference) inHeaders(m *statev1.Message) error {
	a := headerAwaiter(m)
	kind := a.GetKind()
	key := a.GetKey()
	if err := visit.inAwaiter(a); err != nil || (a.GetKind() == kind && a.GetKey() == key) {
		return err
	}
	encoded, err := encode(a)
	m.Headers[awaiterHeader] = base64.RawStdEncoding.EncodeToString(encoded)
	return err
}

// inNotice passes the actors in a message between a step and its child. A large answer has them only in the headers.
func (visit reference) inNotice(m *statev1.Message) (err error) {
	outer := new(statev1.Message)
	answer := new(statev1.Answer)
	request := new(statev1.ChildRequest)
	if m.GetMethod() != TaskMethod || len(m.GetPayload()) == 0 || decode(m.GetPayload(), outer) != nil {
		return nil
	}
	switch {
	case m.GetTask() == answerTask && decode(outer.GetPayload(), answer) == nil:
		err = visit.inAwaiter(answer.GetAwaiter())
		if err == nil {
			outer.Payload, err = encode(answer)
		}
	case m.GetTask() == childRequestTask && decode(outer.GetPayload(), request) == nil:
		err = visit.inChildRequest(request)
		if err == nil {
			outer.Payload, err = encode(request)
		}
	default:
		return nil
	}
	if err == nil {
		m.Payload, err = encode(outer)
	}
	return err
}
