package process

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file holds attempts back while another branch of their First may be about to return. Otherwise the change that ends a wait, such as
// a stop, would start the run that also makes the next attempt of a payment.

// gate is open while each branch of one First has arrived at a step that does not end at once. Run.mu guards it.
type gate struct {
	branches []*Branch
	// missing counts the branches that have not arrived. open is closed while it is 0.
	missing int
	open    chan struct{}
}

// arrive notes that the branch waits, or has an attempt to make. r.mu is held.
func (b *Branch) arrive() {
	for ; b != nil && !b.hasArrived && !b.hasReturned && !b.isLost(); b = b.outer {
		if b.hasArrived = true; b.gate == nil {
			continue
		}
		if b.gate.missing--; b.gate.missing > 0 {
			return
		}
		close(b.gate.open)
	}
}

// depart notes that the branch may return soon, because it has done so, or because one of its waits may have ended. r.mu is held.
func (b *Branch) depart() {
	for ; b != nil && b.hasArrived && !b.isLost(); b = b.outer {
		if b.hasArrived = false; b.gate == nil {
			continue
		}
		if b.gate.missing++; b.gate.missing > 1 {
			return
		}
		b.gate.open = make(chan struct{})
	}
}

// expectEnd is called in the turn that stores the result of a wait. No attempt of another branch begins until the wait has looked.
func (s *step) expectEnd() {
	if s == nil || s.outer == nil {
		return
	}
	s.run.mu.Lock()
	defer s.run.mu.Unlock()
	s.depart()
	s.run.wakeWaitsLocked()
}

// closedGate returns a gate around the branch that is closed, or nil. r.mu is held.
func (b *Branch) closedGate() *gate {
	for ; b != nil; b = b.outer {
		if b.gate != nil && b.gate.missing > 0 {
			return b.gate
		}
	}
	return nil
}

// awaitRivals returns true when an attempt of the step may begin, and false when its run or its branch has ended.
func (s *step) awaitRivals() bool {
	if s.outer == nil {
		return true
	}
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
	for s.arrive(); s.closedGate() != nil; s.arrive() {
		g, began := s.closedGate(), time.Now()
		open := g.open
		s.setWorking(false)
		s.isAtGate, r.atGates = true, r.atGates+1
		r.mu.Unlock()
		s.sleep(longHold, open)
		r.mu.Lock()
		if s.isAtGate, r.atGates, r.since = false, r.atGates-1, time.Now(); r.over != nil || s.ctx.Err() != nil {
			return false
		}
		if s.setWorking(true); time.Since(began) >= longHold {
			r.stopWaitingAt(g)
		}
	}
	return true
}

// stopWaitingAt lets the branches of a gate count as arrived that stay outside of steps, for example at a channel. r.mu is held.
func (r *Run) stopWaitingAt(g *gate) {
	looks := make(map[*Branch]bool)
	mark := func(s *step) {
		for b := s.Branch; b != nil; b = b.outer {
			looks[b] = true
		}
	}
	for s := range r.active {
		if s.isWorking && s.kind == statev1.Step_KIND_WAIT {
			mark(s)
		}
	}
	for _, s := range r.queue {
		mark(s)
	}
	for _, b := range g.branches {
		if !looks[b] {
			b.arrive()
		}
	}
}
