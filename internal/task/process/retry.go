package process

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/attempt"
)

// This file retries steps. A retry is a wait of its step: a failed attempt stores the plan for the next one in the row of the step, and the
// other goroutines go on. When all of them only wait, the run ends with a pause.
//
// The next attempt belongs to a new run, which gives its function fresh variables. Only the attempt of another step keeps a run from ending.
// Then the retry is made in the same run, unless its function has steps, or its queue does not admit it.
// Such a step is overdue: the others soon begin no further attempt, so that the run can end.
//
// The row of the process repeats the plan that is due first. Operators, queues and nodes of v0.4.0 read only that.

// retries is what a run knows about failed attempts.
type retries struct {
	// plans has the plans that hold, by the names of their steps. retried is that of the process's row.
	plans   map[string]*statev1.StepRetry
	retried int64
	// admitted is Run.latest when the process got its place, which may have been in a run that this one has replaced.
	admitted int64
	// counted has the names of the steps that had plans then, but at most two.
	counted []string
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

// paused ends a run whose goroutines only wait, at least one of them for the next attempt of a step.
type paused struct{ plans []*statev1.StepRetry }

func (*paused) Error() string { return "the process waits for the next attempt of a step" }

// errRepeated ends a run in which a name has come twice after a retry. The function of the step that was retried may have steps in its
// goroutines. A new run tells that from a mistake.
var errRepeated = fmt.Errorf("%w", again{})

// plansOf returns the plans that hold for a stored process. A node of v0.4.0 keeps the plan of a step when it makes another attempt,
// and only removes the record of the process when it resends it.
func plansOf(row *statev1.StoredTask, steps map[string]*statev1.Step) (plans map[string]*statev1.StepRetry) {
	if row.GetRetry().GetReason() == "" {
		return nil
	}
	plans = make(map[string]*statev1.StepRetry)
	for name, s := range steps {
		plan := s.GetRetry()
		isOpen := s.GetEndedNanos() == 0 && steps[s.GetFirst()].GetEndedNanos() == 0
		if isOpen && plan.GetFailedNanos() > row.GetRestartedNanos() && plan.GetFailures() == s.GetFailures() && !isCancelled(s, row, in(steps)) {
			plans[name] = plan
		}
	}
	return plans
}

// retriesOf returns the retries of the first run of a stored process. latest is that of the run.
func retriesOf(row *statev1.StoredTask, steps map[string]*statev1.Step, latest int64) retries {
	t := retries{plans: plansOf(row, steps), retried: row.GetRetriedNanos(), admitted: latest}
	for name, s := range steps {
		// The process may still repeat the plan of a step that is cancelled.
		isRepeated := s.GetRetry() != nil && s.GetRetry().GetFailedNanos() > row.GetRestartedNanos() && s.GetRetry().GetState().GetReason() == row.GetRetry().GetReason()
		if len(t.counted) < 2 && (t.plans[name] != nil || (isRepeated && isCancelled(s, row, in(steps)))) {
			t.counted = append(t.counted, name)
		}
	}
	return t
}

// dueOf returns the time of the next attempt, or 0 if the retries have ended. retried is that of the process's row.
func dueOf(plan *statev1.StepRetry, retried int64) int64 {
	if plan.GetFailedNanos() <= retried {
		return plan.GetFailedNanos()
	}
	return plan.GetState().GetRetryNanos()
}

// attempts calls try when an attempt of the step is due, until the step has a result. It reports whether it has one.
func (s *step) attempts(try func() bool) bool {
	for isRetry := false; s.awaitRetry(isRetry) && s.awaitRivals(); isRetry = true {
		failures := s.row.GetFailures()
		s.earlier = s.earlierFailures()
		s.countAttempt(1)
		hasResult := try()
		s.countAttempt(-1)
		if hasResult || s.row.GetFailures() == failures || s.role == inStep {
			return hasResult
		}
	}
	return false
}

// countAttempt notes the begin of an attempt with 1, and its end with -1.
func (s *step) countAttempt(n int) {
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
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
		r.nudge()
	}
}

