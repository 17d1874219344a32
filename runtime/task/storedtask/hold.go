package storedtask

import (
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// This file ends the hold of an actor, and prepares its tasks for a change of its state without a handler. Each function fills one of
// several writes, because an actor can have more tasks than a commit.

// budget counts the rows that such a write puts.
type budget struct{ rows, bytes int }

// take reports whether the write has room for one more row.
func (b *budget) take(row proto.Message) bool {
	b.rows, b.bytes = b.rows+1, b.bytes+proto.Size(row)
	return b.rows == 1 || (b.rows <= MaxSends/2 && b.bytes <= journal.MaxItem)
}

// ReleaseMessages adds the next held messages to a write, with numbers for their receivers. It reports whether there were any.
func (r Rules) ReleaseMessages(w *journal.Write) bool {
	var d DeadChanges
	var b budget
	for _, m := range r.Journal.Outbox() {
		if !m.Row.GetIsHeld() {
			continue
		}
		if !b.take(m.Row) {
			break
		}
		r.sendNow(&d, m.Row.GetMessage())
		d.Changes = append(d.Changes, journal.RemoveSent(m)) // last, so that its large value is never without a row
	}
	w.Change(d.Changes...)
	for _, f := range d.after {
		w.Then(f)
	}
	return len(d.Changes) > 0
}

// DropHeldMessages adds the removal of the next messages that a hold keeps from running to a write. It reports whether there were any.
func (r Rules) DropHeldMessages(w *journal.Write) bool {
	for _, m := range r.Journal.Outbox() {
		if m.Row.GetIsHeld() && len(w.Changes) < MaxSends {
			w.Change(journal.RemoveSent(m))
		}
	}
	for number := range r.Journal.Received {
		if len(w.Changes) < MaxSends {
			w.Change(journal.RemoveInbox(number))
		}
	}
	return len(w.Changes) > 0
}

// ForgetDeadLetters returns a function that lets the watermarks forget the present dead letters. Call that when their rows are removed.
func (r Rules) ForgetDeadLetters() func() {
	var numbers []outbox.Reservation
	for number, row := range r.Journal.DeadLetters {
		if to, _ := r.Outbox.Shard.Receiver(row.GetMessage()); journal.KeepsNumber(row) {
			numbers = append(numbers, outbox.Reservation{To: to, Sequence: number})
		}
	}
	return func() {
		for _, n := range numbers {
			r.Outbox.ForgetDeadLetter(r.Key, n)
		}
	}
}

// WakeProcesses adds changes to a write after which the next processes look at their waits. It reports whether any was asleep.
func (r Rules) WakeProcesses(w *journal.Write) bool {
	var b budget
	for _, number := range r.Journal.BegunProcesses() {
		if !r.Journal.IsAsleep(number) {
			continue
		}
		row := proto.CloneOf(r.Journal.Process(number))
		if !b.take(row) {
			break
		}
		row.WaitsNanos = 0
		w.Change(journal.PutProcess(number, row))
	}
	return len(w.Changes) > 0
}
