//go:build slow

package pgstate

import (
	"strings"
	"testing"
)

// needLZ4 skips a test on a server without lz4.
func (r *raw) needLZ4() {
	if r.number("select count(*) from pg_settings where name = 'default_toast_compression' and 'lz4' = any (enumvals)") == 0 {
		r.Skip("the server has no lz4")
	}
}

func TestCompression(t *testing.T) {
	s := newSite(t)
	s.db.needLZ4()
	schema := s.store.schema
	large := strings.Repeat("large ", 10_000)
	methods := inSchema(schema, "select concat(pg_column_compression(record), ' ', pg_column_compression(value)) from {schema}.actors, {schema}.actor_rows")
	mustSeal(t, s.store, older)
	mustCommit(t, s.store, aCommit(older, 0, large))
	s.want(s.db, methods, "lz4 lz4")

	// The tables are as an older node or server leaves them, and a report reads them.
	s.do("alter table {store}.actors alter record set compression pglz; alter table {store}.actor_rows alter value set compression default")
	s.db.partition(schema, "actor_rows key")
	report := admin(t)
	report.exec("begin; table " + schema + ".actor_rows")
	mustCommit(t, open(t, schema), aCommit(older, 1, large))
	s.want(s.db, methods, "pglz pglz")

	report.exec("rollback")
	mustCommit(t, open(t, schema), aCommit(older, 2, large))
	s.want(s.db, methods, "pglz lz4")
}
