package process

import (
	"errors"
	"sync"
	"sync/atomic"
)

// This file lets a queue admit a retry while its run goes on, because another step is running. The retry counts for the rate like a
// new run, and waits while the queue is closed.
//
// It also has the rule of Pause. Time passes between an admission and its attempt, for the replay, a commit or a place on the node. So a pause
// revokes the admissions that no attempt has used, and each attempt checks that directly before its function starts.

// Admission is how far the question of a run to its queue has come. A run has one question at a time.
type Admission struct {
	atomic.Int32

	mu sync.Mutex
	// isRevoked is true from a pause until the next admission. hasStarted is true after a function of the run has started.
	isRevoked, hasStarted bool
}

// errRevoked is the outcome of an attempt that has not started, because its queue was paused.
var errRevoked = errors.New("the queue of the process is paused")

const (
	notAsked = iota
	asked
	// admitting lasts from the answer of the queue until everything before it is stored.
	admitting
	admitted
)

// Ask reports whether the question is new. Then the actor has to be woken.
func (a *Admission) Ask() bool { return a.CompareAndSwap(notAsked, asked) }

// Take uses up the answer, and reports whether there was one.
func (a *Admission) Take() bool { return a.CompareAndSwap(admitted, notAsked) }

// start reports whether the function of an attempt may start now. isBeside is true for a retry with an admission of its own. The other attempts
// share that of the run, which goes on until its next wait once it has started one.
func (a *Admission) start(isBeside bool) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.isRevoked && (isBeside || !a.hasStarted) {
		return false
	}
	a.hasStarted = true
	return true
}

func (a *Admission) setRevoked(is bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.isRevoked = is
}

// NotePause revokes the admissions of the runs of a queue. The turn that pauses the queue calls it. If that is not stored, they only ask again.
func (s *Processes) NotePause(key, method string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.byKey[key] {
		if p.run != nil && p.run.Row.GetMessage().GetMethod() == method {
			p.run.Admission.setRevoked(true)
		}
	}
}

// admitRetry notes that the queue has admitted a retry. The result is called when that is stored.
func (r *Run) admitRetry() func(error) {
	r.Admission.setRevoked(false)
	r.Admission.CompareAndSwap(asked, admitting)
	return func(err error) {
		if err == nil {
			r.Admission.CompareAndSwap(admitting, admitted)
		} else {
			r.Admission.CompareAndSwap(admitting, notAsked)
		}
		r.WakeWaits()
	}
}

// NeedsAdmission reports whether the next attempt of a process needs its queue: the process does not run, or asks for a retry.
func (s *Processes) NeedsAdmission(key string, number uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.byKey[key][number]
	return p == nil || p.run == nil || p.run.Admission.Load() == asked
}
