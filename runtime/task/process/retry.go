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
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file plans the retries of steps. A retry is a wait of its step: a failed attempt stores the plan for the next one in the row of the step,
// and the other steps go on. When all of them only wait, the run ends with a pause.
//
// The row of the process repeats the plan that is due first. Operators and queues read only that.

// retries is what a run knows about failed attempts.
type retries struct {
	// Plans has the plans that hold, by the names of their steps. retried is that of the process's row.
	Plans   map[string]*statev1.StepRetry
	retried int64
	// counted has the names of the steps that had plans when the process got its place, but at most two.
	counted []string
}

// paused ends a run whose steps only wait, at least one of them for the next attempt of a step.
type paused struct{ plans []*statev1.StepRetry }

func (*paused) Error() string { return "the process waits for the next attempt of a step" }

// Pause returns the end of a run whose steps only wait, those with these plans for their next attempts. It needs at least one.
func Pause(plans []*statev1.StepRetry) error { return &paused{plans} }

// IsPause reports whether the end of a run is the result of Pause.
func IsPause(end error) bool {
	_, isPause := end.(*paused)
	return isPause
}

// plansOf returns the plans that hold for a stored process. A step can keep an outdated plan after another attempt or a Resend.
func plansOf(row *statev1.StoredTask, steps map[string]*statev1.Step) (plans map[string]*statev1.StepRetry) {
	if row.GetRetry().GetReason() == "" {
		return nil
	}
	plans = make(map[string]*statev1.StepRetry)
	for name, s := range steps {
		plan := s.GetRetry()
		isOpen := s.GetEndedNanos() == 0 && steps[s.GetFirst()].GetEndedNanos() == 0
		if isOpen && plan.GetFailedNanos() > row.GetRestartedNanos() && plan.GetFailures() == s.GetFailures() && !IsCancelled(s, row, in(steps)) {
			plans[name] = plan
		}
	}
	return plans
}

