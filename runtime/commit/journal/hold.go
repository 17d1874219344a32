package journal

import (
	"math"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file stores the hold of an actor, which keeps its tasks from running after an import.

// heldDue is the due time in the agenda of a held actor. It never comes, and no other actor has it, so operators find these actors.
const heldDue = math.MaxInt64/1_000_000&^3 - 8

// PutHold stores the hold, or removes it if it is nil.
func PutHold(h *statev1.Hold) Change {
	if h == nil {
		return Change{name: holdRow}
	}
	return Change{name: holdRow, row: &statev1.StoredTask{Hold: h}}
}

// Hold returns the hold of the actor, or nil. Nobody modifies it.
func (it *items) Hold() *statev1.Hold { return it.hold }

// PutHeld stores a message of a held actor to another one. No receiver sees its number, because the watermark could not pass it.
func PutHeld(sequence uint64, m *statev1.Message) Change {
	return PutOutbox(sequence, &statev1.StoredTask{Message: m, IsHeld: true})
}

// RemoveSent removes a message to another actor, or a broadcast.
func RemoveSent(m Outgoing) Change { return Change{name: PutOutbox(m.Sequence, m.Row).name} }

// Sent returns the message or the broadcast that the change puts into the outbox, held or not, or nil.
func (c Change) Sent() *statev1.Message {
	if !strings.HasPrefix(c.name, outboxRow) {
		return nil
	}
	return c.row.GetMessage()
}

// Delivers reports whether the actor has messages to others that are not held.
func (it *items) Delivers() bool { return len(it.outbox) > it.heldSent }

// countHeld notes that a message to another actor changes. Both rows can be nil.
func (it *items) countHeld(old, row *statev1.StoredTask) {
	if old.GetIsHeld() {
		it.heldSent--
	}
	if row.GetIsHeld() {
		it.heldSent++
	}
}

// heldDue returns the due time in the agenda of a held actor.
func (it *items) heldDue() int64 {
	if it.Delivers() || it.hold.GetUnpacking() != nil {
		return AtOnce
	}
	return heldDue
}

// AgendasWithHolds selects the actors that may have a hold. Such an actor is due at once while it has work that no hold stops.
func AgendasWithHolds() state.AgendaFilter { return state.AgendaFilter{Due: []int64{heldDue, AtOnce}} }

// HoldIn returns the hold of a stored actor, or nil. If that has an Unpacking, the actor is only a part of what it will be.
func HoldIn(stored state.Snapshot) *statev1.Hold {
	for _, row := range rowsWith(stored.Rows, holdRow) {
		if task, err := decodeTask(row); err == nil {
			return task.GetHold()
		}
	}
	return nil
}
