package actor

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// This file answers requests about the messages, timers, dead letters and processes of an actor.

// changeTasks answers a request about the actor's stored tasks. The actor itself is not needed. The changes and the
// reply are stored together.
func (d *durable) changeTasks(c *call) rpc.Result {
	a := d.activation
	if c.task.Kind == link.TaskListDead {
		return d.listDead()
	}
	if c.stores != nil {
		return c.storeTransaction()
	}
	turn := journal.Delta{State: d.latestState(), UseReserve: c.task.Kind.IsAboutDeadLetters() || c.task.Kind.ChangesProcess()}
	c.addReply(&turn, rpc.Result{})
	if c.task.Kind == link.TaskDelete {
		return d.deleteFor(c, turn)
	}
	var after func(error)
	var fail *rpc.Failure
	if c.task.Kind.IsAboutDeadLetters() {
		after, fail = d.changeDead(c, &turn)
	} else {
		turn.Changes, after, fail = d.requestedChanges(c)
	}
	if fail != nil {
		return rpc.Failed(fail)
	}
	if c.task.Kind.ChangesTimer() || c.task.Kind.ChangesProcess() {
		turn.Reply.Payload = foundReply(len(turn.Changes) > 0)
	}
	if len(turn.Changes) > 0 && (c.task.Kind.IsAboutDeadLetters() || c.task.Kind.ChangesTimer() || c.task.Kind.ChangesProcess()) {
		fail = d.recordRequest(&turn, c)
	}
	if fail = cmp.Or(fail, d.checkSize(turn)); fail != nil {
		if after != nil {
			after(storedtask.ErrNotHandedOver)
		}
		return rpc.Failed(noRoomBeside(fail))
	}
	if c.task.Kind == link.TaskAccept && c.method.process != nil {
		defer a.wakeBackground() // the handler only stores the start, so both turns can share a commit
	}
	return d.stageResult(turn, storedResult(turn.Reply), func(err error) {
		if after != nil {
			after(err)
		}
		a.whenStored(a.wakeBackground)(err)
	}, nil, nil)
}

// deleteFor deletes the actor for an operator. The turn contains the reply.
func (d *durable) deleteFor(c *call, turn journal.Delta) rpc.Result {
	e := &effects{deletion: deletion{wanted: true}}
	d.clearActor(&turn, &e.deletion)
	turn.Reply.Payload = foundReply(d.hasStoredState() || turn.Clear || turn.Rows != nil || d.keepsValues())
	fail := d.recordDeletion(&turn, c.entryBy(requestName(c.task)))
	if fail = cmp.Or(fail, d.checkSize(turn)); fail != nil {
		return rpc.Failed(fail)
	}
	r := d.stageResult(turn, storedResult(turn.Reply), d.afterChanges(c, e), nil, nil)
	if r.Fail == nil {
		d.activation.undoReadsForHook()
		d.base = nil
		d.activation.retire()
	}
	return r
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
	d.participant.Lock()
	defer d.participant.Unlock()
	switch task := c.task; {
	case task.Kind.NamesMethod():
		changes, fail = d.addRequested(c)
	case task.Kind == link.TaskUnschedule:
		if d.journal.TimerNamed(task.Name) != nil {
			changes = []journal.Change{journal.RemoveTimer(task.Name)}
		}
	case task.Kind.ChangesTimer():
		changes, fail = d.tasks().ChangeTimer(task, c.idString())
	default:
		return d.tasks().ChangeProcess(task)
	}
	return changes, nil, fail
}

// addRequested returns the change that stores the message or the timer of a request. The caller holds d.participant.
func (d *durable) addRequested(c *call) ([]journal.Change, *rpc.Failure) {
	a, spec, e := d.activation, c.method.spec, c.Envelope
	e.Level = max(spec.Declared(guarantee.Unspecified), guarantee.AtLeastOnce) // the call's own is that of its storing
	m, err := storedtask.NewMessage(rpc.ActorID{Kind: spec.Kind.Name, Key: a.self.key}, spec, link.TaskAccept, e, c.req)
	if err != nil {
		return nil, rpc.Unreadable(err)
	}
	if c.task.Kind != link.TaskAccept {
		timer.Describe(m, c.task, a.shard.node.Clock.Now())
	}
	id := c.idString()
	change, fail := d.tasks().AddOwn(c.task.Kind, m, storedtask.Origin{Sender: cmp.Or(c.CallID.Session, id), CallID: id})
	if fail != nil {
		return nil, fail
	}
	return []journal.Change{change}, nil
}
