package unversioned

import (
	"cmp"
	"errors"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has what all sorts of steps share: how they begin, and how they return.

// step is one call of Step, Turn, Wait, Await, First, All or IsNew.
type step struct {
	process.Step
	*Branch
	caller
	// isReading is true until load has prepared Value, and isDecoded if Read has taken it there.
	isReading, isDecoded bool
	// The step is in the queue until all stored steps that began before until are reached. Then ready is closed.
	until int64
	ready chan struct{}
	// ticket is its place in the line of its branch, or nil.
	ticket *ticket
	// beside has further steps that it waits for, or is nil.
	beside *beside
	// These, IsWorking and IsWaiting say in which counter of the run the step is.
	isFailing, isOverdue, isAtGate, isAttempting bool
	// asks is true while a retry waits for its queue. isAdmitted is true for the attempt that follows.
	asks, isAdmitted bool
	rest             resting
	// expectsEnd is true for a wait from ExpectEnd until it looks again. mayEnd is true during that look, and during the first one.
	expectsEnd, mayEnd bool
	// isLate is true if the code does not get the result, because its branch loses.
	isLate bool
	// released is closed when the step may leave a run that has ended.
	released chan struct{}
}

// newStep returns a step that the calling goroutine begins.
func (b *Branch) newStep(name string, kind statev1.Step_Kind, result process.Result) *step {
	s := &step{Branch: b, caller: b.run.engine.stacks.identify()}
	s.Step = process.Step{Run: b.run.Run, Scope: s, Name: name, Kind: kind, Read: result.Read, ResultType: result.Type}
	s.rest.isOwn = s.role.isOwn()
	return s
}

// HasBranches reports whether the step is a First or All.
func (s *step) hasBranches() bool { return process.HasBranches(s.Kind) }

// do is the life of a step. work runs it, and returns false if the step cannot end in this run. The result of do is the ended
// step, or what the code gets without one.
func (s *step) do(work func(*step) bool) (*statev1.Step, error) {
	r := s.run

	// 1. The run checks the step, and finds it among the stored ones.
	if err := s.enter(); err == errDeferred {
		return nil, err
	} else if err != nil {
		return s.leave()
	}
	// 2. The step waits until the code has reached the stored steps that came before it.
	if !s.load() || !s.awaitOrder() || !s.awaitLine() || !s.mayGoOn() || s.isCancelledCall() {
		return s.leave()
	}
	// 3. It runs after the step before it is stored, unless it has a result. The results of several goroutines return in the order of
	// their ends.
	ran := s.Row.GetEndedNanos() == 0
	if ran && s.role != inStep {
		leaveCode()
		defer r.enterCode()
	}
	if ran && !(r.storeHeld() == nil && s.start() && work(s) && s.end() && s.load() && s.awaitOrder() && s.awaitLine() && s.mayGoOn()) {
		return s.leave()
	}
	// 4. The code gets the result.
	if err := s.deliver(); err != nil {
		r.Finish(err)
		return s.leave()
	}
	if !s.exit(ran) {
		return s.leave()
	}
	return s.Row, nil
}

// mayGoOn returns false if the cancellation of its branch ends the step.
func (s *step) mayGoOn() bool {
	if s.outer == nil && !s.IsLost() {
		return true
	}
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	return !s.isRefused()
}

// isCancelledCall reports whether the step is an Await that a cancellation has ended. A goroutine of the program can come to it before
// this run has repeated the cancellation, and then waits for that.
func (s *step) isCancelledCall() bool {
	return s.Kind == statev1.Step_KIND_CALL && s.Row.GetIsCancelled() && s.Row.GetEndedNanos() != 0
}

// errDeferred is the error of a step in a deferred function during a panic.
var errDeferred = errors.New("the step has not run, because the process panics and will run again")

// enter returns nil if the step may go on.
func (s *step) enter() error {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for s.role.isOwn() && s.shield != nil {
		s.hasUndone = s.hasUndone || process.HasEffects(s.Kind) || s.hasBranches()
		s.Branch = s.shield
	}
	s.noteCode(nil)
	if s.role == inBranch {
		s.id = s.goroutine()
	}
	s.Row = cmp.Or(r.unsaved[s.Name], r.steps[s.Name])
	if s.isCancelledCall() && !s.IsLost() && (!s.role.isOfProgram() || s.Row.GetEndedNanos() <= r.Row.GetAllowedNanos()) {
		s.Row = nil // the process was resent, so the branch is not cancelled any more
	}
	if !r.unwound.IsZero() {
		s.noteLate()
		return process.ErrRunEnded
	}
	if s.IsLost() && s.isCut && !s.role.isOwn() && s.Row == nil {
		return process.ErrRunEnded
	}
	if s.panics && r.Over == nil && !r.recovers && s.Row.GetEndedNanos() == 0 {
		r.deferred = s
		return errDeferred
	}
	r.noteCaller(s.caller)
	if s.Row == nil && s.source == 0 {
		s.source = findSource()
	}
	if r.Over == nil {
		if err := s.check(); err != nil {
			r.FinishLocked(err)
		}
	}
	isApart := s.isApart()
	if r.Over == nil {
		r.reach(s, isApart)
		s.beside = s.reachBeside()
		s.noteRead()
		if s.Row != nil { // an unknown step may wait in the queue until the line is empty
			s.joinLineAsStored()
		}
		s.line.wakeFirst()
	}
	isSkipped := s.role == inCode && s.Row.GetEndedNanos() != 0 && r.Over == nil
	if !isSkipped || r.doubts > 0 || process.HasStopped(r.Row) {
		r.noteSpawned()
	}
	if !isSkipped || r.queuesCode(s) {
		r.active[s], r.since, s.released = true, time.Now(), make(chan struct{})
	}
	if r.Over == nil && isApart {
		s.enterLane()
	} else if r.Over == nil {
		r.order(s)
	}
	return r.Over
}

// check returns the reason why the run must end before this step. r.Mu is held.
func (s *step) check() error {
	r := s.run
	badName := process.CheckName(s.Name)
	switch {
	case r.Context.Err() != nil:
		return process.ErrStopped
	case r.deferred != nil && r.deferred.id == s.id && !s.panics:
		return again{lessons{recovers: true}}
	case s.role == inTurn:
		return process.Mistake("the step %q begins inside of a turn, which would wait for itself: begin it after the turn", s.Name)
	case s.role == inBranch && s.isOutside():
		return process.Mistake("the step %q begins in a branch of First or All, but with the Process from outside: use the one that the branch gets", s.Name)
	case s.Kind == statev1.Step_KIND_MARK && r.hasUsed(s.Name) && s.Row.GetKind() == s.Kind:
		return nil // it has the same answer each time
	case badName != nil:
		return badName
	case r.hasUsed(s.Name) && r.hasRetried:
		r.engine.hasInnerSteps.Store(true)
		return errRepeated
	case r.hasUsed(s.Name):
		return process.Mistake("two steps have the name %q: give each step a name of its own, in loops with a number", s.Name)
	case s.Row == nil && r.stored+r.added >= process.MaxStored:
		return process.TooManySteps()
	case !s.isCompensation && !s.panics && r.owesDeferred(namedStep{s.Row, s.Name}):
		return errDropsDeferred(s.Name)
	case s.Row != nil:
		return s.checkStored()
	case s.passesDeferred():
		return errDropsDeferred(r.missedDeferred(s.shieldName()))
	case s.role == inCode && !s.isCompensation && r.hasForeignResult && s.restarts(0):
		return again{} // the goroutines have ended, so their results must come from the store
	}
	return nil
}

// restarts reports whether a test cluster runs the process again now, while so many steps are active. Other goroutines must have
// ended, because they may wait for this one. r.Mu is held.
func (s *step) restarts(active int) bool {
	r := s.run
	if !r.Process.Replay || r.Search != nil || len(r.active) > active || r.lingers(s.site) {
		return false
	}
	r.hasPlain = false // no goroutine needs an error to end
	return true
}

// start begins the work of a step, and reports whether the step may go on.
func (s *step) start() bool {
	r := s.run
	if r.Search != nil && s.Row != nil && (s.Kind == statev1.Step_KIND_WAIT || s.Kind == statev1.Step_KIND_CALL) {
		return true // the search wants the condition of a wait
	}
	r.Mu.Lock()
	if r.Process.IsDraining() && r.Search == nil && s.role != inStep && s.Kind != statev1.Step_KIND_MARK {
		r.FinishLocked(process.ErrStopped)
	}
	r.endForNewRun()
	needsQueue := r.HasPassedQueue || (r.hasRested && r.working+r.atGates == 0)
	if needsQueue && r.Search == nil && process.IsAttempted(s.Kind) && r.Method.Spec.Options.Queue != nil {
		r.FinishLocked(process.ErrYields)
	}
	if r.Over == nil && r.Search == nil && s.Row == nil {
		s.stopForSurvey()
	}
	if s.passesFailure() {
		r.CancelCode()
	}
	if r.Over != nil || s.isRefused() || (r.Search != nil && s.Kind != statev1.Step_KIND_MARK && !s.hasBranches()) {
		r.Mu.Unlock()
		return false
	}
	isNew := s.Row == nil
	s.Began = r.NextTime()
	if isNew {
		s.Row = &statev1.Step{Kind: s.Kind, BeganNanos: s.Began, Site: s.source, First: s.first, Branch: s.index, IsCompensation: s.isCompensation}
		s.Row.Compensations = uint32(len(s.compensations))
		s.Row.DistinctErrors = r.Process.DistinctErrors()
		s.markDeferred()
		s.Row.KnowsCauses = true
		if !r.inner[s.id] {
			s.Row.Shield = s.shieldName()
		}
		if s.Kind != statev1.Step_KIND_MARK { // see IsNew
			s.Row.Strand = s.strandOf()
		}
	}
	s.saveAround()
	announces := isNew && s.needsStoredBegin()
	if announces {
		r.unsaved[s.Name] = s.Row
	}
	// A run that is cancelled after a crash must come as far as this one, or it would miss the compensation of this step.
	// A deferred step must not begin before dropResult is stored, or its next attempt could see that result.
	saves := s.Kind == statev1.Step_KIND_STEP && len(r.unsaved) > 0 && (r.root.mayCompensate || s.isCompensation || r.hasUnsavedResult())
	isFirst := announces && len(r.steps) == 0 && s.Kind == statev1.Step_KIND_STEP
	wakes := r.IsAsleep
	r.IsAsleep = false
	s.setWorking(true)
	r.Mu.Unlock()
	isStored := s.succeeded(s.storeFailure()) && ((!announces && !saves && !wakes) || s.succeeded(r.Commit(r.AwakeChanges)))
	if isStored && isFirst {
		return s.succeeded(r.yieldToPause())
	}
	return isStored
}

// yieldToPause returns ErrYields if the queue was paused while the first step stored its begin, unless another step works, too.
func (r *run) yieldToPause() error {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if r.FoundPause.Load() && r.working+r.atGates == 1 {
		return process.ErrYields
	}
	return nil
}

// needsStoredBegin reports whether the next run must know that the step has begun, also after a crash. r.Mu is held.
func (s *step) needsStoredBegin() bool {
	r := s.run
	if process.IsAttempted(s.Kind) && s.Row.GetIsDeferred() { // the other sorts store themselves before they wait
		return true
	}
	if process.IsAttempted(s.Kind) && r.waits > 0 && !s.isLane { // a select may have chosen it while its other waits go on
		return true
	}
	if s.Kind != statev1.Step_KIND_STEP {
		return false
	}
	if r.hasAnswer.Load() { // other code may take the other side of IsNew, and repeat the effect
		return true
	}
	if r.needsTrace() {
		return true
	}
	// In a cancelled run, the steps of other goroutines then wait until the code has added its compensation again.
	return r.root.mayCompensate && (s.isInGoroutineOfCode() || (r.hasForeign && len(r.active) > 1))
}

// needsTrace reports whether the process could be removed as not begun after a crash, and lose work. Unschedule would drop its
// remaining steps, and Cancel its compensations. r.Mu is held.
func (r *run) needsTrace() bool {
	if len(r.steps) > 0 || !process.IsRemovableUntilBegun(r.Row) {
		return false
	}
	return r.Row.GetMessage().GetTimer() != "" || r.root.mayCompensate
}

// isInGoroutineOfCode reports whether the program has started the goroutine of the step outside of other steps. r.Mu is held.
func (s *step) isInGoroutineOfCode() bool { return s.role.isOfProgram() && !s.run.inner[s.id] }

// hasUnsavedResult reports whether the code has gone on with a result that a crash could take back. A sleep would end again later, so it could
// lose a select or be cancelled. A First or All ends again from its stored steps, so only its place among goroutines could change. r.Mu is held.
func (r *run) hasUnsavedResult() bool {
	for _, s := range r.unsaved {
		if s.GetSettledNanos() != 0 || (s.GetEndedNanos() != 0 && (s.GetKind() == statev1.Step_KIND_SLEEP || (s.GetKind() == statev1.Step_KIND_ALL && r.hasForeign))) {
			return true
		}
	}
	return false
}

// saveAround lets the commit of a goroutine's step also store that the Step of its branch has begun. That one may have started the goroutine
// through another one, and would otherwise be unknown before a stored step. r.Mu is held.
func (s *step) saveAround() {
	switch r, around := s.run, s.current; {
	case s.role.isOwn() && s.Kind == statev1.Step_KIND_STEP:
		s.current = s
	case s.role.isOfProgram() && around != nil && around.isAttempting && r.steps[around.Name] == nil && r.unsaved[around.Name] == nil && around.Row.GetEndedNanos() == 0:
		r.unsaved[around.Name] = around.Row
	}
}

// succeeded ends the run after an error, and reports whether there was none.
func (s *step) succeeded(err error) bool {
	if err != nil {
		s.run.Finish(err)
	}
	return err == nil
}

// setWorking notes whether the step runs code or a turn. r.Mu is held.
func (s *step) setWorking(works bool) {
	switch r := s.run; {
	case works && !s.IsWorking:
		r.working++
	case !works && s.IsWorking:
		delete(r.storing, s)
		r.NoteStepRests()
		r.working--
		if r.mayHaveSpawned || r.Over != nil {
			r.Nudge()
		}
	}
	s.IsWorking = works
}

// end notes in memory that the step has ended. It reports whether the run goes on.
func (s *step) end() bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if r.unsaved[s.Name] != s.Row && s.Kind != statev1.Step_KIND_MARK && s.Row.GetEndedNanos() != 0 {
		delete(r.unsaved, s.Name)
		r.steps[s.Name], r.HasProgressed = s.Row, true
	}
	r.since, r.Latest, r.IsAsleep = time.Now(), max(r.Latest, s.Row.GetEndedNanos()), false
	delete(r.Plans, s.Name)
	r.hasForeignResult = r.hasForeignResult || s.role.isOfProgram()
	s.setWorking(false)
	s.noteRead()
	// A goroutine of the program may only seem alone, because the one with an earlier result has yet to come to its step.
	mayOvertake := s.role.isOfProgram() || len(r.active) > 1 || s.isReading
	if s.role != inCode && s.role != inStep && mayOvertake && hasOrder(s.Row) && !s.isApart() {
		r.enqueue(s, process.ReturnOf(s.Row))
	}
	s.joinLine(s.resultTime())
	return r.Over == nil
}

