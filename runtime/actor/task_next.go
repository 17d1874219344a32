package actor

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file chooses the stored task that runs next.

// taskSource is a sort of stored tasks. Of several with the same lead, the first one is next.
type taskSource int

const (
	fromDeadLetters taskSource = iota
	fromInbox
	// fromStarts has the accepted messages that stand for work of another sort. See isStart.
	fromStarts
	fromTimers
	// fromQueues is the first queue of the actor. Each further one is a source, too.
	fromQueues
)

// slowInbox is the lead of fromInbox from which starts are looked for behind its messages. The search costs more than a quicker message.
const slowInbox = time.Millisecond

// taskRotation returns the rotation of the stored tasks. It lasts at least until the actor is idle.
func (a *activation) taskRotation() *rotation[taskSource] {
	a.mu.Lock()
	defer a.mu.Unlock()
	return &a.background.work().tasks
}

// nextTask returns the next stored task that is due, with its source. If none is due, it returns nil and the time of the next one, or 0.
func (d *durable) nextTask(r *rotation[taskSource]) (t task, from taskSource, next int64) {
	now := d.activation.shard.node.Clock.Now()
	d.participant.Lock()
	defer d.participant.Unlock()
	if t := d.unfinishedTask(); t != nil {
		return t, fromInbox, 0
	}

	next = d.tasks().ResendDue(now)
	var first dueTask
	from, isFound := r.choose(fromQueues+taskSource(len(d.journal.Queues())), func(s taskSource) bool {
		if s == fromStarts && r.lead(fromInbox) < slowInbox {
			return false
		}
		due, wait := d.firstDue(s, now)
		if due.row == nil {
			next = storedtask.Earliest(next, wait)
			return false
		}
		first = due
		return true
	})

	switch {
	case !isFound:
		return nil, 0, next
	case from >= fromQueues:
		return d.newElement(first.number, first.row), from, 0
	case from == fromTimers:
		return d.newTick(first.timer, first.row, now), from, 0
	}
	return d.newAccepted(first.number, first.row), from, 0
}

// dueTask is the row of a stored task, with its number or the name of its timer.
type dueTask struct {
	row    *statev1.StoredTask
	number uint64
	timer  string
}

// firstDue returns the next task of a source. If none is due, it has no row, and wait is the time of the next one, or 0. The caller holds
// d.participant.
func (d *durable) firstDue(s taskSource, now int64) (t dueTask, wait int64) {
	d.participant.AssertLocked()

	switch s {
	case fromDeadLetters:
		t.number, t.row, wait = d.journal.Retry(now, true)
	case fromInbox:
		t.number, t.row, wait = d.journal.Accepted(now)
	case fromStarts:
		t.number, t.row = d.journal.AcceptedAhead(now, d.isStart)
	case fromTimers:
		t.timer, t.row, wait = d.journal.Timer(now)
	default:
		t.number, t.row, wait = d.queues().Next(d.journal.Queues()[s-fromQueues], now)
	}
	return t, wait
}

// isStart reports whether an accepted message starts a process, enters a queue, or is the call of a triggered timer.
func (d *durable) isStart(m *statev1.Message) bool {
	method := d.activation.shard.kind.methods[m.GetMethod()]
	return m.GetTimer() != "" || (method != nil && (method.process != nil || method.isAlwaysQueued()))
}
