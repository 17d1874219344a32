package statetest

import (
	"errors"
	"math"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// testAgendaFilters lists and counts the agendas of a kind. Every store must have the same results, also one that is no AgendaFinder.
func testAgendaFilters(e *env) {
	const kind = "a.b"
	all := writeAgendas(e, kind, 0, 1, 2, 9, 10, 101, math.MaxUint32)
	for _, other := range []string{"a", "a.", "a.b0", "a.c"} {
		writeAgendas(e, other, 1)
	}

	var dead uint64
	for _, f := range all {
		dead += uint64(f.Agenda.Dead)
	}
	for kind, want := range map[string]uint64{kind: dead, "b": 0} {
		if got, err := state.CountDead(e.ctx, e.store, kind); err != nil || got != want {
			e.Errorf("CountDead(%q) = %d, %v, want %d", kind, got, err, want)
		}
	}

	for _, test := range []struct {
		filter state.AgendaFilter
		// dues has the due times of the selected agendas.
		dues []int64
	}{
		{state.AgendaFilter{}, []int64{0, 1, 4, 5, 6, 8, math.MaxInt64}},
		{state.AgendaFilter{HasDead: true}, []int64{0, 8}},
		{state.AgendaFilter{Due: []int64{1, math.MaxInt64}}, []int64{1, math.MaxInt64}},
		{state.AgendaFilter{DueMod4: []int64{0}}, []int64{4, 8}},
		{state.AgendaFilter{HasDead: true, Due: []int64{1}, DueMod4: []int64{2, 3}}, []int64{0, 1, 6, 8, math.MaxInt64}},
		{state.AgendaFilter{Due: []int64{7}}, nil},
	} {
		selected := func(list []state.FoundAgenda) []state.FoundAgenda {
			return slices.DeleteFunc(slices.Clone(list), func(f state.FoundAgenda) bool { return !slices.Contains(test.dues, f.Agenda.Due) })
		}
		wantFiltered(e, state.Actor{Shard: state.Shard{Kind: kind}}, test.filter, selected(all))
		wantFiltered(e, state.Actor{Shard: state.Shard{Kind: kind, Number: math.MaxUint32}}, test.filter, selected(all[len(all)-7:]))
		for i := 0; i < len(all); i += 6 {
			wantFiltered(e, all[i].Actor, test.filter, selected(all[i+1:]))
		}
	}
}

// writeAgendas writes seven agendas into each shard, and returns them in order.
func writeAgendas(e *env, kind string, shards ...uint32) (all []state.FoundAgenda) {
	e.Helper()
	agendas := []state.Agenda{{Dead: math.MaxUint32}, {Due: 1}, {Due: 4}, {Due: 5}, {Due: 6}, {Due: 8, Dead: 2}, {Due: math.MaxInt64}}
	for _, number := range shards {
		s := state.Shard{Kind: kind, Number: number}
		f := e.mustSeal(s, fence(1, "s"))
		var commits []state.Commit
		for i, key := range []string{"\x00", "\x01/", "a", "a\x00", "a/b", "b", "\U0010ffff"} {
			a := state.Actor{Shard: s, Key: key}
			commits = append(commits, state.Commit{Actor: a, Fence: f, Agenda: &agendas[i]})
			all = append(all, state.FoundAgenda{Actor: a, Agenda: agendas[i]})
		}
		e.mustCommit(commits...)
	}
	return all
}

// wantFiltered checks the agendas that a filter selects behind an actor.
func wantFiltered(e *env, after state.Actor, filter state.AgendaFilter, want []state.FoundAgenda) {
	e.Helper()
	var got []state.FoundAgenda
	err := filter.Each(e.ctx, e.store, after.Shard.Kind, after, func(a state.Actor, agenda state.Agenda) bool {
		got = append(got, state.FoundAgenda{Actor: a, Agenda: agenda})
		return true
	})
	if err != nil || !slices.Equal(got, want) {
		e.Fatalf("%+v after %v: got %v, %v, want %v", filter, after, got, err, want)
	}

	if finder := state.AgendaFinderOf(e.store); finder != nil {
		got, err := finder.FindAgendas(e.ctx, state.AgendaQuery{After: after, Filter: filter, Limit: 3})
		if want := want[:min(len(want), 3)]; err != nil || !slices.Equal(got, want) {
			e.Fatalf("a page of %+v after %v: got %v, %v, want %v", filter, after, got, err, want)
		}
	}
}

func testAgendaQueriesInvalid(e *env) {
	finder := state.AgendaFinderOf(e.store)
	if finder == nil {
		e.Skip("the store is no state.AgendaFinder")
	}
	wantErrors := func(kind string, want error) {
		e.Helper()
		if _, err := finder.FindAgendas(e.ctx, state.AgendaQuery{After: state.Actor{Shard: state.Shard{Kind: kind}}, Limit: 1}); !errors.Is(err, want) {
			e.Errorf("FindAgendas of %q: got %v, want %v", kind, err, want)
		}
		if _, err := finder.CountDead(e.ctx, kind); !errors.Is(err, want) {
			e.Errorf("CountDead of %q: got %v, want %v", kind, err, want)
		}
	}

	for _, bad := range []string{"", "a/b", "\xff"} {
		wantErrors(bad, state.ErrInvalid)
	}
	for _, limit := range []int{0, -1} {
		if _, err := finder.FindAgendas(e.ctx, state.AgendaQuery{After: actor(1, ""), Limit: limit}); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("FindAgendas with limit %d: got %v, want ErrInvalid", limit, err)
		}
	}
	if err := e.store.Close(); err != nil {
		e.Fatalf("Close: %v", err)
	}
	wantErrors(kind, state.ErrClosed)
}
