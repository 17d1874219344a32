// Package attempt has the rules for stored work that fails: messages at their sender or receiver, timers, elements of queues and
// processes. It keeps no work. Rows go in, and a decision comes out.
//
//   - Takeover.Before decides what happens before an attempt, because the work may be a poison message (crash.go, quarantine.go).
//   - After decides what follows a failed one (retry.go).
package attempt

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file plans what follows a failed attempt.

// RetryPeriod is how long a stored message is retried while its handler fails. A limit of attempts in the
// message's retry policy replaces the period.
const RetryPeriod = 24 * time.Hour

const (
	// A failing message becomes a dead letter after maxQueuedAttempts attempts, or if its next attempt would begin later than
	// maxQueuedTime after the first one. Time in which the receiver could not handle messages does not count.
	maxQueuedAttempts = 10
	maxQueuedTime     = time.Minute
	// maxAbandoned is the number of abandoned attempts after which work is given up, whatever its retry policy says. Each of them
	// blocks its actor for minutes, and leaves a goroutine behind.
	maxAbandoned = 3
	// MaxReason bounds the stored text of a failure, in bytes.
	MaxReason = 1 << 10
)

// Clock is the time on which all nodes of the cluster agree.
type Clock interface {
	// Now returns the present time in Unix nanoseconds. Until returns the duration from now until such a time.
	Now() int64
	Until(at int64) time.Duration
	// Latest returns a time that no node has passed. A wait that begins with it is not too short, whichever node ends it.
	Latest() int64
	// Elapsed returns the nanoseconds since a fixed point. Since returns how much time has certainly passed since
	// Elapsed returned a value.
	Elapsed() int64
	Since(elapsed int64) time.Duration
}

// Failure describes a failed attempt to deliver or to handle a message.
type Failure struct {
	Reason  string
	Outcome guarantee.Outcome
	// Cause is the failure of the call, or nil.
	Cause *rpc.Failure
	// Timeout is the longest time that the handler can have run. It is 0 if the failure does not depend on the
	// message, for example because the receiver cannot be reached. Such a failure is no failed attempt of the handler.
	Timeout time.Duration
	// Crashed is true if the node has crashed during the attempt. See Crash.
	Crashed bool
	// Abandoned is true if code of the attempt has not returned after its deadline. That can also be the constructor or OnActivate.
	Abandoned bool
	// Unmarked is true if no attempt was made, because of Delivery.NeedsMark.
	Unmarked bool
	// AtFront is true if the message has got to the front of another node's Quarantine. The next attempt needs its whole time.
	AtFront bool
	// Pause is the pause before the next attempt that the handler has named, or 0. PausesQueue extends it to the whole queue.
	Pause       time.Duration
	PausesQueue bool
	// Waits is true if the message has not failed, but has to wait: its queue or a memory is full, or the queue pauses. It is tried again after Pause.
	Waits bool
	// IsFinal gives the message up.
	IsFinal bool
	// The following fields are only for the elements of queues. Blocks is true for strict order, which has no RetryPeriod. Resumed is
	// the time of Clock.Elapsed before which that period does not begin.
	Blocks  bool
	Resumed int64
}

// EndsAbandoned reports whether the failure gives work up because its code hangs. t is the record with this failure.
func (f *Failure) EndsAbandoned(t *statev1.RetryState) bool {
	return f.Abandoned && (f.IsFinal || t.GetAbandoned() >= maxAbandoned)
}

// WaitForMemory keeps an attempt from counting whose code has called an actor that got no room in memory.
func (f *Failure) WaitForMemory() {
	f.Waits = true
	f.Pause = cmp.Or(f.Pause, 5*time.Second)
}

// RetryPolicy returns the retry policy that is stored with a message.
func RetryPolicy(m *statev1.Message) guarantee.RetryPolicy {
	return guarantee.RetryPolicy{
		MaxAttempts:    int(m.GetMaxAttempts()),
		InitialBackoff: cmp.Or(time.Duration(m.GetInitialBackoffNanos()), guarantee.DefaultOneWayInitialBackoff),
		MaxBackoff:     cmp.Or(time.Duration(m.GetMaxBackoffNanos()), guarantee.DefaultOneWayMaxBackoff),
	}
}

// SetRetryPolicy stores the retry policy of a one-way method with a message.
func SetRetryPolicy(m *statev1.Message, p guarantee.RetryPolicy) {
	m.MaxAttempts = uint32(p.MaxAttempts)
	m.InitialBackoffNanos, m.MaxBackoffNanos = int64(p.InitialBackoff), int64(p.MaxBackoff)
}

