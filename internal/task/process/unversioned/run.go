package unversioned

import (
	"errors"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/goroutineid"
	"github.com/cajun-go/cajun/internal/task/process"
)

// New returns the engine for one method on one node.
func New() process.Engine { return new(engine) }

// engine is what the runs of a method have found out about its code.
type engine struct {
	// needsErrors is true after a run could not end, because its code has waited for a goroutine that a step has ended.
	needsErrors atomic.Bool
	// hasInnerSteps is true after errRepeated. Each retry then gets a new run.
	hasInnerSteps atomic.Bool
	stacks        knownStacks
}

// run is the process.Driver of one run.
type run struct {
	*process.Run
	engine *engine
	lessons
	// root is the branch of the method.
	root *Branch
	// isFailureStored is true if Message.has_failed is stored.
	isFailureStored atomic.Bool
	// undoesMethod is true if the next step of an undo has to store Message.has_begun_undo. isUndoStored is true if that is stored.
	undoesMethod, isUndoStored atomic.Bool
	// hasAnswer is true if the process has an answer of IsNew, also one that this code does not ask for. hasOldSide is true after
	// IsNew has answered false.
	hasAnswer, hasOldSide atomic.Bool
	// followers has the branchSite of each loser that the run has waited for in vain, before it ran the chosen branch.
	followers sync.Map
	// choosing counts the steps of First that have a branch which has returned.
	choosing atomic.Int32

	// Mu guards the other fields. steps has the steps that are stored, and unsaved those that the next commit of the process stores.
	steps, unsaved map[string]*statev1.Step
	// held is among steps, although it is not stored yet. It may be nil.
	held *heldStep
	replay
	goroutines
	attemptCounts
	lanes  lanes
	lines  lines
	beside map[laneID]*beside
	// known has the stored steps that the code has shown in the runs that this one replaces, or after the end of this one, with their caller.site.
	known map[string]uint32
	// crashed is later than the steps that were stored when a node crashed with the process, and not later than the others. It is 0 without a crash.
	crashed int64
	// compensated has the errors of branches that compensations have followed, and compensatedSteps the steps of such errors.
	compensated      []error
	compensatedSteps []string
	// hasCutGoroutine is true after the cancellation of the process has ended a step in a goroutine of the program.
	hasCutGoroutine bool
	// active has the steps that have begun and not returned. working counts those that run code or a turn, waits those that wait for
	// the actor or for a time, and atGates those whose attempts are held back.
	active                  map[*step]bool
	working, waits, atGates int
	// reading counts the steps that read or decode their results.
	reading int
	// added is the number of the used names that were not stored before the run, and stored the number of those that were.
	added, stored int
	// since is the time at which the latest step has begun or ended.
	since time.Time
	// cancelled has the groups that wait for the end of cancelled branches.
	cancelled []*group
	// hasRested is true if the process has only waited for a while, in this run or in one that it has replaced.
	hasRested bool
	// moment counts the calls of noteCode. wantsNewRun is true if a First waits for the end of the run.
	moment      uint64
	wantsNewRun bool
}

// lessons are what a run has found out for the run that follows at once.
type lessons struct {
	// isPatient makes the run wait longer for stored steps, because its goroutines may only have been slow.
	isPatient bool
	// isAllowed lets unknown steps run before stored ones in the order of the run, and allowedLanes in these lanes.
	isAllowed    bool
	allowedLanes []laneID
	// hasFixedOrder is true if all runs of a survey have skipped the same stored steps, so that these count as removed.
	hasFixedOrder bool
	// hasSurveyedMark is true if a survey for IsNew has found nothing, so that the answer is false.
	hasSurveyedMark bool
	// recovers lets steps begin during a panic, because the code recovers from it.
	recovers bool
	survey   survey
	misses   misses
	// doubts is the number of the runs before that have not reached the latest stored steps.
	doubts int
	// suspectsRename is true if one of them has shown a step that may be such a step with a new name.
	suspectsRename bool
}

// again ends a run because another one follows at once.
type again struct{ lessons }

func (again) Error() string { return process.ErrAgain.Error() }
func (again) Unwrap() error { return process.ErrAgain }

// NewDriver implements process.Engine.
func (e *engine) NewDriver(base *process.Run, steps map[string]*statev1.Step) process.Driver {
	r := &run{
		Run:     base,
		engine:  e,
		steps:   steps,
		stored:  len(steps),
		unsaved: make(map[string]*statev1.Step),
		replay:  replay{used: make(map[string]use)},
		active:  make(map[*step]bool),
		since:   time.Now(),
	}
	r.root = &Branch{run: r, over: base.Cancellation, ctx: base.RootContext}
	for name, s := range steps {
		r.lanes.add(name, s)
		if s.GetKind() == statev1.Step_KIND_MARK {
			r.hasAnswer.Store(true)
		}
	}

	if r.Row.GetRetry().GetCrashes() > 0 {
		r.crashed = r.Latest + 1
	}
	r.isFailureStored.Store(r.Row.GetMessage().GetHasFailed())
	r.isUndoStored.Store(r.Row.GetMessage().GetHasBegunUndo())
	return r
}

