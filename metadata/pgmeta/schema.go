package pgmeta

import (
	"embed"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// migrations contains the SQL that creates and changes the tables. migrations/NOTES.md explains revisions, the time of
// leases and the order of locks.
//
//go:embed migrations/*/*.sql
var migrations embed.FS

// tables describes the tables of a store for their migration. Their names begin with "metadata_", because the schema
// may also contain the tables of package pgstate.
func tables(schema string) pgclient.Tables {
	return pgclient.NewTables(schema, "metadata_meta", migrations)
}
