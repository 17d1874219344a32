package unversioned

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file holds attempts back while another branch of their First may be about to return. Otherwise the change that ends a wait, such as
// a stop, would start the run that also makes the next attempt of a payment.

// gate is open while each branch of one First has arrived at a step that does not end at once. Run.Mu guards it.
type gate struct {
	branches []*Branch
	// missing counts the branches that have not arrived. open is closed while it is 0.
	missing int
	open    chan struct{}
	// looked is the time of the latest stopWaitingAt.
	looked time.Time
	lead
}

// gated calls yield for the branches around this one whose First has yet to choose, from the inside out. A cancelled branch ends the
// list, because it returns soon. But a compensation may take long, so it counts for the branches around the cancelled ones.
func (b *Branch) gated(yield func(*Branch) bool) {
	for isShielded := false; b != nil; b = b.outer {
		isShielded = isShielded || b.isShield()
		switch {
		case b.IsLost() && !isShielded:
			return
		case b.gate != nil && !b.IsLost() && !yield(b):
			return
		}
	}
}

// arrive notes that the branch waits, or has an attempt to make. r.Mu is held.
func (b *Branch) arrive() {
	for b := range b.gated {
		if b.hasArrived || b.hasReturned {
			return
		}
		b.hasArrived = true
		b.gate.missing--
		if b.gate.missing > 0 {
			return
		}
		close(b.gate.open)
	}
}

// depart notes that the branch may return soon, because it has done so, or because one of its waits may have ended. r.Mu is held.
func (b *Branch) depart() {
	for b := range b.gated {
		if !b.hasArrived {
			return
		}
		b.hasArrived = false
		b.gate.missing++
		if b.gate.missing > 1 {
			return
		}
		b.gate.open = make(chan struct{})
	}
}

// ExpectEnd is called in the turn that stores the result of a wait. No attempt of another branch begins until the wait has looked.
func (s *step) ExpectEnd() {
	if s.outer == nil {
		return
	}
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	s.expectsEnd = true
	s.depart()
	s.run.WakeWaitsLocked()
}

// closedGate returns a gate around the branch that is closed, or nil. r.Mu is held.
func (b *Branch) closedGate() *gate {
	for b := range b.gated {
		if b.gate.missing > 0 {
			return b.gate
		}
	}
	return nil
}

// awaitRivals returns true when an attempt of the step may begin, and false when its run or its branch has ended. It also holds the
// attempt back while the run has to end for an overdue step.
func (s *step) awaitRivals() bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for began := time.Now(); ; {
		s.arrive()
		g := s.closedGate()
		left := process.Never
		wake := r.Changed
		switch {
		case r.Process.IsDraining() && s.role != inStep:
			r.FinishLocked(process.ErrStopped)
		case g != nil:
			left = settleTime
			wake = g.open
		case s.IsLost():
			return false
		case !r.isEnding() || s.role == inStep || (s.isAdmitted && r.onlyAsks()):
			return true
		}
		s.setWorking(false)
		s.isAtGate = true
		r.atGates = r.atGates + 1
		s.rest.set(r, true)
		r.Mu.Unlock()
		s.sleep(left, wake)
		r.Mu.Lock()
		s.rest.set(r, false)
		s.isAtGate = false
		r.atGates = r.atGates - 1
		if r.Over != nil || s.ctx.Err() != nil {
			return false
		}
		s.setWorking(true)
		if g != nil && g.missing > 0 && r.waitedForCode(began) >= settleTime && time.Since(g.looked) >= settleTime {
			r.stopWaitingAt(g, r.waitedForCode(began) >= longHold)
		}
	}
}

// stopWaitingAt lets the branches of a gate count as arrived that do not come by themselves. These are the ones whose other goroutines
// still wait or work, and if isLate is true, also those that stay outside of steps, for example at a channel. r.Mu is held.
func (r *run) stopWaitingAt(g *gate, isLate bool) {
	g.looked = time.Now()
	mayEnd := make(map[*Branch]bool)
	rests := make(map[*Branch]bool)
	mark := func(set map[*Branch]bool, s *step) {
		for b := s.Branch; b != nil; b = b.outer {
			set[b] = true
		}
	}
	for s := range r.active {
		switch {
		case s.expectsEnd, s.mayEnd:
			mark(mayEnd, s)
		case s.IsWaiting || s.isFailing || s.isAtGate || (s.IsWorking && !s.hasBranches() && s.Kind != statev1.Step_KIND_MARK):
			mark(rests, s)
		}
	}
	for _, s := range r.queue {
		mark(mayEnd, s)
	}
	for _, b := range g.branches {
		if !mayEnd[b] && (isLate || rests[b]) {
			b.arrive()
		}
	}
}
