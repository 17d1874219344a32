package process

import "time"

// This file keeps a process from running again while a function of its earlier run goes on. A hold or a mistake ends a run at once, also
// if a step ignores its context. The next run could otherwise compensate for that step before its effect.

type processID struct {
	key    string
	number uint64
}

// noteStray lets the next run wait until a function has returned, or its step has timed out. Places.steps bounds such functions.
func (p *process) noteStray(returned <-chan outcome, deadline time.Time) {
	s, id := p.Processes, processID{p.key, p.number}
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
		s.mu.Lock()
		if s.strays[id]--; s.strays[id] == 0 {
			delete(s.strays, id)
		}
		s.mu.Unlock()
		if s.Context.Err() == nil && !s.isDraining() {
			s.Wake(id.key)
		}
	})
}
