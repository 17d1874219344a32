package spread

import (
	"context"
	"iter"
	"log/slog"
	"sync"

	"github.com/cajun-go/cajun/state"
)

var _ state.Viewer = (*Store)(nil)

// Read implements state.Store. Each database is as of a moment of its own.
func (s *Store) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	only, r := s.route(r)
	if only != nil {
		return only.Read(ctx, r, row, yield)
	}
	heads := make([]*head, len(s.stores))
	for i, one := range s.stores {
		h := new(head)
		next, stop := iter.Pull(func(yield func(state.FoundActor) bool) { h.err = one.Read(ctx, r, row, yield) })
		defer stop()
		h.next, heads[i] = next, h
		h.advance()
	}
	for range r.Limit {
		var first *head
		for _, h := range heads {
			if h.err != nil {
				return h.err
			}
			if h.has && (first == nil || h.Position().Compare(first.Position()) < 0 != r.Descending) {
				first = h
			}
		}
		if first == nil || !yield(first.FoundActor) {
			return nil
		}
		first.advance()
	}
	return r.Check()
}

// route returns the store that has all entries of a range, or nil if each one can have some. It removes the witness unless that is
// in this store, because no database knows the moment at which another one is read.
func (s *Store) route(r state.Range) (state.Store, state.Range) {
	if r.Shard == nil && len(s.stores) > 1 {
		r.Witness = nil
		return nil, r
	}
	at := 0
	if r.Shard != nil {
		at = s.limits.Partition(state.Shard{Kind: r.Kind, Number: *r.Shard})
	}
	if r.Witness != nil && s.limits.Partition(r.Witness.Actor.Shard) != at {
		r.Witness = nil
	}
	return s.stores[at], r
}

// head is the next actor of one database.
type head struct {
	state.FoundActor
	has  bool
	err  error
	next func() (state.FoundActor, bool)
}

func (h *head) advance() { h.FoundActor, h.has = h.next() }

// Count implements state.Store.
func (s *Store) Count(ctx context.Context, r state.Range) (sum int, err error) {
	only, r := s.route(r)
	if only != nil {
		return only.Count(ctx, r)
	}
	counts, err := each(s, func(one state.Store) (int, error) { return one.Count(ctx, r) })
	for _, n := range counts {
		sum += n
	}
	return sum, err
}

// View implements state.Viewer. Each database shows its own actors.
func (s *Store) View(ctx context.Context, tables []state.Table, log *slog.Logger) {
	var all sync.WaitGroup
	for i, one := range s.stores {
		if v, ok := one.(state.Viewer); ok {
			all.Go(func() { v.View(ctx, tables, log.With("database", i+1)) })
		}
	}
	all.Wait()
}

// DropViews implements state.ViewDropper.
func (s *Store) DropViews(ctx context.Context, kind string) error {
	for _, one := range s.stores {
		if v, ok := one.(state.ViewDropper); ok {
			if err := v.DropViews(ctx, kind); err != nil {
				return err
			}
		}
	}
	return nil
}
