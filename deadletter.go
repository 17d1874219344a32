package cajun

import "time"

// RetryPeriod is how long a stored one-way call, or a call of a timer, is retried while its
// handler fails. The option max_attempts of the method replaces the period by a number of attempts.
const RetryPeriod = 24 * time.Hour

// DeadLetter is a stored one-way call, or a call of a timer, whose handler has failed several
// times. The calls behind it go on. The node retries it for [RetryPeriod], and removes it when
// its handler succeeds. After that it is kept until [Node.Resend] or [Node.Discard].
// An actor can keep any number of those, because they are not loaded with it.
type DeadLetter struct {
	// Kind and Key name the actor that keeps the dead letter. That is the sender, or the receiver of
	// a call from outside of handlers and of a timer.
	Kind, Key string
	// ID is the number of the dead letter. It is unique for its actor.
	ID uint64
	// ToKind and ToKey name the called actor. Request is the encoded request.
	ToKind, ToKey, Method string
	Request               []byte
	// Reason is the last error, and Attempts the number of attempts.
	Reason   string
	Attempts int
	// MaybeExecuted is true if an attempt may have had its effect. Resend is safe even so, because
	// the receiver deduplicates the call.
	MaybeExecuted bool
	// Since is when the call became a dead letter.
	Since time.Time
	// NextAttempt is when the call is retried. It is zero after the last retry.
	NextAttempt time.Time
}
