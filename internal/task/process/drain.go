package process

import (
	"context"
	"time"
)

// This file ends the runs of a shard that moves to another node.

func (s *Processes) isDraining() bool { return isClosed(s.draining) }

// stopSteps lets no step begin any more.
func (s *Processes) stopSteps() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drain.Do(func() { close(s.draining) })
}

// enterStep waits until the function of a step may run, and returns what to call after it. It returns nil if the shard moves, or if
// ctx ends first. isInner is true for a step inside the function of another one.
func (s *Processes) enterStep(ctx context.Context, isInner bool) (leave func()) {
	number := s.Barrier.enter(ctx, isInner)
	if number == 0 {
		return nil
	}
	if s.isDraining() && !isInner {
		s.Barrier.leave(number)
		return nil
	}
	return func() { s.Barrier.leave(number) }
}

// firstHold is how long AwaitGap holds new steps back in its first attempt.
const firstHold = 15 * time.Second

// AwaitGap returns true when no function of a step runs. No step begins after that, so Drain must follow. It returns false if ctx
// ends first, and the processes then go on.
//
// Steps that overlap leave no gap, so it has to hold new ones back. It does so for a limited time, because a running step may take
// hours. The time doubles with each attempt, so it becomes long enough for any steps.
func (s *Processes) AwaitGap(ctx context.Context) bool {
	for hold := firstHold; !s.tryGap(ctx, hold); hold *= 2 {
		if ctx.Err() != nil {
			return false
		}
	}
	return true
}

// tryGap is one attempt of AwaitGap.
func (s *Processes) tryGap(ctx context.Context, hold time.Duration) bool {
	c := s.Barrier.close()
	defer s.Barrier.open(c)
	select {
	case <-c.holds:
		awaitSignal(ctx, c.empty, hold)
	case <-ctx.Done():
	}
	if !isClosed(c.empty) {
		return false
	}
	s.stopSteps()
	return true
}

// lateTime is how long a run that has ended waits for its code, and a drain for the runs whose steps it has cancelled.
const lateTime = time.Second

// Drain prepares the shard for its next owner. Steps may run for half of the time that ctx has left. Then it cancels them. New steps
// begin only in the first half of that time, and only while a step from before the drain runs.
func (s *Processes) Drain(ctx context.Context) {
	began, limit := time.Now(), time.Second
	if end, ok := ctx.Deadline(); ok {
		limit = time.Until(end) / 2
	}
	c := s.Barrier.close()
	if s.hasRuns() && !s.isDraining() {
		awaitSignal(ctx, c.holds, limit/2)
	}
	s.stopSteps()
	s.Barrier.open(c)
	if s.hasRuns() && !awaitSignal(ctx, s.idle, limit-time.Since(began)) {
		s.eachRun(func(r *Run) { s.Go(r.interrupt) })
		awaitSignal(ctx, s.idle, lateTime)
	}
}

func (s *Processes) hasRuns() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.running > 0
}

// awaitSignal reports whether it can receive from signal within d, and before ctx ends.
func awaitSignal(ctx context.Context, signal <-chan struct{}, d time.Duration) bool {
	select {
	case <-signal:
		return true
	case <-time.After(d):
	case <-ctx.Done():
	}
	return false
}
