//go:build slow

package pgstate

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestPooler uses a pooler in transaction mode, which may send each statement over another connection to the server.
func TestPooler(t *testing.T) {
	through := pgtest.NewPooler(t)
	t.Run("nodes that start together", func(t *testing.T) {
		schema := newSchema(t)
		var nodes sync.WaitGroup
		for range 10 {
			nodes.Go(func() {
				cfg := config(t, schema)
				through(cfg)
				s, err := OpenConfig(deadline(t), cfg, WithSchema(schema))
				if err != nil {
					t.Error(err)
					return
				}
				if err := errors.Join(s.Bind(deadline(t), "id"), s.Close()); err != nil {
					t.Error(err)
				}
			})
		}
		nodes.Wait()
	})
	t.Run("conformance", func(t *testing.T) {
		thorough.Only(t, "the suite takes long")
		statetest.Run(t, func(t testing.TB) state.Store { return open(t, newSchema(t), through) })
	})
	t.Run("settings of the database that make requests fail", func(t *testing.T) {
		for _, setting := range []string{"array_nulls = off", "bytea_output = escape", "default_transaction_isolation = serializable"} {
			cfg := config(t, "pooler")
			through(cfg)
			database(t, "", setting)(cfg)
			_, err := OpenConfig(deadline(t), cfg)
			if name, _, _ := strings.Cut(setting, " "); err == nil || !strings.Contains(err.Error(), name+" is") {
				t.Errorf("%s: %v", setting, err)
			}
		}
	})
	t.Run("a setting that does not fit", func(t *testing.T) {
		cfg := config(t, "pooler")
		through(cfg)
		cfg.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeDescribeExec
		cfg.ConnConfig.RuntimeParams = map[string]string{"statement_timeout": "1min"}
		_, err := OpenConfig(context.Background(), cfg, WithSchema(newSchema(t)))
		if refusal := new(pgconn.PgError); !errors.As(err, &refusal) || !strings.Contains(err.Error(), "statement_timeout") {
			t.Errorf("OpenConfig = %v, want an error that names the setting", err)
		}
	})
}

func TestViewBehindPooler(t *testing.T) {
	s := newSite(t)
	s.store = open(t, s.store.schema, pgtest.NewPooler(t))
	old, next := s.programs()
	s.show(old)
	s.want(s.db, "select count(*)::text from "+s.fill(next), "1")
	s.want(s.db, account, nextRow)
}

func TestHomeIndexBehindPooler(t *testing.T) {
	s, _ := homeSite(t, "")
	s.store = open(t, "cajun", pgtest.NewPooler(t), func(c *pgxpool.Config) { c.ConnConfig.Database = s.db.Config().Database })
	s.do("drop index cajun.actors_by_key")
	s.showHomes(withHomes(declare(t, "a.Player", "int64 n = 1;")))
	s.want(s.db, "select indisvalid::text from pg_index where indexrelid = 'cajun.actors_by_home'::regclass", "true")
	s.want(s.db, "select indisvalid::text from pg_index where indexrelid = 'cajun.actors_by_key'::regclass", "true")
}

func TestSharedTransactionsBehindPooler(t *testing.T) {
	s := newSharing(t, pgtest.NewPooler(t))
	s.checkApart()
	if e := s.commit([]string{"select 1"}, []string{"select 1/0"}); e == nil || e.Transaction != 2 || e.Shared {
		t.Errorf("a refusal: %+v", e)
	}
}

func TestSessionLockBehindPooler(t *testing.T) {
	s := openWithActors(t, pgtest.NewPooler(t))
	mustCommit(t, s, writing(0, "c", 1), writing(1, "c", 1))
	checkSealWaits(t, s, admin(t), false)
}
