package process

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// This file keeps a goroutine from running a renamed step while the method goes on beside it.
//
// The method needs no time for its stored steps, so it overtakes the goroutines that it does not wait for. Their stored steps then look removed,
// and their unknown ones look like those of a later goroutine. So the method waits for them once, before it gets its latest stored result.

// beside has what the goroutines of the program have stored before that result.
type beside struct {
	// latest is the step of the result. steps has those of the goroutines that the run may still reach.
	latest namedStep
	steps  []namedStep
	// isOver is true when the method has gone on. hasBlocked is true if an unknown step has come before one of steps.
	isOver, hasBlocked bool
}

// findBeside is called before the code runs.
func (r *Run) findBeside() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.search != nil || r.isAllowed || r.lanes.ordered[laneID{}].Step == nil {
		return
	}
	for _, stored := range r.lanes.trails[laneID{strand: codeStrand}].inOrder() {
		if stored.GetEndedNanos() != 0 && !isNewSide(stored.Step) {
			r.beside.latest = stored
		}
	}
	for id, t := range r.lanes.trails {
		if id.anyStrand() != (laneID{}) || id.strand <= stepStrand {
			continue
		}
		for _, stored := range t.steps {
			if end := stored.GetEndedNanos(); end > r.row.GetAllowedNanos() && end < r.beside.latest.GetEndedNanos() && hasEffects(stored.GetKind()) && !r.knows(stored.name) {
				r.beside.steps = append(r.beside.steps, stored)
			}
		}
	}
}

// isBeside reports whether a goroutine may still reach one of beside.steps. r.mu is held.
func (r *Run) isBeside(stored namedStep) bool {
	return !r.hasUsed(stored.name) && placeOf(stored.Step) >= r.floors[stored.GetStrand()]
}

// blockersBeside returns the steps of beside that keep an unknown one from running. r.mu is held.
func (s *step) blockersBeside() (names []string) {
	r := s.run
	r.beside.steps = slices.DeleteFunc(r.beside.steps, func(stored namedStep) bool { return !r.isBeside(stored) })
	for _, stored := range r.beside.steps {
		if mine := r.strands[s.id]; mine == 0 || mine == stored.GetStrand() {
			names, r.beside.hasBlocked = append(names, stored.name), true
		}
	}
	return names
}

// awaitBeside is called for each step of the method. Stored steps that no goroutine reaches in time count as removed, unless an unknown one has come.
func (s *step) awaitBeside() {
	r, b := s.run, &s.run.beside
	if b.latest.Step == nil || b.isOver || s.row != nil && (s.row.GetStrand() != codeStrand || placeOf(s.row) < placeOf(b.latest.Step)) {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.noteSpawned()
	waits := r.mayHaveSpawned && s.name == b.latest.name
	for began := time.Now(); waits && r.over == nil && time.Since(began) < shortHold && slices.ContainsFunc(b.steps, r.isBeside); {
		r.mu.Unlock()
		waits = sleep.For(r.ctx, time.Millisecond)
		r.mu.Lock()
	}
	if b.isOver = true; !b.hasBlocked {
		b.steps = nil
	}
}
