package process

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file ends the runs of a shard that moves to another node.

// IsDraining reports whether the shard is about to move, so that no step begins.
func (s *Processes) IsDraining() bool { return isClosed(s.draining) }

// Draining returns a channel that is closed when IsDraining becomes true.
func (s *Processes) Draining() <-chan struct{} { return s.draining }

// stopSteps lets no step begin any more.
func (s *Processes) stopSteps() {
	s.mu.Lock()
	s.drain.Do(func() { close(s.draining) })
	s.mu.Unlock()
	s.eachRun((*Run).Nudge)
}

// passBarrier waits until the function of the step may run, and returns what to call after it. It returns nil if the run has to end, or
// if the context of the step ends first.
func (s *Step) passBarrier(c Call, timeout time.Duration) (leave func()) {
	r := s.Run
	p := s.Run.Process
	// The function of a step may have called this process or its parent.
	e := entrant{timeout: timeout, mayBeAwaited: r.Row.GetAwaiter() != nil}
	number, wasHeld := p.Barrier.enter(s.Context(), e)
	switch {
	case number == 0:
		return nil
	case p.IsDraining():
	case wasHeld && r.Method.Spec.Options.Queue != nil && (c.Yields == nil || c.Yields()):
		r.Finish(ErrYields)
	default:
		return func() { p.Barrier.leave(number) }
	}
	p.Barrier.leave(number)
	return nil
}

const (
	// firstHold is how long AwaitGap holds new steps back in its first attempt, and maxHold in any.
	firstHold, maxHold = 15 * time.Second, time.Minute
	// holdsPerTimeout bounds a hold by the timeouts of the running steps, because these may wait for a held one in a way that nobody sees.
	holdsPerTimeout = 5
	// holdPause is the time after an attempt with maxHold, in which no step is held.
	holdPause = 10 * time.Minute
)

// AwaitGap returns true when no function of a step runs. No step begins after that, so Drain must follow. It returns false if ctx
// ends first, and the processes then go on.
//
// Steps that overlap leave no gap, so it has to hold new ones back. It does so for a limited time, because a running step may take
// hours. It uses a gap also between these attempts, so that all shards of a home find the same one.
//
// It calls finish in the gap, for the other work that a move must not cut. If that returns false, so does AwaitGap.
func (s *Processes) AwaitGap(ctx context.Context, finish func(context.Context) bool) bool {
	c := s.Barrier.close()
	defer s.Barrier.open(c)
	for hold := firstHold; !isClosed(c.empty); hold = min(2*hold, maxHold) {
		select {
		case <-s.Barrier.hold(c):
			awaitSignal(ctx, c.empty, s.Barrier.shortened(hold))
		case <-ctx.Done():
			return false
		}
		s.Barrier.release(c)
		if hold == maxHold {
			awaitSignal(ctx, c.empty, holdPause)
		}
	}

	if !finish(ctx) {
		return false
	}
	s.stopSteps()
	return true
}

// lateTime is how long a drain waits for the runs whose steps it has cancelled.
const lateTime = time.Second

// Drain prepares the shard for its next owner. Steps may run for half of the time that ctx has left. Then it cancels them. New steps
// begin only in the first half of that time, and only while a step from before the drain runs.
func (s *Processes) Drain(ctx context.Context) {
	began := time.Now()
	limit := time.Second
	if end, ok := ctx.Deadline(); ok {
		limit = time.Until(end) / 2
	}
	c := s.Barrier.close()
	if s.hasRuns() && !s.IsDraining() {
		awaitSignal(ctx, s.Barrier.hold(c), limit/2)
	}
	s.stopSteps()
	s.Barrier.open(c)
	if s.hasRuns() && !awaitSignal(ctx, s.idle, limit-time.Since(began)) {
		s.eachRun(func(r *Run) { r.cancel(rpc.ErrMoved) })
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