// exit lets a step return its result. It returns false if the run has ended, or ends now because a test cluster runs the
// process again after each step.
func (s *step) exit(ran bool) bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	s.isLate = ran && s.isTooLate()
	if s.isLate || s.isSilenced() {
		return false
	}
	s.Branch.noteResult(s.Row)
	if s.role.isOwn() && hasOrder(s.Row) {
		s.ownBegan = max(s.ownBegan, s.Row.GetBeganNanos())
	}
	s.noteProgress()
	s.noteAct(false)
	s.noteCode(s)
	for b, now := s.Branch, time.Now(); b.outer != nil; b = b.outer {
		b.stepEnded = now
	}
	r.hasRefusal = r.hasRefusal || (s.Row.GetFailure() != nil && s.role.isOfProgram())
	if !r.active[s] {
		return true
	}
	if ran && s.role == inCode && !s.isCompensation && s.Kind != statev1.Step_KIND_MARK && r.Over == nil && s.restarts(1) {
		r.FinishLocked(again{})
	}
	if r.Over != nil && s.role == inCode {
		return false
	}
	delete(r.active, s)
	if !s.hasBranches() { // a pace may keep the step
		s.Value = nil
		s.Read = nil
	}
	r.hasJoined = r.hasJoined || s.role != inCode
	r.since = time.Now()
	if r.mayHaveSpawned {
		r.Nudge()
	} else {
		r.created = goroutinesCreated()
	}
	return true
}
