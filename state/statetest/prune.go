package statetest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// prune deletes the rows of shard 1 with the prefix "k/" whose values begin with "old". It returns how many values it has seen.
func (e *env) prune(f state.Fence) (seen int) {
	e.Helper()
	p := state.Pruning{Shard: shard(1), Fence: f, Prefix: "k/", IsOld: func(value []byte) bool {
		seen++
		return strings.HasPrefix(string(value), "old")
	}}
	for {
		var err error
		p.From, err = state.PrunerOf(e.store).Prune(e.ctx, p)
		if err != nil {
			e.Fatalf("Prune: %v", err)
		}
		if p.From == (state.RowPosition{}) {
			return seen
		}
	}
}

// testPrune has several pages of rows before the prefix, with it, and behind it.
func testPrune(e *env) {
	if state.PrunerOf(e.store) == nil {
		e.Skip("the store is no Pruner")
	}
	const n = 1100
	var many []state.Row
	for _, prefix := range []string{"a/", "k/", "k0"} {
		for i := range n {
			many = append(many, rows(fmt.Sprintf("%s%04d", prefix, i), []string{"old", "new", ""}[i%3])...)
		}
	}
	former := e.mustSeal(shard(1), fence(1, "former"))
	f := fence(2, "owner")
	few := rows("k", "old", "k/", "old", "k/\x00", "new", "k/\xff", "old")
	want := map[state.Actor]*state.Snapshot{actor(1, "a"): {Rows: many}, actor(1, "a\x00"): {Rows: few}, actor(2, "a"): {Rows: few},
		{Shard: state.Shard{Kind: kind + "2", Number: 1}, Key: "a"}: {Rows: few}}
	for a, s := range want {
		e.mustSeal(a.Shard, f)
		for part := range slices.Chunk(s.Rows, e.store.Limits().Rows) {
			e.mustCommit(state.Commit{Actor: a, Fence: f, Version: s.Version, Put: part})
			s.Version++
		}
	}
	e.prune(former)
	if seen := e.prune(f); seen != n+3 {
		e.Errorf("Prune has seen %d values after a call of a former owner, want %d", seen, n+3)
	}
	for a, s := range want {
		s.Rows = slices.DeleteFunc(slices.Clone(s.Rows), func(r state.Row) bool {
			return a.Shard == shard(1) && strings.HasPrefix(r.Name, "k/") && string(r.Value) == "old"
		})
		e.wantStored(a, f, *s)
	}
}
