package pgstate

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// prunePage limits the rows at which one call of Prune looks. No index lists the rows by age, because each commit would pay for it.
const prunePage = 1000

// listPrunable reads a page of the primary key. It returns the rows whose names are in a span, and the last row of a full page. A page
// is also full behind the row that reaches a size.
const listPrunable = `
select key, name, value, n = $7::bigint or bytes >= $8::bigint from (
  select p.key, p.name, r.value, row_number() over page as n, coalesce(sum(length(r.value)) over page, 0) as bytes
  from (select key, name from {schema}.actor_rows
      where kind = $1::bytea and shard = $2::bigint and (key, name) >= ($3::bytea, $4::bytea) order by key, name limit $7::bigint) p
    left join lateral (select value from {schema}.actor_rows r where p.name >= $5::bytea and p.name < $6::bytea
      and r.kind = $1::bytea and r.shard = $2::bigint and r.key = p.key and r.name = p.name offset 0) r on true
  window page as (order by p.key, p.name rows unbounded preceding)) found
where (value is not null or n = $7::bigint) and bytes - coalesce(length(value), 0) < $8::bigint order by key, name`

// deleteUnchanged deletes the rows that still have their values. It waits for no row, so it causes no deadlock with commits. A ctid is
// unique only in its partition, and "is true" keeps that check from becoming a join.
const deleteUnchanged = `
with unchanged as materialized (select r.part, r.place from unnest($5::bytea[], $6::bytea[], $7::bytea[]) as o (key, name, value),
    lateral (select r.tableoid as part, r.ctid as place from {schema}.actor_rows r
      where r.kind = $1::bytea and r.shard = $2::bigint and r.key = o.key and r.name = o.name and r.value = o.value for update skip locked) r
  where exists (select from {schema}.fences where kind = $1::bytea and shard = $2::bigint and epoch = $3::text::numeric and session = $4::bytea))
delete from {schema}.actor_rows where ctid = any (array(select place from unchanged)) and ((tableoid, ctid) in (table unchanged)) is true`

// AllowsPruning implements state.Pruner.
func (s *Store) AllowsPruning(outer state.Store) bool { return outer == s }

// prunable is a result of listPrunable.
type prunable struct {
	Key, Name, Value []byte
	EndsPage         bool
}

// Prune implements state.Pruner with one statement that reads, and one that deletes.
func (s *Store) Prune(ctx context.Context, p state.Pruning) (next state.RowPosition, err error) {
	ctx, leave, err := s.connections.Enter(ctx)
	if err != nil {
		return next, err
	}
	defer leave()
	if err := state.CheckList(p.Shard, prunePage); err != nil {
		return next, err
	}
	kind := []byte(p.Shard.Kind)
	shard := int64(p.Shard.Number)
	span := state.PrefixSpan(p.Prefix)
	page, err := pgclient.QueryByKey(ctx, s.connections, pgclient.All(pgx.RowToStructByPos[prunable]), inSchema(s.schema, listPrunable),
		kind, shard, []byte(p.From.Key), []byte(p.From.Name), []byte(span.From), []byte(span.To), int64(prunePage), int64(scanBytes))
	if err != nil {
		return next, fmt.Errorf("state: the rows of shard %s could not be listed: %w", p.Shard, err)
	}
	var keys, names, values [][]byte
	for _, r := range page {
		if span.Contains(string(r.Name)) && p.IsOld(r.Value) {
			keys, names, values = append(keys, r.Key), append(names, r.Name), append(values, r.Value)
		}
		if r.EndsPage {
			next = r.next(span)
		}
	}
	if len(keys) == 0 {
		return next, nil
	}
	err = s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgclient.WriteByKey(ctx, c, inSchema(s.schema, deleteUnchanged),
			kind, shard, encodeEpoch(p.Fence.Epoch), []byte(p.Fence.Session), keys, names, values)
	})
	if err != nil {
		return state.RowPosition{}, fmt.Errorf("state: the deletion of old rows in shard %s %s: %w", p.Shard, pgclient.Outcome(err), err)
	}
	return next, nil
}

// next returns the first position behind a row at which a name can be in a span. So an actor's other rows cost two pages at most.
func (r prunable) next(span state.Span) state.RowPosition {
	if string(r.Name) >= span.To {
		return state.RowPosition{Key: string(r.Key) + "\x00"}
	}
	return state.RowPosition{Key: string(r.Key), Name: max(string(r.Name)+"\x00", span.From)}
}
