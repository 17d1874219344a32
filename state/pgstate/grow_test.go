//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/spread"
)

// growSQL returns the script that divides a copied database, for another schema and position.
func growSQL(t *testing.T, schema string, position int) string {
	t.Helper()
	script, err := os.ReadFile("../spread/grow.sql")
	if err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer("cajun.", schema+".", "'cajun'", "'"+schema+"'",
		"spread.position = 1", fmt.Sprint("spread.position = ", position)).Replace(string(script))
}

// TestSecondDatabase divides the actors of one database between two, as grow.sql describes. The second schema
// stands for the second database.
func TestSecondDatabase(t *testing.T) {
	const actors = 20
	schemas := []string{newSchema(t), newSchema(t)}
	one := open(t, schemas[0])
	two := open(t, schemas[1])
	ctx := deadline(t)
	fence := state.Fence{Epoch: 1, Session: "s"}
	if err := one.Bind(ctx, "id"); err != nil {
		t.Fatal(err)
	}
	actor := func(i int) state.Actor {
		return state.Actor{Shard: state.Shard{Kind: "k", Number: uint32(i % 5)}, Key: fmt.Sprint(i)}
	}
	for i := range actors {
		a := actor(i)
		if err := errors.Join(one.Seal(ctx, []state.Seal{{Shard: a.Shard, Fence: fence}})...); err != nil {
			t.Fatal(err)
		}
		commit := state.Commit{Actor: a, Fence: fence, Put: []state.Row{{Name: "r"}}, Agenda: &state.Agenda{Due: 1},
			Collections: putting(0, a.Key).Collections}
		if err := one.Commit(ctx, []state.Commit{commit}); err != nil {
			t.Fatal(err)
		}
	}

	db := admin(t)
	db.exec(strings.NewReplacer("{one}", schemas[0], "{two}", schemas[1]).Replace(`do $$
declare t text;
begin
  for t in select tablename from pg_tables where schemaname = '{one}' loop
    execute format('delete from {two}.%I', t);
    execute format('insert into {two}.%I select * from {one}.%I', t, t);
  end loop;
end $$`))
	for i, schema := range schemas {
		db.exec(growSQL(t, schema, i+1))
	}

	both := spread.New(one, two)
	if err := both.Bind(ctx, "id"); err != nil {
		t.Fatal(err)
	}
	for i := range actors {
		a := actor(i)
		if snap, err := both.Load(ctx, a, fence); err != nil || snap.Version != 1 || len(snap.Rows) != 1 {
			t.Errorf("actor %s of shard %s: %+v, %v", a.Key, a.Shard, snap, err)
		}
		q := state.RowQuery{Actor: a, Collection: testCollection, Spans: []state.Span{state.AllKeys()}, Limit: 2}
		if page, err := both.Rows(ctx, q); err != nil || len(page.Rows) != 1 || page.Rows[0].Name != a.Key {
			t.Errorf("the collection of actor %s: %q, %v", a.Key, page.Rows, err)
		}
	}
	if n := db.number(fmt.Sprintf("select count(*) from (table %s.collection_rows union all table %s.collection_rows) r", schemas[0], schemas[1])); n != actors {
		t.Errorf("both databases have %d rows of collections, want %d", n, actors)
	}
	listed := 0
	err := state.Agendas(ctx, both, "k", state.Actor{}, func(state.Actor, state.Agenda) bool { listed++; return true })
	if err != nil || listed != actors {
		t.Errorf("%d actors have an agenda, want %d: %v", listed, actors, err)
	}
	if err := spread.New(two, one).Bind(ctx, "id"); err == nil {
		t.Error("the databases were taken in the wrong order")
	}
}
