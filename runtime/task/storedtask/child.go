package storedtask

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file cancels processes, and has the rules for the messages between a process and its children.

// maxCancelled is how many processes one write cancels at most. A notice cancels the others.
const maxCancelled = 12

// Cancel adds the cancellation of the processes that a request names to a write. That includes the starts that the actor has accepted.
// The dead letter of a process stays one, and only compensates after a Resend. If isLater is true, it leaves all of them to a notice.
//
// A process that has not begun still runs up to its first step, because its compensations may take back what the handler did that has started it.
// Only one with a reply is dropped: no handler can start it, and its awaiter learns that it has not begun.
func (r Rules) Cancel(w *journal.Write, q *statev1.ChildRequest, isLater bool) *rpc.Failure {
	var n process.Notices
	var marked []uint64
	isFirstPass := q.GetBelow() == 0
	q = proto.CloneOf(q)
	q.Kind = ""
	q.Key = ""
	next := r.NextNumber() // always taken, also if the request has a number
	q.Below = cmp.Or(q.GetBelow(), next)
	mayHaveBegun := make(map[uint64]bool) // a crash or an export leaves no trace of a first attempt
	for number, row := range r.Journal.NextProcesses {
		mayHaveBegun[number] = !r.Processes.KnowsAllRuns(number, row)
	}
	count := 0
	bytes := 0
	found := false
	hasRest := false
	for number, row := range r.named(q) {
		found = found || q.GetAwaiter() == nil || row.GetMessage().GetFormerAwaiter() == nil // it never answers a former awaiter
		if !q.GetCancels() || row.GetMessage().GetCancelledNanos() != 0 {
			continue
		}
		count++
		bytes += proto.Size(row)
		if isLater || count > maxCancelled || (count > 1 && bytes > journal.MaxItem) {
			hasRest = true
			marked = append(marked, number) // its run must not wait for the notice
			continue
		}
		switch {
		case r.Journal.Dead(number) != nil:
			w.Change(journal.PutDead(number, process.Cancelled(row, r.now())))
		case row.GetStartedNanos() == 0 && !startsChild(row):
			w.Change(journal.PutInbox(number, process.Cancelled(row, r.now())))
		case row.GetStartedNanos() == 0:
			n.DropStart(row)
			w.Change(journal.RemoveInbox(number))
		case row.GetAwaiter() == nil || mayHaveBegun[number] || r.HasBegun(number, row):
			w.Change(r.Processes.Compensate(number, row, r.Journal)...)
			marked = append(marked, number)
		default:
			w.Change(r.Processes.Drop(r.Key, number, row, &n)...)
		}
	}
	if !found && isFirstPass && len(q.GetCallKeys()) > 0 && r.hasKeylessProcess(q) {
		return rpc.FailedPrecondition("nothing was cancelled, because no call of %.100q with this idempotency key is open, and a workflow "+
			"from Start keeps no key: leave out the key to cancel all workflows of the method", q.GetMethod())
	}
	if hasRest {
		q.Searched = 0 // the rest may move to the archive meanwhile
	}
	if hasRest || r.SearchesArchive(q) || (isLater && !found) { // the write may add a start
		n.Requests = append(n.Requests, q)
	}
	if !found && q.GetMethod() != "" && r.Processes.Method(q.GetMethod()) == nil {
		return rpc.FailedPrecondition("nothing was cancelled, because the method %.100q of %s is no process on the actor's node", q.GetMethod(), r.Kind)
	}
	if a := q.GetAwaiter(); !found && q.GetIsDelivered() && !r.isAnswering(a) {
		n.Answers = append(n.Answers, &statev1.Answer{Awaiter: a, Failure: &statev1.Failure{Code: uint32(connect.CodeNotFound),
			Message: "the child does not exist, and it is unknown whether it has run: see the dead letters of both actors"}})
	}
	w.Change(r.Processes.Post(n)...)
	w.OnStored(func() { r.Processes.NoteCancelled(r.Key, marked...) })
	return nil
}

