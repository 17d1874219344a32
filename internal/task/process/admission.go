package process

import (
	"slices"
	"sync/atomic"
)

// This file lets a queue admit a retry while its run goes on, because another step is running. The retry counts for the rate like a
// new run, and waits while the queue is closed.

// admission is how far the question of a run to its queue has come. A run has one question at a time.
type admission struct{ atomic.Int32 }

const (
	notAsked = iota
	asked
	// admitting lasts from the answer of the queue until everything before it is stored.
	admitting
	admitted
)

// ask reports whether the question is new. Then the actor has to be woken.
func (a *admission) ask() bool { return a.CompareAndSwap(notAsked, asked) }

// take uses up the answer, and reports whether there was one.
func (a *admission) take() bool { return a.CompareAndSwap(admitted, notAsked) }

// dropAdmission takes the question back, because a late answer would not fit the rate. Other steps ask again. r.mu is held.
func (r *Run) dropAdmission() {
	if r.admission.Swap(notAsked) != notAsked {
		r.wakeWaitsLocked()
	}
}

// admitRetry notes that the queue has admitted a retry. The result is called when that is stored.
func (r *Run) admitRetry() func(error) {
	r.admission.CompareAndSwap(asked, admitting)
	return func(err error) {
		if err == nil {
			r.admission.CompareAndSwap(admitting, admitted)
		} else {
			r.admission.CompareAndSwap(admitting, notAsked)
		}
		r.wakeWaits()
	}
}

// NeedsAdmission reports whether the next attempt of a process needs its queue: the process does not run, or asks for a retry.
func (s *Processes) NeedsAdmission(key string, number uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.byKey[key][number]
	return p == nil || p.run == nil || p.run.admission.Load() == asked
}

// onlyAsks reports whether all overdue steps wait for the queue. They must not hold back a retry that it has admitted, or the rate would count
// that too early. r.mu is held.
func (r *Run) onlyAsks() bool {
	return !slices.ContainsFunc(r.failing, func(s *step) bool { return s.isOverdue && !s.asks })
}
