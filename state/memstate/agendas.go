package memstate

import (
	"context"

	"github.com/cajun-go/cajun/state"
)

var _ state.AgendaFinder = (*Store)(nil)

// AllowsAgendaQueries implements state.AgendaFinder.
func (s *Store) AllowsAgendaQueries(outer state.Store) bool { return outer == s }

// FindAgendas implements state.AgendaFinder.
func (s *Store) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	unlock, err := s.enter(ctx, q.Check())
	if err != nil {
		return nil, err
	}
	defer unlock()

	var list []state.FoundAgenda
	for a := range s.agendas.From(agenda{actor: q.After}) {
		if a.actor.Shard.Kind != q.After.Shard.Kind || len(list) == q.Limit {
			break
		}
		if a.actor != q.After && q.Filter.Selects(a.Agenda) {
			list = append(list, state.FoundAgenda{Actor: a.actor, Agenda: a.Agenda})
		}
	}
	return list, nil
}

// CountDead implements state.AgendaFinder.
func (s *Store) CountDead(ctx context.Context, kind string) (total uint64, _ error) {
	first := state.Shard{Kind: kind}
	unlock, err := s.enter(ctx, state.CheckList(first, 1))
	if err != nil {
		return 0, err
	}
	defer unlock()

	for a := range s.agendas.From(agenda{actor: state.Actor{Shard: first}}) {
		if a.actor.Shard.Kind != kind {
			break
		}
		total += uint64(a.Dead)
	}
	return total, nil
}
