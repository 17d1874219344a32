// Package mono has the times of the monotonic clock as integers, for the path of a call. Such a time has a third of the size of a
// time.Time, a reading costs half as much, and arithmetic nearly nothing.
//
// The monotonic clock stands still while the machine sleeps, so a lease needs time.Now.
package mono

import (
	"math"
	"time"
)

// Time is a moment in this process. 0 means none, and all others are positive.
type Time int64

// origin is the moment atOrigin. The range reaches 146 years to both sides, so it includes the fake time of testing/synctest.
var origin = time.Now()

const atOrigin Time = 1 << 62

// Now returns the present time.
func Now() Time { return atOrigin + Time(time.Since(origin)) }

// OfReading converts a result of time.Now.
func OfReading(now time.Time) Time { return atOrigin + Time(now.Sub(origin)) }

// Of converts any time, also the zero time. One beyond the range becomes its first or last moment.
func Of(t time.Time) Time {
	if t.IsZero() {
		return 0
	}

	hasMonotonicReading := t != t.Round(0)
	if hasMonotonicReading {
		return atOrigin.Add(t.Sub(origin))
	}
	now := time.Now() // the wall clock may have been set since origin
	return OfReading(now).Add(t.Sub(now))
}

// Std undoes Of. It reads the clock, so that the result follows a wall clock that has been set.
func (t Time) Std() time.Time {
	if t == 0 {
		return time.Time{}
	}
	now := time.Now()
	return now.Add(t.Sub(OfReading(now)))
}

// Add returns t+d, or the first or last moment of the range.
func (t Time) Add(d time.Duration) Time {
	sum := t + Time(d)
	if d > 0 && sum < t {
		return math.MaxInt64
	}
	return max(sum, 1)
}

// Sub returns t-u.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t - u) }

// Before reports whether t is earlier than u.
func (t Time) Before(u Time) bool { return t < u }

// After reports whether t is later than u.
func (t Time) After(u Time) bool { return t > u }

// IsZero reports whether t is no moment.
func (t Time) IsZero() bool { return t == 0 }

// Since returns the time that has passed since t.
func Since(t Time) time.Duration { return Now().Sub(t) }

// Until returns the time that is left until t.
func Until(t Time) time.Duration { return t.Sub(Now()) }
