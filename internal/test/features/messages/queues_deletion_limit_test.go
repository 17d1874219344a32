package messages

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// inflatedStore returns the name of each row beside a record 5,000 times, if it has a prefix.
type inflatedStore struct {
	prefix journal.TaskSort
	reads  atomic.Int32
}

func (s *inflatedStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Rows: s.readRows})
}

func (s *inflatedStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	page, err := next(ctx, q)
	if q.KeysOnly && q.Collection == state.RecordRows && q.Spans[0].From == string(s.prefix) {
		s.reads.Add(1)
		page.Rows = slices.Repeat(page.Rows, 5000)
	}
	return page, err
}

// wantNoDeletion checks that neither a handler nor an operator deletes the worker.
func (w workers) wantNoDeletion() {
	w.Helper()
	_, ofOperator := extend.Engine(w.Node(0)).Admin().DeleteActor(w.TB.Context(), &adminv1.DeleteActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w"})
	for _, err := range []error{ofOperator, w.handle("w", deleteWorker)} {
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "can remove only 500000") {
			w.Fatalf("the deletion has the error %v", err)
		}
	}
}

func deleteWorker(ctx context.Context, a *queues.Worker) error { return a.Delete(ctx) }

// TestDeletionOfManyEndedProcesses is refused, also on the next owner, until their records have left.
func TestDeletionOfManyEndedProcesses(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	store := &inflatedStore{prefix: journal.EndedProcess}
	withWorkers(t, func(w workers) {
		w.send(w.worker.Wide, 1)
		w.Advance(time.Second)
		w.Must(w.handle("w", deleteWorker))
		if store.reads.Load() != 0 {
			w.Error("the deletion of a small actor has read the store")
		}
		w.send(w.worker.Wide, span(1, journal.FirstRows)...)
		w.Advance(time.Second)
		w.wantNoDeletion()
		w.crashOwner()
		w.wantNoDeletion()
		w.wantDoneInAnyOrder(span(1, journal.FirstRows)...)
		w.Advance(time.Hour)
		w.Must(w.handle("w", deleteWorker))
		w.wantDone()
	}, cajun.WithState(store.open()), cajun.WithProcessHistory(10*time.Minute))
}

// TestDeletionOfManyDeadProcesses counts the steps of the dead letters in the archive.
func TestDeletionOfManyDeadProcesses(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withWorkers(t, func(w workers) {
		w.failing(cajun.Final(errAway), span(1, 128)...)
		w.send(w.worker.Wide, span(1, 128)...)
		w.Advance(time.Second)
		w.wantNoDeletion()
		for _, letter := range w.deadLetters() {
			w.Must(w.client.Discard(w.TB.Context(), letter))
		}
		w.Must(w.handle("w", deleteWorker))
	}, cajun.WithState((&inflatedStore{prefix: journal.Step}).open()))
}
