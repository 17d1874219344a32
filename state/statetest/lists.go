package statetest

import (
	"fmt"
	"math"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// agendaShards lists the shards of a kind that have agendas, in pages of limit.
func agendaShards(e *env, kind string, from uint32, limit int) []uint32 {
	e.Helper()
	var all []uint32
	for {
		page, err := e.store.AgendaShards(e.ctx, kind, from, limit)
		if err != nil {
			e.Fatalf("AgendaShards(%q, %d, %d): %v", kind, from, limit, err)
		}
		if len(page) > limit {
			e.Fatalf("AgendaShards(%q, %d, %d) has %d shards", kind, from, limit, len(page))
		}
		all = append(all, page...)
		if len(page) < limit || page[len(page)-1] == math.MaxUint32 {
			return all
		}
		from = page[len(page)-1] + 1
	}
}

// find reads a whole range in pages of limit.
func (e *env) find(r state.Range, limit int) []state.Found {
	e.Helper()
	r.Limit = limit
	var all []state.Found
	for {
		page, err := e.store.Find(e.ctx, r)
		if err != nil {
			e.Fatalf("Find(%+v): %v", r, err)
		}
		if len(page) > limit {
			e.Fatalf("Find(%+v) has %d entries", r, len(page))
		}
		all = append(all, page...)
		if len(page) < limit {
			return all
		}
		last := page[len(page)-1].Position()
		if r.Descending {
			r.To = last
		} else {
			r.From = last.Next()
		}
	}
}

// wantFound checks the entries of a range in both orders and with several page sizes.
func (e *env) wantFound(r state.Range, want ...state.Found) {
	e.Helper()
	e.wantPages(r, []int{1, 2, len(want) + 1, math.MaxInt32}, want)
	wantRead(e, r, want)
}

// wantPages checks the entries of a range in both orders and in pages of each limit.
func (e *env) wantPages(r state.Range, limits []int, want []state.Found) {
	e.Helper()
	want = slices.Clone(want)
	for _, r.Descending = range []bool{false, true} {
		for _, limit := range limits {
			if got := e.find(r, limit); !slices.Equal(got, want) {
				e.Fatalf("Find(%.300q) in pages of %d = %.500q, want %.500q", fmt.Sprint(r), limit, got, want)
			}
		}
		slices.Reverse(want)
	}
}

// putFound writes actors with one entry of an index each.
func (e *env) putFound(index string, entries []state.Found) {
	e.Helper()
	for n := range uint32(3) {
		e.mustSeal(shard(n), fence(1, "s"))
		var cs []state.Commit
		for _, f := range entries {
			if f.Actor.Shard != shard(n) {
				continue
			}
			version := e.mustLoad(f.Actor, fence(1, "s")).Version
			cs = append(cs, state.Commit{Actor: f.Actor, Fence: fence(1, "s"), Version: version,
				PutIndex: []state.IndexEntry{inIndex(index, f.Value)}})
		}
		e.mustCommit(cs...)
	}
}
