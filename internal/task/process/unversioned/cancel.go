package unversioned

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file cancels branches, and runs their compensations. It is the same for a branch that loses in First, for those of an All
// that fails, and for the whole process.
//
//  1. The cancellation is stored: in the row of the First or All, or in that of the process.
//  2. The contexts of the branch end. Its steps still return stored results, and the first one without a result ends its goroutine.
//     So each later run comes to the same place, with the same variables and compensations.
//  3. The deferred functions and then the compensations run. Their steps belong to a shield, which is a branch that nothing cancels.

// cancellation is what a branch needs for its cancellation.
type cancellation struct {
	compensations []compensation
	// missedInside has the missedSteps of the inner branches that have passed their compensations to this one.
	missedInside []missedStep
	// hasActed is true if the branch has done more than to begin its first wait. hasEffects is true if it has a compensation, or has come
	// to a step with effects.
	hasActed, hasEffects bool
	// mayCompensate is true if the branch or an inner one has added a compensation. hasUndone is true if compensations or deferred steps
	// have followed its end, also in the inner branches that have ended with it. It can then never go on.
	mayCompensate, hasUndone bool
	// hasLost is true if First has chosen in this run. isCut is true if a step has had no result because the branch is cancelled.
	hasLost, isCut bool
	// isSilent is true if the branch had not acted by then. It gets no result any more, so each run ends it at its first step.
	isSilent bool
	// cuts counts these steps. cutAt is the name of the one that has ended the goroutine of the branch, or empty.
	cuts  int
	cutAt string
	// shield takes the steps that the run's own goroutines begin in the branch after its end, or is nil.
	shield *Branch
	// runsDeferred is true for the shield of deferred functions. runsLast is true if a shield has come to its last compensation.
	runsDeferred, runsLast bool
	// isOfMethod is the answer of holdsMethod for a branch of First or All.
	isOfMethod bool
	// isUnordered is true if a goroutine of the program has added one of the compensations that the branch has, or that it runs as a shield. Each run
	// may then have them in another order.
	isUnordered bool
	// stepEnded is the time at which the latest step in the branch has returned.
	stepEnded time.Time
}

// compensation is a function of Compensate, with the branch whose Process it may use.
type compensation struct {
	run func(process.Branch) error
	of  *Branch
}

// Compensate adds a function that runs if the branch is cancelled, or returns an error. If it returns nil, the branch around it takes over.
func (b *Branch) Compensate(f func(process.Branch) error) {
	r := b.run
	c := identify()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	switch {
	case c.role == inStep, c.role == inTurn:
		r.FinishLocked(process.Mistake("Compensate is called inside of a step, which later runs skip: call it before the step"))
	case c.role == inBranch && b.shield == nil && b.isOutside():
		r.FinishLocked(process.Mistake("Compensate is called in a branch of First or All, but with the Process from outside: use the one that the branch gets"))
	}
	b.compensations, b.isUnordered = append(b.compensations, compensation{f, b}), b.isUnordered || c.role.isOfProgram()
	for b.noteAct(true); b != nil && !b.mayCompensate; b = b.outer {
		b.mayCompensate = true
	}
}

// isOutside reports whether the goroutine of a branch that uses this one must be that of another branch. r.Mu is held.
func (b *Branch) isOutside() bool { return b.outer == nil || b.inAll > 0 }

// noteAct sets hasActed, and perhaps hasEffects. r.Mu is held.
func (b *Branch) noteAct(hasEffects bool) {
	for ; b != nil && (!b.hasActed || (hasEffects && !b.hasEffects)); b = b.outer {
		b.hasActed = true
		b.hasEffects = b.hasEffects || hasEffects
	}
}

// adopt takes over the compensations of an inner branch. r.Mu is held.
func (s *step) adopt(inner *Branch) {
	if inner.hasReturned && inner.result == nil {
		s.missedInside = append(s.missedInside, inner.missedSteps()...)
	}
	s.adoptAnswers(inner)
	s.isUnordered = s.isUnordered || (len(inner.compensations) > 0 && (inner.isUnordered || s.role.isOfProgram()))
	s.compensations = append(s.compensations, inner.compensations...)
	inner.compensations = nil
}

