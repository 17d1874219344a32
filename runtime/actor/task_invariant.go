package actor

import (
	"math"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file asserts that no idle actor is due before its agenda. Otherwise its stored work would silently run late, or never. Package
// journal asserts the same for the agenda in the state store.
//
// runNextTask plans the wake-up from the journal's heaps, and from what the queues and processes report. The assertion reads the rows
// instead. It leaves out the work for which something else wakes the actor:
//
//   - messages to other actors, and dead letters that are being sent again (the outbox);
//   - the tasks of an actor with a suspect of a crash (the quarantine);
//   - the processes of a shard in which one runs (the end of each run), or which is about to move.
//
// It also leaves out the background jobs. Their times come only from the planner's own functions, so there is nothing to compare.
//
// The assertion reads what other goroutines change, so it needs invariant.Thorough, and does not run in a user's build with -race.

// assertWakesInTime asserts that the actor will be woken for its earliest stored work. Only the activation's own goroutine calls it,
// between two pieces of work. d is the stored part that the actor has, or had until its passivation. It may be nil.
func (a *activation) assertWakesInTime(d *durable) {
	if !invariant.Thorough || d == nil || a.continuesWithoutAgenda(d) {
		return
	}

	// Other goroutines first wake the actor, and then end the commit, the run or the expected wake-up. So these are read before the
	// second continuesWithoutAgenda, which then sees the wake-up.
	work := d.earliestWork()
	planned, isExpected := a.shard.agenda.Planned(a.self.key)
	isInTime := work.latest == math.MaxInt64 || (planned != 0 && planned <= work.latest)
	if isInTime || isExpected || a.continuesWithoutAgenda(d) {
		return
	}
	invariant.Violated("no idle actor is due before its agenda: %s of a %s needs a wake-up by %d, and the agenda has %d",
		work.what, a.self.Kind(), work.latest, planned)
}

// continuesWithoutAgenda reports whether the actor has further work to do now, will be woken by a commit or a decision, or is not this
// node's to wake.
func (a *activation) continuesWithoutAgenda(d *durable) bool {
	s := a.shard
	if d.participant.IsPending() {
		return true
	}
	if !s.outbox.Started() { // the takeover has not read the stored agenda yet
		return true
	}

	a.mu.Lock()
	awaitsAdmission := a.background.pending != nil && a.background.pending.task != nil
	hasWork := a.head != nil || a.lock != nil || a.background.isWanted || awaitsAdmission
	a.mu.Unlock()

	return hasWork || s.phase.Load() != shardServing || s.ctx.Err() != nil || s.node.Session.Get().CheckAt(time.Now()) != nil
}

// dueWork is the stored work of an actor that needs the earliest wake-up.
type dueWork struct {
	what string
	// latest is the latest time for that wake-up, or math.MaxInt64 if there is no work.
	latest int64
	now    int64
}

// add notes work that is due at a time. Overdue work may wait for the given time from now on, because a node without room for it, or
// without its method, plans another look.
func (w *dueWork) add(what string, at int64, mayWait time.Duration) {
	if latest := max(at, w.now+int64(mayWait)); latest < w.latest {
		w.what = what
		w.latest = latest
	}
}

// earliestWork finds that work in the rows of the actor.
func (d *durable) earliestWork() dueWork {
	s := d.activation.shard
	key := d.activation.self.key
	checksProcesses := s.unplanned.Load() == 0
	isResending := s.outbox.IsRetrying(key)
	work := dueWork{latest: math.MaxInt64, now: s.node.Clock.Now()}

	d.participant.Lock()
	defer d.participant.Unlock()
	if d.participant.IsUnstored() { // even without turns of its own, work may wait for this flush, which then wakes the actor
		return work
	}
	j := d.journal
	if j.IsTooLargeToCheck() || j.Hold() != nil {
		return work
	}

	if checksProcesses && !process.HasCancelNotice(j, nil) {
		for _, row := range j.NextProcesses {
			isNotice := row.GetMessage().GetMethod() == process.NoticeMethod
			if !isNotice && row.GetRetry().GetCrashes() == 0 {
				work.add("a process", j.ProcessDue(row), process.LookAgain)
			}
		}
	}

	withoutTasks := work
	if hasSuspect := d.addTasks(&work, isResending); hasSuspect {
		return withoutTasks
	}
	return work
}

// addTasks adds the timers, accepted messages, dead letters and queues to work. It reports whether one of them has crashed a node. The caller
// holds d.participant.
func (d *durable) addTasks(work *dueWork, isResending bool) (hasSuspect bool) {
	d.participant.AssertLocked()
	j := d.journal

	for _, row := range j.Timers {
		work.add("a timer", journal.WakeTime(row), postponement)
		hasSuspect = hasSuspect || row.GetRetry().GetCrashes() > 0
	}

	for _, row := range j.FirstOfLines {
		work.add("an accepted message", row.GetRetry().GetRetryNanos(), postponement)
	}
	for _, row := range j.Received {
		hasSuspect = hasSuspect || row.GetRetry().GetCrashes() > 0
	}

	nextResend := int64(math.MaxInt64)
	for number, row := range j.DeadLetters {
		at := j.RetryTime(number)
		switch {
		case at == 0: // it is given up, or waits for an older one
		case row.GetInbox():
			work.add("the retry of a dead letter", at, postponement)
			hasSuspect = hasSuspect || row.GetRetry().GetCrashes() > 0
		default:
			nextResend = min(nextResend, at)
		}
	}
	if !isResending && nextResend > work.now { // the result of an overdue one may be on its way
		work.add("the retry of a dead letter to another actor", nextResend, postponement)
	}

	for _, q := range j.Queues() {
		_, row, at := j.NextInQueue(q, work.now)
		if row != nil || at != 0 {
			work.add("an element of a queue", at, process.LookAgain)
		}
		hasSuspect = hasSuspect || row.GetRetry().GetCrashes() > 0
	}
	return hasSuspect
}

// beginUnplanned tells the assertion that the agenda may lack the times of the shard's processes, until endUnplanned.
func (s *Shard) beginUnplanned() {
	if invariant.Thorough {
		s.unplanned.Add(1)
	}
}

func (s *Shard) endUnplanned() {
	if invariant.Thorough {
		s.unplanned.Add(-1)
	}
}

// goForProcess starts a goroutine of package process. A process that runs needs no entry in the agenda, because work wakes the actor before
// it returns.
func (s *Shard) goForProcess(work, idle func()) {
	s.beginUnplanned()
	s.node.Tasks.Go(func() {
		work()
		s.endUnplanned()
		if idle != nil {
			idle()
		}
	})
}
