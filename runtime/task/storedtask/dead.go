package storedtask

import (
	"cmp"
	"errors"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file resends and discards dead letters.

// MaxDeadChanges is how many dead letters one turn resends or discards at most.
const MaxDeadChanges = MaxSends / 2

// DeadChanges is the result of a request that resends or discards dead letters.
type DeadChanges struct {
	Changes []journal.Change
	// Done is how many of the numbers are dealt with. Found is how many of these the actor had.
	Done, Found int
	// bytes is the size of the messages that are sent again.
	bytes int
	after []func(error)
}

// After must get the result of the commit.
func (d *DeadChanges) After(err error) {
	for _, f := range d.after {
		f(err)
	}
}

// ChangeDeadLetters resends or discards the first of some dead letters, as many as fit into a turn. archived has those of them that are in
// the archive. It fails only if the first one that exists cannot be changed.
func (r Rules) ChangeDeadLetters(kind link.TaskKind, numbers []uint64, archived map[uint64]*statev1.StoredTask) (*DeadChanges, *rpc.Failure) {
	d := new(DeadChanges)
	for _, number := range numbers {
		row := cmp.Or(archived[number], r.Journal.Dead(number))
		isProcess := row.GetStartedNanos() != 0
		size := 0
		if kind == link.TaskResend {
			size = proto.Size(row.GetMessage())
		}
		if d.Found > 0 && (isProcess || d.bytes+size > journal.MaxItem) {
			break
		}
		if row != nil {
			if fail := r.changeDeadLetter(d, kind, number, row, archived[number] != nil); fail != nil && d.Found == 0 {
				return nil, fail
			} else if fail != nil {
				break
			}
			d.Found = d.Found + 1
			d.bytes = d.bytes + size
		} else if kind == link.TaskDiscard {
			r.endBroadcast(d, number)
		}
		d.Done++
		if isProcess { // it may have many changes
			break
		}
	}
	return d, nil
}

// changeDeadLetter adds the changes for one dead letter to d, unless it fails.
func (r Rules) changeDeadLetter(d *DeadChanges, kind link.TaskKind, number uint64, row *statev1.StoredTask, isArchived bool) *rpc.Failure {
	if kind == link.TaskResend && row.GetMessage().GetHops() > 0 {
		row = proto.CloneOf(row)
		row.Message.Hops = 0 // a resend begins a new chain of messages, because a person has decided that it goes on
	}
	out := r.Outbox
	m := row.GetMessage()
	to, known := out.Shard.Receiver(m)
	if kind == link.TaskResend && !row.GetInbox() && !known {
		return rpc.Unavailable("no node of the cluster has hosted the kind %s", m.GetKind())
	}
	removal := journal.RemoveDead(number)
	if isArchived {
		removal = journal.RemoveArchived(number, row)
		if kind == link.TaskResend {
			if fail := r.roomToResend(d, row); fail != nil {
				return fail
			}
		}
	}
	d.Changes = append(d.Changes, removal)
	switch {
	case kind == link.TaskDiscard && journal.KeepsNumber(row):
		d.after = append(d.after, ifStored(func() { out.ForgetDeadLetter(r.Key, outbox.Reservation{To: to, Sequence: number}) }))
	case kind == link.TaskDiscard && row.GetStartedNanos() != 0:
		changes, then := r.cancelProcess(number, row)
		d.Changes, d.after = append(d.Changes, changes...), append(d.after, then)
	case kind == link.TaskDiscard:
	case row.GetStartedNanos() != 0:
		d.Changes = append(d.Changes, process.Continue(number, row, r.Journal)...)
	case row.GetRetry().GetBlocks(): // it keeps its place in its queue
		d.Changes = append(d.Changes, r.backToFront(number, row))
	case row.GetInbox():
		if !journal.BlocksSender(row) { // otherwise it keeps its place
			number = r.NextNumber()
		}
		sender := row.GetSender()
		if row.GetAddedNanos() != 0 { // a job only passes through the inbox, and must not wait for a failing message there
			sender = row.GetCallId()
		}
		d.Changes = append(d.Changes, journal.PutInbox(number,
			&statev1.StoredTask{Message: m, Sender: sender, CallId: row.GetCallId(), DueNanos: row.GetDueNanos(),
				Ticks: row.GetTicks()}))
	case journal.KeepsNumber(row): // because the receiver may know it
		r.sendAgain(d, number, &statev1.StoredTask{Message: m, Retry: &statev1.RetryState{Maybe: row.GetRetry().GetMaybe()}})
	default:
		r.sendNew(d, m)
	}
	return nil
}

// sendNew is sendAgain for a message that gets a new number.
func (r Rules) sendNew(d *DeadChanges, m *statev1.Message) {
	if r.Journal.Hold() != nil {
		d.Changes = append(d.Changes, journal.PutHeld(r.NextNumber(), m))
		return
	}
	r.sendNow(d, m)
}

// sendNow is sendNew without regard to a hold.
func (r Rules) sendNow(d *DeadChanges, m *statev1.Message) {
	out := r.Outbox
	to, _ := out.Shard.Receiver(m)
	reserved := out.Sequencer.Reserve(to)
	d.after = append(d.after, func(err error) {
		if errors.Is(err, ErrNotStaged) {
			out.Sequencer.Finish(to, reserved.Sequence)
		} else if err != nil {
			out.Unconfirmed(r.Key, []outbox.Reservation{reserved})
		}
	})
	r.sendAgain(d, reserved.Sequence, &statev1.StoredTask{Message: m})
}

// sendAgain stores a message to another actor, and delivers it after the commit.
func (r Rules) sendAgain(d *DeadChanges, number uint64, row *statev1.StoredTask) {
	d.Changes = append(d.Changes, journal.PutOutbox(number, row))
	d.after = append(d.after, ifStored(func() { r.Outbox.Add(r.Key, []journal.Outgoing{{Sequence: number, Row: row}}, false) }))
}

// roomToResend refuses to bring a dead letter of the archive back. These leave half of the room to new messages, because an operator may
// resend millions at once. The request is repeated while the actor has messages that it works off.
func (r Rules) roomToResend(d *DeadChanges, row *statev1.StoredTask) *rpc.Failure {
	have := r.Journal.Counts()
	size := d.bytes + proto.Size(row.GetMessage())
	waiting := have.Outbox
	most := MaxOutbox
	fail := r.RoomInOutbox(d.Found)
	if row.GetInbox() {
		waiting, most, fail = have.Inbox, MaxInbox, r.RoomInInbox(d.Found)
	}
	if fail == nil {
		fail = r.RoomFor(size)
	}
	if fail == nil && waiting > 0 && (waiting+d.Found >= most/2 || have.Bytes+size > MaxPending/2) {
		fail = rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"the dead letter is not sent again, because %s has %d messages that wait: try again when they are handled", r.Kind, waiting)
	}
	if fail != nil {
		fail.Retryable = waiting > 0
	}
	return fail
}

// endBroadcast adds the end of the broadcast with this number to d, if the actor has one.
func (r Rules) endBroadcast(d *DeadChanges, number uint64) {
	if journal.IsBroadcast(r.Journal.Sending(number).GetMessage()) {
		d.Changes = append(d.Changes, journal.RemoveBroadcast(number))
		d.Found = d.Found + 1
		d.after = append(d.after, func(err error) { r.Outbox.EndBroadcast(r.Key, number, err == nil) })
	}
}
