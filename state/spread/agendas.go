package spread

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

var _ state.AgendaFinder = (*Store)(nil)

// AllowsAgendaQueries implements state.AgendaFinder. All the stores must allow it.
func (s *Store) AllowsAgendaQueries(outer state.Store) bool {
	return outer == s && !slices.ContainsFunc(s.stores, func(one state.Store) bool { return state.AgendaFinderOf(one) == nil })
}

// FindAgendas implements state.AgendaFinder. It needs all the stores.
func (s *Store) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	order := func(a, b state.FoundAgenda) int {
		return cmp.Or(cmp.Compare(a.Actor.Shard.Number, b.Actor.Shard.Number), cmp.Compare(a.Actor.Key, b.Actor.Key))
	}
	return merge(s, q.Limit, order, func(one state.Store) ([]state.FoundAgenda, error) {
		finder := state.AgendaFinderOf(one)
		if finder == nil {
			return nil, fmt.Errorf("%w: the store is no state.AgendaFinder", state.ErrInvalid)
		}
		return finder.FindAgendas(ctx, q)
	})
}

// CountDead implements state.AgendaFinder. It needs all the stores.
func (s *Store) CountDead(ctx context.Context, kind string) (total uint64, _ error) {
	counts, err := each(s, func(one state.Store) (uint64, error) { return state.CountDead(ctx, one, kind) })
	for _, n := range counts {
		total += n
	}
	return total, err
}
