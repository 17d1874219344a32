package process

import (
	"bytes"
	"context"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file keeps nodes of release v0.4.0 from running a process that they would misread, for example because it is cancelled. Its
// request gets a first byte with which no message begins. Each run on such a node then fails before the code begins, and is retried.
// The same holds for an accepted start that is cancelled.
//
// Such a node never runs beside this version. But the stores do not refuse it, so it can get their data after a rollback.

const guardByte = 0

// RequestOf returns the encoded request of a stored message or process.
func RequestOf(m *statev1.Message) []byte { return bytes.TrimPrefix(m.GetPayload(), []byte{guardByte}) }

func isGuarded(row *statev1.StoredTask) bool {
	return len(RequestOf(row.GetMessage())) < len(row.GetMessage().GetPayload())
}

// guarded returns a copy of the row of a process that only this release and later ones run.
func guarded(row *statev1.StoredTask) *statev1.StoredTask {
	row = proto.CloneOf(row)
	row.Message.Payload = append([]byte{guardByte}, RequestOf(row.GetMessage())...)
	return row
}

// needsNewNodes notes that the code has taken a way which it would not take on a node of v0.4.0.
func (r *Run) needsNewNodes() { r.needsGuard.Store(true) }

// storeGuards is called before a step works. It stores the guard against old nodes, and Message.has_failed against new code that would go on
// with half of the steps undone. Message.has_begun_undo is against new code that would end without the rest of them.
// An error is the reason why the run must end.
func (s *step) storeGuards() error {
	r := s.run
	hasFailed := !r.isFailureStored.Load() && s.undoesProcess()
	beginsUndo := r.undoesMethod.Load() && !r.isUndoStored.Load() && s.undoesProcess()
	if (!hasFailed && !beginsUndo && (!r.needsGuard.Load() || r.isGuarded.Load())) || r.search != nil {
		return nil
	}
	err := r.commit(func(_ context.Context, _ Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		row = guarded(row)
		row.Message.HasFailed = row.Message.HasFailed || hasFailed
		row.Message.HasBegunUndo = row.Message.HasBegunUndo || beginsUndo
		return []journal.Change{journal.PutProcess(r.process.number, row)}, nil
	})
	if hasFailed && err == nil {
		r.isFailureStored.Store(true)
	}
	if beginsUndo && err == nil {
		r.isUndoStored.Store(true)
	}
	r.isGuarded.Store(err == nil)
	return err
}

// undoesProcess reports whether the steps of the branch follow from the error or the cancellation of the whole process. Those that follow
// from the stored result of a First or All are due anyway, so the process may still succeed after them. That does not hold inside of a
// reopened winner, which can do new work until it returns.
func (b *Branch) undoesProcess() bool {
	r := b.run
	if !b.isCompensation || !r.root.isLost() {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return !b.followsResult() || r.root.shield != nil
}

// followsResult reports whether the branch is within a First or All whose stored result stands. r.mu is held.
func (b *Branch) followsResult() bool {
	for b != nil && (len(b.run.steps[b.first].GetValue()) == 0 || (b.isReopened && !b.hasReturned)) {
		b = b.outer
	}
	return b != nil
}
