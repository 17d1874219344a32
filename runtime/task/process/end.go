package process

import (
	"errors"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file ends a process, and tells its awaiter and its children.

// Ending is how a process ends.
type Ending struct {
	// reply is encoded. failure takes its place, unless it is nil.
	reply       []byte
	failure     *statev1.Failure
	isCancelled bool
	// keptReply is the reply for the result of a method with the option once. The turn of the end sets it.
	keptReply []byte
	// next is nil unless the process continues with another request.
	next *continuation

	// The driver sets the other fields. Steps has all steps, also those that are not stored.
	Steps map[string]*statev1.Step
	// MayCompensate is true if the process continues, and has compensations. A cancellation before the commit then gives ErrAgain.
	MayCompensate bool
}

// Continues reports whether the process begins again with another request.
func (e *Ending) Continues() bool { return e.next != nil }

// CancelledEnding returns the ending of a process whose code was cancelled.
func CancelledEnding() Ending { return cancelled("the process was cancelled") }

// cancelled returns the ending of a cancelled process.
func cancelled(text string) Ending {
	return Ending{failure: &statev1.Failure{Code: uint32(connect.CodeCanceled), Message: text}, isCancelled: true}
}

// continuation is the error with which the code asks to begin again.
type continuation struct{ request []byte }

func (*continuation) Error() string {
	return "the process continues with another request: return this error from its method"
}

// IsContinuation reports whether an error has the result of Continue in it.
func IsContinuation(err error) bool { return errors.As(err, new(*continuation)) }

// Continue returns the error that lets the process begin again with a request.
func (r *Run) Continue(req proto.Message) error {
	spec := r.Method.Spec
	if want := spec.Request().Descriptor().FullName(); req == nil || !req.ProtoReflect().IsValid() || req.ProtoReflect().Descriptor().FullName() != want {
		return Mistake("Continue has got %T: give it a %s that is not nil", req, want)
	}
	req = spec.RequestCopier.Clone(req)
	rpc.FillKeyField(spec, r.Process.Key, req)
	encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(req)
	if err != nil {
		return Mistake("the request for Continue cannot be stored: %w", err)
	}
	if err := checkSize(encoded, MaxValue); err != nil {
		return Mistake("the request for Continue %w", err)
	}
	return &continuation{encoded}
}

// maxReply is the maximum size of a reply in its row, in bytes. That row also has the awaiter.
const maxReply = MaxResult - 4<<10

// EndingOf returns how the process ends after its code has returned. If it does not end, the error is the failure of the run.
// isCompensated is true if compensations have followed the error.
func (r *Run) EndingOf(reply proto.Message, err error, isCompensated bool) (Ending, error) {
	final, _ := errors.AsType[*Final](err)
	switch next, continues := errors.AsType[*continuation](err); {
	case continues:
		return Ending{next: next}, ErrDone
	case final != nil && final.mistake, err != nil && !isCompensated && !r.reportsError():
		return Ending{}, err
	case err != nil:
		return Ending{failure: r.Process.endFailure(err)}, ErrDone
	case !r.Method.Spec.Replies():
		return Ending{}, ErrDone
	case reply == nil || !reply.ProtoReflect().IsValid():
		return Ending{}, Mistake("the process has returned neither a reply nor an error: return an empty message instead of nil")
	}
	encoded, err := proto.Marshal(reply)
	if err != nil {
		return Ending{}, Mistake("the reply of the process cannot be stored: %w", err)
	}
	if err := r.Process.checkReply(encoded); err != nil {
		return Ending{}, err
	}
	return Ending{reply: encoded}, ErrDone
}

// reportsError reports whether anyone can get the error with which the code ends.
func (r *Run) reportsError() bool { return r.Row.GetAwaiter() != nil || r.Method.KeepsReply() }

// ended returns the changes that remove a process after its end. They leave a record for operators, and with the option once its result.
func (s *Processes) ended(key string, number uint64, row *statev1.StoredTask, steps map[string]*statev1.Step, e Ending, n *Notices) []journal.Change {
	changes := append(make([]journal.Change, 0, rowsOfEnded(row)), journal.RemoveProcess(number))
	if steps != nil {
		changes = append(changes, journal.RemoveSteps(number))
	}
	n.cancelChildren(s.awaiter(key, number), steps)
	if observer, isObserved := s.Observer.(Observer); isObserved && e.Steps != nil {
		observer.Ended(s.LogOf(key, row, e.Steps))
	}
	if e.next != nil {
		next := restartedRow(row, 0, 0)
		next.Message = proto.CloneOf(row.GetMessage())
		next.Message.Continuations++
		next.Message.Payload = e.next.request
		if m := s.Method(next.GetMessage().GetMethod()); m != nil {
			m.Stamp(next)
		}
		changes[0] = journal.PutProcess(number, next) // its steps have other keys
		return changes
	}
	n.answer(row, e)
	method := s.Method(row.GetMessage().GetMethod())
	if method.IsOnce() {
		changes = append(changes, method.resultChange(number, row, e, s.Clock.Now()))
	}
	if s.KeepsPast > 0 {
		past := pastRow(method, row, steps, s.Clock.Now())
		past.Past.Cancelled = e.isCancelled
		if e.failure != nil && !e.isCancelled {
			past.Past.Failure = &statev1.Failure{Code: e.failure.GetCode()}
		}
		changes = append(changes, journal.PutPast(number, past))
	}
	return changes
}

// GiveUp returns the changes that tell the awaiter of a process that it has become a dead letter. It modifies the row, because
// nobody waits for the reply after a Resend.
func (s *Processes) GiveUp(row *statev1.StoredTask) []journal.Change {
	var n Notices
	n.answer(row, Ending{failure: deadFailure(row.GetRetry().GetReason())})
	if row.GetAwaiter() != nil {
		row.Message = proto.CloneOf(row.GetMessage())
		row.Message.FormerAwaiter = row.GetAwaiter()
		row.Awaiter = nil
	}
	return s.Post(n)
}

// NoteDeleted adds the notices for a process whose actor is deleted, or the ones that such a row has yet to send.
func (s *Processes) NoteDeleted(key string, number uint64, row *statev1.StoredTask, j *journal.Actor, n *Notices) {
	n.Answers, n.Requests = append(n.Answers, row.GetAnswers()...), append(n.Requests, row.GetChildRequests()...)
	n.answer(row, Ending{failure: &statev1.Failure{Code: uint32(connect.CodeNotFound),
		Message: "the actor of the process was deleted before the process had ended; its steps may have had effects"}})
	n.cancelChildren(s.awaiter(key, number), maps.Collect(j.Steps(number)))
}

// Notices are what processes have to tell others. A row with the method NoticeMethod keeps them until a job has sent them, because not
// each write can send messages.
type Notices struct {
	Answers  []*statev1.Answer
	Requests []*statev1.ChildRequest
}

// NoticeMethod is the method of the rows with notices.
const NoticeMethod = processview.NoticeMethod

// HasCancelNotice reports whether a notice has yet to cancel processes of its own actor. If matches is not nil, it selects the requests.
func HasCancelNotice(j *journal.Actor, matches func(*statev1.ChildRequest) bool) bool {
	return slices.ContainsFunc(j.InStartOrder(NoticeMethod), func(number uint64) bool {
		return slices.ContainsFunc(j.Process(number).GetChildRequests(), func(q *statev1.ChildRequest) bool {
			return journal.CancelsOwn(q) && (matches == nil || matches(q))
		})
	})
}

// answer adds the answer for the awaiter of a process, if it has one.
func (n *Notices) answer(row *statev1.StoredTask, e Ending) {
	if to := row.GetAwaiter(); to != nil {
		n.Answers = append(n.Answers, &statev1.Answer{Awaiter: to, Payload: e.reply, Failure: e.failure})
	}
}

// DropStart adds the answer for the accepted start of a child that is cancelled.
func (n *Notices) DropStart(row *statev1.StoredTask) {
	n.answer(&statev1.StoredTask{Awaiter: DecodeAwaiter(row.GetMessage().GetHeaders()[AwaiterHeader])}, cancelled(neverBegun))
}

const neverBegun = "the process was cancelled before it had begun"

// cancelChildren adds the cancellations of the children that a process still waits for.
func (n *Notices) cancelChildren(parent *statev1.Awaiter, steps map[string]*statev1.Step) {
	var open []string
	for name, s := range steps {
		if awaitsChild(s) {
			open = append(open, name)
		}
	}
	// The latest ones come first, because they may wait in a line behind the others.
	slices.SortFunc(open, func(x, y string) int { return int(steps[y].GetBeganNanos() - steps[x].GetBeganNanos()) })
	for _, name := range open {
		n.Requests = append(n.Requests, requestAbout(parent, name, steps[name].GetChild(), true))
	}
}

// maxNoticeRows bounds the rows that one write has for notices.
const maxNoticeRows = 4

// Post returns the changes that store notices. Children whose cancellations have no room go on, and their replies are dropped.
func (s *Processes) Post(n Notices) (changes []journal.Change) {
	var row *statev1.StoredTask
	size := 0
	makeRoom := func(m proto.Message) {
		size += proto.Size(m) + 8
		if row == nil || size > journal.MaxItem {
			row, size = &statev1.StoredTask{Message: &statev1.Message{Method: NoticeMethod}, StartedNanos: s.Clock.Now()}, proto.Size(m)
			changes = append(changes, journal.PutProcess(s.NextNumber(), row))
		}
	}
	for _, a := range n.Answers {
		makeRoom(a)
		row.Answers = append(row.Answers, a)
	}
	for i, q := range n.Requests {
		if len(changes) >= maxNoticeRows && size+proto.Size(q)+8 > journal.MaxItem {
			s.Logger.Warn("a workflow has ended with too many children to cancel them all; these continue", "kind", s.Kind,
				"children", len(n.Requests)-i)
			break
		}
		makeRoom(q)
		row.ChildRequests = append(row.ChildRequests, q)
	}
	return changes
}
