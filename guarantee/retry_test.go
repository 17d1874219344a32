package guarantee

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

// releasedPause is RetryPolicy.Pause of v0.3.0.
func releasedPause(p RetryPolicy, n int, random float64) time.Duration {
	backoff := p.InitialBackoff
	limit := p.MaxBackoff
	if backoff <= 0 {
		backoff = DefaultInitialBackoff
	}
	if limit <= 0 {
		limit = DefaultMaxBackoff
	}
	for i := 1; i < n && backoff < limit; i++ {
		backoff += min(backoff, limit-backoff) // doubles it without an overflow
	}
	backoff = min(backoff, limit)
	if pause := random * float64(backoff); pause < float64(backoff) { // the largest durations are rounded up
		return time.Duration(pause)
	}
	return backoff
}

func TestPauseGivesTheReleasedResults(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 0))
	duration := func() time.Duration { // of any magnitude, and often next to a power of two
		edges := []int64{math.MinInt64, -1, 0, math.MaxInt64, 1<<rnd.IntN(63) + rnd.Int64N(3) - 1, rnd.Int64() >> rnd.IntN(63)}
		return time.Duration(edges[min(rnd.IntN(16), 4+rnd.IntN(2))])
	}
	for range 20_000 {
		p := RetryPolicy{InitialBackoff: duration(), MaxBackoff: duration()}
		for _, n := range []int{math.MinInt, 0, 1, rnd.IntN(70), math.MaxInt} {
			for _, random := range []float64{-0.5, 0, rnd.Float64(), math.Nextafter(1, 0), 1, 2, math.NaN()} {
				if got, want := p.Pause(n, random), releasedPause(p, n, random); got != want {
					t.Fatalf("%+v.Pause(%d, %v) = %d, want %d", p, n, random, got, want)
				}
			}
		}
	}
}
