package clustertime

import (
	"time"

	"github.com/cajun-go/cajun/member"
)

// tolerance is the maximum drift between the readings of a machine's clock. If they differ by more, the stopwatch
// checks whether the machine was suspended.
const tolerance = 10 * time.Millisecond

// stopwatch measures the time that passes. This includes the time while the machine is suspended. Changes of the wall
// clock have no effect.
type stopwatch struct {
	clock member.Clock
	// last and boot are the readings at the last check for a suspended machine. The code reads last first, because a
	// delay between the two readings must not count as time in suspension.
	last member.Reading
	boot time.Duration
	// slept is how long the machine was suspended since the stopwatch was created.
	slept time.Duration
}

func newStopwatch(clock member.Clock) stopwatch {
	last := clock.At(time.Now())
	return stopwatch{clock: clock, last: last, boot: clock.Boot()}
}

// read returns the time since a fixed point of this process.
func (s *stopwatch) read() time.Duration {
	now := s.clock.At(time.Now())
	apart := (now.Wall - now.Mono) - (s.last.Wall - s.last.Mono)
	if apart.Abs() > tolerance {
		boot := s.clock.Boot()
		after := s.clock.At(time.Now())
		if slept := (boot - s.boot) - (after.Mono - s.last.Mono); slept > tolerance {
			s.slept += slept
		}
		s.last = now
		s.boot = boot
	}
	return now.Mono + s.slept
}
