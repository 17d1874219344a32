package pgstate

import (
	"embed"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// migrations contains the SQL that creates and changes the schema. migrations/README.md has the rules for a new file.
//
//go:embed migrations/*/*.sql
var migrations embed.FS

// tables describes the tables of a store for their migration.
func tables(schema string) pgclient.Tables { return pgclient.NewTables(schema, "meta", migrations) }

// NewerSchemaError is returned if a newer version of this package has migrated the schema. Its fields are the name of
// the Schema, its Version, and the newest version that this package has Known.
type NewerSchemaError = pgclient.NewerSchemaError