// hasKeylessProcess reports whether the method of a request has a process or a start that no idempotency key can name.
func (r Rules) hasKeylessProcess(q *statev1.ChildRequest) bool {
	all := proto.CloneOf(q)
	all.CallKeys = nil
	for _, row := range r.named(all) {
		isAwaited := row.GetAwaiter() != nil || row.GetMessage().GetFormerAwaiter() != nil || startsChild(row)
		if !isAwaited {
			return true
		}
	}
	return false
}

// SpareLaterStarts limits the request of a message's handler, so that it keeps the order of that message's sender. It spares no message of
// the actor to itself, because the actor has sent that before it cancels.
func (r Rules) SpareLaterStarts(q *statev1.ChildRequest, handled Attempt) {
	if handled.Sender != r.OwnSender() {
		q.Handled = handled.Inbox
		q.HandledSender = handled.Sender
	}
}

// spares reports whether an accepted start follows the message whose handler has made a request.
func spares(q *statev1.ChildRequest, number uint64, sender string) bool {
	return sender != "" && sender == q.GetHandledSender() && number > q.GetHandled()
}

// CancelLater returns the notice that cancels what an earlier Cancel of the same write could not see.
func (r Rules) CancelLater(q *statev1.ChildRequest) []journal.Change {
	q = proto.CloneOf(q)
	q.Below = r.NextNumber()
	return r.Processes.Post(process.Notices{Requests: []*statev1.ChildRequest{q}})
}

// isRetriedMessage reports whether a dead letter is an accepted message that is still retried, and no element of a queue.
func isRetriedMessage(row *statev1.StoredTask) bool {
	return row.GetInbox() && row.GetRetry().GetRetryNanos() != 0 && row.GetAddedNanos() == 0
}

// willCancel reports whether the changes of a turn, or a notice, have yet to cancel a process.
func (r Rules) willCancel(changes []journal.Change, number uint64, row *statev1.StoredTask) bool {
	names := func(q *statev1.ChildRequest) bool { return journal.CancelsOwn(q) && r.namedBy(q)(number, row) }
	return process.HasCancelNotice(r.Journal, names) || slices.ContainsFunc(changes, func(c journal.Change) bool {
		return (c.CancelsProcess() && c.IsAboutSame(journal.RemoveProcess(number))) || slices.ContainsFunc(c.ChildRequests(), names)
	})
}

// startsChild reports whether a parent has sent an accepted start.
func startsChild(row *statev1.StoredTask) bool {
	return row.GetMessage().GetHeaders()[process.AwaiterHeader] != ""
}

// IsCancelled reports whether the start that an accepted message is has a cancellation: in its row, or in a notice whose job it has passed.
func (r Rules) IsCancelled(start Attempt) bool {
	row, _, _ := r.Row(start)
	return row.GetMessage().GetCancelledNanos() != 0 || process.HasCancelNotice(r.Journal, func(q *statev1.ChildRequest) bool {
		return len(q.GetCallKeys()) == 0 && start.Inbox < q.GetBelow() && !spares(q, start.Inbox, start.Sender) &&
			r.IsSameMethod(start.Method, q.GetMethod())
	})
}

// SearchesArchive reports whether a cancellation has yet to look at dead letters in the archive. That of a parent does not, because the
// parent gets an answer as soon as its child is a dead letter.
func (r Rules) SearchesArchive(q *statev1.ChildRequest) bool {
	return q.GetAwaiter() == nil && q.GetSearched() < q.GetBelow() && r.Journal.MayHaveArchivedProcesses()
}

// CancelArchived returns the changes that cancel the first of some dead letters from the archive, as many as fit into a write. These are all
// up to the number last. searched is how far the changes come.
func (r Rules) CancelArchived(q *statev1.ChildRequest, rows []*statev1.StoredTask, last uint64) (changes []journal.Change, searched uint64) {
	isNamed := r.namedBy(q)
	bytes := 0
	for _, row := range rows {
		if !isNamed(row.GetSequence(), row) || row.GetMessage().GetCancelledNanos() != 0 {
			continue
		}
		changes, bytes = append(changes, journal.ReplaceArchived(process.Cancelled(row, r.now()))), bytes+proto.Size(row)
		if len(changes) == MaxDeadChanges || bytes >= journal.MaxItem/2 {
			return changes, row.GetSequence()
		}
	}
	return changes, last
}

