package etcdstate

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/state"
)

// This file searches the agendas of a kind. Etcd cannot filter or add values, so the store reads all agendas, in large pages.

// maxAgendas is the maximum number of agendas in one response. Each has less than 1.5 KiB.
const maxAgendas = 16_000

var _ state.AgendaFinder = (*Store)(nil)

// AllowsAgendaQueries implements state.AgendaFinder.
func (s *Store) AllowsAgendaQueries(outer state.Store) bool { return outer == s }

// FindAgendas implements state.AgendaFinder.
func (s *Store) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	if err := s.refuse(q.Check()); err != nil {
		return nil, err
	}
	var list []state.FoundAgenda
	err := s.eachAgenda(ctx, q.After, min(q.Limit, maxAgendas), func(found state.FoundAgenda) bool {
		if q.Filter.Selects(found.Agenda) {
			list = append(list, found)
		}
		return len(list) < q.Limit
	})
	if err != nil {
		return nil, err
	}
	return list, nil
}

// CountDead implements state.AgendaFinder.
func (s *Store) CountDead(ctx context.Context, kind string) (total uint64, _ error) {
	first := state.Shard{Kind: kind}
	if err := s.refuse(state.CheckList(first, 1)); err != nil {
		return 0, err
	}
	err := s.eachAgenda(ctx, state.Actor{Shard: first}, maxAgendas, func(found state.FoundAgenda) bool {
		total += uint64(found.Agenda.Dead)
		return true
	})
	return total, err
}

// eachAgenda calls yield for the agendas of a kind behind an actor, until it returns false. The first request reads firstPage agendas.
func (s *Store) eachAgenda(ctx context.Context, after state.Actor, firstPage int, yield func(state.FoundAgenda) bool) error {
	kind := after.Shard.Kind
	end := clientv3.GetPrefixRangeEnd(s.keys.agendasOfKind(kind))
	for limit := firstPage; ; limit = maxAgendas {
		from, _ := s.keys.agendasAfter(after.Shard, after.Key)
		page, err := s.latestPage(ctx, keyPage{from: from, end: end, limit: limit})
		if err != nil {
			return fmt.Errorf("state: the agendas of %s could not be listed: %w", kind, err)
		}

		for _, kv := range page.Kvs {
			after.Shard.Number, err = s.keys.agendaShard(kind, string(kv.Key))
			if err != nil {
				return err
			}
			after.Key = unescape(string(kv.Key[len(s.keys.agendas(after.Shard)):]))
			agenda, err := decodeAgenda(kv.Value)
			if err != nil || !yield(state.FoundAgenda{Actor: after, Agenda: agenda}) {
				return err
			}
		}
		if len(page.Kvs) < limit {
			return nil
		}
	}
}
