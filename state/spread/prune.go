package spread

import (
	"context"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// AllowsPruning implements state.Pruner. All the stores must allow it.
func (s *Store) AllowsPruning(outer state.Store) bool {
	return outer == s && !slices.ContainsFunc(s.stores, func(one state.Store) bool { return state.PrunerOf(one) == nil })
}

// Prune implements state.Pruner.
func (s *Store) Prune(ctx context.Context, p state.Pruning) (state.RowPosition, error) {
	one := state.PrunerOf(s.of(p.Shard))
	if one == nil {
		return state.RowPosition{}, fmt.Errorf("%w: the store of shard %s is no state.Pruner", state.ErrInvalid, p.Shard)
	}
	return one.Prune(ctx, p)
}
