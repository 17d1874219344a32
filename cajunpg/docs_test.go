//go:build slow

package cajunpg

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

// TestDocs runs the SQL of docs/postgres.md. It starts nodes with the roles of this page.
func TestDocs(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	as := func(role string) string { return strings.Replace(server.Conn, "user=postgres", "user="+role, 1) }
	pgtest.Connect(t, server.Conn).Do("create role manager login createrole; alter database postgres owner to manager")
	admin := pgtest.Connect(t, as("manager")) // as in a managed service, it is no superuser
	k := newCounting()
	leave := func(node *cajun.Node) {
		if err := errors.Join(node.Drain(t.Context()), node.Close()); err != nil {
			t.Error(err)
		}
	}
	blocks := pgtest.SQL(t, "../docs/postgres.md")
	if len(blocks) < 5 {
		t.Errorf("the page has only %d blocks", len(blocks))
	}
	forgotten := pgtest.Connect(t, as("manager")) // for the query about long transactions
	forgotten.Do("begin; select pg_current_xact_id()")
	at := slices.IndexFunc(blocks, func(sql string) bool { return strings.Contains(sql, "partition by") })
	partitions := blocks[at] // it needs the tables
	for i, sql := range slices.Delete(blocks, at, at+1) {
		if !strings.HasPrefix(sql, "select") {
			for statement := range strings.SplitSeq(strings.TrimSpace(sql), "\n") {
				admin.Do(statement)
			}
		} else if admin.Number("select count(*) from ("+strings.TrimSuffix(strings.TrimSpace(sql), ";")+") as q") == 0 {
			t.Errorf("this query finds nothing:\n%s", sql)
		}
		if i > 0 {
			continue
		}
		first := k.mustStart(t, With(as("cajun"))) // creates the tables
		k.want(t, first, 1)
		leave(first)
		values, err := index.ValuesOf("2:bytes,1:int")
		if err != nil {
			t.Fatal(err)
		}
		admin.Do("insert into cajun.index_entries values ('bank.v1.Account', '2:bytes,1:int', $1, 'a', 1)", []byte(values.Prefix("Ann", int64(5))))
	}
	forgotten.Do("rollback")
	pgtest.Connect(t, as("cajun")).Do(partitions)
	node := k.mustStart(t, With(as("cajun_node")))
	k.want(t, node, 2)
	leave(node)
	checkCopy(t, admin, as("cajun"), as("cajun_node"))
	monitor := pgtest.Connect(t, as("monitor"))
	if n := monitor.Number("select count(*) from cajun.readable_actors"); n != 1 {
		t.Errorf("the monitor sees %d actors", n)
	}
	if n := monitor.Number("select sum(values[2]::bigint) from cajun.readable_index"); n != 5 {
		t.Errorf("the monitor sees %d cents", n)
	}
	if _, err := monitor.Exec(t.Context(), "select * from cajun.actors"); err == nil {
		t.Error("the monitor can read the states")
	}
}

// checkCopy lets the owner of the tables create a copy for sql_copy, and checks that the role of the nodes fills it.
func checkCopy(t *testing.T, admin *pgtest.Conn, owner, node string) {
	const kind = "test.v1.Counter"
	table := state.Table{Kind: kind, Name: kind, State: new(greeterv1.GreeterState).ProtoReflect().Descriptor(), HasCopy: true}
	const findCopy = "select max(oid::regclass::text) from pg_class where relkind = 'r' and relname ~ '_copy$'"
	for _, role := range []string{owner, node} {
		store, err := pgstate.Open(t.Context(), role)
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		var views sync.WaitGroup
		views.Go(func() { store.View(ctx, []state.Table{table}, slog.New(slog.NewTextHandler(t.Output(), nil))) })
		t.Cleanup(views.Wait)
		var name string
		pgtest.Until(t, "the copy has the actor", func() bool {
			return admin.QueryRow(ctx, findCopy).Scan(&name) == nil && admin.Number("select count(*) from "+name) == 1
		})
		stop()
		views.Wait()
		store.Close()
		admin.Do("delete from " + name)
	}
}
