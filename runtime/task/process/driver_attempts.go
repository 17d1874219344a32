package process

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file makes the attempts of steps, and the other turns of the actor that steps need.

// outcome is how an attempt or another turn of a step has ended.
type stepOutcome struct {
	step *Step
	// row is the step as the turn has stored it, or nil.
	row   *statev1.Step
	value []byte
	// err is the error of an attempt. end is a reason why the run must end.
	err, end error
}

// inTurns calls f for each item, and waits for all. f takes a turn of the actor. Several run at the same time, so that they share commits.
// It then applies their outcomes, and returns the first reason why the run must end.
func inTurns[T any](d *driver, items []T, f func(T) stepOutcome) (end error) {
	if len(items) == 0 {
		return nil
	}
	outcomes := make([]stepOutcome, len(items))
	if len(items) == 1 && d.canTakeAlong() {
		d.offer()
		outcomes[0] = f(items[0])
		d.setOffered(Writes{})
	} else {
		if err := d.storeLog(); err != nil {
			return err
		}
		var all sync.WaitGroup
		for i, item := range items {
			all.Go(func() { outcomes[i] = f(item) })
		}
		all.Wait()
	}

	for _, o := range outcomes {
		err := d.apply(o)
		end = cmp.Or(end, err)
	}
	return end
}

// apply brings a step to its next stage after an outcome. An error is the reason why the run must end.
func (d *driver) apply(o stepOutcome) error {
	s := o.step
	d.setWorking(s, false)
	s.stage = waiting
	s.Value = o.value
	wasBeside := s.isBeside
	s.isBeside = false

	switch {
	case o.end != nil:
		return o.end
	case o.row != nil:
		s.setRow(o.row)
	case s.IsLost(): // its outcome does not count, so it cannot fail the run
	case o.err == nil && s.Kind == statev1.Step_KIND_STEP:
		if err := CheckResult(s.Name, o.value); err != nil {
			return err
		}
		d.setResult(s, s.Ended(o.value, nil), false)
	case o.err == nil, o.err == ErrCut:
	case o.err == errRevoked: // it asks the queue again
		d.isAdmitted = d.isAdmitted && wasBeside
	case errors.Is(o.err, ErrStopped) && d.Process.IsDraining(): // the other attempts can still end in time
	default:
		return d.judge(o)
	}
	d.schedule(s)
	return nil
}

// judge is apply for an attempt that has failed.
func (d *driver) judge(o stepOutcome) error {
	s := o.step
	failure, end := s.Judge(o.err, false)
	switch {
	case end != nil && s.IsLost(): // the cancellation has come just now
		d.schedule(s)
	case end != nil:
		return end
	case failure != nil:
		d.setResult(s, s.Ended(nil, failure), false)
	default:
		s.stage = queued
		d.failures = append(d.failures, o)
	}
	return nil
}

func (d *driver) setWorking(s *Step, works bool) {
	d.Mu.Lock()
	defer d.Mu.Unlock()
	s.IsWorking = works
	if works {
		s.Began = d.NextTime()
	}
}

// storeFailures stores the failed attempts with the plans for their retries.
func (d *driver) storeFailures() error {
	failures := slices.DeleteFunc(d.failures, func(o stepOutcome) bool { return o.step.stage != queued })
	d.failures = nil
	d.HasWaited.Store(true) // an operator can hurry the retries
	for _, o := range failures {
		o.step.isRetry = true
	}
	return inTurns(d, failures, func(o stepOutcome) stepOutcome {
		row, end := o.step.StoreFailure(o.err)
		return stepOutcome{step: o.step, row: row, end: end}
	})
}

// look lets the queued Waits look at the actor. Those that go on are registered then, so each later change of the state checks them.
func (d *driver) look() error {
	steps := take(&d.looks)
	for _, s := range steps {
		s.condition = s.newCondition()
	}
	return inTurns(d, steps, func(s *Step) stepOutcome {
		c := s.condition
		var ended *statev1.Step
		var value []byte
		err := d.commitLook(func(_ context.Context, a Actor, row *statev1.StoredTask) (_ []journal.Change, err error) {
			ended = a.Step(d.Process.Number, s.Name)
			if ended.GetEndedNanos() != 0 {
				return nil, nil
			}
			ended = nil
			if s.IsCancelledIn(a, row) {
				return nil, nil
			}

			ended, err = c.Look(a)
			if err != nil {
				return nil, err
			}
			if ended == nil {
				c.Register()
				return nil, nil
			}
			value = ended.GetValue()
			return d.ProgressChanges(a, row, s.Name, ended)
		})
		if err != nil {
			return stepOutcome{step: s, end: err}
		}
		return stepOutcome{step: s, row: ended, value: value}
	})
}

