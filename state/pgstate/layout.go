package pgstate

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// This file refuses tables that an administrator has changed so that commits would go wrong. Partitions are fine since addition 7.

// hasAddition7 is true if the functions of commits delete rows in the right partition.
const hasAddition7 = `coalesce((select convert_from(value, 'UTF8')::int >= 7 from {schema}.meta where name = 'additions'), false)`

// findUnfit returns why a table is unfit, or nothing. Each lookup uses an index, so its cost does not depend on other tables.
const findUnfit = `
select coalesce(min(case c.relkind
  when 'p' then format('table %s has partitions, and the functions of an older Cajun would delete rows of other actors there: '
    'start one node with the role that owns the schema', c.oid::regclass)
  else format('another table inherits from %s, so its primary key does not keep the rows unique: move all rows back, and '
    'remove the inheritance, or use partitions', c.oid::regclass) end), '')
from unnest(array['fences', 'actors', 'actor_rows', 'agendas', 'index_entries', 'collections', 'collection_rows']) as t (name),
  lateral (select c.oid, c.relkind from pg_catalog.pg_class c where c.oid = to_regclass('{schema}.' || t.name) offset 0) c
where exists (select from pg_catalog.pg_inherits i where i.inhparent = c.oid offset 0) and (c.relkind <> 'p' or not ` + hasAddition7 + `)`

// undoIfUnfit follows each commit in a schema without addition 7. The commit has locked the tables that it has changed, so they still
// have the partitions that it has seen.
const undoIfUnfit = `
do $$
declare
  reason text;
begin
  set local enable_seqscan = off;
  reason := (` + findUnfit + `);
  set local enable_seqscan to default;
  if reason <> '' then
    raise exception '%', reason;
  end if;
end $$`

// findLayout sets needsGuard, and returns an error if a table is unfit.
func (s *Store) findLayout(ctx context.Context) error {
	isSafe, err := pgclient.Query(ctx, s.connections, pgclient.One[bool], inSchema(s.schema, "select "+hasAddition7))
	if err == nil {
		s.needsGuard, err = !isSafe, s.checkLayout(ctx)
	}
	if err != nil {
		return fmt.Errorf("cannot look at the tables of schema %q: %w", s.schema, err)
	}
	return s.unfitTable()
}

// checkLayout renews the answer of unfitTable.
func (s *Store) checkLayout(ctx context.Context) error {
	reason, err := pgclient.QueryByKey(ctx, s.connections, pgclient.One[string], inSchema(s.schema, findUnfit))
	if err == nil {
		s.unfit.Store(&reason)
	}
	return err
}

// unfitTable returns an error if the latest check has found an unfit table.
func (s *Store) unfitTable() error {
	if reason := *s.unfit.Load(); reason != "" {
		return fmt.Errorf("schema %q cannot be used: %s", s.schema, reason)
	}
	return nil
}

// callCommit runs a call of commit_v4 or commit_v5, and passes its rows to read.
func (s *Store) callCommit(ctx context.Context, c *pgxpool.Conn, read func(pgx.Rows) error, sql string, args []any) error {
	if s.needsGuard {
		var batch pgx.Batch // one transaction
		batch.Queue(sql, args...).Query(read)
		batch.Queue(inSchema(s.schema, undoIfUnfit))
		return c.SendBatch(ctx, &batch).Close()
	}
	return request{sql: sql, args: args}.send(ctx, c, read)
}