// namedBy returns a function that reports whether a request names an accepted start or a process.
func (r Rules) namedBy(q *statev1.ChildRequest) func(number uint64, row *statev1.StoredTask) bool {
	step := ""
	if q.GetAwaiter() != nil {
		step = process.EncodeAwaiter(q.GetAwaiter())
	}
	return func(number uint64, row *statev1.StoredTask) bool {
		m := row.GetMessage()
		have := cmp.Or(row.GetAwaiter(), row.GetMessage().GetFormerAwaiter())
		switch {
		case step != "" && row.GetStartedNanos() == 0:
			return link.TaskKind(m.GetTask()) == link.TaskDeliver && m.GetHeaders()[process.AwaiterHeader] == step
		case step != "":
			return have.GetStartedNanos() == q.GetAwaiter().GetStartedNanos() && proto.Equal(have, q.GetAwaiter())
		case len(q.GetCallKeys()) > 0 && !slices.Contains(q.GetCallKeys(), have.GetCallKey()):
			return false
		case row.GetStartedNanos() == 0 && spares(q, number, row.GetSender()):
			return false
		}
		return number < q.GetBelow() && r.IsSameMethod(m.GetMethod(), q.GetMethod()) && (row.GetStartedNanos() != 0 || r.Processes.Method(m.GetMethod()) != nil)
	}
}

// named returns the accepted starts and the processes that a request names. The starts come first, because each would get a new number
// as a process.
func (r Rules) named(q *statev1.ChildRequest) iter.Seq2[uint64, *statev1.StoredTask] {
	isNamed := r.namedBy(q)
	return func(yield func(uint64, *statev1.StoredTask) bool) {
		for _, all := range []iter.Seq2[uint64, *statev1.StoredTask]{r.Journal.Received, r.Journal.Processes} {
			for number, row := range all {
				if isNamed(number, row) && !yield(number, row) {
					return
				}
			}
		}
		for number, row := range r.Journal.DeadLetters {
			if (row.GetStartedNanos() != 0 || (isRetriedMessage(row) && !startsChild(row))) && isNamed(number, row) && !yield(number, row) {
				return
			}
		}
	}
}

// isAnswering reports whether an answer for an awaiter has yet to leave the actor.
func (r Rules) isAnswering(to *statev1.Awaiter) bool {
	_, isSent := r.FindMessage(link.TaskAnswer, to)
	return isSent || r.FindAnswer(func(a *statev1.Awaiter) bool { return proto.Equal(a, to) }) != nil
}

// FindAnswer returns the first awaiter among the notices for which matches is true, or nil.
func (r Rules) FindAnswer(matches func(*statev1.Awaiter) bool) *statev1.Awaiter {
	for _, number := range r.Journal.InStartOrder(process.NoticeMethod) {
		answers := r.Journal.Process(number).GetAnswers()
		if i := slices.IndexFunc(answers, func(a *statev1.Answer) bool { return matches(a.GetAwaiter()) }); i >= 0 {
			return answers[i].GetAwaiter()
		}
	}
	return nil
}

// FindMessage looks for a message between a step and its child that the actor has yet to deliver or to handle. dead is its number if it is
// a dead letter, and otherwise 0.
func (r Rules) FindMessage(task link.TaskKind, step *statev1.Awaiter) (dead uint64, found bool) {
	header := process.EncodeAwaiter(step)
	matches := func(row *statev1.StoredTask) bool {
		return link.TaskKind(row.GetMessage().GetTask()) == task && row.GetMessage().GetHeaders()[process.AwaiterHeader] == header
	}
	for _, row := range r.Journal.Sent {
		found = found || matches(row)
	}
	for _, row := range r.Journal.Received {
		found = found || matches(row)
	}
	for number, row := range r.Journal.DeadLetters {
		if matches(row) && row.GetRetry().GetRetryNanos() != 0 {
			return number, true
		}
	}
	return 0, found
}

// space implements process.Space.
type space struct{ Rules }

