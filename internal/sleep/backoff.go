package sleep

import (
	"context"
	"math"
	"math/rand/v2"
	"time"
)

// A Backoff gives the pauses between attempts that fail. The step after the first attempt is First. It doubles after
// each further attempt, up to Longest. Both must be positive. Without Jitter, the pause is the step.
type Backoff struct {
	First, Longest time.Duration
	Jitter         Jitter
}

// Jitter makes pauses random, so that those who failed together do not try again together. Its values name the range
// of a pause in relation to the step. So with AroundStep and AboveStep a pause can be longer than Backoff.Longest.
type Jitter int

// The ranges of a pause. All values in a range are equally likely.
const (
	NoJitter   Jitter = iota // exactly the step
	BelowStep                // from 0 to 1 step, also known as "full jitter"
	AroundStep               // from 0.5 to 1.5 steps
	AboveStep                // from 1 to 2 steps
)

// Wait waits for Pause(attempt). It returns true after that, or false as soon as ctx ends.
func (b Backoff) Wait(ctx context.Context, attempt int) bool { return For(ctx, b.Pause(attempt)) }

// Pause returns the time to wait after an attempt has failed. The first attempt is 1, and lower numbers count as 1.
func (b Backoff) Pause(attempt int) time.Duration { return b.PauseAt(attempt, rand.Float64()) }

// PauseAt is like Pause, but the caller chooses the place in the range of the jitter, from 0 to 1.
func (b Backoff) PauseAt(attempt int, place float64) time.Duration {
	step := b.Longest
	if doublings := max(attempt, 1) - 1; b.First <= b.Longest>>doublings { // so the shift cannot overflow
		step = b.First << doublings
	}
	var shortest time.Duration
	switch b.Jitter {
	case NoJitter:
		return step
	case BelowStep:
	case AroundStep:
		shortest = step / 2
	case AboveStep:
		shortest = step
	}
	added := step
	if part := place * float64(step); part < float64(step) { // the largest steps are rounded up, and would overflow
		added = time.Duration(part)
	}
	return shortest + min(added, math.MaxInt64-shortest)
}