// IsAwaited reports whether the cancellation of the branch waits for its running steps, so that their effects come before what follows.
// Only First does not, because it may be a time limit, unless a compensation may follow. further is closed when a cancellation further
// outside may change the answer.
func (b *Branch) IsAwaited() (_ bool, further <-chan struct{}) {
	b.run.Mu.Lock()
	defer b.run.Mu.Unlock()
	cancelled := b
	for cancelled.outer != nil && cancelled.outer.IsLost() {
		cancelled = cancelled.outer
	}
	if b.mayBeCompensated(cancelled) {
		return true, nil
	}
	if cancelled.outer != nil {
		further = cancelled.outer.over.Done()
	}
	return !cancelled.isOfFirst(), further
}

// mayBeCompensated reports whether a compensation may follow the steps of this branch, if it is cancelled with one around it. r.Mu is held.
func (b *Branch) mayBeCompensated(cancelled *Branch) bool {
	for ; b != nil && len(b.compensations) == 0; b = b.outer {
	}
	return b != nil || cancelled.mayCompensate
}

// IsLost reports whether the branch is cancelled.
func (b *Branch) IsLost() bool { return b.over.Err() != nil }

// hasFailed reports whether the compensations of a branch that has ended have to run, even if nothing has cancelled it.
func (b *Branch) hasFailed() bool {
	return !b.hasReturned || (b.result != nil && !process.IsContinuation(b.result))
}

func (b *Branch) hasReturnedError() bool { return b.hasReturned && b.hasFailed() }

// newShield returns a branch for the steps that follow the end of this one. In the past, it only has stored results.
func (b *Branch) newShield() *Branch {
	shield := &Branch{run: b.run, over: context.Background(), ctx: b.run.CodeContext, outer: b, isLane: true, isCompensation: true, isPast: b.isPast}
	if b.isPast {
		over, end := context.WithCancel(shield.over)
		end()
		shield.over = over
	}
	return shield
}

// isShield reports whether newShield has made the branch.
func (b *Branch) isShield() bool { return b.isCompensation && b.first == "" }

// compensate starts the compensations of a branch that has ended, the latest one first. It reports whether there are any.
func (g *group) compensate(b *Branch) bool {
	r := b.run
	r.Mu.Lock()
	b.checkCompensations()
	all := b.compensations
	shield := b.newShield()
	shield.isUnordered = b.isUnordered
	for _, c := range all {
		c.of.shield, b.shield, b.compensations, b.hasUndone = shield, shield, nil, true
	}
	r.Mu.Unlock()
	if len(all) == 0 {
		return false
	}
	g.start(shield, func(process.Branch) error {
		b.awaitAttempts()
		shield.runCompensations(all)
		return nil
	})
	return true
}

// runCompensations runs compensations in a shield, the last one first. If their order is not fixed and the run stops at an unknown step, the
// others still show their stored steps. That takes a new goroutine, because a step may have ended this one.
func (b *Branch) runCompensations(left []compensation) {
	r := b.run
	defer func() {
		r.Mu.Lock()
		showsRest := len(left) > 0 && b.showsRest()
		r.Mu.Unlock()
		if showsRest {
			g := b.newGroup(inBranch)
			defer g.close()
			g.start(b, func(process.Branch) error { b.runCompensations(left); return nil })
		}
	}()
	for len(left) > 0 {
		c := left[len(left)-1]
		left = left[:len(left)-1]
		r.Mu.Lock()
		b.runsLast = len(left) == 0
		r.Mu.Unlock()
		if err := c.run(b); err != nil && !b.isPast {
			r.Finish(process.CompensationFailed(err))
			return
		}
	}
}

// hasNoOrder reports whether the branch is a shield whose compensations may have another order in each run. r.Mu is held.
func (b *Branch) hasNoOrder() bool { return b.isShield() && b.isUnordered }

// showsRest reports whether the run has stopped at an unknown step of this shield, and its compensations have no order. r.Mu is held.
func (b *Branch) showsRest() bool {
	u, isUnknown := b.run.Over.(*unknownStep)
	return isUnknown && u.Branch == b && b.hasNoOrder()
}

