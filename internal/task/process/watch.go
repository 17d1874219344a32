package process

import (
	"context"
	"errors"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file decides when a run ends. Go does not show whether a goroutine is blocked or only between two steps. So a run with
// several goroutines counts as idle when no step has begun or ended for some time.

const (
	// shortHold is how long a run stays in memory while it only waits, so that a quick answer needs no new run. It is also how
	// long goroutines get to reach stored steps, and to go on beside a step that waits for its next attempt.
	shortHold = 200 * time.Millisecond
	// longHold is the longest time that code may take between two steps while other goroutines wait, unless it is visibly busy.
	longHold = 2 * time.Second
	// startTime is how long a new goroutine gets to begin its first step before the waits are stored, and settleTime the same for
	// further steps.
	startTime, settleTime = 10 * time.Millisecond, 50 * time.Millisecond
)

// errUnwaited ends a process that has not waited for any of its goroutines.
var errUnwaited = Mistake("the process has returned while its steps run: wait for its goroutines")

// watch returns when the run has ended.
func (r *Run) watch() {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	draining := r.process.draining
	for {
		r.mu.Lock()
		pause, act := r.decide()
		r.mu.Unlock()
		if act != nil {
			if pause = act(); pause == 0 {
				continue
			}
		}
		timer.Stop()
		if pause > 0 {
			timer.Reset(pause)
		}
		select {
		case <-r.closed:
			return
		case <-r.ctx.Done():
			r.finish(errStopped)
		case <-draining:
			draining = nil
		case <-r.nudged:
		case <-timer.C:
		}
	}
}

// byGoroutines returns one of three times: for a run that has one goroutine, that may have more, and that has more. r.mu is held.
func (r *Run) byGoroutines(alone, unsure, parallel time.Duration) time.Duration {
	switch {
	case r.isExact():
	case r.isParallel():
		return parallel
	case r.mayHaveSpawned:
		return unsure
	}
	return alone
}

// decide ends the run if its time has come. Otherwise it returns when it has to look again, or 0. If act is not nil, the
// caller runs it without the lock, and it returns that time. r.mu is held.
func (r *Run) decide() (pause time.Duration, act func() time.Duration) {
	r.endForNewRun()
	if r.over != nil {
		return 0, nil
	}
	pause = r.dequeue()
	isDequeuing := pause > 0
	hasPassed := func(d time.Duration, since time.Time) bool {
		left := d - time.Since(since)
		if left > 0 && (pause == 0 || left < pause) {
			pause = left
		}
		return left <= 0
	}
	isSlow := r.reading > 0 || r.awaitsCommit() || (len(r.active) > 0 && r.isBetweenSteps() && !hasPassed(stuckTime, r.since))
	isIdle := r.working+r.atGates == 0 && len(r.queue) == 0 && len(r.active) > 0 && !isSlow
	switch {
	case r.result != nil && r.result != errDone:
		r.finishLocked(r.result)
	case r.result != nil && r.hasForgotten():
		r.finishLocked(errUnwaited)
	case r.result != nil && r.working+r.atGates+len(r.queue)+len(r.failing) == 0: // goroutines that only wait are not needed any more
		if hasPassed(r.byGoroutines(0, time.Millisecond, time.Millisecond), r.since) {
			r.finishLocked(errDone)
		}
	case r.working == 0 && len(r.active) > 0 && r.process.isDraining() && r.search == nil:
		r.finishLocked(errStopped)
	case len(r.failing) > 0 && r.choosing.Load() == 0 && ((isIdle && hasPassed(r.idleBeforePause(), r.since)) ||
		(r.overdue > 0 && r.attempting == 0 && hasPassed(shortHold, r.afterGaps(r.overdueAt)) && hasPassed(shortHold, r.attemptEnded))):
		r.finishLocked(r.pause())
	case len(r.queue) > 0 && !isDequeuing && !isSlow && hasPassed(shortHold, r.lines.heldUntil) && (hasPassed(r.patience(), r.since) ||
		(r.queue[0].row != nil && hasPassed(stuckTime, r.afterGaps(r.advanced)))): // new steps do not hold back a result without end
		r.unstall()
		r.since = time.Now()
		r.advanced = r.since
		r.nudge()
	case r.search != nil:
		if r.search.isDone || (isIdle && hasPassed(r.byGoroutines(0, shortHold, shortHold), r.since)) {
			r.search.end()
			if !r.hasForeign || hasPassed(longHold, r.since) { // its end would outdate the conditions
				r.finishLocked(errWaits)
			}
		}
	case !isIdle || len(r.failing) > 0 || r.waits == 0 || r.stays.Equal(r.since):
	case r.choosing.Load() > 0: // a branch of First has returned, and nothing would wake the process for that after a crash
	case !r.process.SkipsWaits && slices.ContainsFunc(r.cancelled, (*group).mayGiveUp): // the same, but the time of a test cluster must go on
	case hasPassed(r.byGoroutines(shortHold, longHold, longHold), r.since):
		since := r.since
		return pause, func() time.Duration { return r.endIdle(since) }
	case !r.isAsleep && hasPassed(r.byGoroutines(0, startTime, settleTime), r.since):
		if r.isAsleep = r.nextDue() > r.process.Clock.Now()+int64(shortHold); r.isAsleep {
			return pause, r.fallAsleep
		}
	}
	return pause, nil
}

// isRoutine reports whether the process has failed so often that this run need not wait for slow goroutines. Some runs still do.
// So a day of retries passes quickly in a test. r.mu is held.
func (r *Run) isRoutine() bool {
	const patientRuns = 16
	attempts := r.row.GetRetry().GetAttempts()
	return !r.hasProgressed && attempts > patientRuns && attempts%patientRuns != 0
}

// patience returns how long the steps of the queue wait for goroutines that reach no step. r.mu is held.
func (r *Run) patience() time.Duration {
	switch {
	case r.isPatient:
		return longHold
	case (r.survey.varies || (r.isRoutine() && HasStopped(r.row))) && (len(r.queue) == 0 || r.queue[0].row == nil):
		return startTime
	}
	return shortHold
}

// hasForgotten reports whether the method has returned without a look at its goroutines. It may leave waits behind that have
// lasted beside its own steps, such as one for a cancellation. r.mu is held.
func (r *Run) hasForgotten() bool {
	for s := range r.active {
		if !r.hasJoined && !s.isLost() && s.row.GetEndedNanos() == 0 && (s.row == nil || hasEffects(s.row.GetKind()) || s.row.GetBeganNanos() > s.last) {
			return true
		}
	}
	return false
}

// fallAsleep stores the waits of a process that only waits. Its run stays in memory for a while.
func (r *Run) fallAsleep() time.Duration {
	err := r.commit(func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		r.mu.Lock()
		isAsleep := r.isAsleep
		isIdle := r.isSurelyIdle()
		r.mu.Unlock()
		if !isAsleep { // a step has begun meanwhile
			return nil, nil
		}
		// A goroutine may only be slow, and nothing would wake it after a crash. But the time of a test cluster must go on.
		return r.sleepChanges(a, row, isIdle || r.process.SkipsWaits)
	})
	if errors.As(err, new(again)) {
		r.wakeWaits()
	} else if err != nil {
		r.finish(err)
	}
	return 0
}

