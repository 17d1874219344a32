package outbox

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file applies the rules for poison messages to the messages in a queue. A message needs a mark only for a receiver on the same
// node, because otherwise the sender's node survives, and sees the crash itself.

// markTime is how long a queue waits for its mark, or for the quarantine, before it looks again.
const markTime = 5 * time.Second

// needsMark reports whether a message must not run on this node yet. A turn that waits for the message keeps its actor from
// storing a mark, so the actor does that before the turn. See MarkedForCall.
func (q *queue) needsMark(e *entry, awaited bool) bool {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	verdict := attempt.Suspicion(e.retry, e.mayHaveRun)
	return verdict != attempt.Run && !e.ready && (!awaited || verdict == attempt.RunAlone)
}

// MarkedForCall returns the row of a queue's first message with a mark, if a call would wait for this message and it is a
// suspect. Otherwise it returns nil.
func (o *Outbox) MarkedForCall(m journal.Outgoing) *statev1.StoredTask {
	t := m.Row.GetRetry()
	if o.HasCrashed(t) {
		t = attempt.AddFailure(o.Clock, m.Row.GetMessage(), t, attempt.Crash(t))
	}
	if journal.HasFailed(t) || attempt.IsMarked(t) || attempt.Suspicion(t, o.MayHaveRun(m.Sequence, 0)) == attempt.Run {
		return nil
	}
	return attempt.WithRetry(m.Row, o.Marked(t))
}

// prepare stores the mark of the first message, when the quarantine lets it run. It ends the work of the worker.
func (q *queue) prepare(e *entry) {
	o := q.outbox
	if e.marking && e.deadLetter != nil { // it may have been discarded, and then its updates are dropped
		q.finishRetry(e, &attempt.Failure{Reason: e.retry.GetReason(), Outcome: guarantee.NotExecuted})
		return
	}
	s := &attempt.Suspect{ID: q.suspectID(e), Context: o.Context, Retry: e.retry, Timeout: o.Shard.Timeout(e.message), Wake: q.resume}
	mayRun := true
	if attempt.IsAlone(e.retry) {
		mayRun = o.Quarantine.Ask(s)
	}
	if !mayRun {
		q.unmark(e)
		q.release(markTime)
		return
	}
	marked := o.Marked(e.retry)
	e.marking = true
	q.storeRetry(e, marked, func() {
		o.mu.Lock()
		e.ready = e.retry == marked
		o.mu.Unlock()
		q.resume()
	})
	q.awaitUpdate()
}

// awaitUpdate ends the work of the worker until the sender has stored an update, whose commit calls resume.
func (q *queue) awaitUpdate() {
	q.outbox.mu.Lock()
	q.awaitsUpdate = true
	q.outbox.mu.Unlock()
	q.release(markTime)
}

// unmark removes the mark of a message that does not run.
func (q *queue) unmark(e *entry) {
	if attempt.IsMarked(e.retry) {
		q.storeRetry(e, attempt.Unmarked(e.retry), q.leaveQuarantine(e, nil))
	}
}

// storeRetry replaces the record of a message's attempts. It calls stored after the commit.
func (q *queue) storeRetry(e *entry, t *statev1.RetryState, stored func()) {
	o := q.outbox
	o.mu.Lock()
	e.retry = t
	e.ready = false
	o.mu.Unlock()
	change := journal.PutOutbox(e.sequence, &statev1.StoredTask{Message: e.message, Retry: t})
	if e.deadLetter != nil {
		e.deadLetter = attempt.WithRetry(e.deadLetter, t)
		change = journal.PutDead(e.sequence, e.deadLetter)
	}
	o.Shard.Store(q.id.sender, Update{Changes: []journal.Change{change}, DeadLetter: q.id.deadLetter, Stored: stored})
}

// leaveQuarantine returns the function for the commit that ends the present attempt of a message. That calls then, which may be nil.
func (q *queue) leaveQuarantine(e *entry, then func()) func() {
	if !attempt.IsMarked(e.retry) {
		return then
	}
	return func() {
		q.outbox.Quarantine.Leave(q.suspectID(e))
		if then != nil {
			then()
		}
	}
}

func (q *queue) suspectID(e *entry) attempt.SuspectID {
	return attempt.SuspectID{Caller: q.outbox.Caller, Key: q.id.sender, Number: e.sequence}
}

// resume ends the pause of a queue that waits for its mark or for the quarantine.
func (q *queue) resume() {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	if q.stopTimer() {
		q.busy = false
		q.schedule(0)
	} else {
		q.resumed = q.busy
	}
}

// skipSuspects lets calls pass the messages that have waited behind one with many crashes. One of them may be the cause, and
// only a message that no call waits for can store its own mark.
func (q *queue) skipSuspects() {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	for _, e := range q.waiting {
		e.skipped = e.skipped || e.mayHaveRun
	}
}
