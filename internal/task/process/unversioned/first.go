package unversioned

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file waits for the first of several branches.

// First runs the branches at the same time, and returns the number and the error of the one that returns first. It cancels the others.
func (b *Branch) First(name string, branches []func(process.Branch) error) (int, error) {
	var chosen *Branch
	index := -1
	s := b.newStep(name, statev1.Step_KIND_FIRST, process.Result{Read: func(result []byte) (err error) {
		index, err = strconv.Atoi(string(result))
		if err != nil || index >= len(branches) {
			index = -1
			return fmt.Errorf("the process has stopped, because it has taken the branch %s of %q, which is not there any more", result, name)
		}
		return nil
	}})
	_, err := s.do(func(s *step) bool {
		chosen = s.choose(branches)
		return chosen != nil
	})
	if err != nil || index < 0 {
		return -1, process.ErrRunEnded
	}
	if chosen == nil {
		defer s.abandonGroup()
		chosen = s.repeatChoice(branches, index)
		if chosen == nil {
			_, _ = s.leave()
			return -1, process.ErrRunEnded
		}
	}
	s.returnInOrder()
	return index, chosen.result
}

// choose runs the branches, and returns the first one after the others have ended. It returns nil if the run ends before, or if the
// branch around is cancelled.
func (s *step) choose(branches []func(process.Branch) error) *Branch {
	r := s.run
	if len(branches) == 0 {
		r.Finish(process.Mistake("the step %q has no branches: give First at least one", s.Name))
		return nil
	}
	if !s.checkBranches(len(branches)) {
		return nil
	}
	g := s.newGroup(s.role)
	all := make([]*Branch, len(branches))
	defer g.close()
	gate := &gate{branches: all, missing: len(all), open: make(chan struct{})}
	for i := range all {
		all[i] = g.add(s, i)
		all[i].gate = gate
	}
	g.losers = all
	s.beginBranches()
	for i, f := range branches {
		g.start(all[i], f)
	}
	first := g.next()
	if first == nil {
		g.goesOn()
		return nil
	}
	chosen := s.earliest(all)
	if (chosen != nil && (r.Search != nil || !s.decide(chosen, s.noteChoice(all, chosen)))) || r.HasEnded() {
		return nil
	}
	g.cancel()
	for b := first; b != nil; b = g.nextIfAny() {
		if (b != chosen && !b.isShield()) || (b == chosen && b.hasFailed()) {
			if g.compensate(b) && b == chosen {
				r.noteCompensated(b.result)
			}
		}
	}
	if !g.goesOn() || chosen == nil {
		s.endWith(all)
		return nil
	}
	if !s.settleChoice(chosen, g) {
		return nil
	}
	if s.needsNewRun(all, chosen) {
		s.awaitNewRun()
		return nil
	}
	return chosen
}

// beginBranches is called before a First or All starts its branches.
func (s *step) beginBranches() {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if s.Row != nil && r.steps[s.Name] == nil && r.unsaved[s.Name] == nil { // an All that only pretends has no row
		r.unsaved[s.Name] = s.Row
	}
	s.depart()
	s.noteAct(false)
	s.setWorking(false)
}

// nextIfAny is next, and returns nil if all branches have ended.
func (g *group) nextIfAny() *Branch {
	if len(g.running) == 0 {
		return nil
	}
	return g.next()
}

// noteChoice takes the steps of the branches out of the order of the run, because later runs have only the chosen one in it. It returns the
// others that these runs go through.
func (s *step) noteChoice(all []*Branch, chosen *Branch) (replayed []uint32) {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for _, b := range all {
		b.hasLost = true
		b.isSilent = !b.hasActed && !r.lanes.hasActed[b.branchID()]
		b.hasEffects = b.hasEffects || (!b.hasActed && !b.isSilent) // it is on its way to stored steps
		if b != chosen && !b.isSilent {
			replayed = append(replayed, b.index)
		}
	}
	r.queue = slices.DeleteFunc(r.queue, func(other *step) bool {
		isWithin := slices.ContainsFunc(all, other.isWithin)
		if isWithin {
			other.letGoOn()
		}
		return isWithin
	})
	return replayed
}

// settleChoice ends a First after the compensations of its branches, and reports whether it may return.
func (s *step) settleChoice(chosen *Branch, g *group) bool {
	s.run.Mu.Lock()
	s.adopt(chosen)
	s.run.Mu.Unlock()
	return s.settle(g)
}

