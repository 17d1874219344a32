//go:build slow

package pgmeta

import (
	"context"
	"os"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// open opens a store in a schema. The functions in adjust change its configuration.
func open(t testing.TB, schema string, adjust ...func(*pgxpool.Config)) *Store {
	t.Helper()
	cfg := pgtest.Config(t, schema)
	cfg.MaxConns = DefaultMaxConns
	for _, change := range adjust {
		change(cfg)
	}
	s, err := OpenConfig(pgtest.Deadline(t), cfg, WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// compacter is a store that the suite can compact.
type compacter struct {
	*Store
	t      testing.TB
	schema string
}

func (c compacter) Compact(_ context.Context, revision int64) error {
	pgtest.Connect(c.t, pgtest.Server(c.t)).Do(pgclient.InSchema(c.schema, `
with gone as (delete from {schema}.metadata_changes where revision < $1)
update {schema}.metadata_revision set compacted = $1 - 1`), revision)
	return nil
}

// TestConformance runs the suite with settings that change how statements are sent or which data they see.
func TestConformance(t *testing.T) {
	t.Parallel()
	for name, adjust := range map[string]func(*pgxpool.Config){
		"default": func(*pgxpool.Config) {},
		"serializable, nothing prepared": func(c *pgxpool.Config) {
			c.ConnConfig.RuntimeParams["default_transaction_isolation"] = "serializable"
			c.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeExec
		},
		"repeatable read, simple protocol, one connection": func(c *pgxpool.Config) {
			c.MaxConns = 1
			c.ConnConfig.RuntimeParams["default_transaction_isolation"] = "repeatable read"
			c.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeSimpleProtocol
		},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "default" {
				thorough.Only(t, "the suite takes long")
			}
			t.Parallel()
			metatest.Run(t, func(t testing.TB) metadata.Store {
				schema := pgtest.Schema(t)
				return compacter{open(t, schema, adjust), t, schema}
			})
		})
	}
}
