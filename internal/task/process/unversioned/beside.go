package unversioned

import (
	"cmp"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps a goroutine from running a renamed step while the method goes on beside it.
//
// The method needs no time for its stored steps, so it overtakes the goroutines that it does not wait for. Their stored steps then look removed,
// and their unknown ones look like those of a later goroutine. So the method waits for them once, before it gets its latest stored result.

// beside has what the goroutines of the program have begun before that result. The goroutine of a lane takes the part of the method there.
type beside struct {
	// own has the steps of the method, and latest is the one with that result. steps has those of the goroutines that the run may still reach.
	own    *trail
	latest namedStep
	steps  []namedStep
	// floor is replay.floor for a lane.
	floor int64
	// isReached and isPassed tell how far the method has come with latest. hasBlocked is true if an unknown step has come before one of steps.
	isReached, isPassed, hasBlocked bool
}

// findBeside fills r.beside before the code runs. Nothing adds or removes an entry later.
func (r *run) findBeside() {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if len(r.lanes.ordered) == 0 {
		return
	}
	r.beside = make(map[laneID]*beside)
	for id, t := range r.lanes.trails {
		if id.strand > stepStrand || r.lanes.ordered[id.anyStrand()].Step == nil {
			continue
		}
		b := &beside{own: t}
		for _, stored := range t.inOrder() {
			if stored.GetEndedNanos() != 0 && !isNewSide(stored.Step) {
				b.latest = stored
			}
		}
		r.beside[id.anyStrand()] = b
	}
	for id, t := range r.lanes.trails {
		b := r.beside[id.anyStrand()]
		if b == nil || id.strand <= stepStrand || r.Search != nil {
			continue
		}
		for _, stored := range t.steps {
			end := cmp.Or(stored.GetEndedNanos(), nanos.Never)
			if stored.GetBeganNanos() < b.latest.GetEndedNanos() && end > r.Row.GetAllowedNanos() && (end > b.latest.GetBeganNanos() || r.mayBeRenamed(stored)) {
				b.steps = append(b.steps, stored)
			}
		}
	}
}

// mayBeRenamed reports whether a stored step has had an effect, and the code has not shown its name. r.Mu is held.
func (r *run) mayBeRenamed(stored namedStep) bool {
	return stored.GetEndedNanos() != 0 && process.HasEffects(stored.GetKind()) && !r.knows(stored.name)
}

// raiseLaneFloor notes that the code has reached a stored step of a lane. r.Mu is held.
func (s *step) raiseLaneFloor() {
	if b := s.run.beside[storedLane(s.Row)]; b != nil && s.role.isOwn() {
		b.floor = max(b.floor, process.PlaceOf(s.Row))
		if s.Kind == statev1.Step_KIND_STEP {
			b.floor = max(b.floor, s.Row.GetEndedNanos())
		}
	}
}

// laneFloor returns the time before which the lane of a stored step has passed all places. r.Mu is held.
func (r *run) laneFloor(stored *statev1.Step) int64 {
	if b := r.beside[storedLane(stored)]; b != nil {
		return b.floor
	}
	return 0
}

// isBeside reports whether a goroutine may still reach one of beside.steps. r.Mu is held.
func (r *run) isBeside(stored namedStep) bool {
	return !r.hasUsed(stored.name) && process.PlaceOf(stored.Step) >= r.floors[stored.GetStrand()]
}

// claimBeside returns the steps of beside that keep an unknown one from running, and keeps them from counting as removed. Also unchanged
// code can leave out such steps, as in a goroutine that the method cancels. So those of another goroutine must have the same site. r.Mu is held.
func (s *step) claimBeside() (names []string) {
	r := s.run
	b := r.beside[s.ownLane().anyStrand()]
	mine := r.strands[s.id]
	if b == nil {
		return nil
	}
	b.steps = slices.DeleteFunc(b.steps, func(stored namedStep) bool { return !r.isBeside(stored) })
	for _, stored := range b.steps {
		mayBeMine := mine == stored.GetStrand() || (mine == 0 && (stored.GetSite() == s.source || s.Kind == statev1.Step_KIND_MARK))
		if mayBeMine && r.mayBeRenamed(stored) {
			names = append(names, stored.name)
			b.hasBlocked = true
		}
	}
	return names
}

// reachBeside returns what a step of the method has to wait for, or nil. The stored steps stay without a wait if the method has taken a loop in
// another order, because a later round may start their goroutines. r.Mu is held.
func (s *step) reachBeside() *beside {
	r := s.run
	if len(r.beside) == 0 || !s.role.isOwn() || s.Kind == statev1.Step_KIND_MARK || s.isChosen || s.IsLost() {
		return nil
	}
	b := r.beside[s.ownLane().anyStrand()]
	if b == nil || b.isReached || (s.Row != nil && process.PlaceOf(s.Row) < process.PlaceOf(b.latest.Step)) {
		return nil
	}
	b.isReached = true
	if s.hasNoOrder() || (!r.hasFixedOrder && r.firstOvertaken(b.own.steps) < len(b.own.steps)) {
		return nil
	}
	r.noteSpawned()
	if r.mayHaveSpawned && s.Name == b.latest.name && s.Row != nil && r.waitsBeside(b) {
		return b
	}
	b.pass()
	return nil
}

// waitsBeside reports whether goroutines have yet to reach steps of b, which may be nil. r.Mu is held.
func (r *run) waitsBeside(b *beside) bool {
	if b == nil || b.isPassed {
		return false
	}
	for len(b.steps) > 0 && !r.isBeside(b.steps[0]) {
		b.steps = b.steps[1:]
	}
	return len(b.steps) > 0
}

// pass ends the wait of the method. The steps that no goroutine has reached count as removed, unless an unknown one has come.
func (b *beside) pass() {
	b.isPassed = true
	if !b.hasBlocked {
		b.steps = nil
	}
}
