package pgstate

import (
	"context"
	"fmt"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// This file refuses tables that an administrator has changed so that commits would go wrong. Partitions are fine.

// findUnfit returns why a table is unfit, or nothing. Each lookup uses an index, so its cost does not depend on other tables.
const findUnfit = `
select coalesce(min(format('another table inherits from %s, so its primary key does not keep the rows unique: move all rows back, and '
  'remove the inheritance, or use partitions', c.oid::regclass)), '')
from unnest(array['fences', 'actors', 'actor_rows', 'agendas', 'index_entries', 'collections', 'collection_rows']) as t (name),
  lateral (select c.oid, c.relkind from pg_catalog.pg_class c where c.oid = to_regclass('{schema}.' || t.name) offset 0) c
where exists (select from pg_catalog.pg_inherits i where i.inhparent = c.oid offset 0) and c.relkind <> 'p'`

// refuseUnfit returns an error if a table is unfit now.
func (s *Store) refuseUnfit(ctx context.Context) error {
	if err := s.checkLayout(ctx); err != nil {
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
