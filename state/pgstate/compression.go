package pgstate

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// This file lets PostgreSQL compress large values with lz4. Its default, pglz, is most of the server's work for the commit of a large state.
//
// It is no migration, because a migration runs once: a server can get lz4 with a later upgrade, and a table can get partitions.

// lacksLZ4 is true if the node can give lz4 to the column a of the table c, and nobody has chosen a method for it. PostgreSQL 13 has no
// attcompression, and a build may lack lz4.
const lacksLZ4 = `pg_catalog.to_jsonb(a) ->> 'attcompression' = '' and a.attstorage = 'x' and pg_catalog.pg_has_role(c.relowner, 'usage')
  and exists (select from pg_catalog.pg_settings where name = 'default_toast_compression' and 'lz4' = any (enumvals))`

// findUncompressed returns a transaction for each table or partition whose states or rows lack lz4. None rewrites a row, and each locks
// only one table, so it cannot deadlock with commits. The first lock waits for a vacuum without delaying them.
const findUncompressed = `
select pg_catalog.format('set local lock_timeout = 1500; lock table only %s in share update exclusive mode;
  set local lock_timeout = 200; alter table only %1$s alter %I set compression lz4', c.oid::regclass, a.attname)
from (values ('actor_rows', 'value'), ('actors', 'record'), ('collection_rows', 'value')) wanted (name, attname),
  pg_catalog.to_regclass('{schema}.' || wanted.name) root,
  lateral (select root as relid union select relid from pg_catalog.pg_partition_tree(root)) part,
  lateral (select * from pg_catalog.pg_class where oid = part.relid offset 0) c,
  lateral (select * from pg_catalog.pg_attribute where attrelid = c.oid and attname = wanted.attname::name offset 0) a
where ` + lacksLZ4

// useLZ4 changes the compression of the columns with states and rows. If the server refuses that, for example because a long query
// reads a table, a later start tries again.
func (s *Store) useLZ4(ctx context.Context) error {
	if pgclient.IsReader(ctx) {
		return nil
	}

	err := s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		rows, _ := c.Query(ctx, inSchema(s.schema, findUncompressed)) // CollectRows returns the error
		changes, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil {
			return err
		}
		for _, sql := range changes {
			if _, err := c.Exec(ctx, sql); pgclient.Code(err) != "" {
				return nil
			} else if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("cannot set the compression of schema %q: %w", s.schema, err)
	}
	return nil
}
