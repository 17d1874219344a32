package storedtask

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// Origin is who adds a message or a timer to its actor: a handler of this actor, or a request.
type Origin struct {
	// Sender and CallID are stored with a message. Without them, the actor is the sender, and the call gets a new ID.
	Sender, CallID string
	// Attempt is the task that the handler runs, if any.
	Attempt Attempt
	// Pending is the number of changes that the same turn has made before. The journal does not count them yet.
	Pending int
	// HoldsMany is true if other work would wait with the message, as link.Task lists it. So max_length does not refuse it.
	HoldsMany bool
}

// OwnSender returns the sender of the messages that the actor has sent to itself.
func (r Rules) OwnSender() string { return r.Outbox.Caller + "/" + r.Key }

// AddOwn returns the change that stores a message for the actor itself, or that sets one of its timers. task
// tells which of these it is.
func (r Rules) AddOwn(task link.TaskKind, m *statev1.Message, from Origin) (none journal.Change, _ *rpc.Failure) {
	if fail := r.RoomFor(proto.Size(m)); fail != nil {
		return none, fail
	}
	if task.SetsTimer() {
		return r.setTimer(m, from)
	}
	if fail := r.RoomInInbox(from.Pending); fail != nil {
		return none, fail
	}
	number := r.NextNumber()
	row := &statev1.StoredTask{Message: m, Sender: from.Sender, CallId: from.CallID}
	if from.CallID == "" {
		row.Sender, row.CallId = r.OwnSender(), guarantee.CallID{Session: r.Outbox.Caller, Sequence: number}.String()
	}
	return journal.PutInbox(number, row), nil
}

// setTimer is AddOwn for a message that sets a timer. A timer that replaces another one needs no room.
func (r Rules) setTimer(m *statev1.Message, from Origin) (none journal.Change, _ *rpc.Failure) {
	name := m.GetTimer()
	old := r.Journal.TimerNamed(name)
	if old == nil {
		if fail := r.roomForTimer(from.Pending); fail != nil {
			return none, fail
		}
	} else if current := from.Attempt; current.Timer == name && current.Due == old.GetDueNanos() {
		old = timer.After(old, current.Next, r.NextNumber()) // the turn is the call of this timer
	}
	if name := old.GetMessage().GetMethod(); r.IsSameMethod(name, m.GetMethod()) {
		m.Method = name // so that it counts as the same call
	}
	row, err := timer.New(m, old, r.now(), r.NextNumber())
	if err != nil {
		return none, r.UnreadableTimer(name, err)
	}
	return journal.PutTimer(name, row), nil
}
