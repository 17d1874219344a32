package journal

import (
	"encoding/binary"
	"encoding/hex"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// This file tells which of the accepted messages of an actor is next.

// Accepted returns the next message to handle. This is the first message whose next attempt is due and which has no
// earlier message or retried dead letter of its sender before it. If there is none, wait is the time of the next attempt in Unix
// nanoseconds, or 0 for never.
func (it *items) Accepted(now int64) (sequence uint64, row *statev1.StoredTask, wait int64) {
	for sequence, row := range it.FirstOfLines {
		retry := row.GetRetry().GetRetryNanos()
		if retry <= now {
			return sequence, row, 0
		}
		if wait == 0 || retry < wait {
			wait = retry
		}
	}
	return 0, nil, wait
}

// Unhandled returns the first accepted message that was never tried and is not blocked, or 0 if there is none. A failed
// message blocks later messages from the same sender. An unfinished turn comes before all messages.
func (it *items) Unhandled() uint64 {
	if it.unfinished != nil {
		return UnfinishedTask
	}
	return it.firstUnhandled(func(string) bool { return true })
}

// UnhandledOf is Unhandled for the messages of one caller.
func (it *items) UnhandledOf(caller string) uint64 {
	return it.firstUnhandled(func(sender string) bool { return IsSentBy(sender, caller) })
}

// BroadcastSender returns the sender of an accepted broadcast. hash stands for the key of that actor.
func BroadcastSender(caller string, hash []byte) string {
	return caller + "/" + hex.EncodeToString(hash)
}

// MessageSender returns the sender of the accepted messages of an actor. caller is its shard, and number its link.Task.Sender.
func MessageSender(caller string, number uint64) string {
	return BroadcastSender(caller, binary.BigEndian.AppendUint64(nil, number))
}

// IsSentBy reports whether the sender of an accepted message is this caller. A shard stands for all its actors, also in broadcasts.
func IsSentBy(sender, caller string) bool {
	if !guarantee.IsShardCaller(caller) {
		return sender == caller && caller != ""
	}
	rest, ok := strings.CutPrefix(sender, strings.TrimSuffix(caller, broadcastSuffix))
	return ok && (rest == "" || rest[0] == '/' || strings.HasPrefix(rest, broadcastSuffix))
}

func (it *items) firstUnhandled(counts func(sender string) bool) uint64 {
	for sequence, row := range it.FirstOfLines {
		if counts(row.GetSender()) && !HasFailed(row.GetRetry()) {
			return sequence
		}
	}
	return 0
}

// HasFailed reports whether calls have stopped waiting for a message with this record. The first crash that counts as an attempt
// does not have this effect, because two ordinary crashes must not change the order.
func HasFailed(t *statev1.RetryState) bool {
	return t.GetAttempts() > 1 || (t.GetAttempts() == 1 && t.GetCrashes() != 2)
}

// InboxRow returns the accepted message with this sequence, or nil.
func (it *items) InboxRow(sequence uint64) *statev1.StoredTask { return it.inbox[sequence] }
