package sleep

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestStepDoublesUpToLongest(t *testing.T) {
	b := Backoff{First: 10, Longest: 75}
	for attempt, want := range map[int]time.Duration{math.MinInt: 10, 0: 10, 1: 10, 2: 20, 3: 40, 4: 75, 62: 75, 65: 75, math.MaxInt: 75} {
		if got := b.Pause(attempt); got != want {
			t.Errorf("the pause after attempt %d is %v, want %v", attempt, got, want)
		}
	}
}

func TestJitterFillsItsRange(t *testing.T) {
	for jitter, shortest := range map[Jitter]time.Duration{BelowStep: 0, AroundStep: 100, AboveStep: 200} {
		b := Backoff{First: 100, Longest: 200, Jitter: jitter}
		if from, to := b.PauseAt(3, 0), b.PauseAt(3, 1); from != shortest || to != shortest+200 {
			t.Errorf("jitter %d ranges from %v to %v, want from %v to %v", jitter, from, to, shortest, shortest+200)
		}
		seen := make(map[time.Duration]bool)
		for range 1000 {
			seen[b.Pause(3)] = true
		}
		if len(seen) < 100 {
			t.Errorf("jitter %d gives only %d different pauses", jitter, len(seen))
		}
		b.Longest = math.MaxInt64
		if got := b.PauseAt(100, 1); got != math.MaxInt64 {
			t.Errorf("the longest pause with jitter %d is %v", jitter, got)
		}
	}
}

func TestWaitEndsWithThePauseOrTheContext(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		b := Backoff{First: time.Second, Longest: time.Minute}
		began := time.Now()
		if ok := b.Wait(ctx, 2); !ok || time.Since(began) != 2*time.Second {
			t.Errorf("Wait = %v after %v, want true after 2s", ok, time.Since(began))
		}
		if ok := b.Wait(ctx, 3); ok || time.Since(began) != 3*time.Second {
			t.Errorf("Wait = %v after %v, want false after 3s", ok, time.Since(began))
		}
	})
}
