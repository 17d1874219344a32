package statetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// inIndex returns an entry of an index.
func inIndex(index, value string) state.IndexEntry {
	return state.IndexEntry{Index: index, Value: value}
}

// awkward returns values and keys in the order of their bytes, which many encodings and collations change.
func awkward() []string {
	return []string{"\x00", "\x00\x00", "\x00\x01", "\x01", "\x01\x01", "\x01\x02", "!", "-", "/", "//", "0", "A", "B",
		"a", "a\x00",
		"a\x00b", "a\x01", "a/", "aa", "b", "~", "\u00e4", "\U0010ffff"}
}

// testIndexOrder checks the order of entries by value and key. Values are arbitrary bytes.
func testIndexOrder(e *env) {
	values := append([]string{""}, awkward()...)
	values = append(values, "\xff", "\xff\xff", strings.Repeat("\xff", state.MaxValueBytes))
	var want []state.Found
	for n, v := range values {
		for _, k := range []string{"a\x00", "a", "b"} {
			want = append(want, state.Found{Value: v, Actor: actor(uint32(n%3), fmt.Sprint(k, n))})
		}
	}
	e.putFound("i", want)
	e.wantFound(state.Range{Kind: kind, Index: "i"}, want...)
	// Keys with the same value.
	want = nil
	for _, k := range awkward() {
		want = append(want, state.Found{Value: "v", Actor: actor(1, k)})
	}
	e.putFound("keys", want)
	e.wantFound(state.Range{Kind: kind, Index: "keys"}, want...)
	whole := []int{len(want) + 1}
	for i, f := range want {
		e.wantPages(state.Range{Kind: kind, Index: "keys", From: f.Position()}, whole, want[i:])
		e.wantPages(state.Range{Kind: kind, Index: "keys", From: f.Position().Next()}, whole, want[i+1:])
		e.wantPages(state.Range{Kind: kind, Index: "keys", To: f.Position()}, whole, want[:i])
	}
}

func testIndexRanges(e *env) {
	var all []state.Found
	for _, v := range []string{"a", "b", "b\x00", "c"} {
		for _, k := range []string{"k1", "k2"} {
			all = append(all, state.Found{Value: v, Actor: actor(uint32(len(all)%3), k+v)})
		}
	}
	e.putFound("i", all)
	at := func(value, key string) state.Position { return state.Position{Value: value, Key: key} }
	for _, test := range []struct {
		from, to state.Position
		want     []state.Found
	}{
		{at("", ""), at("", ""), all},
		{at("a", ""), at("b", ""), all[:2]},
		{at("b", ""), at("b\x00", ""), all[2:4]},
		{at("b", ""), at("c", ""), all[2:6]},
		{at("b", "k2"), at("c", "k2"), all[3:7]},
		{at("b", "k3"), at("", ""), all[4:]},
		{at("c", ""), at("b", ""), nil},
		{at("b", ""), at("b", ""), nil},
		{at("d", ""), at("", ""), nil},
		{at("", ""), at("a", ""), nil},
	} {
		e.wantFound(state.Range{Kind: kind, Index: "i", From: test.from, To: test.to}, test.want...)
	}
}

func testIndexChanges(e *env) {
	a := actor(1, "a")
	b := actor(1, "b")
	f := e.mustSeal(shard(1), fence(1, "s"))
	r := state.Range{Kind: kind, Index: "i"}
	found := func(a state.Actor, v string) state.Found { return state.Found{Value: v, Actor: a} }
	entries := func(values ...string) (list []state.IndexEntry) {
		for _, v := range values {
			list = append(list, inIndex("i", v))
		}
		return list
	}
	e.wantFound(r)
	e.mustCommit(state.Commit{Actor: a, Fence: f, PutIndex: entries("1", "2")},
		state.Commit{Actor: b, Fence: f, PutIndex: entries("2")})
	e.wantFound(r, found(a, "1"), found(a, "2"), found(b, "2"))
	// A commit without changes keeps the entries. An entry may be put again, and a missing one may be deleted.
	e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 1}, check(b, f, 1))
	e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 2, PutIndex: entries("1"), DeleteIndex: entries("none")})
	e.wantFound(r, found(a, "1"), found(a, "2"), found(b, "2"))
	e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 3, PutIndex: entries("3"), DeleteIndex: entries("2")})
	e.wantFound(r, found(a, "1"), found(b, "2"), found(a, "3"))
	g := e.mustSeal(shard(1), fence(2, "t"))
	e.wantFound(r, found(a, "1"), found(b, "2"), found(a, "3"))
	e.mustCommit(state.Commit{Actor: a, Fence: g, Version: 4, DeleteIndex: entries("1", "3")},
		state.Commit{Actor: b, Fence: g, Version: 1, DeleteIndex: entries("2")})
	e.wantFound(r)
}

