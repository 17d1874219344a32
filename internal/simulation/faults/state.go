package faults

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// State returns a state store behind the connection. A test that wants to see what is really stored wraps the inner store.
func (c *Connection) State(inner state.Store) state.Store {
	s := stateStore{c}
	return statetest.Wrap(inner, statetest.Hooks{
		Around: s.around, Commit: s.commit, Seal: s.seal, Rows: s.rows,
		Close: func(func() error) error { return nil }, // the other nodes still use the store
	})
}

type stateStore struct{ *Connection }

// around gives faults to all requests that have no hook of their own.
func (s stateStore) around(ctx context.Context, call statetest.Call, next func(context.Context) error) error {
	switch call.Method {
	case statetest.Commit, statetest.Seal, statetest.Rows:
		return next(ctx)
	case statetest.Load:
		time.Sleep(time.Duration(s.stores.load.Load()))
	}

	share := s.stores.Trouble().Others
	if call.Method == statetest.Prune {
		share = s.stores.Trouble().Rows
	}
	_, err := read(ctx, s.Connection, share, func() (any, error) { return nil, next(ctx) })
	return err
}

// commit takes time before and after the change. A few commits take much longer than the others.
func (s stateStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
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
	_, err := write(ctx, s.Connection, t.Commits, func(ctx context.Context) (any, error) { return nil, next(ctx, commits) })
	return err
}

func (s stateStore) seal(ctx context.Context, seals []state.Seal, next statetest.SealFunc) []error {
	seals = slices.Clone(seals)
	errs, err := write(ctx, s.Connection, s.stores.Trouble().Others, func(ctx context.Context) ([]error, error) {
		return next(ctx, seals), nil
	})
	if err != nil {
		return slices.Repeat([]error{err}, len(seals))
	}
	return errs
}

// rows takes time before and after the read, so that commits end meanwhile. Some pages end early, as those of large rows do.
func (s stateStore) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	time.Sleep(s.stores.commits(0.5))
	defer time.Sleep(s.stores.commits(0.5))
	page, err := read(ctx, s.Connection, s.stores.Trouble().Rows, func() (state.RowPage, error) { return next(ctx, q) })
	if n := len(page.Rows); n > 0 && s.stores.happens(0.25) {
		page.Rows = page.Rows[:1+s.stores.random.IntN(n)]
		page.More = true
	}
	return page, err
}
