package outbox

import (
	"context"
	"log/slog"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// maxRetrying bounds how many dead letters of one actor are sent again at the same time. More of them
// would fill the mailbox of a receiver.
const maxRetrying = 4

// Retry sends a dead letter again, unless it is being sent.
func (o *Outbox) Retry(sender string, sequence uint64, row *statev1.StoredTask) {
	m := row.GetMessage()
	t := row.GetRetry()
	to, _ := o.Shard.Receiver(m)
	id := queueID{sender, to, sequence}

	o.mu.Lock()
	defer o.mu.Unlock()
	if o.queues[id] != nil {
		return
	}
	e := &entry{sequence: sequence, message: m, retry: t, deadLetter: row, repeat: t.GetMaybe(),
		mayHaveRun: o.MayHaveRun(sequence, t.GetRetryNanos())}
	q := &queue{outbox: o, id: id, waiting: []*entry{e}}
	q.failures = 1 // so that it waits behind the queues without failures
	o.queues[id] = q

	if o.retrying == nil {
		o.retrying = make(map[string]int)
	}
	o.retrying[sender]++
	q.schedule(0)
}

// CanRetry reports whether one more dead letter of an actor may be sent again now. If it returns false, the outbox
// stores an update with the actor when the result of an earlier one arrives.
func (o *Outbox) CanRetry(sender string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.retrying[sender] < maxRetrying
}

// finishRetry stores the result of an attempt to send a dead letter again.
func (q *queue) finishRetry(e *entry, failure *attempt.Failure) {
	o := q.outbox
	u := Update{Changes: []journal.Change{journal.RemoveDead(e.sequence)}, DeadLetter: e.sequence}
	var row *statev1.StoredTask // nil if the dead letter is removed
	if failure != nil {
		next, _ := attempt.After(o.Clock, e.deadLetter, failure)
		next.Retry.Maybe = e.repeat
		if answer := o.failStart(e, next.GetRetry(), failure); answer != nil {
			u.Changes = append(u.Changes, answer...)
		} else {
			row = next
			u.Changes[0] = journal.PutDead(e.sequence, row)
			o.logDeadLetter(q.id.sender, row, o.callID(e.sequence), int(row.GetRetry().GetAttempts()))
		}
	}

	u.Stored = q.leaveQuarantine(e, func() {
		q.finishNumber(e.sequence, row)
		if !journal.BlocksSender(row) {
			o.mu.Lock()
			defer o.mu.Unlock()
			o.endLetter(q.id.sender, Reservation{q.id.receiver, e.sequence})
		}
	})
	q.endRetry()
	o.Shard.Store(q.id.sender, u)
}

// endRetry removes the queue of a dead letter after its attempt.
func (q *queue) endRetry() {
	o := q.outbox
	sender := q.id.sender
	o.mu.Lock()
	defer o.mu.Unlock()

	delete(o.queues, q.id)
	o.retrying[sender]--
	if o.retrying[sender] == 0 {
		delete(o.retrying, sender)
	}

	r := Reservation{q.id.receiver, q.id.deadLetter}
	if l := o.findLetter(sender, r); l != nil && l.hasEnded {
		o.endLetter(sender, r)
	}
}

// messageID returns the ID of the message with this number.
func (o *Outbox) messageID(sequence uint64) guarantee.CallID {
	return guarantee.CallID{Session: o.Caller, Sequence: sequence}
}

// callID returns messageID as log lines have it.
func (o *Outbox) callID(sequence uint64) string { return o.messageID(sequence).String() }

// about returns the attributes of log lines about a message with this call ID, followed by others.
func (o *Outbox) about(m *statev1.Message, callID string, others ...any) []any {
	all := []any{"kind", o.ID.Kind, "shard", o.ID.Number, "epoch", o.Epoch, "to", m.GetKind(), "method", m.GetMethod(),
		"call_id", callID}
	if o.LogsKeys {
		all = append(all, "key", m.GetKey())
	}
	if trace := telemetry.TraceID(m.GetHeaders()); trace != "" {
		all = append(all, "trace_id", trace)
	}
	return append(all, others...)
}

// withoutKey returns the call ID of a task that an actor of the shard runs itself, without the actor's key. Keys can be personal data.
func (o *Outbox) withoutKey(m *statev1.Message, callID string) string {
	return strings.TrimPrefix(callID, o.ID.Kind+"/"+m.GetKey()+"/")
}

// LogPausedTimer logs that a periodic timer is paused after its call with this ID.
func (o *Outbox) LogPausedTimer(m *statev1.Message, callID string) {
	o.Logger.Warn(`a periodic timer is paused, because its handler was abandoned: "cajun waiting" shows the timer, and `+
		`"cajun timers resume KIND/KEY NAME" resumes it`, o.about(m, o.withoutKey(m, callID))...)
}

// LogDeadLetter is logDeadLetter for a task that an actor of the shard runs itself.
func (o *Outbox) LogDeadLetter(row *statev1.StoredTask, failures int) {
	o.logDeadLetter(row.GetMessage().GetKey(), row, o.withoutKey(row.GetMessage(), row.GetCallId()), failures)
}

// LogUnsent is logDeadLetter for messages that have become dead letters without an attempt.
func (o *Outbox) LogUnsent(sender string, letters []journal.Outgoing) {
	for _, l := range letters {
		o.logDeadLetter(sender, l.Row, o.callID(l.Sequence), 1)
	}
}

// logDeadLetter logs that the message with this call ID has become a dead letter, has failed again, or is given up. The
// argument failures says how often this has happened to the dead letter, and key names the actor that stores it.
func (o *Outbox) logDeadLetter(key string, row *statev1.StoredTask, callID string, failures int) {
	m := row.GetMessage()
	t := row.GetRetry()
	level := logLevel(failures)
	if failures == 1 {
		o.Metrics.Count(telemetry.DeadLetter)
		if o.DeadLetter != nil {
			o.DeadLetter(key, m, t.GetReason())
		}
	}
	text := "the handler of a message fails again and again; the message is listed as a dead letter and retried"
	if attempt.FateOf(t) == attempt.GiveUp {
		level = slog.LevelError
		text = "a message is given up; it stays a dead letter until it is sent again or discarded"
	}
	o.Logger.Log(context.Background(), level, text, o.about(m, callID, "attempts", t.GetAttempts(), "error",
		t.GetReason())...)
}

// logLevel returns the level for the n-th failure in a row. The levels of the failures 1, 2, 4, 8 and so on are
// warnings, so a long failure produces few of them.
func logLevel(n int) slog.Level {
	if n&(n-1) == 0 {
		return slog.LevelWarn
	}
	return slog.LevelDebug
}

// NewDeadLetter returns the row of a message that leaves its queue.
func NewDeadLetter(clock attempt.Clock, m *statev1.Message, t *statev1.RetryState) *statev1.StoredTask {
	return &statev1.StoredTask{Message: m, Retry: t, Since: clock.Now() / 1e6}
}
