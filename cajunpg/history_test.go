//go:build slow

package cajunpg

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/pgstate"
)

// TestHistoryInSQL reads the table of a history, also with the query of the manual.
func TestHistoryInSQL(t *testing.T) {
	t.Parallel()
	db := pgtest.Connect(t, pgtest.Server(t))
	meta := memmeta.New()
	schema := pgtest.Schema(t)
	program := new(auditlog.Program)
	defer meta.Close()
	store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	node, err := cajun.Start(t.Context(), append(program.Host(), cajun.WithMetadata(meta), cajun.WithState(store),
		cajun.WithTransport(memlink.NewNetwork().Transport()), cajun.WithLogger(slog.New(slog.DiscardHandler)))...)
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	change := func(principal, key string, r *auditv1.Request) {
		if _, err := auditv1cajun.NewAccountPid(node, key).Change(cajun.WithPrincipal(t.Context(), principal), r); err != nil {
			t.Fatal(err)
		}
	}
	views := "actors" + strings.TrimPrefix(schema, "cajun")
	lines := func(query string) []string {
		rows, _ := db.Query(t.Context(), strings.ReplaceAll(query, "actors.", views+".")) // CollectRows returns the error
		all, err := pgx.CollectRows(rows, func(row pgx.CollectableRow) (string, error) {
			values, err := row.Values()
			return strings.TrimSpace(fmt.Sprintln(values...)), err
		})
		if err != nil {
			t.Fatalf("%s: %v", query, err)
		}
		return all
	}
	change("ann", "7", &auditv1.Request{Set: &auditv1.AccountState{Limit: 5, Owner: "Änn\x00", Pin: "4711", Tags: []string{"a"}}})
	change("bob\x00", "7", program.Do(func(_ context.Context, a *auditlog.Actor) error {
		a.Limit = 6
		a.Tags = nil
		return nil
	}))
	change("ann", "gone", &auditv1.Request{Set: &auditv1.AccountState{Limit: 1}})
	change("eve", "gone", program.Do(func(ctx context.Context, a *auditlog.Actor) error { return a.Self.Delete(ctx) }))
	rows := 0
	change("ann", "large", program.Do(func(ctx context.Context, a *auditlog.Actor) error {
		a.Limit, a.Owner = 1, strings.Repeat("x", 700_000)
		for rows = 0; a.Bookings.Append(ctx, new(auditv1.Booking)) == nil; {
			rows++
		}
		return nil
	}))
	pgtest.Until(t, "the view exists", func() bool {
		return db.Number("select count(*) from pg_views where schemaname = $1 and viewname = 'account_history'", views) == 1
	})
	const from = " from actors.account_history where "
	manual := pgtest.SQL(t, "../docs/history.md")[0]
	for query, want := range map[string][]string{
		"select number, principal, field, old, new, is_cut" + from + "key = '7'": {"1 ann limit 0 5 false", `1 ann owner "" "Änn\x00" false`,
			"1 ann pin (hidden) (hidden) false", `1 ann tags <nil> "a" false`, "2 bob\uFFFD limit 5 6 false", "2 bob\uFFFD tags[0] \"a\" <nil> false"},
		"select principal, method, old, new from (" + manual + ") h":                     {"ann Change 0 5", "bob\uFFFD Change 5 6"},
		"select number, principal, field, is_cut" + from + "is_deletion":                 {"2 eve <nil> false"},
		"select count(*)" + from + "key = 'gone'":                                        {"1"},
		"select field, is_cut" + from + "key = 'large' and field not like '%[%'":         {"limit false", "owner true", "bookings true"},
		"select key from actors.account order by key":                                    {"7", "large"},
		"select count(*)" + from + "call_id = '' or approver <> '' or transaction <> ''": {"0"},
	} {
		if got := lines(query); !slices.Equal(got, want) {
			t.Errorf("%s:\n%q, want\n%q", query, got, want)
		}
	}
	change("ann", "7", &auditv1.Request{Set: &auditv1.AccountState{Address: &auditv1.Address{City: "Bern", Street: "Way", DoorCode: "1"}}})
	_, err = operator.EraseHistory(cajun.WithPrincipal(t.Context(), "olga"), bulkapi.New(engine.InspectorOf(extend.Engine(node))), auditv1cajun.AccountKind,
		"7", []string{"owner", "address.city", "tags"})
	want := []string{"owner (erased by olga)", "pin (hidden)", "tags (erased by olga)", "tags[(erased)] <nil>",
		`address {"city":"(erased by olga)","street":"Way","door_code":(hidden)}`}
	if got := lines("select field, new" + from + "key = '7' and field <> 'limit' order by number, field"); err != nil || !slices.Equal(got, want) {
		t.Errorf("after the erasure, the history has %q: %v", got, err)
	}
	if rows != store.Limits().CollectionRows-1 {
		t.Errorf("the handler has appended %d rows", rows)
	}
	db.Do("set enable_seqscan = off")
	if plan := strings.Join(lines("explain select *"+from+"key = '7' and number > 1"), "\n"); !strings.Contains(plan, "key_text = '7'") ||
		!strings.Contains(plan, "AND (lead > 1))") {
		t.Errorf("the conditions do not reach the indexes:\n%s", plan)
	}
}
