package outbox

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// lastingTime is how long work fails until the log and the metrics show it. It leaves time for an alert within a minute.
const lastingTime = 30 * time.Second

// Failing describes the messages for one method of an actor whose latest attempt has failed. They are tried again.
type Failing struct {
	// Kind, Key and Method name the receiver.
	Kind, Key, Method string
	Count             int
	// Attempts is the highest number of attempts of the handler that have failed. It is 0 for messages that cannot be
	// delivered.
	Attempts int
	// IsStopped is true for processes whose code differs from their log. That is no failure, so Attempts and Since are zero.
	IsStopped bool
	// IsDead is true for the dead letters of an actor that are retried. Only Count is set then.
	IsDead bool
	// AwaitsRoom is true for messages whose receiver has a full queue. That is no failure either.
	AwaitsRoom bool
	Reason     string
	// Since is the time of the first failure. Next is the earliest time of the next attempt, or zero if it is unknown.
	Since, Next time.Time
}

// IsLasting reports whether the work has been failing for so long that operators have to know.
func (f Failing) IsLasting() bool {
	return !f.IsStopped && !f.AwaitsRoom && time.Since(f.Since) >= lastingTime
}

// FailingTask returns the description of one message or timer.
func FailingTask(clock attempt.Clock, m *statev1.Message, t *statev1.RetryState) Failing {
	f := Failing{Kind: m.GetKind(), Key: m.GetKey(), Method: m.GetMethod(), Count: 1, Attempts: int(t.GetAttempts()),
		Reason: t.GetReason(), Since: time.Now().Add(-clock.Since(t.GetFirstNanos()))}
	if t.GetDiffers() {
		f.IsStopped = true
		f.Attempts = 0
		f.Since = time.Time{}
	}
	if next := t.GetRetryNanos(); next != 0 {
		f.Next = time.Unix(0, next)
	}
	return f
}

// Join adds other messages for the same method.
func (f *Failing) Join(other Failing) {
	f.Count += other.Count
	f.Attempts = max(f.Attempts, other.Attempts)
	if other.Since.Before(f.Since) {
		f.Since = other.Since
	}
	if f.Next.IsZero() || other.Next.Before(f.Next) {
		f.Next = other.Next
	}
}

// failingFirst returns the description of the first message in a queue, if its latest attempt has failed. Messages behind
// it wait, and do not count. The caller holds the outbox's lock.
func failingFirst(clock attempt.Clock, q *queue) (f Failing, fails bool) {
	invariant.Held(&q.outbox.mu)

	if q.id.deadLetter != 0 || len(q.waiting) == 0 {
		return f, false
	}
	first := q.waiting[0]
	f = FailingTask(clock, first.message, first.retry)
	if f.Attempts == 0 { // no handler has run, because the message cannot be delivered
		f.Reason = q.reason
		f.Since = q.failedSince
		f.AwaitsRoom = first.isRefusedForRoom
	}
	return f, f.Attempts > 0 || f.Reason != ""
}
