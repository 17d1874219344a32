package pgstate

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// This file searches the agendas of a kind. No index knows their values, because each commit with a timer would pay for it. So the
// server reads the agendas in the order of the primary key, until the page is full.

const (
	findAgendas = `
select shard, key, due, dead from {schema}.agendas
where kind = $1::bytea and (shard, key) > ($2::bigint, $3::bytea)
  and ($4::boolean or ($5::boolean and dead > 0) or due = any($6::bigint[]) or (due <> 0 and due % 4 = any($7::bigint[])))
order by shard, key limit $8::bigint`
	countDead = `select coalesce(sum(dead), 0)::bigint from {schema}.agendas where kind = $1::bytea and dead > 0`
)

var _ state.AgendaFinder = (*Store)(nil)

// AllowsAgendaQueries implements state.AgendaFinder.
func (s *Store) AllowsAgendaQueries(outer state.Store) bool { return outer == s }

// FindAgendas implements state.AgendaFinder with one statement.
func (s *Store) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	kind := q.After.Shard.Kind
	scan := func(row pgx.CollectableRow) (state.FoundAgenda, error) {
		found := state.FoundAgenda{Actor: state.Actor{Shard: state.Shard{Kind: kind}}}
		var key []byte
		err := row.Scan(&found.Actor.Shard.Number, &key, &found.Agenda.Due, &found.Agenda.Dead)
		found.Actor.Key = string(key)
		return found, err
	}
	f := q.Filter
	return searchAgendas(ctx, s, q.Check(), kind, pgclient.All(scan), findAgendas,
		int64(q.After.Shard.Number), []byte(q.After.Key), f.IsZero(), f.HasDead, f.Due, f.DueMod4, int64(q.Limit))
}

// CountDead implements state.AgendaFinder with one statement.
func (s *Store) CountDead(ctx context.Context, kind string) (uint64, error) {
	return searchAgendas(ctx, s, state.CheckList(state.Shard{Kind: kind}, 1), kind, pgclient.One[uint64], countDead)
}

// searchAgendas runs a statement whose first parameter is a kind. The parameter invalid is the error of the arguments.
func searchAgendas[T any](ctx context.Context, s *Store, invalid error, kind string, scan func(pgx.Rows) (T, error), sql string,
	args ...any) (T, error) {
	r := request{sql: inSchema(s.schema, sql), args: append([]any{[]byte(kind)}, args...), isInline: true}
	return ask(ctx, s, invalid, fmt.Sprintf("the agendas of %s could not be searched", kind), scan, r)
}
