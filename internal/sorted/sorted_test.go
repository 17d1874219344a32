package sorted

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

// TestSortedEqualsSlice compares a sorted set with a plain slice, while it grows to many pages and becomes empty again.
func TestSortedEqualsSlice(t *testing.T) {
	type item struct{ key, value int }
	const keys = 8 * maxPage
	s := New(func(a, b item) int { return cmp.Compare(a.key, b.key) })
	var want []item
	rnd := rand.New(rand.NewPCG(1, 2))
	for round, puts := range []bool{true, true, false, false, true} {
		for _, key := range rnd.Perm(keys) {
			v := item{key, round}
			i, found := slices.BinarySearchFunc(want, v, s.compare)
			if found {
				want = slices.Delete(want, i, i+1)
			}
			if puts {
				want = slices.Insert(want, i, v)
				s.Put(v)
			} else {
				s.Delete(v)
			}
			at := item{key: rnd.IntN(keys+2) - 1}
			i, found = slices.BinarySearchFunc(want, at, s.compare)
			upTo := want[:i]
			if found {
				upTo = want[:i+1]
			}
			if floor, ok := s.Floor(at); ok != (len(upTo) > 0) || (ok && floor != upTo[len(upTo)-1]) {
				t.Fatalf("round %d: the floor of %d is %v, %t in %v", round, at.key, floor, ok, want)
			}
			below := slices.Collect(s.Below(at))
			slices.Reverse(below)
			if from := slices.Collect(s.From(at)); !slices.Equal(below, want[:i]) || !slices.Equal(from, want[i:]) {
				t.Fatalf("round %d, at %d: got %v and %v, want %v", round, at.key, below, from, want)
			}
		}
		if (puts && len(s.pages) < keys/maxPage) || (!puts && len(s.pages) > 0) {
			t.Errorf("round %d: %d items are on %d pages", round, len(want), len(s.pages))
		}
	}
}
