//go:build slow

package cajunpgtest_test

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajunpg/cajunpgtest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// greets starts a cluster whose actors write to a table with a name that Cajun uses too.
func greets(t *testing.T) {
	kind := &cajun.Kind{Name: "test.v1.Greeter", Delivery: guarantee.ExactlyOnce}
	greet := cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](kind, "Greet", cajun.MethodOptions{})
	spawn := func(_ *cajun.Self, s *greeterv1.GreeterState) (*greeterv1.GreeterState, error) { return s, nil }
	cluster, db := cajunpgtest.Start(t, 2, "create table actors (name text primary key); create index on actors (lower(name))",
		cajun.HostWithState(kind, spawn, cajun.Handle(greet,
			func(_ *greeterv1.GreeterState, ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
				return &greeterv1.GreetResponse{}, cajunpg.Exec(ctx, "insert into actors values ($1)", r.GetName())
			})))
	if _, err := greet.Call(t.Context(), cajun.NewPid(cluster.Client(), kind, "a"), &greeterv1.GreetRequest{Name: "Ada"}); err != nil {
		t.Fatal(err)
	}
	var names string
	if err := db.QueryRow(t.Context(), "select string_agg(name, ' ') from actors").Scan(&names); err != nil || names != "Ada" {
		t.Errorf("the table has %q: %v", names, err)
	}
}

// TestStart checks that two clusters on one server have their own tables, and that nothing stays.
func TestStart(t *testing.T) {
	t.Setenv(cajunpgtest.ServerVariable, pgtest.Server(t))
	db := pgtest.Connect(t, pgtest.Server(t))
	before := db.Number("select count(*) from pg_namespace where nspname like 'test%'")
	t.Run("two", func(t *testing.T) { greets(t); greets(t) })
	if after := db.Number("select count(*) from pg_namespace where nspname like 'test%'"); after != before {
		t.Errorf("%d schemas stay", after-before)
	}
}

func TestOwnServer(t *testing.T) {
	thorough.Only(t, "it starts a server")
	pgtest.Private(t)
	t.Setenv(cajunpgtest.ServerVariable, "")
	greets(t)
}

// ending notes how Start ends a test.
type ending struct {
	testing.TB
	text string
}

func (e *ending) Skip(args ...any) { e.text = "skip: " + fmt.Sprint(args...); runtime.Goexit() }

func (e *ending) Fatalf(format string, args ...any) {
	e.text = "fail: " + fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestStartExplains(t *testing.T) {
	want := func(ddl, begin, reason string) {
		t.Helper()
		e := &ending{TB: t}
		done := make(chan struct{})
		go func() { defer close(done); cajunpgtest.Start(e, 1, ddl) }()
		<-done
		if !strings.HasPrefix(e.text, begin) || !strings.Contains(e.text, reason) {
			t.Errorf("Start has ended with %q, want %s and %q", e.text, begin, reason)
		}
	}
	t.Setenv(cajunpgtest.ServerVariable, pgtest.Server(t))
	want("create tabel x", "fail", "syntax error")
	t.Setenv(cajunpgtest.ServerVariable, "host="+t.TempDir())
	want("", "fail", cajunpgtest.ServerVariable)
	t.Setenv(cajunpgtest.ServerVariable, "")
	t.Setenv("CAJUN_POSTGRES_BIN", t.TempDir())
	want("", "fail", cajunpgtest.ServerVariable)
}