// awaitAttempts returns when the goroutines that a cancelled branch has left behind run no attempt any more.
func (b *Branch) awaitAttempts() {
	r := b.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for r.Over == nil && r.hasAttemptIn(b) {
		if r.attemptEnds == nil {
			r.attemptEnds = make(chan struct{})
		}
		ended := r.attemptEnds
		r.Mu.Unlock()
		select {
		case <-ended:
		case <-r.Closed:
		}
		r.Mu.Lock()
	}
}

func (r *run) hasAttemptIn(b *Branch) bool {
	for s := range r.active {
		if s.isAttempting && s.isWithin(b) {
			return true
		}
	}
	return false
}

// haveUndone reports whether one of some branches has undone steps.
func (r *run) haveUndone(branches []*Branch) bool {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return slices.ContainsFunc(branches, func(b *Branch) bool { return b.hasUndone })
}

// endWith is called when the cancellation of a branch has ended these inner ones.
func (b *Branch) endWith(inner []*Branch) {
	if b.run.haveUndone(inner) {
		b.run.Mu.Lock()
		defer b.run.Mu.Unlock()
		b.hasUndone = true
	}
}

// noteCompensated notes that compensations have followed the error of a branch. A process that returns it has nothing left to do.
func (r *run) noteCompensated(err error) {
	step := process.StepOf(err)
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if step != "" {
		r.compensatedSteps = append(r.compensatedSteps, step)
	} else {
		r.compensated = append(r.compensated, err)
	}
}

// isCompensated reports whether the method has returned an error that compensations have followed. The error of a step is known by that step.
// Others may be sentinels, so they count only until the next step.
func (r *run) isCompensated(err error) bool {
	step := process.StepOf(err)
	r.Mu.Lock()
	isKnown := step != "" && slices.Contains(r.compensatedSteps, step)
	others := r.compensated
	r.Mu.Unlock()
	return isKnown || slices.ContainsFunc(others, func(other error) bool { return errors.Is(err, other) })
}

// finish waits for the goroutines of the group, and reports whether the run goes on.
func (g *group) finish() bool {
	for len(g.running) > 0 && g.next() != nil {
	}
	return g.goesOn()
}

// goesOn reports whether the run goes on after next has returned nil, or all branches have ended. It goes on without a stuck branch of
// First, unless that has compensations.
func (g *group) goesOn() bool {
	r := g.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for b := range g.running {
		if g.isStuck && (!b.hasLost || len(b.compensations) > 0) {
			r.FinishLocked(fmt.Errorf("a cancelled branch of %q has stayed outside of steps for %v: let it wait only in steps", b.first, stuckTime))
		}
	}
	return r.Over == nil
}

// isRefused reports whether the cancellation of its branch ends the step before its work. r.Mu is held.
func (s *step) isRefused() bool {
	switch {
	case s.isSilenced():
		return true
	case !s.IsLost():
		return false
	case s.Row.GetIsCancelled() && s.Row.GetEndedNanos() != 0:
		return true
	case s.Row.GetEndedNanos() != 0:
		return false
	}
	switch s.Kind {
	case statev1.Step_KIND_MARK:
		return false
	case statev1.Step_KIND_FIRST, statev1.Step_KIND_ALL: // their branches may have compensations
		return s.Row == nil
	case statev1.Step_KIND_WAIT: // a turn may have stored its result before the cancellation
		return s.Row == nil || s.isPast || s.run.Search != nil
	case statev1.Step_KIND_CALL:
		return s.Row.GetChild() == nil || s.Row.GetChild().GetIsPostponed() || s.isPast
	}
	return true
}

// passesFailure reports whether the work of the step would let a process go on that has begun to compensate for its error. A wait in a
// goroutine does not count, because unchanged code may have left it behind, and must see no cancellation. r.Mu is held.
func (s *step) passesFailure() bool {
	return s.run.isFailureStored.Load() && !s.isCompensation && !s.IsLost() && s.Row.GetEndedNanos() == 0 &&
		(process.HasEffects(s.Kind) || (s.role.isOwn() && s.Kind != statev1.Step_KIND_MARK))
}

