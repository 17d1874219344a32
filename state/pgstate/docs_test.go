//go:build slow

package pgstate

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// TestQueryForKey runs the query of docs/data.md. It finds a key in the rows of its own actor, and in the state of
// another one.
func TestQueryForKey(t *testing.T) {
	pgtest.Server(t)
	text := pgtest.SQL(t, "../../docs/data.md")[0]
	const schema, key = "query_for_key", "o'hara@example.com"
	s := open(t, schema)
	shard := state.Shard{Kind: "bank.v1.Account", Number: 7}
	fence := state.Fence{Epoch: 1, Session: "s"}
	actor := func(key string) state.Actor { return state.Actor{Shard: shard, Key: key} }
	if err := errors.Join(s.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: fence}})...); err != nil {
		t.Fatal(err)
	}
	if err := s.Commit(t.Context(), []state.Commit{
		{Actor: actor(key), Fence: fence, Record: []byte("x"), Put: []state.Row{{Name: "c/s", Value: []byte("y")}}, Agenda: &state.Agenda{Due: 1}},
		{Actor: actor("friend"), Fence: fence, Record: []byte("friend of " + key)},
	}); err != nil {
		t.Fatal(err)
	}
	conn := admin(t)
	find := func(key string) (found []string) {
		t.Helper()
		quoted := "'" + strings.ReplaceAll(key, "'", "''") + "'"
		query := strings.NewReplacer(":'key'", quoted, "'cajun'", "'"+schema+"'").Replace(text)
		rows, err := conn.Query(t.Context(), query)
		if err != nil {
			t.Fatal(err)
		}
		list, err := pgx.CollectRows(rows, func(row pgx.CollectableRow) (string, error) {
			var table, column string
			var n int64
			err := row.Scan(&table, &column, &n)
			return table + "." + column, err
		})
		if err != nil {
			t.Fatal(err)
		}
		return list
	}
	if found, want := find(key), []string{"actor_rows.key", "actors.key", "actors.record", "agendas.key"}; !slices.Equal(found, want) {
		t.Errorf("the query has found the key in %v, want %v", found, want)
	}
	if found := find("nobody@example.com"); len(found) > 0 {
		t.Errorf("the query has found an unknown key in %v", found)
	}
}
