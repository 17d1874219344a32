//go:build slow

package pgmeta

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func TestCounters(t *testing.T) {
	t.Parallel()
	metatest.RunCounters(t, func(t testing.TB, revision int64) metadata.Store {
		schema := pgtest.Schema(t)
		if err := open(t, schema).Close(); err != nil { // creates the tables
			t.Fatal(err)
		}
		pgtest.Connect(t, pgtest.Server(t)).Do(pgclient.InSchema(schema, fmt.Sprintf(`
update {schema}.metadata_revision set revision = %[1]d, compacted = %[1]d;
alter table {schema}.metadata_leases alter id restart with %[1]d`, revision)))
		return open(t, schema)
	})
}