// Next implements process.Driver.
func (r *run) Next(end error) *process.Run {
	taught, _ := errors.AsType[again](end)
	next := r.Renew(r.allSteps()).Driver.(*run)
	r.Mu.Lock()
	defer r.Mu.Unlock()
	next.unsaved = maps.Clone(r.unsaved)
	next.lessons = taught.lessons
	next.recovers = taught.recovers || r.recovers
	next.hasFixedOrder = taught.hasFixedOrder || r.hasFixedOrder
	next.known = r.knownOf(next.steps)
	next.crashed = r.crashed
	next.isFailureStored.Store(r.isFailureStored.Load())
	next.isUndoStored.Store(r.isUndoStored.Load())
	next.hasRested = r.hasRested || r.Over == process.ErrWaits
	return next.Run
}

// Active implements process.Driver.
func (r *run) Active(yield func(*process.Step) bool) {
	for s := range r.active {
		if !yield(&s.Step) {
			return
		}
	}
}

// Execute implements process.Driver.
func (r *run) Execute() error {
	end := r.execute()
	if r.Search != nil {
		return end
	}
	end = r.settleHeld(end)
	if end == process.ErrDone {
		return r.completeEnding()
	}
	return end
}

// execute runs the code of the process in a goroutine of its own, because the end of a run may end this goroutine. It returns
// why the run has ended.
func (r *run) execute() error {
	defer r.EndCode()
	r.findBeside()
	r.own = 1
	r.label, r.labelled = newLabel()
	go r.root.runCode()
	r.watch()
	if process.IsMistake(r.Over) || r.Over == errRepeated { // other steps may wait for the one that cannot begin
		r.EndCode()
	}
	r.awaitSteps()
	hasEnded := r.unwind()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	hasEnded = hasEnded && !r.isLate
	dropped := r.droppedByContinue()
	switch unknown, isUnknown := r.Over.(*unknownStep); {
	case r.Context.Err() != nil:
		return process.ErrStopped
	case r.Over == process.ErrDone && r.hasSkipped() && r.doubts < maxDoubts:
		return r.endAfterMiss()
	case dropped != "":
		return stoppedBeforeContinue(dropped)
	case isUnknown:
		return r.endAtUnknown(unknown)
	case !hasEnded && r.Over == process.ErrWaits && !r.isPatient: // the next run ends its goroutines in another way
		return again{lessons{isPatient: true}}
	case !hasEnded && r.Over == process.ErrWaits:
		return fmt.Errorf("the code of the process has been outside of steps for %v while another goroutine waits: put slow work "+
			"into a step, and let each goroutine report also an error of its step", longHold)
	}
	return r.Over
}

// runCode runs the code of a process. identify finds it by its name.
//
//go:noinline
func (b *Branch) runCode() {
	r := b.run
	var reply proto.Message
	result := errors.New("the process has called runtime.Goexit: return an error instead")
	defer func() {
		cause := recover()
		var end process.Ending
		if cause == nil {
			end, result = b.endCode(reply, result)
		}
		r.Mu.Lock()
		defer r.Mu.Unlock()
		if cause != nil && r.Over == nil {
			result = r.Panicked(cause)
		} else if r.deferred != nil && (result == process.ErrDone || process.IsFinal(result)) {
			result = again{lessons{recovers: true}}
		}
		r.noteSpawned()
		r.result, r.Ending, r.since = result, end, time.Now()
		r.own--
		r.Nudge()
	}()
	id := goroutineid.Own()
	r.Mu.Lock()
	r.codeID = id
	r.Mu.Unlock()
	r.enterCode()
	r.created = goroutinesCreated()
	req, err := r.DecodeRequest()
	if err != nil {
		result = err
		return
	}
	reply, result = r.Method.Code(b, req)
	r.Mu.Lock()
	defer r.Mu.Unlock()
	b.noteReturn(result)
}

// EndCode runs the compensations of a method that was cancelled or has failed. It returns how the run ends.
func (b *Branch) endCode(reply proto.Message, err error) (process.Ending, error) {
	r := b.run
	isMistake := process.IsMistake(err)
	continues := process.IsContinuation(err)
	r.Mu.Lock()
	isCut := b.isCut || (continues && b.IsLost())
	hasReturned := b.hasReturned // the next round would lack the compensations
	hadFailed := r.isFailureStored.Load()
	if !b.hasFailed() && hadFailed { // other code may have begun to compensate
		isCut = true
	}
	needsUndo := r.Over == nil && r.deferred == nil && (isCut || (b.hasReturnedError() && !isMistake))
	compensates := needsUndo && len(b.compensations) > 0
	if needsUndo && !compensates {
		b.checkCompensations()
	}
	r.Mu.Unlock()
	if compensates {
		r.undoesMethod.Store(true)
		b.compensateMethod()
	}
	if b.IsLost() && (isCut || hasReturned) {
		b.deleteIfOwed()
	}
	switch {
	case isCut && hadFailed && !r.IsCancelled():
		if !hasReturned || err == nil || continues || errors.Is(err, process.ErrRunEnded) {
			err = connect.NewError(connect.CodeAborted, "the process has failed and has run its compensations; its present code no longer returns the error")
		}
	case isCut:
		return process.CancelledEnding(), process.ErrDone
	case !hasReturned:
		return process.Ending{}, err
	}
	// hadFailed alone ends nothing: the error may be that of new code, which has not come to the compensations.
	return r.EndingOf(reply, err, compensates || isCut || (err != nil && r.isCompensated(err)))
}

// compensateMethod runs the compensations of the method's own branch.
func (b *Branch) compensateMethod() {
	b.run.CancelCode() // for the goroutines that the code has left behind
	g := b.newShield().newGroup(inCode)
	defer g.close()
	g.compensate(b)
	g.finish()
}
