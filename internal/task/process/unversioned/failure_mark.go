package unversioned

import (
	"context"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file stores what other code must know before a step works.

// storeFailure is called before a step works. It stores Message.has_failed against new code that would go on
// with half of the steps undone. Message.has_begun_undo is against new code that would end without the rest of them.
// An error is the reason why the run must end.
func (s *step) storeFailure() error {
	r := s.run
	hasFailed := !r.isFailureStored.Load() && s.undoesProcess()
	beginsUndo := r.undoesMethod.Load() && !r.isUndoStored.Load() && s.undoesProcess()
	if (!hasFailed && !beginsUndo) || r.Search != nil {
		return nil
	}
	err := r.Commit(func(_ context.Context, _ process.Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		row = proto.CloneOf(row)
		row.Message.HasFailed = row.Message.HasFailed || hasFailed
		row.Message.HasBegunUndo = row.Message.HasBegunUndo || beginsUndo
		return []journal.Change{journal.PutProcess(r.Process.Number, row)}, nil
	})
	if hasFailed && err == nil {
		r.isFailureStored.Store(true)
	}
	if beginsUndo && err == nil {
		r.isUndoStored.Store(true)
	}
	return err
}

// undoesProcess reports whether the steps of the branch follow from the error or the cancellation of the whole process. Those that follow
// from the stored result of a First or All are due anyway, so the process may still succeed after them. That does not hold inside of a
// reopened winner, which can do new work until it returns.
func (b *Branch) undoesProcess() bool {
	r := b.run
	if !b.isCompensation || !r.root.IsLost() {
		return false
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return !b.followsResult() || r.root.shield != nil
}

// followsResult reports whether the branch is within a First or All whose stored result stands. r.Mu is held.
func (b *Branch) followsResult() bool {
	for b != nil && (len(b.run.steps[b.first].GetValue()) == 0 || (b.isReopened && !b.hasReturned)) {
		b = b.outer
	}
	return b != nil
}