// repeatChoice runs the branches of a First whose choice is stored. The others come first, so the variables of the chosen one
// last. It returns nil if the run ends.
func (s *step) repeatChoice(branches []func(process.Branch) error, index int) *Branch {
	if !s.checkBranches(len(branches)) {
		return nil
	}
	g := s.newGroup(s.role)
	defer g.close()
	g.cancel()
	s.repeatLosers(g, branches, index)
	if s.run.HasEnded() {
		return nil
	}
	chosen := s.branch(index)
	chosen.isChosen, chosen.isReopened = true, s.Row.GetBeganNanos() <= s.run.Row.GetAllowedNanos()
	if chosen.isReopened {
		chosen.isPast = s.isPast
	}
	s.runChosen(chosen, branches[index])
	if s.hidesFailure(chosen) {
		s.stopAtOtherEnd()
		return nil
	}
	if chosen.hasFailed() && g.compensate(chosen) {
		s.run.noteCompensated(chosen.result)
	}
	g.endLosers()
	if !g.goesOn() || !s.settleChoice(chosen, g) {
		return nil
	}
	return chosen
}

// branchSite is a branch of all calls of First at one place of the code.
type branchSite struct{ site, index uint32 }

// repeatLosers starts the losers of a stored choice, and waits for them. That wait is short, because one may be at a channel of the chosen branch.
// A silent one gets no value that could overwrite the winner's, so the further rounds of a loop do not wait for it again.
func (s *step) repeatLosers(g *group, branches []func(process.Branch) error, chosen int) {
	r := s.run
	var followers []*Branch
	for i, f := range branches {
		isReplayed := slices.Contains(s.Row.GetReplayed(), uint32(i))
		if i == chosen || (!isReplayed && !s.Row.GetIsCompensating() && !slices.Contains(s.Row.GetSilent(), uint32(i))) {
			continue
		}
		b := g.add(s, i)
		b.isLane = true
		b.hasLost = true
		b.isSilent = !isReplayed // a silent one may set variables, and have deferred steps
		b.hasEffects, g.losers = isReplayed && !b.isPast, append(g.losers, b)
		if _, follows := r.followers.Load(branchSite{s.site, b.index}); follows && b.isSilent {
			followers = append(followers, b)
		} else {
			g.start(b, f)
		}
	}
	g.isHasty = true
	g.endLosers()
	if r.HasEnded() {
		return
	}
	g.isHasty = false
	g.isStuck = false
	for _, b := range g.losers {
		if g.running[b] {
			r.followers.Store(branchSite{s.site, b.index}, nil)
		}
	}
	for _, b := range followers {
		g.start(b, branches[b.index])
	}
}

// endLosers waits for the branches of the group, and for their compensations.
func (g *group) endLosers() {
	for b := g.nextIfAny(); b != nil; b = g.nextIfAny() {
		if !b.isShield() {
			g.compensate(b)
		}
	}
}

// runChosen runs the branch of a stored choice on the goroutine of First.
func (s *step) runChosen(chosen *Branch, f func(process.Branch) error) {
	defer func() {
		s.run.Mu.Lock()
		defer s.run.Mu.Unlock()
		if chosen.isCut && !chosen.hasReturned { // new code has come to a step without a result, and the branch around is cancelled
			s.adopt(chosen)
			s.isCut = true
			s.shield = chosen.shield
			s.hasUndone = chosen.hasUndone
		}
	}()
	result := f(chosen)
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	chosen.noteReturn(result)
	if chosen.isReopened && chosen.isCut && chosen.hasFailed() { // one of its goroutines has got the cancellation as an error
		s.isCut = true
	}
}

// earliest returns the branch that was first, after one has ended. After a crash or a pause, several may be able to return at
// once. So it waits for those that are between steps, and compares the times of their results.
func (s *step) earliest(all []*Branch) (chosen *Branch) {
	r := s.run
	r.choosing.Add(1)
	defer r.Nudge()
	defer r.choosing.Add(-1)
	for began := time.Now(); ; {
		r.Mu.Lock()
		isBusy := make(map[*Branch]bool)
		for other := range r.active {
			b := other.Branch
			for b != nil && b.gate != all[0].gate {
				b = b.outer
			}
			if b != nil && (other.isLate || other.IsWaiting || other.isFailing || other.isAtGate || (other.IsWorking && process.IsAttempted(other.Row.GetKind())) || other.hasBranches()) {
				isBusy[b] = true
			}
		}
		isClear := true
		for _, b := range all {
			if b.hasReturned && (chosen == nil || b.last < chosen.last) {
				chosen = b
			}
			isClear = isClear && (b.hasReturned || isBusy[b])
		}
		isOver := r.Over != nil || s.IsLost() || chosen == nil
		isChosen := !isOver && (isClear || (len(r.queue) == 0 && time.Since(began) > shortHold))
		s.setWorking(isChosen)
		s.rest.set(r, !isChosen && !isOver)
		r.Mu.Unlock()
		if isChosen {
			return chosen
		}
		if isOver {
			return nil
		}
		if !sleep.For(s.ctx, time.Millisecond) && !s.IsLost() {
			r.Finish(process.ErrStopped)
		}
	}
}
