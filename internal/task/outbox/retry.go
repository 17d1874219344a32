package outbox

import (
	"cmp"
	"math/rand/v2"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// This file plans the retries of stored messages whose handlers fail. The receiving side uses the same rules
// for messages that an actor has accepted, and for timers.

// RetryPeriod is how long a stored message is retried while its handler fails. A limit of attempts in the
// message's retry policy replaces the period.
const RetryPeriod = 24 * time.Hour

const (
	// maxQueuedRuns and maxQueuedTime bound how long a failing message blocks the messages behind it. The message
	// leaves its queue after maxQueuedRuns runs, or if its next run would begin later than maxQueuedTime after
	// the first run. Time in which the receiver could not handle messages does not count.
	maxQueuedRuns = 10
	maxQueuedTime = time.Minute
	// maxReason bounds the stored text of a failure, in bytes.
	maxReason = 1 << 10
)

// Clock is the time on which all nodes of the cluster agree.
type Clock interface {
	// Now returns the present time in Unix nanoseconds. Until returns the duration from now until such a time.
	Now() int64
	Until(at int64) time.Duration
	// Elapsed returns the nanoseconds since a fixed point. Since returns how much time has certainly passed since
	// Elapsed returned a value.
	Elapsed() int64
	Since(elapsed int64) time.Duration
}

// FailedAttempt describes a failed attempt to deliver or to handle a message.
type FailedAttempt struct {
	Reason  string
	Outcome guarantee.Outcome
	// Timeout is the longest time that the handler can have run. It is 0 if the failure does not depend on the
	// message, for example because the receiver cannot be reached. Such a failure is no failed run of the handler.
	Timeout time.Duration
	// Crashed is true if the node has crashed during the run. See Crash.
	Crashed bool
	// Unmarked is true if no attempt was made, because of Delivery.NeedsMark.
	Unmarked bool
	// AtFront is true if the message has got to the front of another node's Line. The next attempt needs its whole time.
	AtFront bool
	// Pause is the pause before the next attempt that the handler has named, or 0. PausesQueue extends it to the whole queue.
	Pause       time.Duration
	PausesQueue bool
	// Waits is true if the message has not failed, but has to wait: its queue is full, or pauses as a whole. It is tried again after Pause.
	Waits bool
	// IsFinal gives the message up.
	IsFinal bool
	// The following fields are only for the elements of queues. Blocks is true for strict order, which has no RetryPeriod. Resumed is
	// the time of Clock.Elapsed before which that period does not begin.
	Blocks  bool
	Resumed int64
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
func AddFailure(clock Clock, m *statev1.Message, t *statev1.RetryState, f *FailedAttempt) *statev1.RetryState {
	if f.Waits {
		next := Unmarked(t)
		next.Reason, next.RetryNanos, next.Blocks = shortened(f.Reason), clock.Now()+int64(f.Pause), f.Blocks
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
		Attempts: t.GetAttempts(), Reason: shortened(f.Reason), Maybe: t.GetMaybe() || f.Outcome == guarantee.MaybeExecuted,
		FirstNanos: cmp.Or(t.GetFirstNanos(), clock.Elapsed()), HeldNanos: t.GetHeldNanos(),
		Crashes: t.GetCrashes(), Outlasted: t.GetOutlasted(), Blocks: f.Blocks,
	}
	if f.Crashed {
		next.Crashes++
	}
	if f.Timeout > 0 {
		next.Attempts++
	}
	if due := t.GetRetryNanos(); due != 0 {
		next.HeldNanos += int64(min(max(0, -clock.Until(due)), f.Timeout))
	}
	policy, left := RetryPolicy(m), RetryPeriod-clock.Since(max(next.GetFirstNanos(), f.Resumed))
	hasPeriod := policy.MaxAttempts == 0 && !f.Blocks
	isOver := f.IsFinal || policy.MaxAttempts > 0 && !policy.Allows(int(next.GetAttempts())+1) || hasPeriod && left <= 0
	if f.Crashed {
		isOver = isOver && next.GetCrashes() >= MinCrashes || next.GetCrashes() >= MaxCrashes
	}
	if isOver {
		return next
	}
	pause := policy.Pause(int(max(next.GetAttempts(), 1)), rand.Float64())
	if hasPeriod && left > 0 {
		pause = min(pause, left) // the last run is at the end of the period
	}
	pause = cmp.Or(f.Pause, pause)
	next.RetryNanos = clock.Now() + int64(pause)
	next.HeldNanos += int64(pause)
	return next
}

func shortened(reason string) string {
	if reason = strings.ToValidUTF8(reason, "\uFFFD"); len(reason) <= maxReason {
		return reason
	}
	return strings.ToValidUTF8(reason[:maxReason], "") + "…"
}

// IsGivenUp reports whether a message is not retried any more.
func IsGivenUp(t *statev1.RetryState) bool { return t.GetRetryNanos() == 0 }

// LeavesQueue reports whether a failing message stops blocking the messages behind it.
func LeavesQueue(t *statev1.RetryState) bool {
	return !t.GetBlocks() && (t.GetAttempts() >= maxQueuedRuns || time.Duration(t.GetHeldNanos()) > maxQueuedTime)
}

// NewDeadLetter returns the row of a message that leaves its queue.
func NewDeadLetter(clock Clock, m *statev1.Message, t *statev1.RetryState) *statev1.StoredTask {
	return &statev1.StoredTask{Message: m, Retry: t, Since: clock.Now() / 1e6}
}

// AddTaskFailure returns the row of a stored task after one more failure.
func AddTaskFailure(clock Clock, row *statev1.StoredTask, f *FailedAttempt) *statev1.StoredTask {
	next := proto.CloneOf(row)
	next.Retry = AddFailure(clock, row.GetMessage(), row.GetRetry(), f)
	return next
}
