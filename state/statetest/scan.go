package statetest

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/state"
)

func diffStored(got, want []state.Stored) string {
	for i := range min(len(got), len(want)) {
		if got[i].Key != want[i].Key {
			return fmt.Sprintf("actor %d has the key %.80q, want %.80q", i, got[i].Key, want[i].Key)
		}
		if diff := diffSnapshots(got[i].Snapshot, want[i].Snapshot); diff != "" {
			return fmt.Sprintf("actor %.80q: %s", want[i].Key, diff)
		}
	}
	if len(got) != len(want) {
		return fmt.Sprintf("%d actors, want %d", len(got), len(want))
	}
	return ""
}

func testScan(e *env) {
	e.wantScan(shard(1), "")
	var want []state.Stored
	for i, k := range awkward() {
		for _, s := range []state.Shard{shard(1), shard(10), {Kind: kind + "s", Number: 1}} {
			f := e.mustSeal(s, fence(1, "s"))
			c := state.Commit{Actor: state.Actor{Shard: s, Key: k}, Fence: f, Record: fmt.Append(nil, s, i)}
			for n := range i % 4 {
				c.Put = append(c.Put, rows(strings.Repeat("\xff", n+1), fmt.Sprint(n))...)
			}
			e.mustCommit(c)
			if s == shard(1) {
				want = append(want, state.Stored{Key: k, Snapshot: asStored(c)})
			}
		}
	}
	e.mustSeal(shard(1), fence(2, "t"))
	e.wantScan(shard(1), "", want...)
	for i := range want {
		e.wantScan(shard(1), want[i].Key, want[i+1:]...)
	}
	for _, limit := range []int{0, -1} {
		if _, err := e.store.Scan(e.ctx, shard(1), "", limit); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("Scan with limit %d: got %v, want ErrInvalid", limit, err)
		}
	}
	if _, err := e.store.Scan(e.ctx, state.Shard{}, "", 1); !errors.Is(err, state.ErrInvalid) {
		e.Errorf("Scan of no kind: got %v, want ErrInvalid", err)
	}
}

// testScanLarge reads actors that are larger than a request, among small ones.
func testScanLarge(e *env) {
	f := e.mustSeal(shard(1), fence(1, "s"))
	value := make([]byte, 500<<10)
	var want []state.Stored
	for i := range 6 {
		c := state.Commit{Actor: actor(1, fmt.Sprintf("%02d", i)), Fence: f, Record: []byte("r")}
		if i%3 != 0 {
			e.mustCommit(c)
			want = append(want, state.Stored{Key: c.Actor.Key, Snapshot: asStored(c)})
			continue
		}
		snap := state.Snapshot{Record: c.Record}
		for n := range uint64(7) {
			c.Version, c.Put = n, []state.Row{{Name: fmt.Sprint(n), Value: value}}
			e.mustCommit(c)
			snap.Version, snap.Rows = n+1, append(snap.Rows, c.Put...)
		}
		want = append(want, state.Stored{Key: c.Actor.Key, Snapshot: snap})
	}
	c := state.Commit{Actor: actor(1, "many rows"), Fence: f}
	var snap state.Snapshot
	for n := range uint64(8) {
		c.Version = n
		c.Put = nil
		for i := range 30 {
			c.Put = append(c.Put, state.Row{Name: fmt.Sprintf("%d/%02d", n, i), Value: value[:30<<10]})
		}
		e.mustCommit(c)
		snap.Version, snap.Rows = n+1, append(snap.Rows, c.Put...)
	}
	want = append(want, state.Stored{Key: c.Actor.Key, Snapshot: snap})
	e.mustCommit(state.Commit{Actor: actor(1, "zz"), Fence: f})
	want = append(want, state.Stored{Key: "zz", Snapshot: state.Snapshot{Version: 1}})
	e.wantScan(shard(1), "", want...)
}

// testScanMoment reads actors while commits change all their rows.
func testScanMoment(e *env) {
	f := e.mustSeal(shard(1), fence(1, "s"))
	write := func(version uint64) error {
		var cs []state.Commit
		for _, k := range []string{"a", "b"} {
			c := state.Commit{Actor: actor(1, k), Fence: f, Version: version, Record: fmt.Append(nil, version)}
			for i := range e.store.Limits().Rows / 2 {
				c.Put = append(c.Put, state.Row{Name: fmt.Sprint(i), Value: c.Record})
			}
			cs = append(cs, c)
		}
		return e.commit(cs...)
	}
	if err := write(0); err != nil {
		e.Fatal(err)
	}
	var writer sync.WaitGroup
	defer writer.Wait()
	var written atomic.Bool
	writer.Go(func() {
		defer written.Store(true)
		for version := uint64(1); version < 50; version++ {
			if err := write(version); err != nil {
				e.Errorf("Commit: %v", err)
				return
			}
		}
	})
	for !written.Load() {
		for _, a := range e.scan(shard(1), "", 10) {
			for _, r := range a.Rows {
				if string(r.Value) != string(a.Record) || string(a.Record) != fmt.Sprint(a.Version-1) {
					e.Fatalf("actor %s has version %d, record %s and row %s", a.Key, a.Version, a.Record, r.Value)
				}
			}
		}
	}
}
