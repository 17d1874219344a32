// Package cajunpgtest gives a test a cluster whose state is in PostgreSQL, beside tables of the program.
//
//	cluster, db := cajunpgtest.Start(t, 3, "create table users (id text primary key, email text)", userv1cajun.HostUser(newUser))
//
// The server is the one in the environment variable [ServerVariable]. Without it, each test starts a server of its own from the
// PostgreSQL that is installed, which works only on Linux and takes about a second.
package cajunpgtest

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

// ServerVariable is the environment variable with the connection string of a server for tests. Its role must be allowed to create
// schemas.
const ServerVariable = "CAJUN_TEST_POSTGRES"

// timeout limits the creation and the removal of the schemas.
const timeout = time.Minute

// Start is [cajuntest.Start] with the state in PostgreSQL. It also returns a pool for the checks of the test.
//
// The test gets a new schema, which is the first one in the search path of the nodes and of the pool. ddl runs in it before the
// nodes start. It can have several statements, or none. So tests can run in parallel, if the program writes no schema before the names of
// its tables. All is removed at the end of the test.
//
// If there is no server, Start skips the test. If the environment variable CI is set, it fails the test instead.
func Start(t testing.TB, nodes int, ddl string, opts ...cajun.Option) (*cajuntest.Cluster, *pgxpool.Pool) {
	t.Helper()
	cfg, err := pgclient.Parse(server(t), cajunpg.DefaultMaxConns)
	if err != nil {
		t.Fatalf("cajunpgtest: %s: %v", ServerVariable, err)
	}
	schema := "test_" + strings.ToLower(rand.Text())
	cfg.ConnConfig.RuntimeParams["search_path"] = schema + ", public"
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	db, err := pgxpool.NewWithConfig(context.WithoutCancel(ctx), cfg.Copy())
	if err != nil {
		t.Fatalf("cajunpgtest: %v", err)
	}
	t.Cleanup(db.Close)
	if _, err := db.Exec(ctx, "create schema "+schema); err != nil {
		t.Fatalf("cajunpgtest: the schema of the test cannot be created: check the server and the role in %s: %v", ServerVariable, err)
	}
	t.Cleanup(func() {
		if err := dropSchemas(cfg.ConnConfig, schema); err != nil {
			t.Errorf("cajunpgtest: the schemas %s* are not removed: %v", schema, err)
		}
	})
	if _, err := db.Exec(ctx, ddl); err != nil {
		t.Fatalf("cajunpgtest: PostgreSQL has refused the DDL of the test: %v", err)
	}
	return cajuntest.Start(t, nodes, cajunpg.State(cfg, cajunpg.WithSchema(schema+"_cajun")), cajun.Options(opts...)), db
}

// server returns the connection string of the server for a test.
func server(t testing.TB) string {
	t.Helper()
	if conn := os.Getenv(ServerVariable); conn != "" {
		return conn
	}
	conn, stop, err := pgserver.Start("fsync = off\n")
	const advice = "install PostgreSQL on Linux, or set " + ServerVariable + " to the connection string of a server"
	switch {
	case errors.Is(err, pgserver.ErrNone) && os.Getenv("CI") == "":
		t.Skip("cajunpgtest: the test needs a server: " + advice)
	case err != nil:
		t.Fatalf("cajunpgtest: the test needs a server, and none can be started: %v: %s", err, advice)
	}
	t.Cleanup(stop)
	return conn
}

// dropSchemas removes the schemas of a test: those of the program, of the nodes, and of their views. It has a connection of its own,
// because the test may have closed its pool.
func dropSchemas(cfg *pgx.ConnConfig, prefix string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	c, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	var names string
	err = c.QueryRow(ctx, "select string_agg(quote_ident(nspname), ', ') from pg_namespace where starts_with(nspname, $1)", prefix).Scan(&names)
	if err == nil {
		_, err = c.Exec(ctx, "drop schema "+names+" cascade")
	}
	return err
}
