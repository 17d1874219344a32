package process

import (
	"cmp"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has the loop of a run.

// driver leads a run. Only the goroutine of Execute uses the fields without a comment about that.
type driver struct {
	*Run
	version uint32
	pass    *pass
	log     log
	// parked has the passes that have yet to be closed, see parked.go.
	parked []*parkedPass
	// resumes is true if the run goes on with the code of the one before. kept is the code for the next one, or nil. See resume.go.
	resumes bool
	kept    *kept
	// stored is the header in the store.
	stored header

	agenda
	// waits has the open Waits. mustPoll is true if another turn may have ended one.
	waits    map[string]*Step
	mustPoll bool
	// changed and retried are Run.Changed and Run.Retried when the driver has last looked at them.
	changed uint64
	retried int64
	// isAdmitted is true if the queue allows first attempts.
	isAdmitted bool
	// idleSince is when the driver has first been idle with idleAt as Run.Latest.
	idleSince time.Time
	idleAt    int64
	// running counts the functions of Steps whose outcomes the driver has not taken.
	running atomic.Int32

	// Run.Mu guards the other fields. Only the driver changes open, so it reads it without the lock.
	open     map[string]*Step
	returned []stepOutcome
	// offered is what the next commit stores besides its own changes.
	offered Writes
	// isBlocked is true while the driver has nothing to do.
	isBlocked bool
}

func newDriver(r *Run, version uint32, steps map[string]*statev1.Step) *driver {
	if steps == nil {
		steps = make(map[string]*statev1.Step)
	}
	return &driver{Run: r, version: version, log: log{rows: steps}, stored: headerOf(r.Row), open: make(map[string]*Step)}
}

// Execute runs the code, and returns why the run has ended: ErrDone, ErrWaits, ErrYields, ErrStopped, ErrAgain, a pause, a stop, or a failure.
func (d *driver) Execute() error {
	defer d.EndCode()
	if d.Search != nil {
		d.findConditions()
		return ErrWaits
	}
	if !journal.HasLog(d.Row) {
		return d.migrate()
	}

	d.Mu.Lock()
	d.HasWaited.Store(len(d.Plans) > 0)
	d.changed, d.retried = d.Changed, d.Retried()
	d.isAdmitted = !d.HasPassedQueue && !d.AsksQueue
	d.Mu.Unlock()

	var end error
	if !d.resumes {
		d.pass = newPass(d.Run, d.version, &d.log)
		end = d.pass.replay()
	} else if isResumed := d.resume(); !isResumed {
		return ErrStopped
	}
	if end == nil {
		d.takeChanged()
	}
	for end == nil {
		end = d.advance()
	}
	return d.end(endOf(end))
}

// advance does the most urgent thing. It returns why the run ends, or nil.
func (d *driver) advance() error {
	if err := d.collect(); err != nil {
		return err
	}
	isCancelled := d.isCodeCancelled.Load() && d.pass.MayCancel()

	switch {
	case len(d.looks) > 0 && !isCancelled: // a condition that holds already comes before a time limit
		return d.look()
	case len(d.results) > 0:
		return d.giveResults()
	case isCancelled:
		return d.cancel()
	case d.pass.IsDone():
		return ErrDone
	case len(d.failures) > 0:
		return d.storeFailures()
	case d.Process.IsDraining() && d.running.Load() == 0:
		return ErrStopped
	case d.mustStoreFirst():
		return d.storeAndPoll()
	case d.Process.IsDraining():
		return d.block()
	case d.mustPollFirst():
		return d.storeAndPoll()
	}

	d.admitRetries()
	switch {
	case len(d.attempts) > 0 && d.passesQueue():
		return d.beginAttempts()
	case len(d.children) > 0:
		return d.serveChildren()
	}
	return d.block()
}

// collect notes all that has happened beside the driver. An error is the reason why the run must end.
func (d *driver) collect() error {
	err := d.takeReturned()
	if d.Context.Err() != nil {
		return ErrStopped
	}

	d.Mu.Lock()
	over := d.Over
	isWoken := d.changed != d.Changed
	isRetried := d.retried != d.Retried()
	d.changed, d.retried = d.Changed, d.Retried()
	d.Mu.Unlock()
	if over != nil || err != nil {
		return cmp.Or(over, err)
	}

	d.mustPoll = len(d.waits) > 0 && (d.mustPoll || isWoken)
	if isRetried {
		for _, s := range d.open {
			d.schedule(s)
		}
	}
	d.takeAnswers()
	d.takeDue()
	for len(d.attempts) > 0 && d.attempts[0].stage != queued { // the queue must not be asked for them
		d.attempts = d.attempts[1:]
	}
	return nil
}

// mustStoreFirst reports whether a turn has to store the log, before attempts begin or the run waits.
func (d *driver) mustStoreFirst() bool {
	if !d.hasUnstored() {
		return false
	}
	if !d.canTakeAlong() || len(d.waits) > 0 || d.running.Load() > 0 || d.Process.IsDraining() {
		return true
	}

	// What comes next is one turn, which takes the entries along.
	switch len(d.attempts) + len(d.children) {
	case 0:
		return !d.sleepsLong()
	case 1:
		return len(d.attempts) == 1 && (d.attempts[0].Kind != statev1.Step_KIND_TURN || !d.isAdmitted)
	}
	return true
}

// mustPollFirst reports whether an attempt is due although a Wait has ended. The result of that Wait may cancel the attempt.
func (d *driver) mustPollFirst() bool {
	isDue := len(d.attempts) > 0 || len(d.besides) > 0
	return isDue && len(d.waits) > 0 && d.Process.hasEndedWait.Swap(false)
}

// giveResults ends the steps that have a result in the script, the earliest one first.
func (d *driver) giveResults() error {
	isSuspect := d.Row.GetRetry().GetCrashes() > 0 && !d.HasProgressed
	if isSuspect { // the code behind a step may kill each node before the commit
		d.log.addResults(d.results)
		if err := d.storeLog(); err != nil {
			return err
		}
	}
	if d.Process.Replay {
		if err := d.replayAgain(); err != nil {
			return err
		}
	}
	slices.SortFunc(d.results, func(x, y *Step) int {
		return cmp.Or(cmp.Compare(x.resultTime(), y.resultTime()), cmp.Compare(x.Row.GetBegins(), y.Row.GetBegins()))
	})

	release := d.holdResults()
	defer release()
	for range len(d.results) { // those that follow from them have to wait for the looks of new Waits
		s := d.results[0]
		if d.followsCancellation(s) {
			return d.cancel()
		}
		d.results[0] = nil // the step refers to the variable of its result
		d.results = d.results[1:]
		if s.isLost.Load() {
			s.cutUnlessCertain(d.pass.Now())
		}
		d.remove(s)
		d.log.rows[s.Name] = s.result
		s.work().value = s.Value

		if err := d.endInScript(s); err != nil {
			return err
		}
		d.takeChanged()
	}
	return nil
}

// followsCancellation reports whether a child has answered after a cancellation that the script does not have yet. No other result is
// stored after a cancellation.
func (d *driver) followsCancellation(s *Step) bool {
	cancelled := d.Row.GetMessage().GetCancelledNanos()
	isLater := cancelled != 0 && s.resultTime() > cancelled
	return isLater && s.Kind == statev1.Step_KIND_CALL && d.pass.MayCancel()
}

func (d *driver) cancel() error {
	if err := d.pass.Cancel(); err != nil {
		return err
	}
	d.takeChanged()
	return nil
}

// replayAgain replaces the pass by a new one, as after a crash. So tests find code that relies on the memory of a run.
func (d *driver) replayAgain() error {
	if err := cmp.Or(d.closeOrPark(), d.closeReleased()); err != nil {
		return err
	}
	d.pass = newPass(d.Run, d.version, &d.log)
	if err := d.pass.replay(); err != nil {
		return err
	}
	d.takeChanged()
	return nil
}

const (
	// lingerTime is how long an idle run waits in memory. That saves a commit, and often a replay, if a result comes soon.
	lingerTime = 200 * time.Millisecond
	// queueTime is how long an idle run waits for the answer of its queue.
	queueTime = time.Second
)

// sleepsLong reports whether an idle run ends at once with ErrWaits, because only a time can end its steps, and that is far away.
func (d *driver) sleepsLong() bool {
	next := d.timers.next()
	if len(d.open) != 1 || next == 0 {
		return false
	}
	return d.timers[0].step.Kind == statev1.Step_KIND_SLEEP && d.Process.Clock.Until(next) > lingerTime
}

// block waits until something happens. It returns the end of a run that only waits, or nil.
func (d *driver) block() error {
	wait, end := d.patience()
	if wait <= 0 {
		return end
	}
	if d.mustPoll { // only now, because a busy actor wakes the run during each poll
		return d.storeAndPoll()
	}
	if next := d.timers.next(); next != 0 && d.Process.Clock.Until(next) <= wait {
		wait, end = d.Process.Clock.Until(next), nil
	}

	var over <-chan time.Time
	if wait != Never {
		timer := time.NewTimer(wait)
		defer timer.Stop()
		over = timer.C
	}

	d.setBlocked(true)
	defer d.setBlocked(false)
	select {
	case <-over:
		return end
	case <-d.Nudged:
	case <-d.Context.Done():
	}
	return nil
}

// patience returns how long the run waits for something to happen, and how it ends after that.
func (d *driver) patience() (time.Duration, error) {
	if d.running.Load() > 0 {
		return Never, nil
	}
	if len(d.attempts) > 0 && d.HasPassedQueue {
		return 0, ErrYields
	}
	if len(d.attempts) > 0 {
		return d.untilIdleFor(queueTime), ErrYields
	}
	if pause := d.pause(); pause != nil {
		return 0, pause
	}

	// A queue has to admit what follows the wait. Operators can only skip a wait that is stored.
	mayLinger := d.Method.Spec.Options.Queue == nil && !d.Process.SkipsWaits && !d.Process.Places.IsCrowded()
	if !mayLinger || d.sleepsLong() {
		return 0, ErrWaits
	}
	return d.untilIdleFor(lingerTime), ErrWaits
}

// untilIdleFor returns the time until no step has begun or ended for a while.
func (d *driver) untilIdleFor(idle time.Duration) time.Duration {
	d.Mu.Lock()
	defer d.Mu.Unlock()
	if d.idleAt != d.Latest || d.idleSince.IsZero() {
		d.idleAt, d.idleSince = d.Latest, time.Now()
	}
	return idle - time.Since(d.idleSince)
}

// pause returns the end of an idle run in which a step waits for its next attempt, or nil.
func (d *driver) pause() error {
	d.Mu.Lock()
	defer d.Mu.Unlock()
	if len(d.Plans) == 0 {
		return nil
	}
	return Pause(slices.Collect(maps.Values(d.Plans)))
}

func (d *driver) setBlocked(isBlocked bool) {
	d.Mu.Lock()
	defer d.Mu.Unlock()
	d.isBlocked = isBlocked
	if isBlocked {
		d.NoteStepRests()
	}
}

// findConditions is the work of a search.
func (d *driver) findConditions() {
	p := newPass(d.Run, d.version, &d.log)
	if err := p.replay(); err != nil {
		_ = p.close() // a run reports a deferred step
		return
	}
	for _, of := range p.Open() {
		if of.Row.GetKind() == statev1.Step_KIND_WAIT {
			d.ReportCondition(newStep(d.Run, of).newCondition())
		}
	}

	d.pass = p
	d.park(p)
	if d.mayKeep(ErrWaits) {
		d.keepSearched()
	}
}