// AddFailure returns the record t of a message's failed attempts with one more failure. It plans the next attempt,
// or gives the message up.
func AddFailure(clock Clock, m *statev1.Message, t *statev1.RetryState, f *Failure) *statev1.RetryState {
	if f.Waits {
		next := Unmarked(t)
		next.Reason, next.RetryNanos, next.Blocks = Shortened(f.Reason), clock.Now()+int64(f.Pause), f.Blocks
		if next.GetFirstNanos() != 0 {
			next.FirstNanos += int64(f.Pause) // the wait is no part of the RetryPeriod
		}
		return next
	}
	if f.Crashed && t.GetCrashes() == 0 { // the first crash only makes a suspect
		next := Unmarked(t)
		next.Crashes, next.Maybe, next.RetryNanos = 1, true, clock.Now()
		return next
	}
	next := &statev1.RetryState{
		Attempts: t.GetAttempts(), Reason: Shortened(f.Reason), Maybe: t.GetMaybe() || f.Outcome == guarantee.MaybeExecuted,
		FirstNanos: cmp.Or(t.GetFirstNanos(), clock.Elapsed()), HeldNanos: t.GetHeldNanos(),
		Crashes: t.GetCrashes(), Outlasted: t.GetOutlasted(), Abandoned: t.GetAbandoned(), Blocks: f.Blocks,
	}
	if f.Crashed {
		next.Crashes++
	}
	if f.Abandoned {
		next.Abandoned++
	}
	if f.Timeout > 0 {
		next.Attempts++
	}
	if due := t.GetRetryNanos(); due != 0 {
		next.HeldNanos += int64(min(max(0, -clock.Until(due)), f.Timeout))
	}
	policy := RetryPolicy(m)
	left := RetryPeriod - clock.Since(max(next.GetFirstNanos(), f.Resumed))
	hasPeriod := policy.MaxAttempts == 0 && !f.Blocks
	isOver := f.IsFinal || (policy.MaxAttempts > 0 && !policy.Allows(int(next.GetAttempts())+1)) || (hasPeriod && left <= 0)
	if f.Crashed {
		isOver = (isOver && next.GetCrashes() >= MinCrashes) || next.GetCrashes() >= MaxCrashes
	}
	if f.EndsAbandoned(next) && !f.IsFinal {
		isOver = true
		next.Reason = Shortened(fmt.Sprintf("given up after %d abandoned attempts: %s", next.GetAbandoned(), f.Reason))
	}
	if isOver {
		return next
	}
	pause := policy.Pause(int(max(next.GetAttempts(), 1)), rand.Float64())
	if hasPeriod && left > 0 {
		pause = min(pause, left) // the last attempt is at the end of the period
	}
	pause = cmp.Or(f.Pause, pause)
	next.RetryNanos = clock.Latest() + int64(pause)
	next.HeldNanos += int64(pause)
	return next
}

// Shortened returns a reason as it is stored.
func Shortened(reason string) string {
	reason = strings.ToValidUTF8(reason, "\uFFFD")
	if len(reason) <= MaxReason {
		return reason
	}
	return strings.ToValidUTF8(reason[:MaxReason], "") + "…"
}

// Fate is what becomes of work after a failed attempt.
type Fate uint8

const (
	// Retry means that it runs again from its place.
	Retry Fate = iota
	// RetryAsLetter means that it runs again as a dead letter, which operators can see and end. journal.BlocksSender tells what waits
	// for that.
	RetryAsLetter
	// GiveUp means that it is a dead letter which does not run again.
	GiveUp
)

// FateOf returns the fate of work with this record of failed attempts.
func FateOf(t *statev1.RetryState) Fate {
	switch {
	case t.GetRetryNanos() == 0:
		return GiveUp
	case !t.GetBlocks() && (t.GetAttempts() >= maxQueuedAttempts || time.Duration(t.GetHeldNanos()) > maxQueuedTime):
		return RetryAsLetter
	}
	return Retry
}

// After returns a copy of the row of a stored task with one more failure, and its fate.
func After(clock Clock, row *statev1.StoredTask, f *Failure) (*statev1.StoredTask, Fate) {
	next := WithRetry(row, AddFailure(clock, row.GetMessage(), row.GetRetry(), f))
	return next, FateOf(next.GetRetry())
}

// FailureOf returns the part of a call's failure that is stored with its message. timeout is Failure.Timeout.
func FailureOf(f *rpc.Failure, timeout time.Duration) *Failure {
	failed := &Failure{Reason: f.Message, Outcome: f.Outcome, Cause: f, Timeout: timeout, Waits: f.IsQueueFull(),
		Abandoned: f.HasHung(), IsFinal: f.EndsRetries()}
	failed.Pause, failed.PausesQueue = f.NamedPause()
	return failed
}
