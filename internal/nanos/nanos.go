// Package nanos computes with times as the engine stores them: nanoseconds since 1970 in an int64. These reach from the year
// 1677 to the year 2262. A result outside of this range becomes its nearest end, because a result that wraps around would turn
// a time in the far future into one in the past.
package nanos

import (
	"math"
	"time"
)

// Never is the last time. No clock reaches it.
const Never = math.MaxInt64

// Add returns the time that is d after at.
func Add(at int64, d time.Duration) int64 {
	switch sum := at + int64(d); {
	case d > 0 && sum < at:
		return Never
	case d < 0 && sum > at:
		return math.MinInt64
	default:
		return sum
	}
}

// Of returns the nanoseconds of t. Unlike those of [time.Time.UnixNano], they are defined for each time.
func Of(t time.Time) int64 {
	return int64(t.Sub(time.Unix(0, 0))) // Sub stops at the ends of the range
}