func (s space) Room(size int) error { return s.RoomFor(size).Err() }
func (s space) Bytes() int          { return s.Journal.Counts().Bytes }

// NeedsApart reports whether the reply of a child is stored apart from the step of its parent.
func (r Rules) NeedsApart(a *statev1.Answer) bool {
	const endBytes = 32 // for the time of the end, and the tags
	to := a.GetAwaiter()
	size := proto.Size(r.Journal.Step(to.GetProcess(), to.GetStep())) + len(a.GetPayload()) + endBytes
	return process.NeedsApart(space{r}, a.GetPayload(), size)
}

// TakeAnswer adds the answer of a child to a write, if its parent still waits for it.
func (r Rules) TakeAnswer(w *journal.Write, a *statev1.Answer) {
	step := r.openAwait(a.GetAwaiter())
	if step != nil && !step.GetChild().GetIsPostponed() {
		r.storeAnswer(w, a, proto.CloneOf(step))
	}
}

// FailPostponed ends an Await whose child is still postponed, so that the start is not sent again.
func (r Rules) FailPostponed(w *journal.Write, to *statev1.Awaiter, failure *statev1.Failure) {
	step := r.openAwait(to)
	if !step.GetChild().GetIsPostponed() {
		return
	}

	step = proto.CloneOf(step)
	step.Child.IsPostponed = false
	r.storeAnswer(w, &statev1.Answer{Awaiter: to, Failure: failure}, step)
}

// FailQueued ends a process whose code has not begun, and sends the failure to its awaiter.
func (r Rules) FailQueued(w *journal.Write, number uint64, failure *statev1.Failure) {
	w.Change(r.Processes.Refuse(r.Key, number, r.Journal.Process(number), failure)...)
}

// openAwait returns the step that an awaiter names, or nil if that has ended or has sent another start.
func (r Rules) openAwait(to *statev1.Awaiter) *statev1.Step {
	step := r.Journal.Step(to.GetProcess(), to.GetStep())
	if child := step.GetChild(); child == nil || child.GetStartedNanos() != to.GetStartedNanos() || step.GetEndedNanos() != 0 {
		return nil
	}
	return step
}

// storeAnswer lets a write store an answer in the step of its awaiter. It modifies step.
func (r Rules) storeAnswer(w *journal.Write, a *statev1.Answer, step *statev1.Step) {
	to := a.GetAwaiter()
	now := r.now()
	if a.GetIsPostponed() {
		pause := int64(min(max(time.Duration(now-step.GetBeganNanos())/4, time.Second), time.Minute).Round(time.Second))
		step.Child.IsPostponed = true
		step.IsCancelled = false
		step.DueNanos = now - now%pause + 2*pause // so that many steps share a run
	} else {
		step.Value, step.Failure, step.EndedNanos = a.GetPayload(), a.GetFailure(), max(now, step.GetChild().GetStartedNanos()+1)
		if step.Failure != nil {
			step.Failure = proto.CloneOf(step.Failure)
			step.Failure.Causes = rpc.Causes(step.Failure.GetCauses()).Received()
		}
		if fail := r.RoomFor(proto.Size(step)); fail != nil && !process.FitsReserve(r.Journal.Counts().Bytes, proto.Size(step)) {
			step.Value, step.Failure = nil, &statev1.Failure{Code: uint32(fail.Code), Message: "the child has ended, but its reply is lost: " + fail.Message}
		}
		step.IsCancelled = step.GetIsCancelled() && step.GetFailure() != nil // a reply may need a compensation
	}
	w.Change(journal.PutStep(to.GetProcess(), to.GetStep(), &statev1.StoredTask{Step: step}))
	w.Change(process.Wake(to.GetProcess(), r.Journal.Process(to.GetProcess()), now)...)
	w.OnStored(func() { r.Processes.NoteAnswer(to, step) })
}

// Send adds a message to another actor to a write that no handler makes.
func (r Rules) Send(w *journal.Write, m *statev1.Message) {
	d := new(DeadChanges)
	r.sendNew(d, m)
	w.Change(d.Changes...)
	w.Then(d.After)
}
