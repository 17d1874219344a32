package process

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file ends runs in the middle of their steps, which may have their effects all the same. So the next run has to know that they have
// begun, and must not pass a function that still runs.

// interrupt ends a run whose shard has to move. It first stores that its steps have begun, because new code may follow.
func (r *Run) interrupt() {
	defer r.cancel(rpc.ErrMoved)
	defer time.AfterFunc(lateTime/2, func() { r.cancel(rpc.ErrMoved) }).Stop()
	r.Driver.StoreBegun()
}

// EndAll is End for all processes of an actor, which stay stored. It reports whether a run has yet to end. Only a run knows which of its steps
// have begun, so it goes on if j lacks one. The caller then stores begun, each list in one write, and calls EndAll again.
// It holds the lock of j in a turn, and everything in j is stored.
func (s *Processes) EndAll(key string, j *journal.Actor, cause error) (begun [][]journal.Change, isRunning bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heldBelow.Store(s.NextNumber())
	for _, p := range s.byKey[key] {
		r := p.run
		if r == nil {
			s.forget(p)
			continue
		}
		r.Mu.Lock()
		changes := r.Driver.BegunChanges(j)
		if len(changes) == 0 {
			r.cancel(cause)
		}
		r.Mu.Unlock()
		begun = slices.AppendSeq(begun, slices.Chunk(changes, MaxUnsaved))
		isRunning = true
	}
	return begun, isRunning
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
	ended := make(chan struct{})
	s.mu.Lock()
	s.strays[id]++
	r.strays = append(r.strays, ended)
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
		close(ended)
		if s.Context.Err() == nil && !s.IsDraining() {
			s.Wake(id.key)
		}
	})
}

// awaitStrays is called before a run that has ended is replaced by the next one, which does not pass Processes.Start.
func (r *Run) awaitStrays() {
	r.Process.mu.Lock()
	strays := r.strays
	r.Process.mu.Unlock()
	for _, ended := range strays {
		select {
		case <-ended:
		case <-r.Context.Done():
		}
	}
}
