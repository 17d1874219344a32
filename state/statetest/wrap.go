package statetest

import (
	"context"
	"errors"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// Wrap returns a store that passes its calls through hooks to inner. Tests use it to inject faults, and to observe calls:
//
//	store := statetest.Wrap(memstate.New(), statetest.Hooks{
//		Before: func(ctx context.Context, call statetest.Call) error {
//			if isAway.Load() {
//				return errors.New("the store is away")
//			}
//			return nil
//		},
//	})
//
// The result has exactly the abilities of inner: it prunes, has views and upgrades data if inner does. So a node works with it as it
// works with inner. A struct that embeds a store would hide them.
func Wrap(inner state.Store, hooks Hooks) state.Store {
	w := &wrapper{reads: reads{inner, &hooks}, inner: inner}
	w.self = w.withAbilities()
	return w.self
}

// wrapper has the methods of all stores. It embeds no store, so it does not compile until it has a new method of state.Store.
type wrapper struct {
	reads
	inner state.Store
	// self is the result of Wrap.
	self state.Store
}

func (w *wrapper) AllowsRows(outer state.Store) bool {
	return outer == w.self && w.inner.AllowsRows(w.inner)
}

func (w *wrapper) AllowsBulkReads(outer state.Store) bool {
	return outer == w.self && w.inner.AllowsBulkReads(w.inner)
}

func (w *wrapper) Bind(ctx context.Context, clusterID string) error {
	return w.hooks.run(ctx, Call{Method: Bind}, func(ctx context.Context) error {
		if w.hooks.Bind != nil {
			return w.hooks.Bind(ctx, clusterID, w.inner.Bind)
		}
		return w.inner.Bind(ctx, clusterID)
	})
}

func (w *wrapper) Cluster(ctx context.Context) (string, error) {
	return result(ctx, w.hooks, Call{Method: Cluster}, func(ctx context.Context) (string, error) {
		if w.hooks.Cluster != nil {
			return w.hooks.Cluster(ctx, w.inner.Cluster)
		}
		return w.inner.Cluster(ctx)
	})
}

// Seal gives all seals the error of Before or Around, unless that is the one of next.
func (w *wrapper) Seal(ctx context.Context, seals []state.Seal) []error {
	var each []error
	var joined error
	err := w.hooks.run(ctx, Call{Method: Seal}, func(ctx context.Context) error {
		if w.hooks.Seal != nil {
			each = w.hooks.Seal(ctx, seals, w.inner.Seal)
		} else {
			each = w.inner.Seal(ctx, seals)
		}
		joined = errors.Join(each...)
		return joined
	})
	if each != nil && err == joined {
		return each
	}
	return slices.Repeat([]error{err}, len(seals))
}

func (w *wrapper) Fences(ctx context.Context, after state.Shard, limit int) ([]state.Seal, error) {
	return result(ctx, w.hooks, Call{Method: Fences}, func(ctx context.Context) ([]state.Seal, error) {
		if w.hooks.Fences != nil {
			return w.hooks.Fences(ctx, after, limit, w.inner.Fences)
		}
		return w.inner.Fences(ctx, after, limit)
	})
}

func (w *wrapper) Commit(ctx context.Context, commits []state.Commit) error {
	return w.hooks.run(ctx, Call{Method: Commit, Commits: commits}, func(ctx context.Context) error {
		if w.hooks.Commit != nil {
			return w.hooks.Commit(ctx, commits, w.inner.Commit)
		}
		return w.inner.Commit(ctx, commits)
	})
}

func (w *wrapper) Agenda(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error) {
	return result(ctx, w.hooks, Call{Method: Agenda}, func(ctx context.Context) ([]state.Entry, error) {
		if w.hooks.Agenda != nil {
			return w.hooks.Agenda(ctx, shard, after, limit, w.inner.Agenda)
		}
		return w.inner.Agenda(ctx, shard, after, limit)
	})
}

func (w *wrapper) AgendaShards(ctx context.Context, kind string, from uint32, limit int) ([]uint32, error) {
	return result(ctx, w.hooks, Call{Method: AgendaShards}, func(ctx context.Context) ([]uint32, error) {
		if w.hooks.AgendaShards != nil {
			return w.hooks.AgendaShards(ctx, kind, from, limit, w.inner.AgendaShards)
		}
		return w.inner.AgendaShards(ctx, kind, from, limit)
	})
}

func (w *wrapper) Find(ctx context.Context, r state.Range) ([]state.Found, error) {
	return result(ctx, w.hooks, Call{Method: Find}, func(ctx context.Context) ([]state.Found, error) {
		if w.hooks.Find != nil {
			return w.hooks.Find(ctx, r, w.inner.Find)
		}
		return w.inner.Find(ctx, r)
	})
}

func (w *wrapper) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	return w.hooks.run(ctx, Call{Method: Read}, func(ctx context.Context) error {
		if w.hooks.Read != nil {
			return w.hooks.Read(ctx, r, row, yield, w.inner.Read)
		}
		return w.inner.Read(ctx, r, row, yield)
	})
}

func (w *wrapper) Count(ctx context.Context, r state.Range) (int, error) {
	return result(ctx, w.hooks, Call{Method: Count}, func(ctx context.Context) (int, error) {
		if w.hooks.Count != nil {
			return w.hooks.Count(ctx, r, w.inner.Count)
		}
		return w.inner.Count(ctx, r)
	})
}

func (w *wrapper) OpenMoment(ctx context.Context) (state.Moment, error) {
	var opened state.Moment
	err := w.hooks.run(ctx, Call{Method: OpenMoment}, func(ctx context.Context) (err error) {
		if w.hooks.OpenMoment != nil {
			opened, err = w.hooks.OpenMoment(ctx, w.inner.OpenMoment)
		} else {
			opened, err = w.inner.OpenMoment(ctx)
		}
		return err
	})
	if err != nil {
		if opened != nil { // the reply is lost, so the caller cannot close the moment
			_ = opened.Close()
		}
		return nil, err
	}
	return moment{reads{opened, w.hooks}, opened}, nil
}

func (w *wrapper) Limits() state.Limits {
	if w.hooks.Limits != nil {
		return w.hooks.Limits(w.inner.Limits())
	}
	return w.inner.Limits()
}

func (w *wrapper) Close() error {
	if w.hooks.Close != nil {
		return w.hooks.Close(w.inner.Close)
	}
	return w.inner.Close()
}

// reads has the methods that a store and its moments have in common. from is one of them.
type reads struct {
	from  state.Moment
	hooks *Hooks
}

func (r reads) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	return result(ctx, r.hooks, Call{Method: Load, Actor: actor}, func(ctx context.Context) (state.Snapshot, error) {
		if r.hooks.Load != nil {
			return r.hooks.Load(ctx, actor, fence, r.from.Load)
		}
		return r.from.Load(ctx, actor, fence)
	})
}

func (r reads) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	return result(ctx, r.hooks, Call{Method: Scan}, func(ctx context.Context) ([]state.Stored, error) {
		if r.hooks.Scan != nil {
			return r.hooks.Scan(ctx, shard, after, limit, r.from.Scan)
		}
		return r.from.Scan(ctx, shard, after, limit)
	})
}

func (r reads) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	return result(ctx, r.hooks, Call{Method: Rows, Actor: q.Actor}, func(ctx context.Context) (state.RowPage, error) {
		if r.hooks.Rows != nil {
			return r.hooks.Rows(ctx, q, r.from.Rows)
		}
		return r.from.Rows(ctx, q)
	})
}

type moment struct {
	reads
	inner state.Moment
}

func (m moment) Close() error { return m.inner.Close() }
