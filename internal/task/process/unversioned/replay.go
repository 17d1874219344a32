package unversioned

import (
	"cmp"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file leads a run through the stored steps in the order of the runs before it.
//
// A result returns to its goroutine when the code has reached all steps that began before this result existed. So a select and
// a channel see the results in their first order. A step without a result goes on when the code has reached all stored steps.

// The strands of the method's goroutine, and of the functions of steps. A stored step may have the strand 0, which is unknown.
const codeStrand, stepStrand = 1, 2

// replay is how far a run has come among the stored steps.
type replay struct {
	// used has the names that this run has used.
	used map[string]use
	// ahead has the stored steps that the code may still reach, ordered by their begins. It is made when it is first needed.
	ahead    []string
	hasAhead bool
	// The code has passed the places before these times: floor in the method's goroutine, and floors in other strands. It has
	// reached a step that lasted until reached.
	floor, reached int64
	floors         map[int64]int64
	// queue has the steps that wait for their order, sorted by until. The first one does not go on before next.
	queue []*step
	next  time.Time
	gaps  int
	pace  pace
	// paced is the latest time at which the pace of the queue or of a line has held back a stored result.
	paced time.Time
	// advanced is the latest time at which the queue has begun or moved, or the code has reached a stored step.
	advanced time.Time
	// storing has the ends of the steps in goroutines of the program whose commits are on their way.
	storing map[*step]int64
	// isUnordered is true if the goroutines cannot keep the order of the runs before, for example behind a semaphore.
	isUnordered bool
}

// use is how a run has come to a step: after how many others, with how many compensations in its branch, and at which caller.site.
type use struct {
	index, compensations int
	site                 uint32
}

func (r *replay) hasUsed(name string) bool {
	_, found := r.used[name]
	return found
}

// hasOrder reports whether the result of a step waits for earlier ones. The answer false of IsNew can be younger than the steps behind it, and
// would wait for them in vain.
func hasOrder(s *statev1.Step) bool { return !isOldSide(s) }

// strandOf returns the strand of the goroutine whose step begins. r.Mu is held.
func (s *step) strandOf() int64 {
	r := s.run
	isApart := s.isApart()
	switch {
	case isApart && s.role.isOwn() && s.first != "":
		return laneStrand
	case isApart, s.role == inStep:
		return stepStrand
	case s.role == inCode:
		return codeStrand
	}
	r.strands[s.id] = cmp.Or(r.strands[s.id], s.Began)
	return r.strands[s.id]
}

// reach notes that the code has reached a step. isApart is true if that is outside of the order of the run. r.Mu is held.
func (r *run) reach(s *step, isApart bool) {
	if s.Row == nil {
		r.added++
	} else if len(r.queue) > 0 {
		r.advanced = time.Now()
	}
	if !r.hasUsed(s.Name) {
		r.used[s.Name] = use{len(r.used), len(s.compensations), s.site}
	}
	if !isApart {
		r.pace.noteStep(r)
	}
	if s.line != nil {
		s.line.noteStep(r)
	}
	if process.HasEffects(s.Kind) {
		s.noteAct(true)
	}
	if s.role == inCode && !s.isCompensation {
		r.compensated = nil
	}
	if s.role.isOwn() && s.Row.GetStrand() != 0 {
		s.strand = s.Row.GetStrand()
	}
	if s.Row == nil || s.Kind == statev1.Step_KIND_MARK {
		return
	}
	if isApart {
		s.raiseLaneFloor()
		return
	}
	place := process.PlaceOf(s.Row)
	if s.Row.GetEndedNanos() == 0 {
		r.reached = nanos.Never
		s.resume()
	}
	r.reached = max(r.reached, s.Row.GetEndedNanos())
	switch strand := s.Row.GetStrand(); {
	case strand > stepStrand:
		if r.floors == nil {
			r.floors = make(map[int64]int64)
		}
		r.floors[strand] = max(r.floors[strand], place)
		if s.role != inCode {
			r.strands[s.id] = strand
		}
	case s.role == inCode && s.Kind == statev1.Step_KIND_STEP: // its function may have had steps
		r.floor = max(r.floor, place, s.Row.GetEndedNanos())
	case strand != stepStrand:
		r.floor = max(r.floor, place)
	}
}

// isAhead reports whether the code may still reach a stored step. Otherwise it has reached it, or a later one of the same
// goroutine, so the step was removed from the code. r.Mu is held.
func (r *run) isAhead(name string) bool {
	s := r.steps[name]
	switch strand := s.GetStrand(); {
	case r.hasUsed(name), strand == stepStrand, strand == laneStrand, s.GetKind() == statev1.Step_KIND_MARK && !isNewSide(s):
		return false
	case s.GetFirst() != "" && r.steps[s.GetFirst()].GetEndedNanos() != 0:
		return false // only one branch runs again, and nothing beside it
	case strand > stepStrand:
		return process.PlaceOf(s) >= r.floors[strand] && (s.GetEndedNanos() == 0 || s.GetEndedNanos() >= max(r.floor, r.laneFloor(s)) || isNewSide(s))
	}
	return process.PlaceOf(s) >= r.floor
}

// frontier returns the earliest begin of the steps that are ahead, or nanos.Never. r.Mu is held.
func (r *run) frontier() int64 {
	if !r.hasAhead {
		for name := range r.steps {
			if r.isAhead(name) {
				r.ahead = append(r.ahead, name)
			}
		}
		slices.SortFunc(r.ahead, func(x, y string) int { return cmp.Compare(r.steps[x].GetBeganNanos(), r.steps[y].GetBeganNanos()) })
		r.hasAhead = true
	}
	for len(r.ahead) > 0 && !r.isAhead(r.ahead[0]) {
		r.ahead = r.ahead[1:]
	}
	if len(r.ahead) == 0 {
		return nanos.Never
	}
	return r.steps[r.ahead[0]].GetBeganNanos()
}

// order puts a step into the queue if it must not go on yet. r.Mu is held.
func (r *run) order(s *step) {
	switch {
	case s.role == inStep:
	case s.Row == nil:
		r.orderUnknown(s)
	case !hasOrder(s.Row):
	case s.role == inCode && !r.queuesCode(s), process.IsAttempted(s.Row.GetKind()) && s.Row.GetEndedNanos() == 0, s.hasBranches() && s.Row.GetEndedNanos() == 0:
	case s.Row.GetEndedNanos() != 0:
		r.enqueue(s, s.Row.GetEndedNanos())
	case s.Kind != statev1.Step_KIND_CALL && s.Row.GetDueNanos() <= r.Process.Clock.Now(): // its time has ended while the process did not run
		r.enqueue(s, max(r.Latest, s.Row.GetDueNanos()))
	}
	if s.role != inCode || len(r.queue) > 0 {
		r.Nudge()
	}
}

// queuesCode reports whether a stored result of the method's goroutine waits for the earlier ones of other goroutines. That takes time,
// so it is only done for beside, and after a run has missed stored steps. A select then finds the same channels ready as at first. r.Mu is held.
func (r *run) queuesCode(s *step) bool {
	return s.Row.GetEndedNanos() != 0 && r.mayHaveSpawned && (s.beside != nil || r.doubts > 0 || (process.HasStopped(r.Row) && !r.isRoutine()))
}

// enqueue lets a step wait until the code has reached the stored steps that began before this time. r.Mu is held.
func (r *run) enqueue(s *step, until int64) {
	s.until, s.ready = until, make(chan struct{})
	if len(r.queue) == 0 || r.queue[0].Row == nil {
		r.advanced = time.Now()
	}
	if len(r.queue) == 0 && s.Row != nil && r.hasGaps() {
		r.next = time.Now().Add(gap) // an earlier result may be on its way from the same commit
	}
	i, _ := slices.BinarySearchFunc(r.queue, until, func(other *step, until int64) int { return cmp.Or(cmp.Compare(other.until, until), -1) })
	r.queue = slices.Insert(r.queue, i, s)
	r.Nudge()
}

// hasGaps reports whether the run still leaves a gap after each result. r.Mu is held.
func (r *run) hasGaps() bool { return r.gaps < maxGaps*(1+r.doubts) }

// NoteEnding notes that a step has got the time of its end in a commit. It lasts until the step stops working. r.Mu is held.
func (s *step) NoteEnding(ended int64) {
	if r := s.run; s.IsWorking && !s.hasBranches() && s.isInGoroutineOfCode() {
		if r.storing == nil {
			r.storing = make(map[*step]int64)
		}
		r.storing[s] = ended
		r.Nudge() // a repeated commit has a later time
	}
}

// awaitsCommit reports whether the first result of the queue has to wait for an earlier one that is being stored. A sleep needs no commit, so
// it would overtake that result in this run only. r.Mu is held.
func (r *run) awaitsCommit() bool {
	if len(r.queue) == 0 || !r.queue[0].role.isOfProgram() || r.queue[0].Row == nil {
		return false
	}
	for _, ended := range r.storing {
		if ended < r.queue[0].until {
			return true
		}
	}
	return false
}

// dequeue lets the steps of the queue go on that are in order now. It returns the time until the next one is, or 0. r.Mu is held.
func (r *run) dequeue() time.Duration {
	for len(r.queue) > 0 {
		s := r.queue[0]
		if s.isReading || r.awaitsCommit() || (s.until > r.frontier() && (s.Row == nil || !r.isUnordered)) || r.waitsBeside(s.beside) || len(s.outerBlockers()) > 0 {
			return 0
		}
		if left := max(time.Until(r.next), r.pace.hold(s, s.until)); left > 0 {
			return left
		}
		r.queue, r.since = r.queue[1:], time.Now()
		r.advanced = r.since
		s.letGoOn()
		if s.Row == nil {
			continue
		}
		r.pace.noteResult(s, s.until)
		if r.hasGaps() {
			r.gaps, r.next = r.gaps+1, r.since.Add(gap)
		}
	}
	return 0
}

// letGoOn wakes a step that leaves the queue. Its rest ends at once, or the run would seem idle until its goroutine runs. r.Mu is held.
func (s *step) letGoOn() {
	close(s.ready)
	s.rest.set(s.run, false)
}

// awaitOrder returns true when the step may go on, and false when its run has ended.
func (s *step) awaitOrder() bool {
	if s.ready == nil {
		return true
	}
	s.run.Mu.Lock()
	select {
	case <-s.ready:
	default:
		s.rest.set(s.run, true)
	}
	s.run.Mu.Unlock()
	defer s.setRest(false)
	select {
	case <-s.ready:
		s.ready = nil
		return true
	case <-s.run.Closed:
		return false
	}
}

// setRest notes whether the goroutine of the step waits.
func (s *step) setRest(rests bool) {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	s.rest.set(s.run, rests)
}
