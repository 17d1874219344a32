package unversioned

import (
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file decides when a step is retried. Package process has the plans.
//
// The next attempt belongs to a new run, which gives its function fresh variables. Only the attempt of another step keeps a run from ending.
// Then the retry is made in the same run, unless its function has steps, or its queue does not admit it.
// Such a step is overdue: the others soon begin no further attempt, so that the run can end.

// attemptCounts is what a run knows about its own attempts.
type attemptCounts struct {
	// failing has the steps that wait for their next attempt. overdue counts those that only wait for the end of the run, the first one
	// since overdueAt.
	failing   []*step
	overdue   int
	overdueAt time.Time
	// attempting counts the attempts that run. attemptBegan and attemptEnds are closed at the next begin and end of one, unless they are nil.
	attempting                int
	attemptBegan, attemptEnds chan struct{}
	attemptEnded              time.Time
	// hasAttempted is true after the first attempt of this run, and hasRetried after a second one of the same step.
	hasAttempted, hasRetried bool
}

// errRepeated ends a run in which a name has come twice after a retry. The function of the step that was retried may have steps in its
// goroutines. A new run tells that from a mistake.
var errRepeated = fmt.Errorf("%w", again{})

// attempts calls try when an attempt of the step is due, until the step has a result. It reports whether it has one.
func (s *step) attempts(try func() bool) bool {
	for isRetry := false; s.awaitRetry(isRetry) && s.awaitRivals(); isRetry = true {
		failures := s.Row.GetFailures()
		s.Earlier = s.EarlierFailures()
		s.countAttempt(1)
		hasResult := try()
		s.countAttempt(-1)
		if hasResult || s.Row.GetFailures() == failures || s.role == inStep {
			return hasResult
		}
	}
	return false
}

// countAttempt notes the begin of an attempt with 1, and its end with -1.
func (s *step) countAttempt(n int) {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	s.isAttempting = n > 0
	s.rest.set(r, n > 0)
	r.attempting = r.attempting + n
	r.hasAttempted = true
	if n < 0 {
		r.attemptEnded = time.Now()
		if r.attemptEnds != nil {
			close(r.attemptEnds)
			r.attemptEnds = nil
		}
	} else if r.attemptBegan != nil {
		close(r.attemptBegan)
		r.attemptBegan = nil
	}
	if r.overdue > 0 {
		r.Nudge()
	}
}

// fail notes that an attempt of the step has failed.
func (s *step) fail(err error) {
	r := s.run
	if s.role == inStep { // the next attempt needs one of the step around it, so that step gets the failure
		row := proto.CloneOf(s.Row)
		row.Failures++
		s.save(row)
		cause := fmt.Errorf("%s: %w", s.Name, err)
		r.Mu.Lock()
		defer r.Mu.Unlock()
		r.innerFailures[s.id] = cause
		return
	}

	stored, end := s.StoreFailure(err)
	if !s.succeeded(end) {
		return
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.NoteStored(s.Name, stored)
	s.Row = stored
}

// awaitRetry returns true when an attempt of the step may begin, and false when its run or its branch has ended. isRetry is true if the
// step has had an attempt in this run.
func (s *step) awaitRetry(isRetry bool) bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	plan := r.Plans[s.Name]
	hasQueue := r.Method.Spec.Options.Queue != nil
	needsQueue := hasQueue && plan.GetFailedNanos() > r.Admitted // its rate counts each retry
	if plan == nil || (!isRetry && !needsQueue && r.UntilDue(plan) == 0) {
		return true
	}
	r.HasWaited.Store(true)
	r.failing, s.isFailing, r.since = append(r.failing, s), true, time.Now()
	s.setWorking(false)
	s.arrive()
	s.rest.set(r, true)
	defer s.rest.set(r, false)
	defer s.setOverdue(false)
	for r.Over == nil && s.ctx.Err() == nil {
		left := r.UntilDue(plan)
		wake := r.Changed
		isNewQuestion := false
		s.asks = false
		r.Nudge()
		switch {
		case left > 0 && left != process.Never:
		case left == process.Never, isRetry && (len(r.ofSteps) > 0 || r.engine.hasInnerSteps.Load()):
			left = process.Never
		case (isRetry || hasQueue) && r.attempting == 0:
			if r.attemptBegan == nil {
				r.attemptBegan = make(chan struct{})
			}
			left = process.Never
			wake = r.attemptBegan
		case hasQueue && !r.Admission.Take():
			left, s.asks, isNewQuestion = process.Never, true, r.Admission.Ask()
		default:
			r.failing = slices.DeleteFunc(r.failing, func(other *step) bool { return other == s })
			s.isFailing = false
			r.since, r.hasRetried, s.Began = time.Now(), r.hasRetried || isRetry, r.NextTime()
			s.isAdmitted = hasQueue
			s.setWorking(true)
			return true
		}
		s.setOverdue(left == process.Never)
		r.Mu.Unlock()
		if isNewQuestion {
			r.Process.Wake(r.Process.Key)
		}
		s.sleep(left, wake)
		r.Mu.Lock()
	}
	r.DropAdmission()
	return false
}

// setOverdue notes whether a failing step only waits for the end of the run. r.Mu is held.
func (s *step) setOverdue(is bool) {
	switch r := s.run; {
	case is && !s.isOverdue:
		r.overdue++
		if r.overdue == 1 {
			r.overdueAt = time.Now()
		}
	case !is && s.isOverdue:
		r.overdue--
		if r.overdue == 0 && r.atGates > 0 {
			r.WakeWaitsLocked() // and the attempts that it has held back
		}
	}
	s.isOverdue = is
}

// isEnding reports whether no attempt begins any more, because a step has been overdue for a while without a gap. r.Mu is held.
func (r *run) isEnding() bool { return r.overdue > 0 && r.waitedForCode(r.overdueAt) >= shortHold }

// idleBeforePause returns how long a run with a failing step has to be idle before it ends. r.Mu is held.
func (r *run) idleBeforePause() time.Duration {
	parallel := longHold
	if r.hasAttempted && r.isRoutine() {
		parallel = startTime
	} else if r.hasAttempted && !r.HasProgressed {
		parallel = shortHold
	}
	return r.byGoroutines(0, startTime, parallel)
}

// pause returns the end of a run whose failing steps only wait. r.Mu is held.
func (r *run) pause() error {
	var plans []*statev1.StepRetry
	for _, s := range r.failing {
		plans = append(plans, r.Plans[s.Name])
	}
	return process.Pause(plans)
}

// MayReach implements process.Driver.
func (r *run) MayReach(name string) bool {
	stored := r.steps[name]
	return r.hasUsed(name) || r.isAhead(name) || stored.GetStrand() == laneStrand || stored.GetIsCompensation()
}

// onlyAsks reports whether all overdue steps wait for the queue. They must not hold back a retry that it has admitted, or the rate would count
// that too early. r.Mu is held.
func (r *run) onlyAsks() bool {
	return !slices.ContainsFunc(r.failing, func(s *step) bool { return s.isOverdue && !s.asks })
}
