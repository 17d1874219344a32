package journal

import (
	"math"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file stores the hold of an actor, which keeps its tasks from running after an import.

// heldDue is the due time in the agenda of a held actor. It never comes, and no other actor has it, so operators find these actors.
const heldDue = math.MaxInt64/1_000_000&^3 - 8

// MayBeHeld reports whether an actor with this agenda may have a hold. It is due at once while it delivers earlier messages.
func MayBeHeld(a state.Agenda) bool { return a.Due == heldDue || a.Due == AtOnce }

// HoldIn returns the hold of a stored actor, or nil. If that has an Unpacking, the actor is only a part of what it will be.
func HoldIn(stored state.Snapshot) *statev1.Hold {
	for _, row := range rowsWith(stored.Rows, holdRow) {
		if task, err := decodeTask(row); err == nil {
			return task.GetHold()
		}
	}
	return nil
}
