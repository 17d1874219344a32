//go:build slow

package storecopytest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

func succeeds(t *testing.T, args ...string) {
	t.Helper()
	var out strings.Builder
	if code := command.Run(t.Context(), args, &out, &out); code != 0 {
		t.Errorf("%q: exit code %d\n%s", args, code, &out)
	}
}

func TestCommandsTakeTheAddressesOfNodes(t *testing.T) {
	through := pgtest.NewPooler(t)
	direct := pgtest.Config(t, "").ConnConfig
	pooled := pgtest.Config(t, "")
	through(pooled)
	schema := pgtest.Schema(t)
	newCounters(t, "").run(cajunpg.With(pgtest.Server(t), cajunpg.WithSchema(schema)), 1)

	url := fmt.Sprintf("postgres://postgres@/postgres?host=%s", direct.Host)
	pooler := fmt.Sprintf("postgres://postgres@/postgres?host=%s&port=%d", pooled.ConnConfig.Host, pooled.ConnConfig.Port)
	for _, address := range []string{
		url + "&options=-c%20statement_timeout%3D60s&schema=",
		url + "&pool_max_conns=1&schema=",
		fmt.Sprintf("postgres://postgres@%s:1,%[1]s/postgres?schema=", strings.ReplaceAll(direct.Host, "/", "%2F")),
		pgtest.Server(t) + " schema=",
		pooler + "&schema=",
	} {
		if text := exported(t, "50 actors", "Counter", "--from", address+schema); !strings.Contains(text, `"is_one_moment":true`) {
			t.Errorf("%s: the export is not of one moment", address)
		}
		succeeds(t, "state", "check", address+schema)
		succeeds(t, "state", "copy", "--from", address+schema, "--to", address+pgtest.Schema(t), "--yes")
	}
}

func TestExportOnlyReads(t *testing.T) {
	pgtest.Private(t)
	server := pgtest.New(t, "fsync = off\n")
	newCounters(t, "").chat(cajunpg.With(server.Conn), 1)
	admin := pgtest.Connect(t, server.Conn)
	admin.Do("create role reader login")
	reader := strings.Replace(server.Conn, "user=postgres", "user=reader", 1)
	fails(t, "usage on the schema and select on its tables", "export", "Room", "--from", reader)
	admin.Do("grant usage on schema cajun to reader")
	admin.Do("grant select on all tables in schema cajun to reader")
	admin.Do("alter role reader set default_transaction_read_only = on")
	hasAllRows := func(address string) {
		t.Helper()
		if text := exported(t, "1 actor", "Room", "--from", address); !strings.Contains(text, `"m300"`) {
			t.Errorf("%s: the export lacks rows:\n%.2000s", address, text)
		}
	}

	hasAllRows(reader + " synchronous_commit=off")
	admin.Do("revoke select on cajun.collection_rows from reader")
	fails(t, "permission denied", "export", "Room", "--from", reader)
	admin.Do("grant select on cajun.collection_rows to reader")

	makeStandby(t, server)
	hasAllRows(reader)
	fails(t, "standby", "state", "check", server.Conn)

	// The primary is second in the list, and has an actor that the standby lacks.
	schema := pgtest.Schema(t)
	newCounters(t, "").run(cajunpg.With(pgtest.Server(t), cajunpg.WithSchema(schema)), 1)
	standby, _, _ := strings.Cut(server.Conn, " ")
	both := standby + "," + strings.TrimPrefix(pgtest.Server(t), "host=")
	exported(t, "50 actors", "Counter", "--from", both+" schema="+schema)
	hasAllRows(both + " target_session_attrs=standby")
}

func TestExportFromStandbyHasItsTime(t *testing.T) {
	pgtest.Private(t)
	server := pgtest.New(t, "fsync = off\n")
	newCounters(t, "").run(cajunpg.With(server.Conn), 1)
	admin := pgtest.Connect(t, server.Conn)
	admin.Do("create role reader login; grant usage on schema cajun to reader; grant select on all tables in schema cajun to reader")
	reader := strings.Replace(server.Conn, "user=postgres", "user=reader", 1)
	export := func() (at time.Time, hasWarned bool) {
		t.Helper()
		var out, report bytes.Buffer
		if code := command.Run(t.Context(), []string{"export", "Counter", "--from", reader}, &out, &report); code != 0 {
			t.Fatalf("exit code %d\n%s", code, &report)
		}
		var header struct{ Time time.Time }
		if err := json.NewDecoder(&out).Decode(&header); err != nil {
			t.Fatal(err)
		}
		return header.Time, strings.Contains(report.String(), "is a standby")
	}
	wantTime := func(query string) {
		t.Helper()
		var want time.Time
		if err := pgtest.Connect(t, server.Conn).QueryRow(t.Context(), query).Scan(&want); err != nil {
			t.Fatal(err)
		}
		if at, hasWarned := export(); !at.Equal(want) || !hasWarned {
			t.Errorf("the export has the time %v, want %v; warning: %t", at, want, hasWarned)
		}
	}

	began := time.Now()
	if at, hasWarned := export(); at.Before(began) || hasWarned {
		t.Errorf("the export from a primary has the time %v; warning: %t", at, hasWarned)
	}

	makeStandby(t, server)
	wantTime("select pg_last_xact_replay_timestamp()")
	fails(t, "standby", "export", "Counter", "--from", reader+" target_session_attrs=primary")

	// After a checkpoint, a standby starts without the replay of a commit.
	admin = pgtest.Connect(t, server.Conn)
	admin.Do("select pg_promote()")
	admin.Do("checkpoint")
	makeStandby(t, server)
	wantTime("select coalesce(pg_last_xact_replay_timestamp(), checkpoint_time) from pg_control_checkpoint()")
}

func makeStandby(t *testing.T, server *pgserver.Server) {
	t.Helper()
	var data string
	if err := pgtest.Connect(t, server.Conn).QueryRow(t.Context(), "show data_directory").Scan(&data); err != nil {
		t.Fatal(err)
	}
	server.Kill()
	if err := errors.Join(os.WriteFile(filepath.Join(data, "standby.signal"), nil, 0o600), server.Start()); err != nil {
		t.Fatal(err)
	}
}
