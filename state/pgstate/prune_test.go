//go:build slow

package pgstate

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// fillRows stores the rows of a query for key, name and value. It returns a Pruning of those whose value is "old".
func fillRows(t *testing.T, s *Store, query string) state.Pruning {
	mustSeal(t, s, older)
	shard := aCommit(older, 0, "").Actor.Shard
	admin(t).exec(inSchema(s.schema, "insert into {schema}.actor_rows select $1::bytea, $2::bigint, k::text::bytea, n::bytea, v::bytea from ("+query+") q (k, n, v)"),
		[]byte(shard.Kind), int64(shard.Number))
	return state.Pruning{Shard: shard, Fence: older, Prefix: "k/", IsOld: func(value []byte) bool { return string(value) == "old" }}
}

// wantPruned makes a whole pass, and checks the number of its calls and of the rows that stay.
func wantPruned(t *testing.T, s *Store, p state.Pruning, wantCalls, wantLeft int) {
	t.Helper()
	calls := 0
	for ; calls == 0 || p.From != (state.RowPosition{}); calls++ {
		var err error
		if p.From, err = s.Prune(deadline(t), p); err != nil {
			t.Fatal(err)
		}
	}
	if left := admin(t).number(inSchema(s.schema, "select count(*) from {schema}.actor_rows")); calls != wantCalls || left != wantLeft {
		t.Errorf("%d calls have left %d rows, want %d and %d", calls, left, wantCalls, wantLeft)
	}
}

// TestPruneLeavesRowsInUse writes two rows again after Prune has read them. One of these writes has not ended.
func TestPruneLeavesRowsInUse(t *testing.T) {
	s := open(t, newSchema(t))
	writer := admin(t)
	p := fillRows(t, s, "values (1, 'k/a', 'first'), (2, 'k/a', 'old'), (3, 'k/a', 'old')")
	p.IsOld = func(value []byte) bool {
		if string(value) == "first" {
			writer.exec(inSchema(s.schema, "update {schema}.actor_rows set value = 'new' where key = '1'"))
			writer.exec(inSchema(s.schema, "begin; update {schema}.actor_rows set value = 'new' where key = '2'"))
		}
		return true
	}
	defer writer.exec("commit")
	wantPruned(t, s, p, 1, 2)
}

func TestPruneWithPartitions(t *testing.T) {
	s := open(t, newSchema(t))
	admin(t).partition(s.schema, "actor_rows key")
	wantPruned(t, s, fillRows(t, s, "select i, 'k/a', case when i % 2 = 0 then 'old' else 'new' end from generate_series(1, 100) i"), 1, 50)
}

func TestPruneBoundsBytes(t *testing.T) {
	s := open(t, newSchema(t))
	wantPruned(t, s, fillRows(t, s, "select i, 'k/a', case when i = 9 then 'old' else repeat('x', 1 << 20) end from generate_series(1, 9) i"), 3, 8)
}

// TestPruneReadsLittle has plans from the time of a small table, and an actor with many other rows.
func TestPruneReadsLittle(t *testing.T) {
	s, plans := explained(t, "set auto_explain.log_analyze = on; set auto_explain.log_timing = off; set plan_cache_mode = force_generic_plan")
	p := fillRows(t, s, "values (1, 'k/a', 'old')")
	admin(t).exec(inSchema(s.schema, "alter table {schema}.actor_rows set (autovacuum_enabled = off); analyze {schema}.actor_rows"))
	wantPruned(t, s, p, 1, 0)
	fillRows(t, s, "select 1, p || i, 'old' from generate_series(1, 3500) i, unnest('{a/,k/,s/}'::text[]) p")
	wantPruned(t, s, p, 6, 7000)
	counts := regexp.MustCompile(`(?:actual rows=|loops=|Filter: )(\d+)`)
	most := 0
	for _, plan := range plans() {
		for _, found := range counts.FindAllStringSubmatch(plan, -1) {
			n, _ := strconv.Atoi(found[1])
			most = max(most, n)
			if n > prunePage {
				t.Fatalf("a step reads %d rows: %s", n, plan)
			}
		}
	}
	if most != prunePage {
		t.Errorf("the plans show %d rows at most, want a page", most)
	}
}
