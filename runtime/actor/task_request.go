package actor

import (
	"cmp"
	"fmt"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/feature/queue"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// This file answers the calls that run no handler: they store a message or a timer, or are requests of operators.

// answerRequest answers such a call. The actor needs no instance for it. The changes and the reply are stored together.
func (d *durable) answerRequest(c *call) rpc.Result {
	a := d.activation
	kind := c.task.Kind
	request := a.shard.kind.requests[kind]
	if a.shard.kind.namesTimer(kind) {
		if err := d.readTimer(c.task.Name); err != nil {
			return rpc.Failed(unreadTimer(err))
		}
	}

	switch {
	case request.Read != nil:
		d.participant.Lock()
		defer d.participant.Unlock()
		reply, fail := request.Read((*locked)(d), c.asRequest())
		if kind == link.TaskReadProcess && fail == nil {
			c.awaitChange(reply.(*statev1.DeadList).GetProcess())
		}
		return rpc.Result{Message: reply, Fail: fail}
	case c.refusal != nil:
		return d.submitTurn(c, rpc.Failed(c.refusal), nil)
	case c.stores != nil:
		return c.storeTransaction()
	}

	w := &journal.Write{Cause: journal.ByRequest, Author: c, Wakes: true}
	if c.isDeduplicated || kind != link.TaskCall { // nobody repeats a one-way call at AT_MOST_ONCE
		c.addReply(w, rpc.Result{})
	}

	var fail *rpc.Failure
	switch {
	case kind == link.TaskDelete:
		return d.deleteForOperator(c, w)
	case kind == link.TaskImport:
		return d.answerImport(c, w)
	case request.Change != nil:
		*w, fail = d.changeForOperator(c, request, *w)
	case kind == link.TaskUnschedule:
		d.participant.Lock()
		w.Changes, fail = d.tasks().Unschedule(nil, c.task.Name)
		d.participant.Unlock()
	default:
		fail = d.accept(c, w)
	}
	if fail != nil {
		return rpc.Failed(fail)
	}

	if fail := d.checkSize(w); fail != nil {
		return rpc.Failed(notStaged(noRoomBeside(fail), w.Callback()))
	}
	if kind.NamesMethod() && !kind.SetsTimer() && c.method.process != nil {
		defer a.wakeBackground() // the handler only stores the start, so both turns can share a commit
	}
	return d.submitFor(w, storedResult(w.Reply), nil, nil)
}

// changeForOperator fills the write of a request that a feature answers. It takes a copy, so that other requests allocate no write.
func (d *durable) changeForOperator(c *call, request feature.Request, w journal.Write) (journal.Write, *rpc.Failure) {
	w.Cause = journal.ByOperator
	d.participant.Lock()
	defer d.participant.Unlock()
	if d.queueing != nil { // new queues wait for all writes anyway
		d.queueing.NoteRequest()
	}
	fail := request.Change((*locked)(d), c.asRequest(), &w)
	if w.Reply.Payload == nil {
		w.Reply.Payload = foundReply(len(w.Changes) > 0)
	}
	return w, fail
}

// asRequest describes the call for a feature.
func (c *call) asRequest() feature.Call {
	return feature.Call{Task: c.task, ID: c.idString(), Payload: c.asPayload()}
}

// asPayload returns what a request of the engine encloses.
func (c *call) asPayload() []byte {
	m, _ := c.req.(*statev1.Message)
	return m.GetPayload()
}

// namesTimer reports whether the Name of a task is that of a timer.
func (k *Hosted) namesTimer(task link.TaskKind) bool {
	return task.SetsTimer() || task == link.TaskUnschedule || k.requests[task].IsOfTimer
}

// foundReply returns the encoded reply to a request that deletes or changes something. found is true if there was anything.
func foundReply(found bool) []byte { return storedtask.Reply(&statev1.DeadList{Found: &found}) }

// accept makes a write store the message or the timer of a call.
func (d *durable) accept(c *call, w *journal.Write) *rpc.Failure {
	if fail := c.checkKeyIsFree(d); fail != nil {
		return fail
	}

	m, from, fail := c.ownMessage()
	if fail == nil {
		fail = d.roomToAccept(c, m)
	}
	if fail == nil {
		fail = d.acceptLarge(c, m, from)
	}
	if fail != nil {
		return fail
	}
	return d.acceptMessage(c, w, m, from)
}

// acceptMessage is accept for the message of the call. It only fills the write.
func (d *durable) acceptMessage(c *call, w *journal.Write, m *statev1.Message, from storedtask.Origin) (fail *rpc.Failure) {
	if c.task.Kind.SetsTimer() {
		timer.Describe(m, c.task, d.activation.shard.node.Clock.In(c.task.After))
	} else if d.isQueued(c.method) {
		var t queue.Turn
		from.HoldsMany = c.broadcast != nil || c.task.HoldsMany
		fail = d.enqueue(&t, c.method, m, from)
		w.Changes = t.Changes
		w.Rows = t.Rows.Changes()
		return fail
	}

	d.participant.Lock()
	defer d.participant.Unlock()
	change, fail := d.tasks().AddOwn(c.task.Kind, m, from)
	w.Change(change)
	return fail
}

// Entry implements journal.Author.
func (c *call) Entry() *historyv1.Entry {
	entry := &historyv1.Entry{Principal: c.Headers[rpc.PrincipalHeader], Approver: c.Headers[rpc.ApproverHeader], Method: c.method.spec.Name,
		CallId: c.idString()}
	switch request, isRequest := c.activation.shard.kind.requests[c.task.Kind]; {
	case c.task.Kind == link.TaskDelete:
		entry.Method = "(delete)"
	case c.task.Kind == link.TaskImport: // package imports names the step
	case c.task.Kind == link.TaskEraseHistory: // package history names the fields
	case request.IsByName:
		entry.Method = fmt.Sprintf("(%s %q)", request.Name, c.task.Name)
	case isRequest:
		entry.Method = fmt.Sprintf("(%s %d)", request.Name, c.task.Sequence)
	}
	if s := c.scope(); s != nil {
		entry.Transaction = s.name()
	}
	return entry
}

// ownMessage returns the call as a message that its actor stores, with its origin.
func (c *call) ownMessage() (*statev1.Message, storedtask.Origin, *rpc.Failure) {
	spec := c.method.spec
	e := c.envelope()
	id := c.idString()
	from := storedtask.Origin{Sender: cmp.Or(c.senderInInbox(), c.sender()), CallID: id}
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
