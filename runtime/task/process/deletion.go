package process

import (
	"iter"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file deletes an actor for a compensation that has asked for that while other compensations had yet to run.

// DeletionStep is the name of the Turn that does so. It has no code of the program, which might not ask a second time.
const DeletionStep = "(delete the actor)"

// Compensating is what a deletion has to know about the compensation that asks for it.
type Compensating struct {
	Process uint64
	// IsEnding is true if the whole process is cancelled or has failed, so that it comes to its DeletionStep.
	IsEnding bool
	// HasMore is true if other compensations or deferred steps of the process may follow.
	HasMore bool
}

// OwesDeletion reports whether a process with this row and these steps has yet to pass its DeletionStep.
func OwesDeletion(row *statev1.StoredTask, steps iter.Seq2[string, *statev1.Step]) bool {
	owes := row.GetMessage().GetInheritsDeletion()
	for name, s := range steps {
		if name == DeletionStep {
			return s.GetEndedNanos() == 0 || s.GetFailure() != nil
		}
		owes = owes || s.GetWantsDeletion()
	}
	return owes
}
