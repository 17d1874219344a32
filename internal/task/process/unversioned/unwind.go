package unversioned

import (
	"cmp"
	"maps"
	"runtime"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file ends the goroutines of a run that has ended.
//
// A step ends its goroutine with runtime.Goexit if nobody can miss it. But another goroutine may wait for a value from this one.
// Then the step returns an error, and the code ends in the way in which it ends after each error. No further step runs.

// lateTime is how long a run that has ended waits for its code.
const lateTime = time.Second

const (
	// releaseTime is how long the method gets to return after one of its goroutines has got an error. The others then exit, because
	// nobody would receive what they send.
	releaseTime = 5 * time.Millisecond
	// maxRefused is the number of steps after the end of a run at which each goroutine exits, because the code may loop forever.
	maxRefused = 2 * process.MaxStored
)

// unwind lets the steps of a run that has ended leave. It reports whether the goroutines that the run has started have ended.
func (r *run) unwind() bool {
	r.Mu.Lock()
	unknown, isUnknown := r.Over.(*unknownStep)
	patience := r.patience()
	goesOn := r.hasForeign || isUnknown
	r.Mu.Unlock()
	if goesOn {
		r.OutdateConditions()
	}
	r.Mu.Lock()
	r.unwound = time.Now()
	steps := slices.SortedFunc(maps.Keys(r.active), func(x, y *step) int { return cmp.Compare(y.role, x.role) })
	isGradual := r.hasForeign
	r.Mu.Unlock()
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
	r.engine.needsErrors.Store(true)
	if r.Context.Err() == nil {
		r.Process.Logger.Warn("the code of a workflow does not end with its run: it is slow outside of steps, or it waits for a "+
			"goroutine that reports nothing after an error", "kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name)
	}
	return false
}

// noteLate notes a step that begins after the end of its run. r.Mu is held.
func (s *step) noteLate() {
	switch r := s.run; {
	case s.IsLost() || time.Since(r.unwound) <= shortHold: // its code only reacts to the end
	case r.result == nil:
		r.isLate = true
	case r.Over == process.ErrWaits && s.Row.GetEndedNanos() == 0 && !r.hasWarned: // the process sleeps already
		r.hasWarned = true
		r.Process.Logger.Warn("a step does not run while its workflow waits, because its goroutine was slow outside of steps: put slow work "+
			"into a step, or use First or All", "kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name)
	}
}

// await reports whether a condition becomes true within d. It holds r.Mu while it asks.
func (r *run) await(d time.Duration, holds func() bool) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	for {
		r.Mu.Lock()
		done := holds()
		r.Mu.Unlock()
		if done {
			return true
		}
		select {
		case <-r.Nudged:
		case <-timer.C:
			return false
		}
	}
}

// leave is the end of a step that cannot return its result in this run. It waits until the run or the branch has ended, because
// an error could make the code cancel other steps. It may end the goroutine.
func (s *step) leave() (*statev1.Step, error) {
	r := s.run
	r.Mu.Lock()
	s.setWorking(false)
	s.passLine() // if its result could not be read
	s.leaveGroups()
	s.rest.set(r, true)
	waits := r.active[s] && s.role != inStep && s.role != inTurn
	lost := s.over.Done()
	if r.Search != nil && s.IsLost() && !s.isRefused() && !s.hasBranches() {
		lost = nil // the process itself would wait here
	}
	r.Nudge()
	r.Mu.Unlock()
	if waits {
		select {
		case <-s.released:
		case <-lost:
		}
	}
	r.Mu.Lock()
	if waits && r.Over == nil { // the cancellation may have come while the run went through stored results
		s.joinLine(nanos.Never)
		s.passLine()
	}
	if waits && r.Over != nil && r.unwound.IsZero() { // the branch was cancelled, but the end of the run has come first
		r.Mu.Unlock()
		<-s.released
		r.Mu.Lock()
	}
	s.rest.set(r, false)
	if s.IsLost() && r.Over == nil {
		return nil, s.cut()
	}
	if r.Over == nil {
		s.stopWaiting()
	}
	if r.Over == nil {
		delete(r.active, s)
	}
	r.refused++
	unknown, isUnknown := r.Over.(*unknownStep)
	pretends := isUnknown && unknown.observe(s) && r.refused < maxRefused
	showsMore := isUnknown && (s.role.isOfProgram() || s.showsRest()) && (s.Row.GetEndedNanos() != 0 || s.Kind == statev1.Step_KIND_MARK)
	exits := s.exits() && !(showsMore && r.refused < maxRefused)
	r.Nudge()
	r.Mu.Unlock()
	switch {
	case pretends:
		return nil, nil
	case exits && s.role == inTurn && !s.panics:
		return nil, process.ErrRunEnded // the goroutine belongs to the actor
	case exits && !s.panics:
		runtime.Goexit()
	case s.Row.GetEndedNanos() != 0 && s.Row.GetKind() == s.Kind && !s.hasBranches() && !s.Row.GetIsCancelled() && s.load() && s.deliver() == nil:
		return s.Row, nil
	}
	return nil, process.ErrRunEnded
}

// isLeftBehind reports whether nobody waits for the goroutine of the step. A branch may still wait for those that it has started when the method
// has returned. r.Mu is held.
func (s *step) isLeftBehind() bool {
	for b := s.Branch; b != nil && s.role.isOfProgram(); b = b.outer {
		if b.running > 0 {
			return false
		}
	}
	return s.run.result != nil
}

// exits reports whether a step that leaves ends its goroutine. r.Mu is held.
func (s *step) exits() bool {
	r := s.run
	switch {
	case r.refused >= maxRefused, s.isLeftBehind(), s.role == inStep, s.role == inTurn:
		return true
	case s.role == inWaitGroup && s.Read != nil && process.HasEffects(s.Kind) && s.Row.GetEndedNanos() == 0:
		// Such code may ignore the error, and would crash the program with the missing result.
		return !r.engine.needsErrors.Load()
	}
	return !s.role.isOfProgram() && !r.hasPlain
}
