package cajunpg

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/index"
	"github.com/cajun-go/cajun/internal/pgserver/pgtest"
)

// TestDocs runs the SQL of docs/stores.md. It starts nodes with the roles of this page.
func TestDocs(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	as := func(role string) string { return strings.Replace(server.Conn, "user=postgres", "user="+role, 1) }
	pgtest.Connect(t, server.Conn).Do("create role manager login createrole; alter database postgres owner to manager")
	admin := pgtest.Connect(t, as("manager")) // as in a managed service, it is no superuser
	k := newCounting()
	blocks := pgtest.SQL(t, "../docs/stores.md")
	if len(blocks) < 5 {
		t.Errorf("the page has only %d blocks", len(blocks))
	}
	for i, sql := range blocks {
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
		k.want(t, k.mustStart(t, With(as("cajun"))), 1) // creates the tables
		values, err := index.ValuesOf("2:bytes,1:int")
		if err != nil {
			t.Fatal(err)
		}
		admin.Do("insert into cajun.index_entries values ('bank.v1.Account', '2:bytes,1:int', $1, 'a', 1)", []byte(values.Prefix("Ann", int64(5))))
	}
	k.want(t, k.mustStart(t, With(as("cajun_node"))), 2)
	analyst := pgtest.Connect(t, as("analyst"))
	if n := analyst.Number("select count(*) from cajun.readable_actors"); n != 1 {
		t.Errorf("the analyst sees %d actors", n)
	}
	if n := analyst.Number("select sum(values[2]::bigint) from cajun.readable_index"); n != 5 {
		t.Errorf("the analyst sees %d cents", n)
	}
	if _, err := analyst.Exec(t.Context(), "select * from cajun.actors"); err == nil {
		t.Error("the analyst can read the states")
	}
}
