package process

import (
	"context"
	"iter"
	"maps"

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

// compensating describes a branch within a shield.
func (b *Branch) compensating() *Compensating {
	r := b.run
	r.mu.Lock()
	defer r.mu.Unlock()
	isEnding := r.root.isLost()
	isLast := b.runsLast && b.outer == r.root
	return &Compensating{Process: r.process.number, IsEnding: isEnding, HasMore: !isLast && (isEnding || r.root.mayCompensate)}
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

// deleteIfOwed runs the DeletionStep as the last compensation of the method.
func (b *Branch) deleteIfOwed() {
	r := b.run
	r.mu.Lock()
	owes := r.over == nil && r.deferred == nil && (r.steps[DeletionStep] != nil || OwesDeletion(r.row, maps.All(r.steps)))
	if owes {
		b.compensations = []compensation{{deleteActor, b}}
	}
	r.mu.Unlock()
	if owes {
		b.compensateMethod()
	}
}

func deleteActor(b *Branch) error {
	return b.turnOfActor(DeletionStep, StepOptions{}, func(ctx context.Context, a Actor) ([]byte, error) { return nil, a.Delete(ctx) }, Result{})
}