// storeAndPoll stores the pending entries. The same turn finds the Waits that other turns have ended, or could not check.
func (d *driver) storeAndPoll() error {
	d.mustPoll = false
	waits := slices.Collect(maps.Values(d.waits))
	stored := make([]*statev1.Step, len(waits))
	err := d.flush(func(_ context.Context, a Actor, _ *statev1.StoredTask) ([]journal.Change, error) {
		for i, s := range waits {
			stored[i] = a.Step(d.Process.Number, s.Name)
		}
		return nil, nil
	})
	if err != nil {
		return err
	}

	for i, s := range waits {
		switch {
		case s.stage != waiting:
		case stored[i].GetEndedNanos() != 0:
			s.setRow(stored[i])
			d.schedule(s)
		case d.Process.IsUnseen(s.Name):
			s.condition = nil
			d.schedule(s)
		}
	}
	return nil
}

// prepare is called before each attempt.
func (d *driver) prepare(s *Step) {
	s.Earlier = s.EarlierFailures()
	isEnding := d.pass.IsCancelled() || d.pass.IsUndoing()
	s.compensating = Compensating{Process: d.Process.Number, IsEnding: isEnding, HasMore: !d.pass.IsLast(s.of)}
	d.setWorking(s, true)
}

// beginAttempts begins the queued Steps, and runs the queued Turns.
func (d *driver) beginAttempts() error {
	var turns []*Step
	for _, s := range take(&d.attempts) {
		d.prepare(s)
		if s.Kind == statev1.Step_KIND_STEP {
			d.beginCall(s)
		} else {
			turns = append(turns, s)
		}
	}

	return inTurns(d, turns, func(s *Step) stepOutcome {
		f := s.work().turn
		row, value, err := s.RunTurn(func(ctx context.Context, a Actor) ([]byte, error) {
			return callStep(d.Run, func() ([]byte, error) { return f(ctx, a) })
		})
		return stepOutcome{step: s, row: row, value: value, err: err}
	})
}

// serveChildren starts the children of the queued Awaits, cancels them, or asks whether they still exist.
func (d *driver) serveChildren() error {
	steps := take(&d.children)
	for _, s := range steps {
		d.prepare(s)
	}
	return inTurns(d, steps, func(s *Step) stepOutcome {
		if s.hasChild() {
			row, end := s.AskChild(s.isLost.Load())
			return stepOutcome{step: s, row: row, end: end}
		}
		row, err := s.StartChild(s.work().start)
		return stepOutcome{step: s, row: row, err: err}
	})
}

// beginCall runs the function of a Step beside the driver.
func (d *driver) beginCall(s *Step) {
	invariant.Check(!d.hasUnstored(), "no attempt begins before its entry is stored")
	outer := d.RootContext
	if s.isCompensation {
		outer = d.CodeContext()
	}
	s.ctx, s.cancel = context.WithCancelCause(outer)
	s.stage = running
	d.running.Add(1)

	f := s.work().call
	call := Call{Yields: d.hasOneAttempt, Func: func(ctx context.Context, key string) ([]byte, error) {
		return callStep(d.Run, func() ([]byte, error) { return f(ctx, key) })
	}}
	go func() {
		value, err := s.Call(call)
		d.Mu.Lock()
		d.returned = append(d.returned, stepOutcome{step: s, value: value, err: err})
		d.Mu.Unlock()
		d.Nudge()
	}()
}

// hasOneAttempt reports whether no attempt runs beside that of the caller. The end of the run would wait for another one.
func (d *driver) hasOneAttempt() bool { return d.running.Load() == 1 }

// takeReturned applies the outcomes of the Steps whose functions have returned. An error is the reason why the run must end.
func (d *driver) takeReturned() (end error) {
	d.Mu.Lock()
	returned := d.returned
	d.returned = nil
	d.Mu.Unlock()

	for _, o := range returned {
		d.running.Add(-1)
		err := d.apply(o)
		end = cmp.Or(end, err)
		o.step.cancel(nil)
	}
	return end
}

// passesQueue reports whether the queue of the process lets its first attempts begin. Otherwise the run asks, unless it must not.
func (d *driver) passesQueue() bool {
	if !d.isAdmitted && !d.HasPassedQueue {
		d.isAdmitted = d.askQueue()
	}
	return d.isAdmitted
}

// askQueue reports whether the queue has admitted one attempt, which has to begin now. Otherwise the answer wakes the run.
func (d *driver) askQueue() bool {
	if d.Admission.Take() {
		return true
	}
	if d.Admission.Ask() {
		d.Process.Wake(d.Process.Key)
	}
	return false
}

// admitRetries lets retries begin while an attempt keeps the run from ending. Otherwise they belong to the next run, which gives their
// functions fresh variables. The rate of a queue counts each of them.
func (d *driver) admitRetries() {
	hasQueue := d.Method.Spec.Options.Queue != nil
	for len(d.besides) > 0 && d.running.Load() > 0 {
		s := d.besides[0]
		if s.stage == queued {
			if hasQueue && !d.askQueue() {
				return
			}
			s.isBeside = true
			d.enqueueAttempt(s)
		}
		d.besides = d.besides[1:]
	}
}