// fail stores that an attempt of the step has failed, with the plan for the next one. At the end of its retries, that may be its result.
func (s *step) fail(err error) {
	r := s.run
	cause := fmt.Errorf("%s: %w", s.name, err)
	row := proto.CloneOf(s.row)
	row.Failures++
	if s.role == inStep { // the next attempt needs one of the step around it, so that step gets the failure
		s.save(row)
		r.mu.Lock()
		defer r.mu.Unlock()
		r.innerFailures[s.id] = cause
		return
	}
	r.method.Metrics.Failed()
	var stored *statev1.Step
	if s.succeeded(r.insist("the failure of a step", func(_ context.Context, a Actor, process *statev1.StoredTask) ([]journal.Change, error) {
		state, changes := r.addFailure(a, s.withOwnRetry(attempt.WithRetry(process, s.earlier)), cause)
		if attempt.FateOf(state) == attempt.GiveUp && s.endsWithError() {
			stored = s.ended(nil, storedFailure(NewFinal(fmt.Errorf("%q has no retry left after %d attempts: %w", s.name, state.GetAttempts(), err))))
			stored.Failures = row.GetFailures()
			more, err := r.progressChanges(a, process, s.name, stored)
			return append(changes, more...), err
		}
		state.Crashes = 0
		state.Outlasted = 0 // they belong to the process
		r.mu.Lock()
		defer r.mu.Unlock()
		stored = proto.CloneOf(row)
		stored.Retry = &statev1.StepRetry{State: state, FailedNanos: r.nextTime(), Failures: row.GetFailures()}
		if r.plans == nil {
			r.plans = make(map[string]*statev1.StepRetry)
		}
		r.plans[s.name] = stored.GetRetry() // within the turn, or else the next result of another step would hide it
		next := attempt.WithRetry(process, whileAwake(r.firstPlan(), process.GetRetry()))
		next.WaitsNanos = 0
		return append(changes, journal.PutStep(r.process.number, s.name, &statev1.StoredTask{Step: stored}), journal.PutProcess(r.process.number, next)), nil
	})) {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.unsaved, s.name)
		s.row, r.steps[s.name] = stored, stored
	}
}

// withOwnRetry modifies the row of a process, so that it has the rules for the retries of the step.
func (s *step) withOwnRetry(row *statev1.StoredTask) *statev1.StoredTask {
	if own := s.options.Retry; own != (guarantee.RetryPolicy{}) {
		row.Message = proto.CloneOf(row.GetMessage())
		m := row.GetMessage()
		attempt.SetRetryPolicy(m, guarantee.RetryPolicy{MaxAttempts: cmp.Or(own.MaxAttempts, int(m.GetMaxAttempts())),
			InitialBackoff: cmp.Or(own.InitialBackoff, time.Duration(m.GetInitialBackoffNanos())),
			MaxBackoff:     cmp.Or(own.MaxBackoff, max(attempt.RetryPolicy(m).MaxBackoff, own.InitialBackoff))})
	}
	return row
}

// endsWithError reports whether the code gets the end of the step's retries as an error. Otherwise the process becomes a dead letter.
func (s *step) endsWithError() bool {
	return s.options.Retry != (guarantee.RetryPolicy{}) || s.run.method.Spec.Replies()
}

// earlierFailures returns the record of the failed attempts before this one. The process counts some that no step does: crashes, and those
// on a node of v0.4.0. They count for this step, unless another one fails, too.
func (s *step) earlierFailures() *statev1.RetryState {
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
	own := r.plans[s.name].GetState()
	all := r.row.GetRetry()
	isAlone := len(r.counted) == 0 || slices.Equal(r.counted, []string{s.name})
	if isAlone && !r.hasProgressed && !s.isCompensation && all.GetAttempts() > own.GetAttempts() {
		return all
	}
	return own
}

// firstPlan returns the plan that is due first, or nil. It leaves out the steps that the code has passed without reaching them. r.mu is held.
func (r *Run) firstPlan() (first *statev1.StepRetry) {
	for name, plan := range r.plans {
		if (first == nil || dueOf(plan, r.retried) < dueOf(first, r.retried)) && (r.hasUsed(name) || r.isAhead(name) || r.steps[name].GetStrand() == laneStrand || r.steps[name].GetIsCompensation()) {
			first = plan
		}
	}
	return first
}

// whileAwake returns the record that a process shows of a step's plan while other goroutines go on, or nil without a plan. The process is
// due, so that a crash does not make these wait. It keeps the crashes and the mark of the record before, which may be nil.
func whileAwake(plan *statev1.StepRetry, before *statev1.RetryState) *statev1.RetryState {
	if plan == nil {
		return nil
	}
	t := proto.CloneOf(plan.GetState())
	t.RetryNanos, t.Crashes, t.Outlasted, t.RunningEpoch = plan.GetFailedNanos(), before.GetCrashes(), before.GetOutlasted(), before.GetRunningEpoch()
	return t
}

