package process

import (
	"context"
	"errors"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/journal"
)

// This file decides when a run ends. Go does not show whether a goroutine is blocked or only between two steps. So a run with
// several goroutines counts as idle when no step has begun or ended for some time.

const (
	// shortHold is how long a run stays in memory while it only waits, so that a quick answer needs no new run. It is also how
	// long goroutines get to reach stored steps, and to go on beside a step that has failed.
	shortHold = 200 * time.Millisecond
	// longHold is the longest time that code may take between two steps while other goroutines wait.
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
		pause, sleeps := r.decide()
		r.mu.Unlock()
		if sleeps {
			r.fallAsleep()
			continue
		}
		if timer.Stop(); pause > 0 {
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

// graded returns one of three times: for a run that has one goroutine, that may have more, and that has more. r.mu is held.
func (r *Run) graded(alone, unsure, parallel time.Duration) time.Duration {
	switch {
	case r.isParallel():
		return parallel
	case r.mayHaveSpawned:
		return unsure
	}
	return alone
}

// decide ends the run if its time has come. Otherwise it returns when it has to look again, or 0. sleeps is true if the run
// should store that it only waits. r.mu is held.
func (r *Run) decide() (pause time.Duration, sleeps bool) {
	if r.over != nil {
		return 0, false
	}
	pause = r.dequeue()
	hasPassed := func(d time.Duration, since time.Time) bool {
		left := d - time.Since(since)
		if left > 0 && (pause == 0 || left < pause) {
			pause = left
		}
		return left <= 0
	}
	isIdle := r.working == 0 && len(r.queue) == 0 && len(r.active) > 0
	switch {
	case r.result != nil && r.result != errDone:
		r.finishLocked(r.result)
	case r.result != nil && r.hasForgotten():
		r.finishLocked(errUnwaited)
	case r.result != nil && r.working+len(r.queue)+len(r.failing) == 0: // goroutines that only wait are not needed any more
		if hasPassed(r.graded(0, time.Millisecond, time.Millisecond), r.since) {
			r.finishLocked(errDone)
		}
	case len(r.failing) > 0 && hasPassed(r.graded(0, startTime, shortHold), r.failing[0].failedAt),
		len(r.failing) > 0 && isIdle && r.isRoutine() && hasPassed(startTime, r.since):
		r.finishLocked(r.failing[0].failure)
	case len(r.failing) == 0 && r.working == 0 && len(r.active) > 0 && r.process.isDraining() && r.search == nil:
		r.finishLocked(errStopped)
	case len(r.queue) > 0 && pause == 0 && hasPassed(r.patience(), r.since):
		r.unstall()
		r.since = time.Now()
		r.nudge()
	case r.search != nil:
		if r.search.isDone || isIdle && hasPassed(r.graded(0, shortHold, shortHold), r.since) {
			r.search.end()
			if !r.hasForeign || hasPassed(longHold, r.since) { // its end would outdate the conditions
				r.finishLocked(errWaits)
			}
		}
	case !isIdle || len(r.failing) > 0 || r.waits == 0:
	case hasPassed(r.graded(shortHold, longHold, longHold), r.since):
		r.finishLocked(errWaits)
	case !r.isAsleep && hasPassed(r.graded(0, startTime, settleTime), r.since):
		r.isAsleep = r.nextDue() > r.process.Clock.Now()+int64(shortHold)
		return pause, r.isAsleep
	}
	return pause, false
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
	case r.isRoutine() && HasStopped(r.row) && r.queue[0].row == nil:
		return startTime
	}
	return shortHold
}

// hasForgotten reports whether the method has returned without a look at its goroutines. It may leave waits behind that have
// lasted beside its own steps, such as one for a cancellation. r.mu is held.
func (r *Run) hasForgotten() bool {
	for s := range r.active {
		if !r.hasJoined && (s.row == nil || isAttempted(s.row) || s.row.GetBeganNanos() > s.last) {
			return true
		}
	}
	return false
}

// fallAsleep stores the waits of a process that only waits. Its run stays in memory for a while.
func (r *Run) fallAsleep() {
	err := r.commit("", func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		r.mu.Lock()
		isAsleep, isAlone := r.isAsleep, !r.mayHaveSpawned
		r.mu.Unlock()
		if !isAsleep { // a step has begun meanwhile
			return nil, nil
		}
		// A goroutine may only be slow, and nothing would wake it after a crash. But the time of a test cluster must go on.
		return r.sleeps(a, row, isAlone || r.process.SkipsWaits)
	})
	if errors.As(err, new(again)) {
		r.poke()
	} else if err != nil {
		r.finish(err)
	}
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
