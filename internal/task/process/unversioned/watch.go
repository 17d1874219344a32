package unversioned

import (
	"context"
	"errors"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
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
var errUnwaited = process.Mistake("the process has returned while its steps run: wait for its goroutines")

// watch returns when the run has ended.
func (r *run) watch() {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	draining := r.Process.Draining()
	for {
		r.Mu.Lock()
		pause, act := r.decide()
		r.Mu.Unlock()
		if act != nil {
			pause = act()
			if pause == 0 {
				continue
			}
		}
		timer.Stop()
		if pause > 0 {
			timer.Reset(pause)
		}
		select {
		case <-r.Closed:
			return
		case <-r.Context.Done():
			r.Finish(process.ErrStopped)
		case <-draining:
			draining = nil
		case <-r.Nudged:
		case <-timer.C:
		}
	}
}

// byGoroutines returns one of three times: for a run that has one goroutine, that may have more, and that has more. r.Mu is held.
func (r *run) byGoroutines(alone, unsure, parallel time.Duration) time.Duration {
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
// caller runs it without the lock, and it returns that time. r.Mu is held.
func (r *run) decide() (pause time.Duration, act func() time.Duration) {
	r.endForNewRun()
	if r.Over != nil {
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
	case r.result != nil && r.result != process.ErrDone:
		r.FinishLocked(r.result)
	case r.result != nil && r.hasForgotten():
		r.FinishLocked(errUnwaited)
	case r.result != nil && r.working+r.atGates+len(r.queue)+len(r.failing) == 0: // goroutines that only wait are not needed any more
		if hasPassed(r.byGoroutines(0, time.Millisecond, time.Millisecond), r.since) {
			r.FinishLocked(process.ErrDone)
		}
	case r.working == 0 && len(r.active) > 0 && r.Process.IsDraining() && r.Search == nil:
		r.FinishLocked(process.ErrStopped)
	case len(r.failing) > 0 && r.choosing.Load() == 0 && ((isIdle && hasPassed(r.idleBeforePause(), r.since)) ||
		(r.overdue > 0 && r.attempting == 0 && hasPassed(shortHold, r.afterGaps(r.overdueAt)) && hasPassed(shortHold, r.attemptEnded))):
		r.FinishLocked(r.pause())
	case len(r.queue) > 0 && !isDequeuing && !isSlow && hasPassed(shortHold, r.lines.heldUntil) && (hasPassed(r.patience(), r.since) ||
		(r.queue[0].Row != nil && hasPassed(stuckTime, r.afterGaps(r.advanced)))): // new steps do not hold back a result without end
		r.unstall()
		r.since = time.Now()
		r.advanced = r.since
		r.Nudge()
	case r.Search != nil:
		if r.Search.IsDone || (isIdle && hasPassed(r.byGoroutines(0, shortHold, shortHold), r.since)) {
			r.Search.End()
			if !r.hasForeign || hasPassed(longHold, r.since) { // its end would outdate the conditions
				r.FinishLocked(process.ErrWaits)
			}
		}
	case !isIdle || len(r.failing) > 0 || r.waits == 0 || r.stays.Equal(r.since):
	case r.choosing.Load() > 0: // a branch of First has returned, and nothing would wake the process for that after a crash
	case !r.Process.SkipsWaits && slices.ContainsFunc(r.cancelled, (*group).mayGiveUp): // the same, but the time of a test cluster must go on
	case hasPassed(r.byGoroutines(shortHold, longHold, longHold), r.since):
		since := r.since
		return pause, func() time.Duration { return r.endIdle(since) }
	case !r.IsAsleep && hasPassed(r.byGoroutines(0, startTime, settleTime), r.since):
		r.IsAsleep = r.NextDue() > r.Process.Clock.Now()+int64(shortHold)
		if r.IsAsleep {
			return pause, r.fallAsleep
		}
	}
	return pause, nil
}

// isRoutine reports whether the process has failed so often that this run need not wait for slow goroutines. Some runs still do.
// So a day of retries passes quickly in a test. r.Mu is held.
func (r *run) isRoutine() bool {
	const patientRuns = 16
	attempts := r.Row.GetRetry().GetAttempts()
	return !r.HasProgressed && attempts > patientRuns && attempts%patientRuns != 0
}

// patience returns how long the steps of the queue wait for goroutines that reach no step. r.Mu is held.
func (r *run) patience() time.Duration {
	switch {
	case r.isPatient:
		return longHold
	case (r.survey.varies || (r.isRoutine() && process.HasStopped(r.Row))) && (len(r.queue) == 0 || r.queue[0].Row == nil):
		return startTime
	}
	return shortHold
}

// hasForgotten reports whether the method has returned without a look at its goroutines. It may leave waits behind that have
// lasted beside its own steps, such as one for a cancellation. r.Mu is held.
func (r *run) hasForgotten() bool {
	for s := range r.active {
		if !r.hasJoined && !s.IsLost() && s.Row.GetEndedNanos() == 0 && (s.Row == nil || process.HasEffects(s.Row.GetKind()) || s.Row.GetBeganNanos() > s.last) {
			return true
		}
	}
	return false
}

// fallAsleep stores the waits of a process that only waits. Its run stays in memory for a while.
func (r *run) fallAsleep() time.Duration {
	err := r.Commit(func(_ context.Context, a process.Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		r.Mu.Lock()
		isAsleep := r.IsAsleep
		isIdle := r.isSurelyIdle()
		r.Mu.Unlock()
		if !isAsleep { // a step has begun meanwhile
			return nil, nil
		}
		// A goroutine may only be slow, and nothing would wake it after a crash. But the time of a test cluster must go on.
		return r.SleepChanges(a, row, isIdle || r.Process.SkipsWaits, isIdle)
	})
	if errors.Is(err, process.ErrAgain) {
		r.WakeWaits()
	} else if err != nil {
		r.Finish(err)
	}
	return 0
}

// isSurelyIdle reports whether no goroutine of a run that only waits will begin another step. r.Mu is held.
func (r *run) isSurelyIdle() bool {
	return r.Over != nil || !r.mayHaveSpawned || (r.isExact() && !r.isBetweenSteps()) || r.stays.Equal(r.since)
}

// OnlyWaits implements process.Driver.
func (r *run) OnlyWaits(hasCall bool) bool {
	isIdle := r.result == nil && len(r.queue) == 0 && r.choosing.Load() == 0 && time.Since(r.since) >= shortHold
	if !isIdle {
		return false
	}
	if hasCall { // while a step runs, nothing looks whether the goroutines of the program are blocked
		return !r.hasForeign && len(r.ofSteps) == 0 && !r.isBetweenSteps()
	}
	return r.isSurelyIdle()
}

// endIdle ends a run that has only waited since a time, unless it has to stay. It returns the time until it can tell, or 0.
func (r *run) endIdle(since time.Time) (wait time.Duration) {
	r.Mu.Lock()
	mayStay := r.mayHaveSpawned && !r.isExact()
	r.Mu.Unlock()
	var blocked sighting
	if places := r.Process.Places; mayStay && !places.IsCrowded() {
		wait = time.Until(r.nextLook)
		if wait > 0 {
			return wait
		}
		earliest := slices.MaxFunc([]time.Time{since.Add(shortHold), r.nextLook}, time.Time.Compare)
		blocked, wait = stateIn[blockedRuns](&places.EngineState).after(earliest)
		if wait > 0 {
			return wait
		}
	}
	if blocked.busy[r.label] && time.Since(since) < stuckTime {
		r.nextLook = time.Now().Add(longHold)
		return longHold
	}
	r.Mu.Lock()
	isIdle := r.since.Equal(since) && r.working+r.atGates == 0
	stays := blocked.has(r)
	if isIdle && stays {
		r.stays = since
		r.IsAsleep = true
	} else if isIdle {
		r.FinishLocked(process.ErrWaits)
	}
	r.Mu.Unlock()
	if isIdle && stays {
		return r.fallAsleep()
	}
	return 0
}

// awaitSteps returns when no step of a run that has ended works any more. Their results are stored, so that they need not run
// again.
func (r *run) awaitSteps() {
	for {
		r.Mu.Lock()
		working := r.working
		r.Mu.Unlock()
		if working == 0 {
			return
		}
		<-r.Nudged // each step ends with its context
	}
}