// awaitRetry returns true when an attempt of the step may begin, and false when its run or its branch has ended. isRetry is true if the
// step has had an attempt in this run.
func (s *step) awaitRetry(isRetry bool) bool {
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
	plan := r.plans[s.name]
	hasQueue := r.method.Spec.Options.Queue != nil
	needsQueue := hasQueue && plan.GetFailedNanos() > r.admitted // its rate counts each retry
	if plan == nil || (!isRetry && !needsQueue && r.untilDue(plan) == 0) {
		return true
	}
	r.hasWaited.Store(true)
	r.failing, s.isFailing, r.since = append(r.failing, s), true, time.Now()
	s.setWorking(false)
	s.arrive()
	s.rest.set(r, true)
	defer s.rest.set(r, false)
	defer s.setOverdue(false)
	for r.over == nil && s.ctx.Err() == nil {
		left := r.untilDue(plan)
		wake := r.changed
		isNewQuestion := false
		s.asks = false
		r.nudge()
		switch {
		case left > 0 && left != never:
		case left == never, isRetry && (len(r.ofSteps) > 0 || r.method.hasInnerSteps.Load()):
			left = never
		case (isRetry || hasQueue) && r.attempting == 0:
			if r.attemptBegan == nil {
				r.attemptBegan = make(chan struct{})
			}
			left = never
			wake = r.attemptBegan
		case hasQueue && !r.admission.take():
			left, s.asks, isNewQuestion = never, true, r.admission.ask()
		default:
			r.failing = slices.DeleteFunc(r.failing, func(other *step) bool { return other == s })
			s.isFailing = false
			r.since, r.hasRetried, s.began = time.Now(), r.hasRetried || isRetry, r.nextTime()
			s.isAdmitted = hasQueue
			s.setWorking(true)
			return true
		}
		s.setOverdue(left == never)
		r.mu.Unlock()
		if isNewQuestion {
			r.process.Wake(r.process.key)
		}
		s.sleep(left, wake)
		r.mu.Lock()
	}
	r.dropAdmission()
	return false
}

// setOverdue notes whether a failing step only waits for the end of the run. r.mu is held.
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
			r.wakeWaitsLocked() // and the attempts that it has held back
		}
	}
	s.isOverdue = is
}

// isEnding reports whether no attempt begins any more, because a step has been overdue for a while without a gap. r.mu is held.
func (r *Run) isEnding() bool { return r.overdue > 0 && r.waitedForCode(r.overdueAt) >= shortHold }

// never is the time until something that does not come.
const never time.Duration = math.MaxInt64

// untilDue returns the time until the next attempt of a plan. r.mu is held.
func (r *Run) untilDue(plan *statev1.StepRetry) time.Duration {
	switch due := dueOf(plan, r.retried); {
	case due == 0:
		return never
	case due == plan.GetFailedNanos():
		return 0
	default:
		return max(0, r.process.Clock.Until(due))
	}
}

// noteRetried ends the pauses of the steps that have failed until this time, when they look again.
func (r *Run) noteRetried(until int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.retried = max(r.retried, until)
}

// idleBeforePause returns how long a run with a failing step has to be idle before it ends. r.mu is held.
func (r *Run) idleBeforePause() time.Duration {
	parallel := longHold
	if r.hasAttempted && r.isRoutine() {
		parallel = startTime
	} else if r.hasAttempted && !r.hasProgressed {
		parallel = shortHold
	}
	return r.byGoroutines(0, startTime, parallel)
}

// pause returns the end of a run whose failing steps only wait. r.mu is held.
func (r *Run) pause() *paused {
	p := new(paused)
	for _, s := range r.failing {
		p.plans = append(p.plans, r.plans[s.name])
	}
	return p
}

// pauseChanges returns the changes after a run that has ended with a pause, like failureChanges. It returns again if a wait has ended
// meanwhile.
func (r *Run) pauseChanges(a Actor, row *statev1.StoredTask, p *paused) (changes []journal.Change, dead *statev1.StoredTask, err error) {
	if !r.hasOnlyOpenWaits(a, row, true) {
		return nil, nil, again{}
	}
	due := func(plan *statev1.StepRetry) int64 { return dueOf(plan, row.GetRetriedNanos()) }
	first := slices.MinFunc(p.plans, func(x, y *statev1.StepRetry) int { return cmp.Compare(due(x), due(y)) })
	t := attempt.Unmarked(whileAwake(first, row.GetRetry()))
	t.RetryNanos = due(first)
	changes, dead = r.retryChanges(attempt.WithRetry(row, t))
	return changes, dead, nil
}

// NextAttempt returns when a failing process is retried, in Unix nanoseconds. The row of one that runs meanwhile does not tell that.
func NextAttempt(number uint64, row *statev1.StoredTask, j *journal.Actor) (next int64) {
	for _, plan := range plansOf(row, maps.Collect(j.Steps(number))) {
		if due := dueOf(plan, row.GetRetriedNanos()); due != 0 && (next == 0 || due < next) {
			next = due
		}
	}
	return max(next, row.GetRetry().GetRetryNanos())
}

// Hurried returns the row of a process whose next run and whose next attempts are due now.
func Hurried(number uint64, row *statev1.StoredTask, j *journal.Actor, now int64) *statev1.StoredTask {
	next := proto.CloneOf(row)
	next.Retry.RetryNanos, next.RetriedNanos = min(row.GetRetry().GetRetryNanos(), now), latestFailure(number, j)
	return next
}

// latestFailure returns the time of the latest failure of a process's steps, or 0.
func latestFailure(number uint64, j *journal.Actor) (latest int64) {
	for _, s := range j.Steps(number) {
		latest = max(latest, s.GetRetry().GetFailedNanos())
	}
	return latest
}