// retriesOf returns the retries of the first run of a stored process.
func retriesOf(row *statev1.StoredTask, steps map[string]*statev1.Step) retries {
	t := retries{Plans: plansOf(row, steps), retried: row.GetRetriedNanos()}
	for name, s := range steps {
		// The process may still repeat the plan of a step that is cancelled.
		plan := s.GetRetry()
		isCurrent := plan != nil && plan.GetFailedNanos() > row.GetRestartedNanos()
		isRepeated := isCurrent && row.GetRetry().GetAttempts() > 0 && plan.GetState().GetFirstNanos() == row.GetRetry().GetFirstNanos()
		if len(t.counted) < 2 && (t.Plans[name] != nil || (isRepeated && IsCancelled(s, row, in(steps)))) {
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

// StoreFailure stores that an attempt of the step has failed, with the plan for the next one. At the end of its retries, that may be its result.
// It returns the stored row, or the reason why the run must end.
func (s *Step) StoreFailure(err error) (*statev1.Step, error) {
	r := s.Run
	cause := fmt.Errorf("%s: %w", s.Name, err)
	row := proto.CloneOf(s.Row)
	row.Failures++
	r.Method.Metrics.Failed()

	var stored *statev1.Step
	end := r.Insist("the failure of a step", func(_ context.Context, a Actor, process *statev1.StoredTask) ([]journal.Change, error) {
		state, changes := r.addFailure(a, s.withOwnRetry(attempt.WithRetry(process, s.Earlier)), cause)
		hangs := failedAttempt(cause).EndsAbandoned(state) // that needs an operator, so the process becomes a dead letter
		if attempt.FateOf(state) == attempt.GiveUp && s.endsWithError(process) && !hangs {
			stored = s.Ended(nil, s.Run.Process.stepFailure(NewFinal(fmt.Errorf("%q has no retry left after %d attempts: %w", s.Name, state.GetAttempts(), err))))
			stored.Failures = row.GetFailures()
			more, err := r.ProgressChanges(a, process, s.Name, stored)
			return append(changes, more...), err
		}

		state.Crashes = 0
		state.Outlasted = 0 // they belong to the process
		r.Mu.Lock()
		defer r.Mu.Unlock()
		stored = proto.CloneOf(row)
		stored.Retry = &statev1.StepRetry{State: state, FailedNanos: r.NextTime(), Failures: row.GetFailures()}
		if r.Plans == nil {
			r.Plans = make(map[string]*statev1.StepRetry)
		}
		r.Plans[s.Name] = stored.GetRetry() // within the turn, or else the next result of another step would hide it
		next := attempt.WithRetry(process, whileAwake(r.firstPlan(), process.GetRetry()))
		next.WaitsNanos = 0
		return append(changes, journal.PutStep(r.Process.Number, s.Name, &statev1.StoredTask{Step: stored}), journal.PutProcess(r.Process.Number, next)), nil
	})
	if end != nil {
		return nil, end
	}
	return stored, nil
}

// withOwnRetry modifies the row of a process, so that it has the rules for the retries of the step.
func (s *Step) withOwnRetry(row *statev1.StoredTask) *statev1.StoredTask {
	if own := s.Options.Retry; own != (guarantee.RetryPolicy{}) {
		row.Message = proto.CloneOf(row.GetMessage())
		m := row.GetMessage()
		attempt.SetRetryPolicy(m, guarantee.RetryPolicy{MaxAttempts: cmp.Or(own.MaxAttempts, int(m.GetMaxAttempts())),
			InitialBackoff: cmp.Or(own.InitialBackoff, time.Duration(m.GetInitialBackoffNanos())),
			MaxBackoff:     cmp.Or(own.MaxBackoff, max(attempt.RetryPolicy(m).MaxBackoff, own.InitialBackoff))})
	}
	return row
}

// endsWithError reports whether the code gets the end of the step's retries as an error. Otherwise the process becomes a dead letter.
// Without an awaiter, nobody else could repeat its work.
func (s *Step) endsWithError(process *statev1.StoredTask) bool {
	return s.Options.Retry != (guarantee.RetryPolicy{}) || process.GetAwaiter() != nil
}

// EarlierFailures returns the record of the failed attempts before this one. The process counts some that no step does, such as
// crashes. They count for this step, unless another one fails, too.
func (s *Step) EarlierFailures() *statev1.RetryState {
	r := s.Run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	own := r.Plans[s.Name].GetState()
	all := r.Row.GetRetry()
	isAlone := len(r.counted) == 0 || slices.Equal(r.counted, []string{s.Name})
	if isAlone && !r.HasProgressed && !s.IsCompensation() && all.GetAttempts() > own.GetAttempts() {
		return all
	}
	return own
}

// firstPlan returns the plan that is due first, or nil. r.Mu is held.
func (r *Run) firstPlan() (first *statev1.StepRetry) {
	for _, plan := range r.Plans {
		if first == nil || dueOf(plan, r.retried) < dueOf(first, r.retried) {
			first = plan
		}
	}
	return first
}

// AwakeRetry returns the record for the row of a process that has made progress, or nil if no step waits for a retry. r.Mu is held.
func (r *Run) AwakeRetry() *statev1.RetryState { return whileAwake(r.firstPlan(), nil) }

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

// Never is the time until something that does not come.
const Never time.Duration = math.MaxInt64

// DueOf returns the time of the next attempt of a plan, or 0 if its retries have ended. r.Mu is held.
func (r *Run) DueOf(plan *statev1.StepRetry) int64 { return dueOf(plan, r.retried) }

// Retried returns a value that changes when an operator ends the pauses of steps. r.Mu is held.
func (r *Run) Retried() int64 { return r.retried }

// noteRetried ends the pauses of the steps that have failed until this time, when they look again.
func (r *Run) noteRetried(until int64) {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.retried = max(r.retried, until)
}

// pauseChanges returns the changes after a run that has ended with a pause, like failureChanges. It returns ErrAgain if a wait has ended
// meanwhile.
func (r *Run) pauseChanges(a Actor, row *statev1.StoredTask, p *paused) (changes []journal.Change, dead *statev1.StoredTask, err error) {
	if !r.hasOnlyOpenWaits(a, row) {
		return nil, nil, ErrAgain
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
