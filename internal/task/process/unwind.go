package process

import (
	"cmp"
	"errors"
	"maps"
	"runtime"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
)

// This file ends the goroutines of a run that has ended.
//
// A step ends its goroutine with runtime.Goexit if nobody can miss it. But another goroutine may wait for a value from this one.
// Then the step returns an error, and the code ends in the way in which it ends after each error. No further step runs.

// ErrRunEnded is the error of a step that has no result, because its run or its branch has ended.
var ErrRunEnded = errors.New("the step has no result in this run of the process: return this error, and the next run continues")

const (
	// releaseTime is how long the method gets to return after one of its goroutines has got an error. The others then exit, because
	// nobody would receive what they send.
	releaseTime = 5 * time.Millisecond
	// maxRefused is the number of steps after the end of a run at which each goroutine exits, because the code may loop forever.
	maxRefused = 2 * MaxStored
)

// unwind lets the steps of a run that has ended leave. It reports whether the goroutines that the run has started have ended.
func (r *Run) unwind() bool {
	r.mu.Lock()
	unknown, isUnknown := r.over.(*unknownStep)
	patience := r.patience()
	goesOn := r.hasForeign || isUnknown
	r.mu.Unlock()
	if goesOn {
		r.conditions.Lock()
		r.isOutdated = true
		r.conditions.Unlock()
	}
	r.mu.Lock()
	r.unwound = time.Now()
	steps := slices.SortedFunc(maps.Keys(r.active), func(x, y *step) int { return cmp.Compare(y.role, x.role) })
	isGradual := r.hasForeign
	r.mu.Unlock()
	for i, s := range steps {
		close(s.released)
		if isGradual && i&(i+1) == 0 { // after 1, 2, 4, ... of them
			r.await(releaseTime, s.isLeftBehind)
		}
	}
	if isUnknown && unknown.hasWaited() { // the method may return before the goroutines that were held up reach their steps
		r.await(patience, unknown.isDecided)
	}
	if r.await(lateTime, func() bool { return r.own == 0 }) {
		return true
	}
	r.method.needsErrors.Store(true)
	if r.ctx.Err() == nil {
		r.process.Logger.Warn("the code of a workflow does not end with its run: it is slow outside of steps, or it waits for a "+
			"goroutine that reports nothing after an error", "kind", r.method.Spec.Kind.Name, "method", r.method.Spec.Name)
	}
	return false
}

// noteLate notes a step that begins after the end of its run. r.mu is held.
func (s *step) noteLate() {
	switch r := s.run; {
	case s.isLost() || time.Since(r.unwound) <= shortHold: // its code only reacts to the end
	case r.result == nil:
		r.isLate = true
	case r.over == errWaits && s.row.GetEndedNanos() == 0 && !r.hasWarned: // the process sleeps already
		r.hasWarned = true
		r.process.Logger.Warn("a step does not run while its workflow waits, because its goroutine was slow outside of steps: put slow work "+
			"into a step, or use First or All", "kind", r.method.Spec.Kind.Name, "method", r.method.Spec.Name)
	}
}

// await reports whether a condition becomes true within d. It holds r.mu while it asks.
func (r *Run) await(d time.Duration, holds func() bool) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	for {
		r.mu.Lock()
		done := holds()
		r.mu.Unlock()
		if done {
			return true
		}
		select {
		case <-r.nudged:
		case <-timer.C:
			return false
		}
	}
}

// leave is the end of a step that cannot return its result in this run. It waits until the run or the branch has ended, because
// an error could make the code cancel other steps. It may end the goroutine.
func (s *step) leave() (*statev1.Step, error) {
	r := s.run
	r.mu.Lock()
	s.setWorking(false)
	s.passLine() // if its result could not be read
	s.leaveGroups()
	s.rest.set(r, true)
	waits := r.active[s] && s.role != inStep && s.role != inTurn
	lost := s.over.Done()
	if r.search != nil && s.isLost() && !s.isRefused() && !s.hasBranches() {
		lost = nil // the process itself would wait here
	}
	r.nudge()
	r.mu.Unlock()
	if waits {
		select {
		case <-s.released:
		case <-lost:
		}
	}
	r.mu.Lock()
	if waits && r.over == nil { // the cancellation may have come while the run went through stored results
		s.joinLine(nanos.Never)
		s.passLine()
	}
	if waits && r.over != nil && r.unwound.IsZero() { // the branch was cancelled, but the end of the run has come first
		r.mu.Unlock()
		<-s.released
		r.mu.Lock()
	}
	s.rest.set(r, false)
	if s.isLost() && r.over == nil {
		return nil, s.cut()
	}
	if r.over == nil {
		s.stopWaiting()
	}
	if r.over == nil {
		delete(r.active, s)
	}
	r.refused++
	unknown, isUnknown := r.over.(*unknownStep)
	pretends := isUnknown && unknown.observe(s) && r.refused < maxRefused
	showsMore := isUnknown && (s.role.isOfProgram() || s.showsRest()) && (s.row.GetEndedNanos() != 0 || s.kind == statev1.Step_KIND_MARK)
	exits := s.exits() && !(showsMore && r.refused < maxRefused)
	r.nudge()
	r.mu.Unlock()
	switch {
	case pretends:
		return nil, nil
	case exits && s.role == inTurn && !s.panics:
		return nil, ErrRunEnded // the goroutine belongs to the actor
	case exits && !s.panics:
		runtime.Goexit()
	case s.row.GetEndedNanos() != 0 && s.row.GetKind() == s.kind && !s.hasBranches() && !s.row.GetIsCancelled() && s.load() && s.deliver() == nil:
		return s.row, nil
	}
	return nil, ErrRunEnded
}

// isLeftBehind reports whether nobody waits for the goroutine of the step. A branch may still wait for those that it has started when the method
// has returned. r.mu is held.
func (s *step) isLeftBehind() bool {
	for b := s.Branch; b != nil && s.role.isOfProgram(); b = b.outer {
		if b.running > 0 {
			return false
		}
	}
	return s.run.result != nil
}

// exits reports whether a step that leaves ends its goroutine. r.mu is held.
func (s *step) exits() bool {
	r := s.run
	switch {
	case r.refused >= maxRefused, s.isLeftBehind(), s.role == inStep, s.role == inTurn:
		return true
	case s.role == inWaitGroup && s.read != nil && hasEffects(s.kind) && s.row.GetEndedNanos() == 0:
		// Such code may ignore the error, and would crash the program with the missing result.
		return !r.method.needsErrors.Load()
	}
	return !s.role.isOfProgram() && !r.hasPlain
}
