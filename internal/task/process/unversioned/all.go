package unversioned

import (
	"strconv"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file waits for all of several branches.

// All runs the branches in their order, at most limit at the same time, or all if that is 0. It returns the first error, after it has
// cancelled the other branches.
func (b *Branch) All(name string, limit int, branches []func(process.Branch) error) (failure error) {
	s := b.newStep(name, statev1.Step_KIND_ALL, process.Result{})
	hasRun := false
	run := func(s *step) (ok bool) {
		hasRun = true
		failure, ok = s.runAll(limit, branches)
		return ok
	}
	if _, err := s.do(run); err != nil {
		return process.ErrRunEnded
	}
	if !hasRun && !run(s) {
		_, _ = s.leave()
		return process.ErrRunEnded
	}
	s.returnInOrder()
	return failure
}

// runAll runs the branches of an All, whose result may be stored. It returns false if the run ends, or the branch around is cancelled.
func (s *step) runAll(limit int, branches []func(process.Branch) error) (failure error, ok bool) {
	r := s.run
	if limit < 0 {
		r.Finish(process.Mistake("the limit of the step %q is %d: give All a positive one, or 0 for none", s.Name, limit))
		return nil, false
	}
	if !s.checkBranches(len(branches)) {
		return nil, false
	}
	g := s.newGroup(s.role)
	defer g.close()
	defer s.enterAll()()
	lanes, ok := s.runLanes(g, limit, branches)
	if !ok {
		return nil, false
	}
	isWhole := len(lanes) == len(branches)
	r.Mu.Lock()
	for _, b := range lanes {
		isWhole = isWhole && b.hasReturned && b.result == nil
		s.last = max(s.last, b.last)
		s.adopt(b)
	}
	r.Mu.Unlock()
	failed, hasFailed := resultBranch(s.Row)
	switch isStored := s.Row.GetEndedNanos() != 0; {
	case hasFailed && failed < len(lanes) && lanes[failed].result != nil && !s.hidesFailure(lanes[failed]):
		failure = lanes[failed].result
	case hasFailed && failed < len(lanes) && lanes[failed].seeksError():
		return nil, false
	case !isWhole && s.IsLost():
		s.endWith(lanes)
		return nil, false
	case hasFailed, !isWhole:
		s.stopAtOtherEnd()
		return nil, false
	case !isStored && !s.isPast:
		s.save(s.Ended(nil, nil)) // each run finds that again, so it needs no commit
	}
	if failure != nil && r.haveUndone(lanes) {
		r.noteCompensated(failure)
	}
	return failure, s.settle(g)
}

// enterAll is called before an All starts its branches, and its result after their end.
func (s *step) enterAll() (exit func()) {
	r := s.run
	s.beginBranches()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.hasLanes = true
	if !s.role.isOwn() {
		return func() {}
	}
	s.inAll++
	return func() {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		s.inAll--
	}
}

// resultBranch returns the number of the branch whose error is the stored result of an All, or that a First has chosen.
func resultBranch(s *statev1.Step) (index int, found bool) {
	index, err := strconv.Atoi(string(s.GetValue()))
	return index, err == nil
}

// runLanes returns the branches that have begun, after their compensations. Only one that returns nil makes room for the next one, also
// after a cancellation. So a later run enters each branch that may have begun an attempt.
func (s *step) runLanes(g *group, limit int, branches []func(process.Branch) error) (lanes []*Branch, ok bool) {
	failed, hasFailed := resultBranch(s.Row)
	if hasFailed {
		g.cancel()
	}
	room := limit
	begun := max(s.storedLanes(), failed+1) // a deployment may have lowered the limit
	isAtCrash := s.mayHaveRunAtCrash(s.Branch)
	for {
		for len(lanes) < len(branches) && (limit == 0 || room > 0 || (len(lanes) < begun && g.over.Err() != nil)) {
			b := g.add(s, len(lanes))
			b.isLane, b.isChosen, b.isAtCrash = true, s.Row.GetEndedNanos() != 0 && !hasFailed, isAtCrash
			g.start(b, branches[len(lanes)])
			lanes = append(lanes, b)
			room = room - 1
		}
		switch b := g.nextIfAny(); {
		case b == nil:
			return lanes, g.goesOn()
		case b.isShield():
		case b.hasReturned && b.result == nil:
			s.run.Mu.Lock()
			b.checkDeferred() // before the All is stored as a success
			s.run.Mu.Unlock()
			room, isAtCrash = room+1, s.mayHaveRunAtCrash(b)
		default:
			if b.hasReturned && s.Row.GetEndedNanos() == 0 && !s.IsLost() {
				if s.run.Search != nil || !s.decide(b, nil) {
					return nil, false
				}
				hasFailed = true
				g.cancel()
			}
			if b.hasFailed() {
				g.compensate(b)
			}
		}
	}
}

// storedLanes returns the number of the branches up to the last one with a stored step.
func (s *step) storedLanes() int {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	return s.run.lanes.counts[s.Name]
}
