package guarantee

import (
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// Defaults of a RetryPolicy.
const (
	DefaultInitialBackoff = 10 * time.Millisecond
	DefaultMaxBackoff     = time.Second
)

// Defaults for retries of a one-way method's handler. They are longer, because no caller waits for the result. The
// generator refuses a max_backoff below the first one. options.proto and docs/options.md name both.
const (
	DefaultOneWayInitialBackoff = 100 * time.Millisecond
	DefaultOneWayMaxBackoff     = 2 * time.Minute
)

// RetryPolicy configures the backoff between the attempts of one call, or between the attempts of a one-way method's
// handler. Zero fields mean the defaults.
type RetryPolicy struct {
	// InitialBackoff is the upper bound of the delay before the first retry.
	InitialBackoff time.Duration
	// MaxBackoff is the upper bound of the delay before any retry.
	MaxBackoff time.Duration
	// MaxAttempts limits the number of attempts. With 0, only the deadline ends the retries.
	MaxAttempts int
}

// Pause returns the delay after attempt n (from 1) has failed. random is a random number from [0, 1). The delay has "full jitter": it is
// uniform between zero and the exponential backoff, which spreads callers that failed together (Brooker, "Exponential Backoff and Jitter",
// AWS, 2015).
func (p RetryPolicy) Pause(n int, random float64) time.Duration {
	backoff := sleep.Backoff{First: p.InitialBackoff, Longest: p.MaxBackoff, Jitter: sleep.BelowStep}
	if backoff.First <= 0 {
		backoff.First = DefaultInitialBackoff
	}
	if backoff.Longest <= 0 {
		backoff.Longest = DefaultMaxBackoff
	}
	return backoff.PauseAt(n, random)
}

// Allows reports whether the policy permits attempt n (from 1).
func (p RetryPolicy) Allows(n int) bool {
	return p.MaxAttempts <= 0 || n <= p.MaxAttempts
}