// testIndexAtomic checks that refused commits leave the index as it was.
func testIndexAtomic(e *env) {
	a := actor(1, "a")
	b := actor(2, "b")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	g := e.mustSeal(b.Shard, fence(7, "t"))
	old := []state.IndexEntry{inIndex("i", "old")}
	changed := []state.IndexEntry{inIndex("i", "new")}
	e.mustCommit(state.Commit{Actor: a, Fence: f, PutIndex: old}, state.Commit{Actor: b, Fence: g, PutIndex: old})
	commits := func() []state.Commit {
		return []state.Commit{{Actor: a, Fence: f, Version: 1, PutIndex: changed, DeleteIndex: old},
			{Actor: b, Fence: g, Version: 1, PutIndex: changed, DeleteIndex: old}}
	}
	for i := range commits() {
		for _, spoil := range []func(*state.Commit){
			func(c *state.Commit) { c.Version++ },
			func(c *state.Commit) { c.Fence.Epoch-- },
			func(c *state.Commit) { c.Fence.Session = "other" },
		} {
			cs := commits()
			spoil(&cs[i])
			if err := e.commit(cs...); err == nil {
				e.Fatalf("the store took %+v", cs[i])
			}
			e.wantFound(state.Range{Kind: kind, Index: "i"}, state.Found{Value: "old", Actor: a},
				state.Found{Value: "old", Actor: b})
		}
	}
	e.mustCommit(commits()...)
	e.wantFound(state.Range{Kind: kind, Index: "i"}, state.Found{Value: "new", Actor: a},
		state.Found{Value: "new", Actor: b})
}

func testIndexesApart(e *env) {
	kinds := []string{"a", "a.", "a.b", "b"}
	indexes := []string{"a", "a.", "ab", "b", "\u00e4", "-", strings.Repeat("i", state.MaxIndexBytes)}
	for n, k := range kinds {
		s := state.Shard{Kind: k, Number: uint32(n)}
		f := e.mustSeal(s, fence(1, "s"))
		c := state.Commit{Actor: state.Actor{Shard: s, Key: "k"}, Fence: f}
		for _, i := range indexes {
			c.PutIndex = append(c.PutIndex, inIndex(i, k+i))
		}
		e.mustCommit(c)
	}
	for n, k := range kinds {
		for _, i := range indexes {
			e.wantFound(state.Range{Kind: k, Index: i},
				state.Found{Value: k + i, Actor: state.Actor{Shard: state.Shard{Kind: k, Number: uint32(n)}, Key: "k"}})
		}
		e.wantFound(state.Range{Kind: k, Index: "none"})
	}
	e.wantFound(state.Range{Kind: "none", Index: "a"})
}

func testIndexInvalid(e *env) {
	a := actor(1, "k")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	good := inIndex("i", "v")
	for name, c := range map[string]state.Commit{
		"no name":      {PutIndex: []state.IndexEntry{{Value: "v"}}},
		"long name":    {PutIndex: []state.IndexEntry{inIndex(strings.Repeat("i", state.MaxIndexBytes+1), "v")}},
		"slash":        {DeleteIndex: []state.IndexEntry{inIndex("a/b", "v")}},
		"not UTF-8":    {DeleteIndex: []state.IndexEntry{inIndex("\xff", "v")}},
		"long value":   {PutIndex: []state.IndexEntry{inIndex("i", strings.Repeat("v", state.MaxValueBytes+1))}},
		"twice":        {PutIndex: []state.IndexEntry{good, good}},
		"put and gone": {PutIndex: []state.IndexEntry{good}, DeleteIndex: []state.IndexEntry{good}},
		"in a check":   {Check: true, PutIndex: []state.IndexEntry{good}},
	} {
		c.Actor = a
		c.Fence = f
		if err := e.commit(c); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("%s: got %v, want ErrInvalid", name, err)
		}
	}
	for name, r := range map[string]state.Range{
		"no limit": {Kind: kind, Index: "i"},
		"no kind":  {Index: "i", Limit: 1},
		"no index": {Kind: kind, Limit: 1},
		"slash":    {Kind: kind, Index: "a/b", Limit: 1},
	} {
		if list, err := e.store.Find(e.ctx, r); !errors.Is(err, state.ErrInvalid) || len(list) > 0 {
			e.Errorf("Find with %s = %v, %v, want ErrInvalid", name, list, err)
		}
	}
	e.wantFound(state.Range{Kind: kind, Index: "i"})
	e.wantStored(a, f, state.Snapshot{})
}

// testIndexMany writes as many entries as one commit takes, and more than one commit can write.
func testIndexMany(e *env) {
	rows := e.store.Limits().Rows
	f := e.mustSeal(shard(1), fence(1, "s"))
	var want []state.Found
	for n := range 5 {
		c := state.Commit{Actor: actor(1, fmt.Sprint("k", n)), Fence: f}
		for i := range rows {
			v := fmt.Sprintf("%d/%06d", n, i)
			c.PutIndex = append(c.PutIndex, inIndex("i", v))
			want = append(want, state.Found{Value: v, Actor: c.Actor})
		}
		e.mustCommit(c)
	}
	for _, limit := range []int{100, 5 * rows} {
		if got := e.find(state.Range{Kind: kind, Index: "i"}, limit); !slices.Equal(got, want) {
			e.Fatalf("in pages of %d: got %d entries, want %d", limit, len(got), len(want))
		}
	}
	c := state.Commit{Actor: actor(1, "k0"), Fence: f, Version: 1}
	for _, found := range want[:rows] {
		c.DeleteIndex = append(c.DeleteIndex, inIndex("i", found.Value))
	}
	over := c
	over.DeleteIndex = append(slices.Clone(c.DeleteIndex), inIndex("i", "more"))
	if err := e.commit(over); !errors.Is(err, state.ErrTooLarge) {
		e.Errorf("one index entry more than Limits().Rows: got %v, want ErrTooLarge", err)
	}
	e.mustCommit(c)
	if got := e.find(state.Range{Kind: kind, Index: "i"}, 1000); !slices.Equal(got, want[rows:]) {
		e.Fatalf("after the deletion: got %d entries, want %d", len(got), len(want)-rows)
	}
}
