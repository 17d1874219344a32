//go:build slow

package storecopytest

import (
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
)

// exported returns the output of cajun export, which must have so many actors.
func exported(t *testing.T, actors string, args ...string) string {
	t.Helper()
	var out, report strings.Builder
	if code := command.Run(t.Context(), append([]string{"export"}, args...), &out, &report); code != 0 || !strings.Contains(report.String(), "Exported "+actors+" in") {
		t.Fatalf("%q: exit code %d\n%s", args, code, &report)
	}
	return out.String()
}

func TestExportWithoutNodes(t *testing.T) {
	postgres, _ := databases(t)
	t.Chdir(t.TempDir())
	for from, store := range map[string]cajun.Option{"data": cajunlocal.With("data"), postgres: cajunpg.With(postgres)} {
		newCounters(t, "").run(store, 1)
		sum := func() string {
			var out strings.Builder
			command.Run(t.Context(), []string{"state", "check", from}, &out, new(strings.Builder))
			return out.String()
		}
		before := sum()
		if text := exported(t, "50 actors", "Counter", "--from", from); !strings.Contains(text, `"is_one_moment":true`) || strings.Count(text, `{"type":"key"`) != 50 {
			t.Errorf("the export is\n%s", text)
		}
		fails(t, "has no actors", "export", "Counter/nobody", "--from", from, "--file", "all.jsonl")
		fails(t, `no kind and no option home "Account": there are test.v1.Counter`, "export", "Account", "--from", from)
		exported(t, "50 actors", "counter", "--from", from, "--hidden", "--file", "all.jsonl")
		fails(t, "exists", "export", "Counter", "--from", from, "--file", "all.jsonl")
		if text, err := os.ReadFile("all.jsonl"); err != nil || !strings.Contains(string(text), `{"type":"end","actors":50,`) || os.Remove("all.jsonl") != nil {
			t.Errorf("the file has %q, error %v", text, err)
		}
		if after := sum(); before == "" || after != before {
			t.Errorf("the store had %s, and has %s", before, after)
		}
	}
}

func TestExportNeedsAllDatabases(t *testing.T) {
	first, _ := databases(t)
	addresses := []string{first, first + "&schema=second"}
	var stores [2]*pgstate.Store
	for i, schema := range []string{pgstate.DefaultSchema, "second"} {
		var err error
		if stores[i], err = pgstate.Open(t.Context(), first, pgstate.WithSchema(schema)); err != nil {
			t.Fatal(err)
		}
		defer stores[i].Close()
	}
	newCounters(t, "").run(cajun.Options(cajunpg.Metadata(first), cajun.WithState(spread.New(stores[0], stores[1]))), 1)
	fails(t, "for each database", "export", "Counter", "--from", addresses[0])
	fails(t, "for each database", "export", "Counter", "--from", addresses[1], "--from", addresses[0])
	if text := exported(t, "50 actors", "Counter", "--from", addresses[0], "--from", addresses[1]); !strings.Contains(text, `"is_one_moment":false`) {
		t.Errorf("two databases pass for one moment:\n%s", text)
	}
}

// TestExportMigratesNothing lets the schema pass for that of older releases, whose nodes may still run.
func TestExportMigratesNothing(t *testing.T) {
	postgres, other := databases(t)
	records, err := pgstate.Open(t.Context(), postgres)
	if err != nil {
		t.Fatal(err)
	}
	defer records.Close()
	newCounters(t, "").run(cajun.Options(cajunpg.Metadata(other), cajun.WithState(records)), 1)
	db, err := pgx.Connect(t.Context(), postgres)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	query := func(sql string) (text string) {
		if err := db.QueryRow(t.Context(), sql).Scan(&text); err != nil {
			t.Fatal(err)
		}
		return text
	}
	const describe = `select string_agg(name || value::text, ' ' order by name) || ' ' || (select count(*) from pg_tables where schemaname = 'cajun') from cajun.meta`
	query(`update cajun.meta set value = '6' where name = 'additions' returning name`)
	before := query(describe)
	exported(t, "50 actors", "Counter", "--from", postgres)
	if query(describe) != before {
		t.Errorf("the schema had %s, and has %s", before, query(describe))
	}
	query(`update cajun.meta set value = '2' where name = 'version' returning name`)
	fails(t, "without changing it", "export", "Counter", "--from", postgres)
}
