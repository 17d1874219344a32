package actor

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// This file answers requests about the messages, timers, dead letters, processes and queues of an actor.

// changeTasks answers a request about the actor's stored tasks. The actor itself is not needed. The changes and the
// reply are stored together.
func (d *durable) changeTasks(c *call) rpc.Result {
	a := d.activation
	if c.task.Kind == link.TaskReadQueue {
		return d.readQueue(c.task.Name)
	}
	if c.refusal != nil {
		return d.stageTurn(c, rpc.Failed(c.refusal), nil)
	}
	if c.stores != nil {
		return c.storeTransaction()
	}
	kind := c.task.Kind
	isOfOperator := kind.IsAboutDeadLetters() || kind.ChangesTimer() || kind.ChangesProcess() || kind.IsAboutQueue()
	w := &journal.Write{Cause: journal.ByRequest, Author: c, UseReserve: isOfOperator && !kind.ChangesTimer(), Wakes: true}
	if isOfOperator || kind == link.TaskDelete {
		w.Cause = journal.ByOperator
	}
	if c.isDeduplicated || kind != link.TaskCall { // nobody repeats a one-way call at AT_MOST_ONCE
		c.addReply(w, rpc.Result{})
	}
	if c.task.Kind == link.TaskDelete {
		return d.deleteForOperator(c, w)
	}
	var after func(error)
	var fail *rpc.Failure
	switch {
	case kind.IsAboutDeadLetters():
		after, fail = d.changeDead(c, w)
	case kind.IsAboutQueue():
		after, fail = d.changeQueue(c, w)
	case (kind.RunsMethod() || kind == link.TaskAccept) && d.isQueued(c.method):
		fail = d.enqueueRequested(c, w)
	default:
		w.Changes, after, fail = d.requestedChanges(c)
	}
	if fail != nil {
		return rpc.Failed(fail)
	}
	if w.Then(after); isOfOperator && !kind.IsAboutDeadLetters() {
		w.Reply.Payload = foundReply(len(w.Changes) > 0)
	}
	if fail := d.checkSize(w); fail != nil {
		return rpc.Failed(notHandedOver(noRoomBeside(fail), w.Callback()))
	}
	if kind.NamesMethod() && !kind.SetsTimer() && c.method.process != nil {
		defer a.wakeBackground() // the handler only stores the start, so both turns can share a commit
	}
	return d.submitFor(w, storedResult(w.Reply), nil, nil)
}

// hasStoredState reports whether the actor has a state in the store. The state of a new actor in memory does not count.
func (d *durable) hasStoredState() bool { return len(d.latestState()) > 0 }

// foundReply returns the encoded reply to a request that deletes something or sends it again. The field found is true
// if there was anything.
func foundReply(found bool) []byte { return encodeDeadList(&statev1.DeadList{Found: &found}) }

// encodeDeadList encodes a reply without dead letters.
func encodeDeadList(list *statev1.DeadList) []byte {
	reply, err := proto.Marshal(list)
	if err != nil {
		panic(err) // the other fields are numbers
	}
	return reply
}

// requestedChanges returns the changes that a request makes to the actor's stored tasks. The function after is nil, or
// called with the result of the commit.
func (d *durable) requestedChanges(c *call) (changes []journal.Change, after func(error), fail *rpc.Failure) {
	if fail := d.fetchRequested(c.task); fail != nil {
		return nil, nil, fail
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	switch task := c.task; {
	case task.Kind.NamesMethod():
		changes, fail = d.addRequested(c)
	case task.Kind == link.TaskUnschedule:
		changes, fail = d.tasks().Unschedule(nil, task.Name)
	case task.Kind.ChangesTimer():
		changes, fail = d.tasks().ChangeTimer(task, c.idString())
	default:
		return d.tasks().ChangeProcess(task)
	}
	return changes, nil, fail
}

// addRequested returns the change that stores the message or the timer of a request. The caller holds d.participant.
func (d *durable) addRequested(c *call) ([]journal.Change, *rpc.Failure) {
	m, from, fail := c.ownMessage()
	if fail != nil {
		return nil, fail
	}
	if c.task.Kind.SetsTimer() {
		timer.Describe(m, c.task, d.activation.shard.node.Clock.Now())
	}
	change, fail := d.tasks().AddOwn(c.task.Kind, m, from)
	if fail != nil {
		return nil, fail
	}
	return []journal.Change{change}, nil
}

// enqueueRequested adds the message of a call to the queue of its method.
func (d *durable) enqueueRequested(c *call, turn *journal.Write) *rpc.Failure {
	m, from, fail := c.ownMessage()
	if fail != nil {
		return fail
	}
	from.HoldsMany = c.broadcast != nil || c.task.HoldsMany
	return d.withRows(turn, func(t *storedtask.Turn) *rpc.Failure { return d.enqueue(t, c.method, m, from) })
}

// ownMessage returns the call as a message that its actor stores, with its origin.
func (c *call) ownMessage() (*statev1.Message, storedtask.Origin, *rpc.Failure) {
	spec, e, id := c.method.spec, c.Envelope, c.idString()
	from := storedtask.Origin{Sender: c.sender(), CallID: id}
	if c.isOwn {
		from.Sender = c.activation.durable.tasks().OwnSender()
	}
	e.Level = max(spec.Declared(guarantee.Unspecified), guarantee.AtLeastOnce) // the call's own is that of its storing
	m, err := storedtask.NewMessage(rpc.ActorID{Kind: spec.Kind.Name, Key: c.activation.self.key}, spec, c.method.identity(), link.TaskAccept, e, c.req)
	if err != nil {
		return nil, from, rpc.Unreadable(err)
	}
	return m, from, nil
}
