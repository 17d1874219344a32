package storedtask

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file keeps the messages that wait for a dead letter from taking all room of their actor. They may wait for a day, and the
// messages of other senders, or to other receivers, have to go on.

// reservedPart is the part of each limit that such messages leave to the others: one eighth.
const reservedPart = 8

// RoomToAccept refuses a new row of the inbox. pending is as for RoomInInbox.
func (r Rules) RoomToAccept(row *statev1.StoredTask, pending int) *rpc.Failure {
	if fail := r.RoomForMessage(row.GetMessage()); fail != nil {
		return fail
	}
	if fail := r.RoomInInbox(pending); fail != nil {
		return fail
	}

	have := r.Journal.Counts()
	if leavesRoom(have.Inbox+have.DeadInInbox+pending, MaxInbox) && leavesRoom(have.Bytes, MaxPending) {
		return nil
	}
	return r.behindLetter(r.Journal.LetterOfSender(row.GetSender(), r.Key))
}

// RoomToSend is RoomInOutbox for a new message or broadcast of a handler. The actors of a shard also share the exceptions of a watermark.
func (r Rules) RoomToSend(m *statev1.Message, pending int) *rpc.Failure {
	if fail := r.RoomInOutbox(pending); fail != nil {
		return fail
	}
	letter := r.Journal.LetterBefore(m)
	if letter == 0 {
		return nil
	}

	have := r.Journal.Counts()
	to, _ := r.Outbox.Shard.Receiver(m)
	fitsActor := leavesRoom(have.Outbox+have.DeadInOutbox+pending, MaxOutbox) && leavesRoom(have.Bytes, MaxPending)
	if fitsActor && leavesRoom(r.Outbox.Sequencer.Open(to), guarantee.MaxOpen) {
		return nil
	}
	return r.behindLetter(letter)
}

func leavesRoom(used, limit int) bool { return used < limit-limit/reservedPart }

// behindLetter refuses a message that would wait for the dead letter with this number. It returns nil for 0.
func (r Rules) behindLetter(number uint64) *rpc.Failure {
	if number == 0 {
		return nil
	}
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES, "the message is not taken, because too many wait for the dead letter %d of %s, "+
		"which is retried: see DeadLetters for why it fails, and discard it if it cannot succeed", number, r.Kind)
}
