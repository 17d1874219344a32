package actor

import (
	"fmt"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
)

// This file puts the messages of methods with a queue into that queue, and answers operators. task_queue_run.go runs the elements.
//
// A handler of such a method only runs for an element of the queue, whichever way its message has come. So no way passes the rules.

// checkQueues returns an error if a node cannot host the queues of the kind.
func (h *Host) checkQueues(hasState bool) error {
	backlogs := make(map[uint32]string)
	for _, handler := range h.Handlers {
		m := handler.spec
		if m.Options.Queue == nil {
			continue
		}
		if err := m.Options.Queue.Check(handler.code != nil); err != nil {
			return fmt.Errorf("cajun: the queue of %s is invalid: %w", m.Path(), err)
		}
		switch {
		case !m.OneWay:
			return fmt.Errorf("cajun: %s has a queue, and must be one-way", m.Path())
		case !hasState:
			return fmt.Errorf("cajun: %s has a queue, and the node has no state store: add cajunpg.With, cajunetcd.With or WithState", m.Path())
		}
		for _, name := range append([]string{m.Name}, m.Aliases...) {
			if other := backlogs[collection.BacklogOf(name)]; other != "" {
				return fmt.Errorf("cajun: the names %s and %s of queues of %s have the same hash: rename the new one", name, other, m.Kind.Name)
			}
			backlogs[collection.BacklogOf(name)] = name
		}
	}
	return nil
}

// HasQueues reports whether a method of the kind has a queue.
func (k *Hosted) HasQueues() bool { return len(k.queued) > 0 }

// hasQueue reports whether the method declares a queue.
func (m *hostedMethod) hasQueue() bool { return m.spec.Options.Queue != nil }