// isSilenced reports whether the step is in a silent branch. r.Mu is held.
func (s *step) isSilenced() bool {
	for b := s.Branch; b != nil && !b.isShield(); b = b.outer {
		if b.isSilent {
			return true
		}
	}
	return false
}

// cut ends a step whose branch is cancelled, and the goroutine of the branch. A goroutine of the program gets an error, because
// another one may wait for it. The caller holds r.Mu, which cut releases.
func (s *step) cut() error {
	r := s.run
	s.stopWaiting()
	r.queue = slices.DeleteFunc(r.queue, func(other *step) bool { return other == s })
	r.failing = slices.DeleteFunc(r.failing, func(other *step) bool { return other == s })
	delete(r.Plans, s.Name)
	delete(r.active, s)
	if s.hasLost && s.Kind != statev1.Step_KIND_CALL && s.Row.GetDueNanos() != 0 && s.Row.GetEndedNanos() == 0 {
		row := proto.CloneOf(s.Row)
		row.EndedNanos = r.NextTime()
		row.Elapsed = true
		row.IsCancelled = true
		r.unsaved[s.Name] = row
	}
	if s.Kind == statev1.Step_KIND_STEP && s.Began != 0 && r.steps[s.Name] == nil && r.unsaved[s.Name] == nil {
		r.unsaved[s.Name] = s.Row // operators must see it, because it may have had its effect
	}
	if s.isLate {
		s.dropResult()
	}
	s.isCut = true
	s.cuts = s.cuts + 1
	if s.role.isOwn() {
		s.shield = s.newShield()
		s.cutAt = s.Name
		s.shield.runsDeferred = true
	}
	r.hasCutGoroutine = r.hasCutGoroutine || (s.isInGoroutineOfCode() && r.root.IsLost())
	exits := s.role.isOwn() || s.role == inStep || s.cuts >= maxRefused ||
		(s.role == inWaitGroup && s.Read != nil && s.Kind != statev1.Step_KIND_WAIT && !r.engine.needsErrors.Load())
	r.since = time.Now()
	r.Nudge()
	r.Mu.Unlock()
	if exits && !s.panics && s.role != inTurn {
		runtime.Goexit()
	}
	return process.ErrRunEnded
}

// decide stores the result of a First or All before its branches are cancelled, and reports whether that has succeeded. replayed
// has the branches that have lost, and that later runs go through.
func (s *step) decide(result *Branch, replayed []uint32) bool {
	r := s.run
	r.Mu.Lock()
	if !result.mayDecide() {
		s.setWorking(false)
		r.Mu.Unlock()
		return false
	}
	isUndone := len(result.compensations) > 0 && result.hasFailed()
	s.setWorking(true)
	r.Mu.Unlock()
	var row *statev1.Step
	err := s.storeFailure()
	if err == nil {
		row, err = r.storeStep(s.Name, func() *statev1.Step {
			row := s.Ended(strconv.AppendUint(nil, uint64(result.index), 10), nil)
			row.IsCompensating = true
			row.IsUndone = isUndone
			row.Replayed = replayed
			return row
		})
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	s.setWorking(false)
	if err != nil {
		r.FinishLocked(err)
		return false
	}
	delete(r.unsaved, s.Name)
	s.Row, r.steps[s.Name], r.HasProgressed, r.since, r.IsAsleep = row, row, true, time.Now(), false
	return true
}

// hidesFailure reports whether the branch in the result of a First or All has succeeded, although an earlier run has compensated for its error.
func (s *step) hidesFailure(result *Branch) bool { return s.Row.GetIsUndone() && !result.hasFailed() }

// stopAtOtherEnd ends a run in which the branches of a First or All do not come to its stored result.
func (s *step) stopAtOtherEnd() {
	s.run.Finish(fmt.Errorf("the process has stopped, because the branches of %q end in another way than before: deploy the earlier code. If "+
		"the code is unchanged, a retry may find their order: sort maps before loops", s.Name))
}
