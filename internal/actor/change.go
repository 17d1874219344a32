package actor

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// This file answers requests about the messages, timers, dead letters and processes of an actor.

// changeTasks answers a request about the actor's stored tasks. The actor itself is not needed. The changes and the
// reply are stored together.
func (d *durable) changeTasks(c *call) rpc.Result {
	a := d.activation
	if c.task.Kind == link.TaskListDead {
		d.participant.Lock()
		defer d.participant.Unlock()
		return rpc.Result{Message: listDead(d.journal)}
	}
	if c.stores != nil {
		return c.storeTransaction()
	}
	turn := journal.Delta{State: d.base, UseReserve: c.task.Kind.IsAboutDeadLetters() || c.task.Kind.ChangesProcess()}
	c.addReply(&turn, rpc.Result{})
	if c.task.Kind == link.TaskDelete {
		return d.deleteFor(c, turn)
	}
	d.participant.Lock()
	changes, after, fail := d.requestedChanges(c, d.journal)
	d.participant.Unlock()
	if fail != nil {
		return rpc.Failed(fail)
	}
	turn.Changes = changes
	if c.task.Kind.IsAboutDeadLetters() || c.task.Kind.ChangesTimer() || c.task.Kind.ChangesProcess() {
		turn.Reply.Payload = foundReply(len(changes) > 0)
	}
	if fail := d.checkSize(turn); fail != nil {
		if after != nil {
			after(errNotHandedOver)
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

// changeProcess returns the changes of a process that an operator asks for, and a function for the result of their commit.
// There are none if the actor has no such process.
func (d *durable) changeProcess(c *call, j *journal.Actor) (changes []journal.Change, then func(error), fail *rpc.Failure) {
	all, number := d.activation.shard.processes, c.task.Sequence
	row, dead := j.Process(number), j.Dead(number)
	switch {
	case row == nil && dead.GetStartedNanos() == 0:
	case c.task.Kind == link.TaskAllowSteps:
		changes, fail = all.Allow(number, cmp.Or(row, dead), j)
	case row == nil && c.task.Kind == link.TaskCancelProcess:
		changes, then = d.cancelProcess(number, dead)
		changes = append(changes, journal.RemoveDead(number))
	case row == nil && c.task.Kind == link.TaskRetryProcess:
		changes = append(process.Continue(number, dead, j), journal.RemoveDead(number))
	case row == nil:
		fail = rpc.FailedPrecondition("the process %d does not wait, because it is a dead letter", number)
	case c.task.Kind == link.TaskCancelProcess:
		changes, then = d.cancelProcess(number, row)
	case c.task.Kind == link.TaskRetryProcess:
		changes, fail = all.Retry(number, row)
	default:
		changes, fail = all.SkipWait(number, row, j)
	}
	return changes, then, fail
}

// cancelProcess returns the changes that end a process or its dead letter, and a function for the result of their commit.
func (d *durable) cancelProcess(number uint64, row *statev1.StoredTask) ([]journal.Change, func(error)) {
	changes, stored := d.activation.shard.processes.Cancel(d.activation.self.key, number, row, d.journal)
	return changes, ifStored(stored)
}

// ifStored returns a function for the result of a commit, which calls do after a success.
func ifStored(do func()) func(error) {
	return func(err error) {
		if err == nil {
			do()
		}
	}
}

// deleteFor deletes the actor for an operator. The turn contains the reply.
func (d *durable) deleteFor(c *call, turn journal.Delta) rpc.Result {
	e := &effects{deletion: deletion{wanted: true}}
	d.clearActor(&turn, &e.deletion)
	turn.Reply.Payload = foundReply(d.hasStoredState() || turn.Clear)
	if fail := d.checkSize(turn); fail != nil {
		return rpc.Failed(fail)
	}
	r := d.stageResult(turn, storedResult(turn.Reply), d.afterChanges(c, e), nil, nil)
	if r.Fail == nil {
		d.base = nil
		d.activation.retire()
	}
	return r
}

// hasStoredState reports whether the actor has a state in the store. The state of a new actor in memory does not count.
func (d *durable) hasStoredState() bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	if d.journal.Waiting() > 0 {
		return len(d.base) > 0
	}
	return len(d.journal.State()) > 0
}

// foundReply returns the encoded reply to a request that deletes something or sends it again. The field found is true
// if there was anything.
func foundReply(found bool) []byte {
	reply, err := proto.Marshal(&statev1.DeadList{Found: &found})
	if err != nil {
		panic(err) // the message has only one field, of type bool
	}
	return reply
}

// requestedChanges returns the changes that a request makes to the actor's stored tasks. The function after is nil, or
// called with the result of the commit.
func (d *durable) requestedChanges(c *call, j *journal.Actor) (
	changes []journal.Change, after func(error), fail *rpc.Failure,
) {
	a := d.activation
	have := j.Counts()
	var m *statev1.Message
	if c.task.Kind.NamesMethod() {
		spec, e, err := c.method.spec, c.Envelope, error(nil)
		e.Level = max(spec.Declared(guarantee.Unspecified), guarantee.AtLeastOnce) // the call's own is that of its storing
		if m, err = newMessage(rpc.ActorID{Kind: spec.Kind.Name, Key: a.self.key}, spec, link.TaskAccept, e,
			c.req); err != nil {
			return nil, nil, rpc.Unreadable(err)
		}
		if fail := roomFor(a.self.Kind(), have, proto.Size(m)); fail != nil {
			return nil, nil, fail
		}
	}
	switch c.task.Kind {
	case link.TaskAccept:
		if fail := roomInInbox(a.self.Kind(), have.Inbox+have.Dead); fail != nil {
			return nil, nil, fail
		}
		row := &statev1.StoredTask{Message: m, Sender: c.CallID.Session, CallId: c.idString()}
		if row.Sender == "" {
			row.Sender = c.idString()
		}
		return []journal.Change{journal.PutInbox(a.shard.outbox.Sequencer.Next(), row)}, nil, nil
	case link.TaskSchedule, link.TaskScheduleCalendar:
		old := j.TimerNamed(c.task.Name)
		if old == nil {
			if fail := roomForTimer(a.self.Kind(), have.Timers); fail != nil {
				return nil, nil, fail
			}
		}
		now := a.shard.node.Clock.Now()
		timer.Describe(m, c.task, now)
		row, err := timer.New(m, old, now, a.shard.outbox.Sequencer.Next())
		if err != nil {
			return nil, nil, a.shard.unreadableTimer(m.GetTimer(), err)
		}
		return []journal.Change{journal.PutTimer(m.GetTimer(), row)}, nil, nil
	case link.TaskUnschedule:
		if j.TimerNamed(c.task.Name) == nil {
			return nil, nil, nil
		}
		return []journal.Change{journal.RemoveTimer(c.task.Name)}, nil, nil
	}
	switch {
	case c.task.Kind.ChangesTimer():
		changes, fail = d.changeTimer(c, j)
		return changes, nil, fail
	case c.task.Kind.ChangesProcess():
		return d.changeProcess(c, j)
	}
	return d.deadChanges(c, j)
}

// changeTimer returns the changes of a timer that an operator asks for. There are none if the actor has no such timer.
func (d *durable) changeTimer(c *call, j *journal.Actor) ([]journal.Change, *rpc.Failure) {
	s, name := d.activation.shard, c.task.Name
	row, now := j.TimerNamed(name), s.node.Clock.Now()
	if row == nil {
		return nil, nil
	}
	if c.task.Kind != link.TaskRunTimer {
		next, err := timer.Change(row, c.task.Kind, now, s.outbox.Sequencer.Next())
		if err != nil {
			return nil, s.unreadableTimer(name, err)
		}
		return []journal.Change{journal.PutTimer(name, next)}, nil
	}
	// The actor accepts the call as a message. So the due times stay the same, and a pause does not matter.
	have, m := j.Counts(), row.GetMessage()
	if fail := cmp.Or(roomInInbox(d.activation.self.Kind(), have.Inbox+have.Dead),
		roomFor(d.activation.self.Kind(), have, proto.Size(m))); fail != nil {
		return nil, fail
	}
	changes := []journal.Change{journal.PutInbox(s.outbox.Sequencer.Next(),
		&statev1.StoredTask{Message: m, Sender: c.idString(), CallId: c.idString(), DueNanos: now, Ticks: 1})}
	if row.GetEveryNanos() == 0 {
		changes = append(changes, journal.RemoveTimer(name))
	}
	return changes, nil
}

// listDead returns the actor's dead letters, as far as they fit into a reply.
func listDead(j *journal.Actor) *statev1.DeadList {
	list := new(statev1.DeadList)
	size := 0
	for sequence, row := range j.DeadLetters {
		listed := proto.Clone(row).(*statev1.StoredTask)
		listed.Sequence = sequence
		if size += proto.Size(listed); size > journal.MaxTurn/2 && len(list.Letters) > 0 {
			break // the others follow after these are resent or discarded
		}
		list.Letters = append(list.Letters, listed)
	}
	return list
}

// deadChanges returns the changes that resend or delete a dead letter. The function then gets the result of their
// commit.
func (d *durable) deadChanges(c *call, j *journal.Actor) (changes []journal.Change, then func(error),
	fail *rpc.Failure) {
	a := d.activation
	sequence := c.task.Sequence
	row := j.Dead(sequence)
	if row == nil {
		return nil, nil, nil
	}
	out, m := a.shard.outbox, row.GetMessage()
	to, known := a.shard.Receiver(m)
	changes = append(changes, journal.RemoveDead(sequence))
	keepsNumber := outbox.KeepsNumber(row)
	sendAgain := ifStored(func() { out.Add(a.self.key, j.Outbox(), false) })
	switch {
	case c.task.Kind == link.TaskDiscard && keepsNumber:
		return changes, ifStored(func() { out.Sequencer.Finish(to, sequence) }), nil
	case row.GetStartedNanos() != 0 && c.task.Kind == link.TaskDiscard:
		more, then := d.cancelProcess(sequence, row)
		return append(changes, more...), then, nil
	case row.GetStartedNanos() != 0:
		changes = append(changes, process.Continue(sequence, row, j)...)
	case c.task.Kind == link.TaskDiscard:
	case row.GetInbox():
		changes = append(changes, journal.PutInbox(out.Sequencer.Next(),
			&statev1.StoredTask{Message: m, Sender: row.GetSender(), CallId: row.GetCallId(), DueNanos: row.GetDueNanos(),
				Ticks: row.GetTicks()}))
	case !known:
		return nil, nil, rpc.Unavailable("no node of the cluster has hosted the kind %s", m.GetKind())
	case keepsNumber: // because the receiver may know it
		changes = append(changes, journal.PutOutbox(sequence,
			&statev1.StoredTask{Message: m, Retry: &statev1.RetryState{Maybe: row.GetRetry().GetMaybe()}}))
		return changes, sendAgain, nil
	default:
		e := &effects{reserved: []outbox.Reservation{out.Sequencer.Reserve(to)}}
		changes = append(changes, journal.PutOutbox(e.reserved[0].Sequence, &statev1.StoredTask{Message: m}))
		return changes, func(err error) {
			if err != nil {
				e.lose(a, err)
			}
			sendAgain(err)
		}, nil
	}
	return changes, nil, nil
}
