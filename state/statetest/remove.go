package statetest

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// testBinaryPrefixes deletes prefixes that end with any bytes, as those of the steps of processes do.
func testBinaryPrefixes(e *env) {
	a := actor(1, "a")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	ends := []string{"\x00\x7f", "\x00\x80", "\x00\x81", "\x00\xfe", "\x00\xff", "\x01\x00", "\xc2\x80", "\xc2\xf0", "\xc2\xf7",
		"\xef\xbf\xbd", "\xf0\x80", "\xff\xfe", "\xff\xff"}
	var left []state.Row
	for _, end := range ends {
		left = append(left, state.Row{Name: "s/" + end + "step", Value: []byte(end)})
	}
	e.mustCommit(state.Commit{Actor: a, Fence: f, Put: left})
	for i, end := range ends[:len(ends)-1] {
		version := uint64(i + 1)
		e.mustCommit(state.Commit{Actor: a, Fence: f, Version: version, DeletePrefixes: []string{"s/" + end}})
		e.wantStored(a, f, state.Snapshot{Version: version + 1, Rows: left[i+1:]})
	}
}

func testDeletePrefixes(e *env) {
	a := actor(1, "a")
	b := actor(1, "a\x00")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	all := rows("a", "1", "a\x00", "2", "a/", "3", "a/\x00", "4", "a/b", "5", "a/\xff\xff", "6", "a0", "7", "b", "8",
		"\xff", "9",
		"\xff\xff", "10", "\xff\xff\xff", "11")
	e.mustCommit(state.Commit{Actor: a, Fence: f, Put: all}, state.Commit{Actor: b, Fence: f, Put: all})
	rest := func(names ...string) (left []state.Row) {
		for _, r := range all {
			if slices.Contains(names, r.Name) {
				left = append(left, r)
			}
		}
		return left
	}
	e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 1, DeletePrefixes: []string{"a/", "none", "\xff\xff"}})
	left := rest("a", "a\x00", "a0", "b", "\xff")
	e.wantStored(a, f, state.Snapshot{Version: 2, Rows: left})
	// Rows that the same commit puts stay.
	put := rows("a", "new", "a/", "new", "c", "new", "\xff\xff", "new")
	e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 2, DeletePrefixes: []string{"a", "\xff"}, Put: put,
		Delete: []string{"a\x00", "b"}})
	e.wantStored(a, f, state.Snapshot{Version: 3, Rows: put})
	e.wantStored(b, f, state.Snapshot{Version: 1, Rows: all})
	for name, c := range map[string]state.Commit{
		"empty prefix":   {DeletePrefixes: []string{""}},
		"prefix twice":   {DeletePrefixes: []string{"a", "a"}},
		"inner prefix":   {DeletePrefixes: []string{"a", "ab"}},
		"prefix, checks": {DeletePrefixes: []string{"a"}, Check: true},
	} {
		c.Actor = b
		c.Fence = f
		c.Version = 1
		if err := e.commit(c); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("%s: got %v, want ErrInvalid", name, err)
		}
	}
	e.wantStored(b, f, state.Snapshot{Version: 1, Rows: all})
	// One commit may contain as many prefixes as rows.
	c := state.Commit{Actor: b, Fence: f, Version: 1}
	for i := range e.store.Limits().Rows {
		c.DeletePrefixes = append(c.DeletePrefixes, fmt.Sprintf("a/%06d", i))
	}
	e.mustCommit(c)
	e.wantStored(b, f, state.Snapshot{Version: 2, Rows: all})
}

// testRemove removes an actor, and writes it again like a new one.
func testRemove(e *env) {
	a := actor(1, "a")
	b := actor(1, "a\x00")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	entries := []state.IndexEntry{inIndex("i", "v")}
	write := func(a state.Actor) state.Commit {
		return state.Commit{Actor: a, Fence: f, Record: []byte("r"), Put: rows("x", "1", "\xff\xff", "2"), Agenda: due(1, 1),
			PutIndex: entries}
	}
	stored := func(version uint64) state.Snapshot {
		return state.Snapshot{Version: version, Record: []byte("r"), Rows: write(a).Put}
	}
	e.mustCommit(write(b))
	for range 3 {
		e.mustCommit(write(a))
		e.mustCommit(state.Commit{Actor: a, Fence: f, Version: 1, Record: []byte("r")})
		e.wantStored(a, f, stored(2))
		remove := state.Commit{Actor: a, Fence: f, Version: 2, Remove: true, DeleteIndex: entries}
		e.mustCommit(remove)
		e.wantStored(a, f, state.Snapshot{})
		e.wantAgendas(a.Shard, entry(b.Key, 1, 1))
		e.wantFound(state.Range{Kind: kind, Index: "i"}, state.Found{Value: "v", Actor: b})
		e.wantConflict(e.commit(remove), a, 2)
		e.mustCommit(check(a, f, 0))
	}
	e.wantStored(b, f, stored(1))
}

func testRemoveAtomic(e *env) {
	a := actor(1, "a")
	b := actor(2, "b")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	g := e.mustSeal(b.Shard, fence(3, "t"))
	e.mustCommit(state.Commit{Actor: a, Fence: f, Put: rows("x", "1"), Agenda: due(1, 0)},
		state.Commit{Actor: b, Fence: g})
	remove := state.Commit{Actor: a, Fence: f, Version: 1, Remove: true}
	e.wantConflict(e.commit(remove, state.Commit{Actor: b, Fence: g, Version: 2}), b, 2)
	e.wantFenced(e.commit(remove, state.Commit{Actor: b, Fence: fence(2, "t"), Version: 1}), b.Shard, g)
	wrong := remove
	wrong.Version = 2
	e.wantConflict(e.commit(wrong), a, 2)
	wrong.Version, wrong.Fence = 1, fence(1, "other")
	e.wantFenced(e.commit(wrong), a.Shard, f)
	e.wantStored(a, f, state.Snapshot{Version: 1, Rows: rows("x", "1")})
	e.wantAgendas(a.Shard, entry("a", 1, 0))
	// A removal, a write and a check of different actors are one transaction.
	e.mustCommit(check(b, g, 1), remove, state.Commit{Actor: actor(2, "new"), Fence: g, Record: []byte("r")})
	e.wantStored(a, f, state.Snapshot{})
	e.wantStored(actor(2, "new"), g, state.Snapshot{Version: 1, Record: []byte("r")})
	e.wantAgendas(a.Shard)
}

func testRemoveInvalid(e *env) {
	a := actor(1, "a")
	f := e.mustSeal(a.Shard, fence(1, "s"))
	e.mustCommit(state.Commit{Actor: a, Fence: f, Record: []byte("r")})
	for name, c := range map[string]state.Commit{
		"record":  {Version: 1, Record: []byte("r")},
		"put":     {Version: 1, Put: rows("x", "")},
		"delete":  {Version: 1, Delete: []string{"x"}},
		"prefix":  {Version: 1, DeletePrefixes: []string{"x"}},
		"agenda":  {Version: 1, Agenda: due(0, 0)},
		"index":   {Version: 1, PutIndex: []state.IndexEntry{inIndex("i", "v")}},
		"check":   {Version: 1, Check: true},
		"nothing": {Version: 0},
	} {
		c.Actor = a
		c.Fence = f
		c.Remove = true
		if err := e.commit(c); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("Remove with %s: got %v, want ErrInvalid", name, err)
		}
	}
	e.wantStored(a, f, state.Snapshot{Version: 1, Record: []byte("r")})
}
