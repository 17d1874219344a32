package storedtask

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// Origin is who adds a message or a timer to its actor: a handler of this actor, or a request.
type Origin struct {
	// Sender and CallID are stored with a message. Without them, the actor is the sender, and the call gets a new ID.
	Sender, CallID string
	// Attempt is the task that the handler runs, if any.
	Attempt Attempt
	// Pending has the changes that the same turn has made before. The journal does not have them yet.
	Pending journal.Pending
	// HoldsMany is true if other work would wait with the message, as link.Task lists it. So max_length does not refuse it.
	HoldsMany bool
}

// OwnSender returns the sender of the messages that the actor has sent to itself.
func (r Rules) OwnSender() string { return r.Outbox.Caller + "/" + r.Key }

// AddOwn returns the change that stores a message for the actor itself, or that sets one of its timers. task
// tells which of these it is.
func (r Rules) AddOwn(task link.TaskKind, m *statev1.Message, from Origin) (none journal.Change, _ *rpc.Failure) {
	if task.SetsTimer() {
		return r.setTimer(m, from)
	}
	number, row, fail := r.newInboxRow(m, from)
	if fail != nil {
		return none, fail
	}
	return journal.PutInbox(number, row), nil
}

// newInboxRow returns the number and the row of a message for the actor itself, if there is room for it.
func (r Rules) newInboxRow(m *statev1.Message, from Origin) (uint64, *statev1.StoredTask, *rpc.Failure) {
	number := r.NextNumber()
	row := &statev1.StoredTask{Message: m, Sender: from.Sender, CallId: from.CallID}
	if from.CallID == "" {
		row.Sender, row.CallId = r.OwnSender(), guarantee.CallID{Session: r.Outbox.Caller, Sequence: number}.String()
	}
	if fail := r.RoomToAccept(row, len(from.Pending)); fail != nil {
		return 0, nil, fail
	}
	return number, row, nil
}
