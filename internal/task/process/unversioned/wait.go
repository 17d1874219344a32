package unversioned

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has the steps that wait: for the actor, or for a time.

// Wait returns true when check does, and false at the limit. check runs in a turn of the actor, at first and after each change of
// the state, and must not change the actor. Without check, Wait only sleeps.
func (b *Branch) Wait(name string, limit process.Limit, check process.Check, result process.Result) (bool, error) {
	kind := statev1.Step_KIND_WAIT
	if check == nil {
		kind = statev1.Step_KIND_SLEEP
	}
	row, err := b.newStep(name, kind, result).do(func(s *step) bool { return s.wait(limit, check) })
	return err == nil && !row.GetElapsed(), err
}

// wait is the work of Wait.
func (s *step) wait(limit process.Limit, check process.Check) bool {
	r := s.run
	if s.Row.GetDueNanos() == 0 {
		row := proto.CloneOf(s.Row)
		row.DueNanos = limit(r.Process.Clock.Now())
		s.save(row)
	}
	c := s.NewCondition(check)
	if r.Search != nil {
		r.ReportCondition(c)
		return false
	}
	r.HasWaited.Store(true)
	for isFirst := true; !s.IsLost(); isFirst = false {
		changed := s.beginLook(isFirst)
		if ended, err := s.look(c); ended || err != nil {
			return s.succeeded(err)
		}
		if !s.awaitChange(changed) {
			break
		}
	}
	return check != nil && s.hasEndedInTime()
}

// hasEndedInTime reports whether a turn has stored the result of a wait before its cancellation. Later runs get that result, so this one
// must get it, too.
func (s *step) hasEndedInTime() bool {
	r := s.run
	r.Mu.Lock()
	asks := r.Over == nil && s.IsLost() && !s.isSilenced()
	if asks {
		s.stopWaiting()
		s.setWorking(true)
	}
	r.Mu.Unlock()
	var stored *statev1.Step
	if !asks || !s.succeeded(r.Commit(func(_ context.Context, a process.Actor, _ *statev1.StoredTask) ([]journal.Change, error) {
		stored = a.Step(r.Process.Number, s.Name)
		return nil, nil
	})) || stored.GetEndedNanos() == 0 {
		return false
	}
	s.setRow(stored)
	return true
}

// stopWaiting ends what awaitChange has begun. r.Mu is held.
func (s *step) stopWaiting() {
	s.rest.set(s.run, false)
	if s.IsWaiting {
		s.IsWaiting = false
		s.run.waits--
	}
}

// beginLook returns a channel that is closed when the wait has to look again.
func (s *step) beginLook(isFirst bool) <-chan struct{} {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	s.mayEnd = isFirst || s.expectsEnd || r.Process.Clock.Now() >= s.Row.GetDueNanos()
	s.expectsEnd = false
	return r.Changed
}

// look ends a wait if it has its result, and reports that.
func (s *step) look(c *process.Condition) (bool, error) {
	r := s.run
	p := s.run.Process
	if s.Kind == statev1.Step_KIND_SLEEP {
		isOver := p.Clock.Now() >= s.Row.GetDueNanos()
		if isOver {
			s.save(s.Ended(nil, nil))
		}
		return isOver, nil
	}
	var ended *statev1.Step
	var value []byte
	err := r.Commit(func(ctx context.Context, a process.Actor, row *statev1.StoredTask) (_ []journal.Change, err error) {
		ended = a.Step(p.Number, s.Name)
		if ended.GetEndedNanos() != 0 {
			return nil, nil // a turn of the actor has stored the result
		}
		ended = nil
		if s.IsCancelledIn(a, row) {
			return nil, nil
		}
		ended, err = c.Look(a)
		if err != nil {
			return nil, err
		}
		r.Mu.Lock()
		isAlone := len(r.unsaved) == 0 || (len(r.unsaved) == 1 && r.unsaved[s.Name] != nil)
		if ended != nil {
			ended.EndedNanos, value = r.NextTime(), ended.GetValue()
		}
		r.Mu.Unlock()
		if ended != nil {
			return r.ProgressChanges(a, row, s.Name, ended)
		}
		c.Register()
		if isAlone {
			return nil, nil
		}
		return r.AwakeChanges(ctx, a, row) // the steps before it must not be stored after its result
	})
	if err != nil || ended == nil {
		return false, err
	}
	c.Unregister()
	s.Value = value
	s.setRow(ended)
	return true, nil
}

// awaitChange returns true when the wait has to look again, and false when its run or its branch has ended.
func (s *step) awaitChange(changed <-chan struct{}) bool {
	r := s.run
	r.Mu.Lock()
	s.setWorking(false)
	s.IsWaiting = true
	s.mayEnd = false
	s.rest.set(r, true)
	r.waits++
	if !s.expectsEnd {
		s.arrive()
	}
	r.Nudge()
	r.Mu.Unlock()
	s.sleep(r.Process.Clock.Until(s.Row.GetDueNanos()), changed)
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if r.Over != nil || s.ctx.Err() != nil {
		return false
	}
	// Code between steps is no rest, unless it is blocked. Before its first attempt, the run may still go through stored steps.
	isDue := r.Process.Clock.Now() >= s.Row.GetDueNanos()
	isStill := (len(r.queue) == 0 && !r.isBetweenSteps()) || (r.hasAttempted && (isDue || time.Since(r.since) >= settleTime))
	r.hasRested = r.hasRested || (r.working+r.atGates == 0 && isStill)
	if isDue {
		s.depart()
	}
	s.setWorking(true)
	s.stopWaiting()
	return true
}

// sleep returns after d, when changed is closed, or when the run or the branch has ended.
func (s *step) sleep(d time.Duration, changed <-chan struct{}) {
	due := time.NewTimer(d)
	defer due.Stop()
	select {
	case <-changed:
	case <-due.C:
	case <-s.run.Closed:
	case <-s.ctx.Done():
	}
}
