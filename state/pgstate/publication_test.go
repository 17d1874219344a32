//go:build slow

package pgstate

import (
	"testing"

	"github.com/cajun-go/cajun/state"
)

// TestPublication runs each kind of write in a database with a publication for all tables. The server then refuses to
// change rows of tables without a primary key.
func TestPublication(t *testing.T) {
	s := open(t, "cajun", database(t, ""))
	if _, err := s.connections.Pool.Exec(deadline(t), "create publication everything for all tables"); err != nil {
		t.Fatal(err)
	}
	if err := s.Bind(deadline(t), "id"); err != nil {
		t.Error(err)
	}
	mustSeal(t, s, older)
	first := aCommit(older, 0, "first")
	first.Agenda = &state.Agenda{Due: 1}
	first.PutIndex = []state.IndexEntry{{Index: "1:int", Value: "v"}}
	mustCommit(t, s, first)
	second := aCommit(older, 1, "second")
	second.Agenda = new(state.Agenda)
	second.DeleteIndex = first.PutIndex
	mustCommit(t, s, second)
	third := state.Commit{Actor: first.Actor, Fence: older, Version: 2, Delete: []string{"row"}, DeletePrefixes: []string{"r"}}
	mustCommit(t, s, third)
	mustSeal(t, s, newer)
	mustCommit(t, s, state.Commit{Actor: first.Actor, Fence: newer, Version: 3, Remove: true})
	if err := s.Upgrade(deadline(t), func(int) {}); err != nil {
		t.Error(err)
	}
	var n int
	err := s.connections.Pool.QueryRow(deadline(t), `select count(*) from pg_class c
where c.relnamespace = 'cajun'::regnamespace and c.relkind = 'r'
and not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)`).Scan(&n)
	if err != nil || n != 0 {
		t.Errorf("%d tables have no primary key, %v", n, err)
	}
}
