//go:build slow

package pgmeta

import (
	"context"
	"errors"
	"regexp"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
)

// TestPlans checks that no request reads all entries, with the statistics of a table that has one.
func TestPlans(t *testing.T) {
	pgtest.Private(t)
	t.Parallel()
	schema := pgtest.Schema(t)
	ctx := pgtest.Deadline(t)
	first := open(t, schema)
	put(t, first, "k", "", grant(t, first, time.Hour).ID)
	pgtest.Connect(t, pgtest.Server(t)).Do(pgclient.InSchema(schema, "vacuum analyze {schema}.metadata_entries"))
	var plans sync.Map
	s := open(t, schema, func(c *pgxpool.Config) {
		c.ConnConfig.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { plans.Store(n.Message, nil) }
		c.AfterConnect = func(ctx context.Context, conn *pgx.Conn) error {
			_, err := conn.Exec(ctx, `load 'auto_explain'; set auto_explain.log_min_duration = 0;
				set auto_explain.log_nested_statements = on; set client_min_messages = log`)
			return err
		}
	})
	_, _, getting := s.Get(ctx, "k")
	_, listing := s.List(ctx, "k")
	_, err := s.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Absent("a")}, Then: []metadata.Op{metadata.Delete("k")}})
	if err := errors.Join(getting, listing, err); err != nil {
		t.Fatal(err)
	}
	// An index scan without a condition reads the whole index. The condition is in the next line.
	whole := regexp.MustCompile(`Seq Scan on metadata_entries|Scan using metadata_entries.*(\n +([^I ]|I[^n]).*|$)`)
	seen := 0
	for plan := range plans.Range {
		seen++
		if whole.MatchString(plan.(string)) {
			t.Errorf("all entries are read in %s", plan)
		}
	}
	if seen == 0 {
		t.Error("no plan was seen")
	}
}
