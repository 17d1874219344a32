package statetest

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// lead is the distance below a boundary at which a test begins.
const lead = 2

// boundaries returns the numbers at which a short format of floats has an exponent, int32 and uint32 overflow, and float64 skips integers.
func boundaries() []uint64 { return []uint64{1e8, 1 << 31, 1 << 32, 1 << 53} }

// RunCounters tests that the versions of actors pass 10^8, 2^31, 2^32 and 2^53. open is as for [Run]. age gives all actors of a
// store a version, as if they had got that many commits. It returns the store, or a new one if it had to restart the database. RunCounters
// closes both.
func RunCounters(t *testing.T, open func(t testing.TB) state.Store, age func(t testing.TB, s state.Store, version uint64) state.Store) {
	for _, boundary := range boundaries() {
		t.Run(fmt.Sprint(boundary), func(t *testing.T) {
			young := newEnv(t, open)
			f := young.mustSeal(shard(1), fence(boundary, "s"))
			for _, key := range []string{"alone", "a", "b"} {
				young.mustCommit(state.Commit{Actor: actor(1, key), Fence: f, Record: []byte("young")})
			}
			old := newEnv(t, func(t testing.TB) state.Store { return age(t, young.store, boundary-lead) })
			testVersions(old, f, boundary-lead)
		})
	}
}

// testVersions commits, checks and reads actors at each version around a boundary. Stores may have a shortcut for a single actor.
func testVersions(e *env, f state.Fence, start uint64) {
	alone := actor(1, "alone")
	end := start + 2*lead
	for version := start; version < end; version++ {
		record := fmt.Append(nil, version)
		commit := func(key string, version uint64) state.Commit {
			return state.Commit{Actor: actor(1, key), Fence: f, Version: version, Record: record}
		}
		for _, wrong := range []uint64{version - 1, version + 1, version + 1<<32} {
			e.wantConflict(e.commit(commit("alone", wrong)), alone, wrong)
			e.wantConflict(e.commit(commit("a", version), commit("b", wrong)), actor(1, "b"), wrong)
		}
		e.mustCommit(check(alone, f, version))
		e.mustCommit(commit("alone", version))
		e.mustCommit(commit("a", version), commit("b", version))

		want := state.Snapshot{Version: version + 1, Record: record}
		e.wantStored(alone, f, want)
		e.wantScan(shard(1), "", state.Stored{Key: "a", Snapshot: want}, state.Stored{Key: "alone", Snapshot: want},
			state.Stored{Key: "b", Snapshot: want})
	}
	e.mustCommit(state.Commit{Actor: alone, Fence: f, Version: end, Remove: true})
	e.wantStored(alone, f, state.Snapshot{})
}

// testCommitWidth commits under epochs around each boundary, and with numbers that a narrow type confuses with the right ones.
func testCommitWidth(e *env) {
	a := actor(1, "a")
	version := uint64(0)
	for _, boundary := range boundaries() {
		for _, epoch := range []uint64{boundary, boundary + 1} {
			f := e.mustSeal(a.Shard, fence(epoch, "s"))
			for _, wrong := range []uint64{epoch - 1, epoch + 1<<32} {
				e.wantFenced(e.commit(state.Commit{Actor: a, Fence: fence(wrong, "s"), Version: version}), a.Shard, f)
			}
			e.wantConflict(e.commit(state.Commit{Actor: a, Fence: f, Version: version + boundary}), a, version+boundary)

			e.mustCommit(state.Commit{Actor: a, Fence: f, Version: version})
			version++
			e.wantStored(a, f, state.Snapshot{Version: version})
		}
	}
}
