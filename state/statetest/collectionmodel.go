package statetest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// rowModel is the rows of a collection, or those beside a record.
type rowModel map[string]string

func (m rowModel) apply(c state.CollectionChange) {
	maps.DeleteFunc(m, func(key, _ string) bool {
		return slices.Contains(c.Delete, key) || slices.ContainsFunc(c.Purge, func(s state.Span) bool { return s.Contains(key) })
	})
	for _, r := range c.Put {
		m[r.Name] = string(r.Value)
	}
}

func (m rowModel) rows() (all []state.Row) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		all = append(all, state.Row{Name: key, Value: []byte(m[key])})
	}
	return all
}

// dice makes random changes. Its keys have the lowest and the highest byte, and begin with each other. Some differ only behind
// their eighth byte, and some have the maximum size.
type dice struct{ *rand.Rand }

func (d dice) keys(most int) []string {
	starts := []string{"", "", "\x00\x00\x00\x00\x00\x00\x00", "evt_2026", "evt_2026_", state.EndOfKeys[:7], state.EndOfKeys[:state.MaxRowKeyBytes-2]}
	keys := make([]string, d.IntN(most+1))
	for i := range keys {
		keys[i] = starts[d.IntN(len(starts))]
		for range 1 + d.IntN(2) {
			keys[i] += []string{"\x00", "\x01", "\x80", "\xff"}[d.IntN(4)]
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

func (d dice) spans(most int) (spans []state.Span) {
	bounds := slices.Concat([]string{""}, d.keys(most), []string{state.EndOfKeys})
	for i := range len(bounds) - 1 {
		switch d.IntN(4) {
		case 0:
			spans = append(spans, state.Span{From: bounds[i], To: bounds[i+1]})
		case 1:
			spans = append(spans, state.KeySpan(bounds[i]))
		}
	}
	return spans
}

func (d dice) change(collection uint64) state.CollectionChange {
	c := state.CollectionChange{Collection: collection}
	onlyPuts := d.IntN(2) == 0
	for _, key := range d.keys(12) {
		if !onlyPuts && d.IntN(3) == 0 {
			c.Delete = append(c.Delete, key)
		} else {
			c.Put = append(c.Put, state.Row{Name: key, Value: []byte(strings.Repeat(fmt.Sprint(d.Uint32()), d.IntN(3)))})
		}
	}
	if onlyPuts || collection == state.RecordRows {
		return c
	}
	c.Purge = d.spans(6)
	c.SetsGaps = d.IntN(2) == 0
	if c.SetsGaps {
		c.Gaps = d.spans(4)
	}
	return c
}

// testCollectionModel compares random commits and queries with maps.
func testCollectionModel(e *env) {
	d := dice{rand.New(rand.NewPCG(1, 2))}
	collections := []uint64{state.RecordRows, firstCollection, lastCollection}
	owners := []*owner{e.owner(actor(1, "a")), e.owner(actor(1, "b"))}
	models := [2][3]rowModel{{{}, {}, {}}, {{}, {}, {}}}
	for range 100 {
		var commits []state.Commit
		for i, w := range owners[:1+d.IntN(2)] {
			c := w.next()
			for n, collection := range collections {
				if d.IntN(2) == 0 {
					continue
				}
				change := d.change(collection)
				models[i][n].apply(change)
				change.Remove = len(models[i][n]) == 0
				if collection == state.RecordRows {
					c.Put = change.Put
					c.Delete = change.Delete
				} else {
					c.Collections = append(c.Collections, change)
				}
			}
			commits = append(commits, c)
			w.version++
		}
		e.mustCommit(commits...)
		for n, collection := range collections {
			i := d.IntN(2)
			q := owners[i].query(collection)
			if spans := d.spans(d.IntN(10)); len(spans) > 0 {
				q.Spans = spans
			}
			q.Limit, q.Descending, q.KeysOnly = 1+d.IntN(40), d.IntN(2) == 0, d.IntN(4) == 0
			e.wantRows(q, models[i][n].rows())
		}
	}
}
