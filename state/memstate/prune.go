package memstate

import (
	"context"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// prunePage limits the actors and rows at which one call of Prune looks.
const prunePage = 1000

// AllowsPruning implements state.Pruner.
func (s *Store) AllowsPruning(outer state.Store) bool { return outer == s }

// Prune implements state.Pruner.
func (s *Store) Prune(ctx context.Context, p state.Pruning) (next state.RowPosition, err error) {
	unlock, err := s.enter(ctx, state.CheckList(p.Shard, prunePage))
	if err != nil {
		return next, err
	}
	defer unlock()
	left := prunePage
	for a := range s.keys.From(state.Actor{Shard: p.Shard, Key: p.From.Key}) {
		if a.Shard != p.Shard || s.fences[p.Shard] != p.Fence || next.Key != "" {
			break
		}
		left--
		if left < 0 {
			return state.RowPosition{Key: a.Key}, nil
		}
		rows := s.actors[a].rows
		from := p.Prefix
		if a.Key == p.From.Key {
			from = max(from, p.From.Name)
		}
		var old []string
		for r := range rows.From(state.Row{Name: from}) {
			if !strings.HasPrefix(r.Name, p.Prefix) {
				break
			}
			left--
			if left < 0 {
				next = state.RowPosition{Key: a.Key, Name: r.Name}
				break
			}
			if p.IsOld(r.Value) {
				old = append(old, r.Name)
			}
		}
		rows.change(nil, old, nil)
	}
	return next, nil
}
