package nanos

import (
	"math"
	"testing"
	"time"
)

func TestAddStopsAtTheEnds(t *testing.T) {
	for _, c := range []struct{ at, d, want int64 }{
		{5, 2, 7}, {5, -7, -2}, {5, 0, 5}, {1, math.MaxInt64, Never}, {Never, 1, Never}, {Never, math.MaxInt64, Never},
		{-1, math.MaxInt64, Never - 1}, {-1, math.MinInt64, math.MinInt64}, {1, math.MinInt64, math.MinInt64 + 1},
	} {
		if got := Add(c.at, time.Duration(c.d)); got != c.want {
			t.Errorf("Add(%d, %d) = %d, want %d", c.at, c.d, got, c.want)
		}
	}
}

func TestOfStopsAtTheEnds(t *testing.T) {
	now := time.Now()
	for at, want := range map[time.Time]int64{
		now: now.UnixNano(), time.Unix(-1, 5): -999_999_995, {}: math.MinInt64, time.Unix(0, Never-1): Never - 1,
		time.Unix(0, Never).Add(1): Never, time.Date(9999, 12, 31, 0, 0, 0, 0, time.UTC): Never, time.Unix(1<<62, 0): Never,
	} {
		if got := Of(at); got != want {
			t.Errorf("Of(%v) = %d, want %d", at, got, want)
		}
	}
}
