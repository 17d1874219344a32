package faults

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/state"
)

// State returns a state store behind the connection. A test that wants to see what is really stored wraps the inner store.
func (c *Connection) State(inner state.Store) state.Store {
	return &stateStore{inner, state.ReaderOf(inner), c}
}

type stateStore struct {
	state.Store
	state.Reader
	*Connection
}

// Close leaves the store open for the other nodes.
func (s *stateStore) Close() error { return nil }

// Commit takes time before and after the change. A few commits take much longer than the others.
func (s *stateStore) Commit(ctx context.Context, commits []state.Commit) error {
	time.Sleep(s.stores.commits(1))
	if s.stores.happens(0.05) {
		time.Sleep(s.stores.commits(10))
	}
	defer time.Sleep(s.stores.commits(1))
	t := s.stores.Trouble()
	if s.stores.fails(t.Full) {
		return state.ErrFull
	}
	commits = slices.Clone(commits) // a late write outlives this call
	_, err := write(ctx, s.Connection, t.Commits, func(ctx context.Context) (any, error) { return nil, s.Store.Commit(ctx, commits) })
	return err
}

func (s *stateStore) Seal(ctx context.Context, seals []state.Seal) []error {
	seals = slices.Clone(seals)
	errs, err := write(ctx, s.Connection, s.stores.Trouble().Others, func(ctx context.Context) ([]error, error) {
		return s.Store.Seal(ctx, seals), nil
	})
	if err != nil {
		return slices.Repeat([]error{err}, len(seals))
	}
	return errs
}

func (s *stateStore) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	time.Sleep(time.Duration(s.stores.load.Load()))
	return read(ctx, s.Connection, s.stores.Trouble().Others, func() (state.Snapshot, error) { return s.Store.Load(ctx, a, fence) })
}

func (s *stateStore) Agenda(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error) {
	return read(ctx, s.Connection, s.stores.Trouble().Others, func() ([]state.Entry, error) {
		return s.Store.Agenda(ctx, shard, after, limit)
	})
}

// Rows takes time before and after the read, so that commits end meanwhile. Some pages end early, as those of large rows do.
func (s *stateStore) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	time.Sleep(s.stores.commits(0.5))
	defer time.Sleep(s.stores.commits(0.5))
	page, err := read(ctx, s.Connection, s.stores.Trouble().Rows, func() (state.RowPage, error) { return state.RowsOf(ctx, s.Store, q) })
	if n := len(page.Rows); n > 0 && s.stores.happens(0.25) {
		page.Rows = page.Rows[:1+s.stores.random.IntN(n)]
		page.More = true
	}
	return page, err
}

// AllowsPruning implements state.Pruner.
func (s *stateStore) AllowsPruning(state.Store) bool { return state.PrunerOf(s.Store) != nil }

// Prune fails as often as Rows.
func (s *stateStore) Prune(ctx context.Context, p state.Pruning) (state.RowPosition, error) {
	return read(ctx, s.Connection, s.stores.Trouble().Rows, func() (state.RowPosition, error) { return state.PrunerOf(s.Store).Prune(ctx, p) })
}
