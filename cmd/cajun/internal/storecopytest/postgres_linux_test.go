//go:build slow

package storecopytest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	"github.com/cajun-go/cajun/internal/test/pgserver"
	"github.com/cajun-go/cajun/internal/test/pgserver/pgtest"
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
	direct, pooled := pgtest.Config(t, "").ConnConfig, pgtest.Config(t, "")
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
	admin.Do("grant usage on schema cajun to reader")
	admin.Do("grant select on all tables in schema cajun to reader")
	admin.Do("alter role reader set default_transaction_read_only = on")
	reader := strings.Replace(server.Conn, "user=postgres", "user=reader", 1)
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