// isSurelyIdle reports whether no goroutine of a run that only waits will begin another step. r.mu is held.
func (r *Run) isSurelyIdle() bool {
	return r.over != nil || !r.mayHaveSpawned || (r.isExact() && !r.isBetweenSteps()) || r.stays.Equal(r.since)
}

// endIdle ends a run that has only waited since a time, unless it has to stay. It returns the time until it can tell, or 0.
func (r *Run) endIdle(since time.Time) (wait time.Duration) {
	r.mu.Lock()
	mayStay := r.mayHaveSpawned && !r.isExact()
	r.mu.Unlock()
	var blocked sighting
	if places := r.process.Places; mayStay && !places.isCrowded() {
		if wait = time.Until(r.nextLook); wait > 0 {
			return wait
		}
		if blocked, wait = places.blocked.after(slices.MaxFunc([]time.Time{since.Add(shortHold), r.nextLook}, time.Time.Compare)); wait > 0 {
			return wait
		}
	}
	if blocked.busy[r.label] && time.Since(since) < stuckTime {
		r.nextLook = time.Now().Add(longHold)
		return longHold
	}
	r.mu.Lock()
	isIdle := r.since.Equal(since) && r.working+r.atGates == 0
	stays := blocked.has(r)
	if isIdle && stays {
		r.stays = since
		r.isAsleep = true
	} else if isIdle {
		r.finishLocked(errWaits)
	}
	r.mu.Unlock()
	if isIdle && stays {
		return r.fallAsleep()
	}
	return 0
}

// awaitSteps returns when no step of a run that has ended works any more. Their results are stored, so that they need not run
// again.
func (r *Run) awaitSteps() {
	for {
		r.mu.Lock()
		working := r.working
		r.mu.Unlock()
		if working == 0 {
			return
		}
		<-r.nudged // each step ends with its context
	}
}
