//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

// asNode returns a context with state.FirstRows, which each load of a node has.
func asNode(t *testing.T) context.Context {
	return state.WithFirstRows(deadline(t), &state.FirstRows{Prefixes: []string{"k/"}, Limit: 3})
}

// TestInlinePlans checks that the usual loads call no function, and find their rows by index with the statistics of small tables.
func TestInlinePlans(t *testing.T) {
	s, plans := explained(t, "")
	mustSeal(t, s, older)
	c := aCommit(older, 0, "r")
	mustCommit(t, s, c)
	admin(t).exec(inSchema(s.schema, "analyze {schema}.fences, {schema}.actors, {schema}.actor_rows"))
	plans()
	_, err := s.Load(asNode(t), c.Actor, older)
	if err = errors.Join(err, s.loadMany(asNode(t), []*loads.Load{{Actor: c.Actor, Fence: older}})); err != nil {
		t.Fatal(err)
	}
	all := plans()
	text := strings.Join(all, "\n")
	if len(all) != 2 || strings.Contains(text, "Seq Scan") || strings.Count(text, "_pkey on") != strings.Count(text, "Index Cond: ((kind = ") {
		t.Errorf("two loads have these %d plans:\n%s", len(all), text)
	}
	var setting string
	if err := s.connections.Pool.QueryRow(deadline(t), "show enable_seqscan").Scan(&setting); err != nil || setting != "on" {
		t.Errorf("the connection keeps enable_seqscan = %s, %v", setting, err)
	}
}

func TestInlineLoadReadsTheSame(t *testing.T) {
	t.Parallel()
	inline := open(t, newSchema(t))
	function := open(t, inline.schema)
	function.inlines = false
	mustSeal(t, inline, older)
	for n := range 30 {
		c := state.Commit{Actor: state.Actor{Shard: testShard, Key: fmt.Sprint(n)}, Fence: older}
		for prefix, rows := range map[string]int{"a": n % 3, "k/": n % 5, "z": n % 2} {
			for i := range rows {
				c.Put = append(c.Put, state.Row{Name: fmt.Sprint(prefix, i)})
			}
		}
		mustCommit(t, inline, c)
		if n == 29 {
			admin(t).exec(inSchema(inline.schema, "delete from {schema}.actors"))
		}
		for _, fence := range []state.Fence{older, newer} {
			one := loads.Load{Actor: c.Actor, Fence: fence}
			many := loads.Load{Actor: c.Actor, Fence: fence}
			want := loads.Load{Actor: c.Actor, Fence: fence}
			one.Snapshot, one.Err = inline.Load(asNode(t), c.Actor, fence)
			want.Snapshot, want.Err = function.Load(asNode(t), c.Actor, fence)
			if err := inline.loadMany(asNode(t), []*loads.Load{&many}); err != nil || !reflect.DeepEqual(one, want) || !reflect.DeepEqual(many, want) {
				t.Fatalf("alone %+v\nshared %+v, %v\nwant %+v", one, many, err, want)
			}
		}
	}
}

// TestCommitFailsAfterItsRow lets the transaction fail when the statement has returned its row already.
func TestCommitFailsAfterItsRow(t *testing.T) {
	inEachWay(t, func(t *testing.T, s *Store) {
		mustSeal(t, s, older)
		mustCommit(t, s, aCommit(older, 0, "r"))
		admin(t).exec(inSchema(s.schema, `create function {schema}.no() returns trigger language plpgsql as $$ begin raise 'too late'; end $$;
			create constraint trigger no after update on {schema}.actors initially deferred for each row execute function {schema}.no()`))
		if err := s.Commit(deadline(t), []state.Commit{aCommit(older, 1, "r")}); err == nil || !strings.Contains(err.Error(), "too late") {
			t.Errorf("Commit returns %v", err)
		}
	})
}

func TestTracerWithoutBatchesSeesCommits(t *testing.T) {
	var sent statementCounter
	s := open(t, newSchema(t), func(c *pgxpool.Config) { c.ConnConfig.Tracer = &sent })
	mustSeal(t, s, older)
	sent.Store(0)
	for version := range uint64(10) {
		mustCommit(t, s, aCommit(older, version, "r"))
	}
	if n := sent.Load(); n < 10 {
		t.Errorf("the tracer has seen %d statements of 10 commits", n)
	}
}
