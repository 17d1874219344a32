package queue

import (
	"cmp"
	"errors"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/feature/archive"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file changes queues for operators.

// errSkipped ends the run of a process that an operator has skipped.
var errSkipped = errors.New("an operator has skipped the process")

// Requests returns the requests about queues. of returns the Queues of an actor.
func Requests(of func(feature.Actor) *Queues) feature.Requests {
	change := func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure { return of(a).change(c.Task, w) }
	clearAll := func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure { return of(a).clearAll(c.Name, w) }
	clearShown := func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure { return of(a).clearShown(c, w) }
	return feature.Requests{
		link.TaskReadQueue:   {Read: func(a feature.Actor, c feature.Call) (proto.Message, *rpc.Failure) { return of(a).read(c.Name) }},
		link.TaskPauseQueue:  {Name: "pause queue", IsByName: true, Change: change},
		link.TaskResumeQueue: {Name: "resume queue", IsByName: true, Change: change},
		link.TaskRetryQueue:  {Name: "retry in queue", IsByName: true, Change: change},
		link.TaskSkipInQueue: {Name: "skip in queue", IsByName: true, Change: change},
		link.TaskClearQueue:  {Name: "clear queue", IsByName: true, Change: clearAll},

		link.TaskClearShownElements: {Name: "clear queue", IsByName: true, Change: clearShown},
	}
}

// named returns the stored name and the rules of the queue that a request names.
func (qs *Queues) named(method string) (string, *statev1.QueueRules, *rpc.Failure) {
	j := qs.actor.Journal()
	m := qs.kind.byName[method]
	name := method
	if m != nil {
		name = m.NameInUse(j)
	}
	if m != nil && m.IsDeclared {
		return name, m.Rules, nil
	}
	if q := j.Queue(name); isBusy(q) {
		return name, q.GetRules(), nil
	}
	return "", nil, rpc.Refuse(connect.CodeNotFound, "nothing was done, because %s has no method %.100q with the option queue",
		qs.actor.Tasks().Kind, method)
}

// read returns the status of a queue.
func (qs *Queues) read(method string) (proto.Message, *rpc.Failure) {
	name, rules, fail := qs.named(method)
	if fail != nil {
		return nil, fail
	}
	r := tasks{qs.actor.Tasks()}
	now := qs.actor.Now()
	status := qs.kind.statusOf(r.Journal, r.queueOrNew(name, rules), now)
	status.RunsPerSecond = qs.statuses.runsPerSecond(r.Key, name, now)
	return &statev1.DeadList{Queue: status}, nil
}

// change adds what an operator asks for to a write.
func (qs *Queues) change(task link.Task, w *journal.Write) *rpc.Failure {
	name, rules, fail := qs.named(task.Name)
	if fail != nil {
		return fail
	}
	// After a late alias, a method can have a queue under each name. A pause stops all of them, and other changes find the one that needs them.
	r := tasks{qs.actor.Tasks()}
	names := []string{name}
	if m := qs.kind.byName[name]; m != nil {
		names = append(names, slices.DeleteFunc(slices.Clone(m.Names), func(other string) bool { return other == name || !isInUse(r.Journal, other) })...)
	}
	w.UseReserve = true
	for _, task.Name = range names {
		if task.Kind == link.TaskRetryQueue {
			if fail := qs.prepareRetry(rules, task); fail != nil {
				return fail
			}
		}
		fail = r.change(w, rules, task)
		if isForAll := task.Kind == link.TaskPauseQueue || task.Kind == link.TaskResumeQueue; fail != nil || (!isForAll && len(w.Changes) > 0) {
			break
		}
	}
	return fail
}

// prepareRetry rewinds the process that blocks a queue to its final error.
func (qs *Queues) prepareRetry(rules *statev1.QueueRules, task link.Task) *rpc.Failure {
	r := tasks{qs.actor.Tasks()}
	number, _ := firstFailing(r.Journal, r.queueOrNew(task.Name, rules))
	if task.Sequence != 0 && task.Sequence != number {
		return nil
	}
	return archive.PrepareResend(qs.actor, number)
}

// change is Queues.change for one queue. It adds nothing if there is nothing to change.
func (r tasks) change(w *journal.Write, rules *statev1.QueueRules, task link.Task) *rpc.Failure {
	q := r.queueOrNew(task.Name, rules)
	next := q.Edit()
	switch pauses := task.Kind == link.TaskPauseQueue; task.Kind {
	case link.TaskPauseQueue, link.TaskResumeQueue:
		if next.GetPaused() == pauses {
			return nil
		}
		if next.GetRules() == nil {
			next.Rules = rules
		}
		if pauses {
			r.Processes.NotePause(r.Key, task.Name)
		}
		next.Paused, next.ResumedNanos = pauses, r.Outbox.Clock.Elapsed()
		w.Change(journal.PutQueue(task.Name, next))
		return nil
	}
	number, row := firstFailing(r.Journal, q)
	if task.Sequence != 0 && task.Sequence != number {
		return nil
	}
	if task.Kind == link.TaskRetryQueue && next.GetHeldNanos() > r.Outbox.Clock.Now() {
		next.HeldNanos = 0
		w.Change(journal.PutQueue(task.Name, next))
	}
	switch {
	case row == nil:
		return nil
	case task.Kind == link.TaskSkipInQueue:
		r.skip(w, number, proto.CloneOf(row))
		return nil
	case r.Journal.Dead(number) != nil:
		resent, fail := r.ChangeDeadLetters(link.TaskResend, []uint64{number}, nil)
		if fail != nil {
			return fail
		}
		w.Change(resent.Changes...)
		w.Then(resent.After)
		return nil
	case number == r.Journal.LeftoverProcess(q):
		return rpc.FailedPrecondition("nothing was retried, because %s", leftoverReason)
	}
	now := r.Outbox.Clock.Now()
	if r.Journal.Front(number) == nil {
		w.Change(journal.PutProcess(number, process.Hurried(number, row, r.Journal, now)))
		return nil
	}
	row = proto.CloneOf(row)
	row.Retry.RetryNanos = min(row.GetRetry().GetRetryNanos(), now)
	w.Change(journal.PutFront(number, row))
	return nil
}

// queueOrNew returns the queue of a method. One that is not stored yet may have processes from before the method got the option.
func (r tasks) queueOrNew(method string, rules *statev1.QueueRules) *journal.Queue {
	if q := r.Journal.Queue(method); q != nil {
		return q
	}
	return &journal.Queue{Method: method, Queue: &statev1.Queue{Rules: rules}}
}

// skip makes a failing element a dead letter that is given up, and blocks nothing. It modifies the row.
func (r tasks) skip(w *journal.Write, number uint64, row *statev1.StoredTask) {
	if row.GetRetry().GetReason() == "" && r.Journal.Process(number) != nil { // a leftover process need not have failed
		row.Retry = cmp.Or(row.GetRetry(), new(statev1.RetryState))
		row.Retry.Reason = errSkipped.Error()
	}
	row.Retry.Blocks = false
	row.Retry.RetryNanos = 0
	row.Retry.RunningEpoch = 0
	switch {
	case r.Journal.Dead(number) != nil:
		w.Change(journal.PutDead(number, row))
	case r.Journal.Front(number) != nil:
		w.Change(journal.RemoveFront(number), r.NewDeadLetter(number, row))
	default:
		w.Change(r.Processes.GiveUp(row)...)
		w.Change(journal.RemoveProcess(number), r.NewDeadLetter(number, row))
		r.Processes.End(r.Key, errSkipped, number) // at once, because the next process must not begin beside its run
	}
}

// firstFailing returns the dead letter or the process that blocks a queue, or else its first element that has failed.
func firstFailing(j *journal.Actor, q *journal.Queue) (number uint64, row *statev1.StoredTask) {
	number = q.Blocker()
	if number != 0 {
		return number, j.Dead(number)
	}
	number = j.LeftoverProcess(q)
	if number != 0 {
		return number, j.Process(number)
	}
	for _, number := range j.InStartOrder(q.Method) {
		if row := j.Process(number); row.GetRetry().GetAttempts() > 0 || row.GetRetry().GetReason() != "" {
			return number, row
		}
	}
	for _, number := range q.First() {
		if row := j.Front(number); row.GetRetry().GetAttempts() > 0 || row.GetRetry().GetReason() != "" {
			return number, row
		}
	}
	return 0, nil
}
