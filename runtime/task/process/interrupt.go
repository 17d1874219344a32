package process

import "time"

// This file ends runs in the middle of their steps, which may have their effects all the same. So the next run must not pass a function
// that still runs.

// EndAll is End for all processes of an actor, which stay stored. It reports whether a run has yet to end.
func (s *Processes) EndAll(key string, cause error) (isRunning bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heldBelow.Store(s.NextNumber())
	for _, p := range s.byKey[key] {
		if p.run == nil {
			s.forget(p)
			continue
		}
		p.run.cancel(cause)
		isRunning = true
	}
	return isRunning
}

type processID struct {
	key    string
	number uint64
}

// noteStray is called for a function that ignores the end of its run. The next run waits until it has returned, or its step has timed out, and
// so does a move for balance, until leave is called. Places.steps bounds such functions.
func (r *Run) noteStray(returned <-chan outcome, deadline time.Time, leave func()) {
	s := r.Process.Processes
	id := processID{r.Process.Key, r.Process.Number}
	s.mu.Lock()
	s.strays[id]++
	s.mu.Unlock()
	s.Go(func() {
		select {
		case <-returned:
		case <-time.After(time.Until(deadline)):
		case <-s.draining:
		case <-s.Context.Done():
		}
		leave()
		s.mu.Lock()
		s.strays[id]--
		if s.strays[id] == 0 {
			delete(s.strays, id)
		}
		s.mu.Unlock()
		if s.Context.Err() == nil && !s.IsDraining() {
			s.Wake(id.key)
		}
	}, nil)
}
