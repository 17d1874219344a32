package pgstate

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// This file sends the most frequent reads as plain statements, which do the same as the functions of the schema. A function starts
// the server's executor once for its call, and once for each of its statements, and that is most of the cost of a small request.

// canInline reports whether plain statements serve a store better than functions. Only functions keep their plans if the connections
// prepare nothing. And a tracer that knows no batches would miss the statements.
func canInline(prepares bool, tracer pgx.QueryTracer) bool {
	_, seesBatches := tracer.(pgx.BatchTracer)
	return prepares && (tracer == nil || seesBatches)
}

// A request is SQL with its arguments.
type request struct {
	sql  string
	args []any
	// isInline is true for a plain statement that needs functionSettings.
	isInline bool
}

// functionSettings gives a transaction the settings of the functions. Without them, a connection could keep a plan from the time of
// small tables, which reads all rows.
const functionSettings = `
select pg_catalog.set_config('enable_seqscan', 'off', true), pg_catalog.set_config('enable_sort', 'off', true),
  pg_catalog.set_config('jit', 'off', true), pg_catalog.set_config('max_parallel_workers_per_gather', '0', true),
  pg_catalog.set_config('plan_cache_mode', 'force_generic_plan', true)`

// send runs a request as one transaction in one round trip, and passes its rows to read.
func (r request) send(ctx context.Context, c *pgxpool.Conn, read func(pgx.Rows) error) error {
	if r.isInline {
		return pgclient.SendAfter(ctx, c, functionSettings, read, r.sql, r.args...)
	}
	rows, err := c.Query(ctx, r.sql, r.args...)
	if err != nil {
		return err
	}
	return read(rows)
}

// inlineLoad returns load_v5 as a subquery. The parameters are the expressions of its arguments.
func inlineLoad(kind, shard, key, bounds, maxRows string) string {
	return strings.NewReplacer("{kind}", kind, "{shard}", shard, "{key}", key, "{bounds}", bounds, "{max}", maxRows).Replace(`(
  select 0 as what, f.epoch, null::bigint as version, null::bytea as name, f.session as value
    from {schema}.fences f where f.kind = {kind} and f.shard = {shard}
  union all select 1, null, r.version, null, r.record
    from {schema}.actors r where r.kind = {kind} and r.shard = {shard} and r.key = {key}
  union all (select 2, null, null, r.name, r.value
    from {schema}.actor_rows r where r.kind = {kind} and r.shard = {shard} and r.key = {key} order by r.name limit {max})
  union all select 2, null, null, l.name, l.value
    from (select r.name from {schema}.actor_rows r where r.kind = {kind} and r.shard = {shard} and r.key = {key}
      order by r.name offset {max} - 1 limit 1) last, {schema}.later_rows_v5({kind}, {shard}, {key}, last.name, {bounds}, {max}) l
  offset 0)`)
}
