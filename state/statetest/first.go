package statetest

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/cajun-go/cajun/state"
)

// testFirstRows loads and scans actors with few and with many rows of each prefix. A store may ignore the wish, but it must
// not leave out other rows, or rows in the middle. Loads with different wishes run at the same time.
func testFirstRows(e *env) {
	var stored []state.Stored
	var w *owner
	for i, n := range [][4]int{{}, {1, 1, 0, 0}, {0, 3, 0, 0}, {0, 4, 1, 1}, {20, 2, 20, 20}, {1, 90, 90, 1}, {0, 0, 90, 0}, {2, 0, 0, 0}} {
		w = e.owner(actor(1, fmt.Sprint(i)))
		w.write(w.next())
		all := slices.Concat(numbered("a/", n[0], 1), numbered("k/", n[1], 1), numbered("k0", n[2], 1), numbered(state.EndOfKeys, n[3], 1))
		if len(all) > 0 {
			w.put(state.RecordRows, all)
		}
		stored = append(stored, state.Stored{Key: w.actor.Key, Snapshot: state.Snapshot{Version: w.version, Record: []byte("record"), Rows: all}})
	}
	var loads sync.WaitGroup
	defer loads.Wait()
	for _, first := range []*state.FirstRows{{}, {Prefixes: []string{"k0", "k/"}, Limit: 3}, {Prefixes: []string{"a/", "k0"}, Limit: 1},
		{Prefixes: []string{"k/"}, Limit: 70}, {Prefixes: []string{"k/", "\xff"}, Limit: 2}, {Prefixes: []string{"k/"}}} {
		cut := &env{TB: e.TB, ctx: state.WithFirstRows(e.ctx, first), store: e.store}
		for _, want := range stored {
			loads.Go(func() {
				got, err := e.store.Load(cut.ctx, actor(1, want.Key), w.fence)
				if diff := diffFirstRows(got, want.Snapshot, first); err != nil || diff != "" {
					e.Errorf("Load of %s with %v: %v %s", want.Key, *first, err, diff)
				}
			})
		}
		for _, limit := range []int{1, 100} {
			scanned := cut.scan(shard(1), "", limit)
			if len(scanned) != len(stored) {
				e.Fatalf("Scan with %v has %d actors, want %d", *first, len(scanned), len(stored))
			}
			for i, got := range scanned {
				if diff := diffFirstRows(got.Snapshot, stored[i].Snapshot, first); diff != "" {
					e.Errorf("Scan of %s with %v: %s", got.Key, *first, diff)
				}
			}
		}
	}
}

// diffFirstRows is diffSnapshots for a result that may lack the last rows of some prefixes.
func diffFirstRows(got, want state.Snapshot, first *state.FirstRows) string {
	want.Rows = slices.Clone(want.Rows)
	for _, prefix := range first.Prefixes {
		left := 0
		for _, r := range got.Rows {
			if strings.HasPrefix(r.Name, prefix) {
				left++
			}
		}
		left = max(left, first.Limit)
		want.Rows = slices.DeleteFunc(want.Rows, func(r state.Row) bool {
			if !strings.HasPrefix(r.Name, prefix) {
				return false
			}
			left--
			return left < 0
		})
	}
	return diffSnapshots(got, want)
}
