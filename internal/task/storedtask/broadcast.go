package storedtask

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/attempt"
)

// AcceptBroadcast returns the change that stores the message of a broadcast with its receiver. failed is the first run of its handler, or
// nil.
//
// An actor without room lets the broadcast wait while it works its messages off. If they fail, that may take a day, and all other
// receivers would wait, too. So this message is given up at once then.
func (r Rules) AcceptBroadcast(row *statev1.StoredTask, failed *attempt.Failure) (none journal.Change, _ *rpc.Failure) {
	if failed != nil {
		row.Retry = attempt.AddFailure(r.Outbox.Clock, row.GetMessage(), nil, failed)
		if attempt.FateOf(row.GetRetry()) == attempt.GiveUp {
			return r.NewDeadLetter(r.NextNumber(), row), nil
		}
	}
	full := cmp.Or(r.roomInInbox(0), r.RoomFor(proto.Size(row.GetMessage())))
	if full == nil {
		return journal.PutInbox(r.NextNumber(), row), nil
	}
	have := r.Journal.Counts()
	isStuck := failed != nil || have.DeadInInbox > 0 || have.Inbox == 0
	for _, waiting := range r.Journal.Received {
		isStuck = isStuck || journal.HasFailed(waiting.GetRetry())
	}
	if !isStuck {
		return none, rpc.Unavailable("%s", full.Message)
	}
	row.Retry = &statev1.RetryState{Attempts: row.GetRetry().GetAttempts(), FirstNanos: r.Outbox.Clock.Elapsed(),
		Reason: "the message of SendAll is given up, so that its other receivers do not wait: " + full.Message}
	return r.NewDeadLetter(r.NextNumber(), row), nil
}

// endBroadcast adds the end of the broadcast with this number to d, if the actor has one.
func (r Rules) endBroadcast(d *DeadChanges, number uint64) {
	if journal.IsBroadcast(r.Journal.Sending(number).GetMessage()) {
		d.Changes, d.Found = append(d.Changes, journal.RemoveBroadcast(number)), d.Found+1
		d.after = append(d.after, func(err error) { r.Outbox.EndBroadcast(r.Key, number, err == nil) })
	}
}
