package process

import (
	"context"
	"time"
)

// This file ends the runs of a shard that moves to another node.

func (s *Processes) isDraining() bool {
	select {
	case <-s.draining:
		return true
	default:
		return false
	}
}

// lateTime is how long a run that has ended waits for its code, and a drain for the runs whose steps it has cancelled.
const lateTime = time.Second

// Drain prepares the shard for its next owner. No step begins any more, and the running ones may end within half of the
// time that ctx has left. Then it cancels them.
func (s *Processes) Drain(ctx context.Context) {
	s.mu.Lock()
	s.drain.Do(func() { close(s.draining) })
	running := s.running
	s.mu.Unlock()
	if running == 0 {
		return
	}
	half := time.Second
	if end, ok := ctx.Deadline(); ok {
		half = time.Until(end) / 2
	}
	if !s.awaitIdle(ctx, half) {
		s.eachRun(func(r *Run) { s.Go(r.interrupt) })
		s.awaitIdle(ctx, lateTime)
	}
}

// awaitIdle reports whether the last run of a shard that drains ends within d, and before ctx.
func (s *Processes) awaitIdle(ctx context.Context, d time.Duration) bool {
	select {
	case <-s.idle:
		return true
	case <-time.After(d):
	case <-ctx.Done():
	}
	return false
}
