package queues_test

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

// losingStore loses the first commit with a process after it is armed, and reads rows slowly.
type losingStore struct {
	isArmed atomic.Bool
}

func (s *losingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit, Rows: s.readRows})
}

func (s *losingStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	<-time.After(time.Second)
	return next(ctx, q)
}

func (s *losingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if slices.ContainsFunc(commits[0].Put, func(row state.Row) bool { return strings.HasPrefix(row.Name, "p/") }) && s.isArmed.Swap(false) {
		return state.ErrFull
	}
	return next(ctx, commits)
}

// The commit with the start of a process fails while the actor reads its backlog.
func TestProcessDoesNotBeginWithLostStart(t *testing.T) {
	store := new(losingStore)
	atSite(t, func(s *site) {
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		s.pause(s.method(0))
		s.send(s.method(0), span(1, 70)...)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true})) // the new node has no rows in its cache
		store.isArmed.Store(true)
		s.resume(s.method(0))
		s.want(time.Minute, span(1, 70)...)
		s.mu.Lock()
		defer s.mu.Unlock()
		if len(s.began) != 70 || store.isArmed.Load() {
			s.t.Fatalf("%d steps have run, and a commit was lost: %v", len(s.began), !store.isArmed.Load())
		}
	}, cajun.WithState(store.open()))
}