// isQueued reports whether the messages of a method enter a queue. If an earlier program has left elements in one, new messages
// follow them until it is empty. d may be nil.
func (d *durable) isQueued(m *hostedMethod) bool {
	if m.queueRules == nil || m.hasQueue() || d == nil || !d.hasQueues.Load() {
		return m.hasQueue()
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	q := d.journal.Queue(nameInUse(d.journal, m))
	return q != nil && !q.IsAtRest()
}

// entersQueue reports whether the call of a caller or a sender is added to a queue, instead of running its handler.
func (c *call) entersQueue() bool {
	return c.method.queueRules != nil && c.origin == originCaller && c.task.Kind.RunsMethod() && c.activation.durable.isQueued(c.method)
}

// enqueue adds a message for the actor itself to a turn.
func (d *durable) enqueue(t *storedtask.Turn, method *hostedMethod, m *statev1.Message, from storedtask.Origin) *rpc.Failure {
	d.participant.Lock()
	defer d.participant.Unlock()
	tasks := d.tasks()
	if !tasks.HasAccepted(t.Changes, m.GetMethod()) {
		m.Method = nameInUse(d.journal, method)
		return tasks.Enqueue(t, method.queueRules, m, from)
	}
	from.Pending = len(t.Changes)
	change, fail := tasks.AddOwn(link.TaskAccept, m, from)
	if fail == nil {
		t.Changes = append(t.Changes, change)
	}
	return fail
}

// withRows calls f with a new turn for the elements of queues, and adds its changes to a delta.
func (d *durable) withRows(delta *journal.Write, f func(*storedtask.Turn) *rpc.Failure) *rpc.Failure {
	var rows *collection.Turn
	t := &storedtask.Turn{Rows: func() *collection.Turn {
		rows = d.journal.BeginRows(nil) // an addition reads nothing
		return rows
	}}
	fail := f(t)
	delta.Changes, delta.Rows = t.Changes, rows.Changes()
	return fail
}

// enqueue adds a message for the actor itself to the effects of a turn. e.mu is held.
func (e *effects) enqueue(method *hostedMethod, m *statev1.Message, from storedtask.Origin) *rpc.Failure {
	d := e.durable
	rows := e.collections()
	t := &storedtask.Turn{Changes: e.changes, Rows: func() *collection.Turn { return rows }}
	fail := d.enqueue(t, method, m, from)
	e.changes = t.Changes
	return fail
}

// enqueueInTransaction takes the place of the handler for a call that enters a queue as a part of a transaction. Only previews and
// approvals make such calls.
func (c *call) enqueueInTransaction() *rpc.Failure {
	m, from, fail := c.ownMessage()
	if fail != nil {
		return fail
	}
	return c.turn.change("an element of a queue", func(e *effects) *rpc.Failure {
		c.noteTask(e, m, link.Task{})
		return e.enqueue(c.method, m, from)
	})
}

// moveToQueue puts a timer, an accepted message or a dead letter into the queue of its method.
func (d *durable) moveToQueue(c *call) taskResult {
	delta := journal.Write{Cause: journal.ByUpkeep}
	d.participant.Lock()
	fail := d.withRows(&delta, func(t *storedtask.Turn) *rpc.Failure {
		return d.tasks().MoveToQueue(t, c.method.queueRules, nameInUse(d.journal, c.method), c.storedTask)
	})
	d.participant.Unlock()
	if fail != nil {
		return taskDelayed
	}
	d.submit(delta)
	return taskChanged
}

// queueNamed returns the stored name and the rules of the queue that a request names.
func (d *durable) queueNamed(method string) (string, *statev1.QueueRules, *rpc.Failure) {
	a := d.activation
	d.participant.Lock()
	defer d.participant.Unlock()
	m, name := a.shard.kind.methods[method], method
	if m != nil {
		name = nameInUse(d.journal, m)
	}
	if m != nil && m.hasQueue() {
		return name, m.queueRules, nil
	}
	if q := d.journal.Queue(name); q != nil && !q.IsAtRest() {
		return name, q.GetRules(), nil
	}
	return "", nil, rpc.Refuse(connect.CodeNotFound, "nothing was done, because %s has no method %.100q with the option queue", a.self.Kind(), method)
}

// readQueue answers a request for the status of a queue.
func (d *durable) readQueue(method string) rpc.Result {
	method, rules, fail := d.queueNamed(method)
	if fail != nil {
		return rpc.Failed(fail)
	}
	a := d.activation
	now := a.shard.node.Clock.Now()
	d.participant.Lock()
	status := storedtask.StatusOf(d.journal, d.tasks().QueueOrNew(method, rules), now)
	d.participant.Unlock()
	status.RunsPerSecond = a.shard.queues.RunsPerSecond(a.self.key, method, now)
	return rpc.Result{Message: &statev1.DeadList{Queue: status}}
}

// changeQueue adds what an operator asks for to a turn. after is nil, or gets the result of the commit.
func (d *durable) changeQueue(c *call, turn *journal.Write) (after func(error), fail *rpc.Failure) {
	task := c.task
	name, rules, fail := d.queueNamed(task.Name)
	if fail != nil {
		return nil, fail
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	// After a late alias, a method can have a queue under each name. A pause holds all of them, and other changes find the one that needs them.
	names := []string{name}
	if m := d.activation.shard.kind.methods[name]; m != nil && task.Kind != link.TaskClearQueue {
		names = append(names, slices.DeleteFunc(slices.Clone(m.names), func(other string) bool { return other == name || !isInUse(d.journal, other) })...)
	}
	for _, task.Name = range names {
		after, fail = d.tasks().ChangeQueue(turn, rules, task)
		if isForAll := task.Kind == link.TaskPauseQueue || task.Kind == link.TaskResumeQueue; fail != nil || !isForAll && len(turn.Changes) > 0 {
			break
		}
	}
	return after, fail
}

// Queues calls yield for each queue of the node's actors that has elements, or is paused or blocked, in no particular order. kind is
// the identity of the actor's kind.
func (in Inspector) Queues(yield func(kind string, queue storedtask.Posted) bool) {
	for s := range in.shards {
		for _, q := range s.postedQueues() {
			if !yield(s.id.Kind, q) {
				return
			}
		}
	}
}

// postedQueues returns the queues on the board of the shard. One whose method no node has counts as blocked.
func (s *Shard) postedQueues() []storedtask.Posted {
	all := s.queues.All(s.node.Clock.Now())
	for i, q := range all {
		if method := q.Latest.GetMethod(); s.kind.methods[method] == nil && q.Latest.GetLength() > 0 && !s.node.hasMethod(s.id.Kind, method) {
			status := proto.CloneOf(q.Latest)
			status.Blocked, status.Failing, status.NextNanos = true, 0, 0
			status.Reason = "no node has this method: start a program that has it, or clear the queue"
			all[i].Latest = status
		}
	}
	return all
}
