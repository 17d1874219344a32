package statetest

import (
	"errors"
	"fmt"
	"sync"

	"github.com/cajun-go/cajun/state"
)

func testCheck(e *env) {
	a := actor(1, "k")
	none := actor(1, "none")
	f := e.mustSeal(a.Shard, fence(2, "a"))
	e.mustCommit(state.Commit{Actor: a, Fence: f, Record: []byte("r"), Put: rows("x", "1"), Agenda: due(3, 4)})
	for range 2 {
		e.mustCommit(check(a, f, 1))
		e.mustCommit(check(none, f, 0))
		e.mustCommit(check(a, f, 1), check(none, f, 0))
		e.wantStored(a, f, state.Snapshot{Version: 1, Record: []byte("r"), Rows: rows("x", "1")})
		e.wantStored(none, f, state.Snapshot{})
		e.wantAgendas(a.Shard, entry("k", 3, 4))
	}
	e.wantConflict(e.commit(check(a, f, 0)), a, 0)
	e.wantConflict(e.commit(check(a, f, 2)), a, 2)
	e.wantConflict(e.commit(check(none, f, 1)), none, 1)
	for _, version := range []uint64{0, 1, 2} {
		e.wantFenced(e.commit(check(a, fence(1, "a"), version)), a.Shard, f)
		e.wantFenced(e.commit(check(none, fence(2, "b"), version)), a.Shard, f)
	}
	e.wantFenced(e.commit(check(actor(2, "k"), f, 0)), shard(2), state.Fence{})
	// A check of an actor does not count as a commit of it.
	e.mustCommit(state.Commit{Actor: none, Fence: f, Record: []byte("first")})
	e.wantStored(none, f, state.Snapshot{Version: 1, Record: []byte("first")})
	e.wantConflict(e.commit(check(none, f, 0)), none, 0)
}

// testCheckAtomic sends transactions across kinds in which one commit has a wrong version or fence. Nothing may be
// written then.
func testCheckAtomic(e *env) {
	var good []state.Commit
	for i := range uint32(8) {
		s := state.Shard{Kind: fmt.Sprint("kind", i%2), Number: i / 4}
		f := e.mustSeal(s, fence(uint64(i/4+2), fmt.Sprint("owner of ", s)))
		c := state.Commit{Actor: state.Actor{Shard: s, Key: fmt.Sprint("k", i)}, Fence: f}
		if i%4 < 2 { // the other actors are never written before
			e.mustCommit(c)
			c.Version = 1
		}
		c.Check = i%3 == 0
		if !c.Check {
			c.Record, c.Put, c.Agenda = []byte("new"), rows("row", "new"), due(1, 0)
		}
		good = append(good, c)
	}
	for i, c := range good {
		broken := append([]state.Commit(nil), good...)
		broken[i].Version++
		e.wantConflict(e.commit(broken...), c.Actor, c.Version+1)
		broken[i].Version--
		broken[i].Fence.Epoch--
		e.wantFenced(e.commit(broken...), c.Actor.Shard, c.Fence)
	}
	for _, c := range good {
		e.wantStored(c.Actor, c.Fence, state.Snapshot{Version: c.Version})
		e.wantAgendas(c.Actor.Shard)
	}
	e.mustCommit(good...)
	for _, c := range good {
		want := state.Snapshot{Version: c.Version + 1, Record: c.Record, Rows: c.Put}
		if c.Check {
			want.Version = c.Version
		}
		e.wantStored(c.Actor, c.Fence, want)
	}
}

// testWriteSkew runs two transactions at once. Each checks the actor that the other one writes, so the store must
// accept exactly one of them.
func testWriteSkew(e *env) {
	const rounds = 40
	f := e.mustSeal(shard(1), fence(1, "a"))
	for round := range rounds {
		for version := range uint64(2) {
			a := actor(1, fmt.Sprint("a", round))
			b := actor(1, fmt.Sprint("b", round))
			transactions := [][]state.Commit{
				{{Actor: a, Fence: f, Version: version}, check(b, f, version)},
				{{Actor: b, Fence: f, Version: version}, check(a, f, version)},
			}
			errs := make([]error, len(transactions))
			start := make(chan struct{})
			var wg sync.WaitGroup
			for i, t := range transactions {
				wg.Go(func() {
					<-start
					errs[i] = e.commit(t...)
				})
			}
			close(start)
			wg.Wait()
			winner := 0
			if errs[0] != nil {
				winner = 1
			}
			if errs[winner] != nil {
				e.Fatalf("version %d: both transactions fail: %v", version, errors.Join(errs...))
			}
			written := transactions[winner][0].Actor
			other := transactions[1-winner][0]
			e.wantConflict(errs[1-winner], written, version)
			e.mustCommit(other) // for the next version
		}
	}
}
