package unversioned

import (
	"context"
	"maps"

	"github.com/cajun-go/cajun/internal/task/process"
)

// This file runs process.DeletionStep as the last compensation.

// Compensating describes a branch within a shield.
func (b *Branch) Compensating() *process.Compensating {
	r := b.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	isEnding := r.root.IsLost()
	isLast := b.runsLast && b.outer == r.root
	return &process.Compensating{Process: r.Process.Number, IsEnding: isEnding, HasMore: !isLast && (isEnding || r.root.mayCompensate)}
}

// deleteIfOwed runs the DeletionStep as the last compensation of the method.
func (b *Branch) deleteIfOwed() {
	r := b.run
	r.Mu.Lock()
	owes := r.Over == nil && r.deferred == nil && (r.steps[process.DeletionStep] != nil || process.OwesDeletion(r.Row, maps.All(r.steps)))
	if owes {
		b.compensations = []compensation{{deleteActor, b}}
	}
	r.Mu.Unlock()
	if owes {
		b.compensateMethod()
	}
}

func deleteActor(b process.Branch) error {
	return b.(*Branch).turnOfActor(process.DeletionStep, process.StepOptions{}, func(ctx context.Context, a process.Actor) ([]byte, error) { return nil, a.Delete(ctx) }, process.Result{})
}
