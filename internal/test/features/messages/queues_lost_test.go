package messages

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// startLosingStore loses the first commit with a process after it is armed, and reads rows slowly.
type startLosingStore struct {
	isArmed atomic.Bool
}

func (s *startLosingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit, Rows: s.readRows})
}

func (s *startLosingStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	<-time.After(time.Second)
	return next(ctx, q)
}

func (s *startLosingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if slices.ContainsFunc(commits[0].Put, func(row state.Row) bool { return strings.HasPrefix(row.Name, "p/") }) && s.isArmed.Swap(false) {
		return state.ErrFull
	}
	return next(ctx, commits)
}

// The commit with the start of a process fails while the actor reads its backlog.
func TestProcessDoesNotBeginWithLostStart(t *testing.T) {
	store := new(startLosingStore)
	withClerks(t, func(w *clerks) {
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		w.pause(w.method(0))
		w.send(w.method(0), span(1, 70)...)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true})) // the new node has no rows in its cache
		store.isArmed.Store(true)
		w.resume(w.method(0))
		w.want(time.Minute, span(1, 70)...)
		w.mu.Lock()
		defer w.mu.Unlock()
		if len(w.began) != 70 || store.isArmed.Load() {
			w.Fatalf("%d steps have run, and a commit was lost: %v", len(w.began), !store.isArmed.Load())
		}
	}, cajun.WithState(store.open()))
}
