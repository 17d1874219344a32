package statetest

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// read returns the actors in a range.
func read(e *env, r state.Range, row string) (all []state.FoundActor) {
	e.Helper()
	if err := e.store.Read(e.ctx, r, row, func(a state.FoundActor) bool {
		all = append(all, a)
		return true
	}); err != nil {
		e.Fatalf("Read: %v", err)
	}
	return all
}

// wantRead checks that Read and Count have the entries of a range.
func wantRead(e *env, r state.Range, want []state.Found) {
	e.Helper()
	r.Limit, want = 1, slices.Clone(want)
	if n, err := e.store.Count(e.ctx, r); n != len(want) || err != nil {
		e.Fatalf("Count(%.300q) = %d, %v, want %d", fmt.Sprint(r), n, err, len(want))
	}
	for _, r.Descending = range []bool{false, true} {
		for _, r.Limit = range []int{2, math.MaxInt32} {
			got := read(e, r, "row")
			if !slices.EqualFunc(got, want[:min(r.Limit, len(want))], func(a state.FoundActor, f state.Found) bool { return a.Found == f }) {
				e.Fatalf("Read(%.300q) = %.500v, want %.500v", fmt.Sprint(r), got, want)
			}
		}
		slices.Reverse(want)
	}
}

func testRead(e *env) {
	f := e.mustSeal(shard(1), fence(1, "s"))
	entries := []state.IndexEntry{inIndex("i", "v")}
	e.mustCommit(state.Commit{Actor: actor(1, "a"), Fence: f, Record: []byte("A"), Put: rows("r", "1", "row", "2", "rows", "3"), PutIndex: entries},
		state.Commit{Actor: actor(1, "b"), Fence: f, Record: []byte("B"), PutIndex: entries})
	r := state.Range{Kind: kind, Index: "i", Limit: 10}
	got := read(e, r, "row")
	want := []state.Snapshot{{Version: 1, Record: []byte("A"), Rows: rows("row", "2")}, {Version: 1, Record: []byte("B")}}
	if !slices.EqualFunc(got, want, func(a state.FoundActor, s state.Snapshot) bool { return diffSnapshots(a.Snapshot, s) == "" }) {
		e.Errorf("Read = %v, want %v", got, want)
	}
	calls := 0
	if err := e.store.Read(e.ctx, r, "row", func(state.FoundActor) bool { calls++; return false }); err != nil || calls != 1 {
		e.Errorf("Read called yield %d times after it had returned false, and returned %v", calls-1, err)
	}
	r.Limit = 0
	if err := e.store.Read(e.ctx, r, "row", nil); !errors.Is(err, state.ErrInvalid) {
		e.Errorf("Read without a limit = %v, want ErrInvalid", err)
	}
}

// testReadMoment changes the last actors during the loop. There are more actors and bytes than stores read at once.
func testReadMoment(e *env) {
	const n = 1200
	f := e.mustSeal(shard(1), fence(1, "s"))
	record := bytes.Repeat([]byte("r"), 8000)
	var all []state.Commit
	for i := range n {
		all = append(all, state.Commit{Actor: actor(1, fmt.Sprintf("%04d", i)), Fence: f, Record: record, PutIndex: []state.IndexEntry{inIndex("i", "v")}})
	}
	for some := range slices.Chunk(all, 20) {
		e.mustCommit(some...)
	}
	seen := 0
	err := e.store.Read(e.ctx, state.Range{Kind: kind, Index: "i", Limit: 2 * n}, "row", func(a state.FoundActor) bool {
		seen++
		if seen == 1 {
			e.mustCommit(state.Commit{Actor: all[n-1].Actor, Fence: f, Version: 1, Record: []byte("later")},
				state.Commit{Actor: all[n-2].Actor, Fence: f, Version: 1, Record: []byte("later"), DeleteIndex: all[0].PutIndex})
		}
		if !bytes.Equal(a.Record, record) {
			e.Errorf("the record of %s is %.20q, which a commit during the loop has written", a.Actor.Key, a.Record)
		}
		return true
	})
	if err != nil || seen != n || len(read(e, state.Range{Kind: kind, Index: "i", Limit: 2 * n}, "row")) != n-1 {
		e.Errorf("Read returned %d of %d actors as they were at its beginning, and %v", seen, n, err)
	}
}

// testWitness checks that a witness holds only for the stored version of its actor. A store may ignore witnesses.
func testWitness(e *env) {
	f := e.mustSeal(shard(1), fence(1, "s"))
	e.mustCommit(state.Commit{Actor: actor(1, "a"), Fence: f, PutIndex: []state.IndexEntry{inIndex("i", "v")}},
		state.Commit{Actor: actor(1, "w"), Fence: f})
	e.mustCommit(state.Commit{Actor: actor(1, "w"), Fence: f, Version: 1})
	for key, stored := range map[string]uint64{"w": 2, "unwritten": 0} {
		for index, entries := range map[string]int{"i": 1, "empty": 0} {
			for _, expected := range []uint64{0, 1, 2} {
				for name, count := range counters(e) {
					w := &state.Witness{Actor: actor(1, key), Version: expected}
					n, err := count(state.Range{Kind: kind, Index: index, Limit: 10, Witness: w})
					if n != entries || err != nil || (w.Holds() && expected != stored) {
						e.Errorf("%s of index %s: %d entries, %v; version %d of %q holds: %t", name, index, n, err, expected, key, w.Holds())
					}
				}
			}
		}
	}
}

// counters returns the ways to read a range. Each returns the number of entries.
func counters(e *env) map[string]func(state.Range) (int, error) {
	return map[string]func(state.Range) (int, error){
		"Find": func(r state.Range) (int, error) {
			found, err := e.store.Find(e.ctx, r)
			return len(found), err
		},
		"Count": func(r state.Range) (int, error) { return e.store.Count(e.ctx, r) },
		"Read":  func(r state.Range) (int, error) { return len(read(e, r, "row")), nil },
	}
}
