package statetest

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/state"
)

// testClaims lets many commits create one actor besides their own, as the engine does for unique fields. One of them succeeds. The
// others name the common actor, and change nothing. After a removal, the next one succeeds.
func testClaims(e *env) {
	const claimants = 16
	claim := actor(1, "claim")
	f := e.mustSeal(claim.Shard, fence(1, "a"))
	own := func(i int) state.Actor { return state.Actor{Shard: claim.Shard, Key: fmt.Sprint("own-", i)} }
	for round := range 3 {
		var winner atomic.Int64
		var won atomic.Int32
		var all sync.WaitGroup
		for i := range claimants {
			version := e.mustLoad(own(i), f).Version
			all.Go(func() {
				err := e.commit(state.Commit{Actor: own(i), Fence: f, Version: version, Record: []byte{byte(round)}},
					state.Commit{Actor: claim, Fence: f})
				conflict := new(state.ConflictError)
				switch {
				case err == nil:
					won.Add(1)
					winner.Store(int64(i))
				case !errors.As(err, &conflict) || conflict.Actor != claim:
					e.Errorf("commit %d: %v", i, err)
				}
			})
		}
		all.Wait()
		if won.Load() != 1 {
			e.Fatalf("%d commits have created the same actor", won.Load())
		}
		i := int(winner.Load())
		if err := e.commit(state.Commit{Actor: own(i), Fence: f, Version: e.mustLoad(own(i), f).Version},
			state.Commit{Actor: claim, Fence: f, Version: 1, Remove: true}); err != nil {
			e.Fatal(err)
		}
	}
	total := uint64(0)
	for i := range claimants {
		total += e.mustLoad(own(i), f).Version
	}
	if total != 6 {
		e.Errorf("the actors have %d commits, want 6", total)
	}
}

// testStatements checks that a store without SQL refuses statements.
func testStatements(e *env) {
	if e.store.Limits().Statements > 0 {
		return
	}
	a := actor(1, "k")
	f := e.mustSeal(a.Shard, fence(1, "a"))
	err := e.commit(state.Commit{Actor: a, Fence: f, Statements: []state.Statement{{SQL: "select 1"}}})
	if !errors.Is(err, state.ErrInvalid) || e.mustLoad(a, f).Version != 0 {
		e.Errorf("a commit with a statement returned %v", err)
	}
}
