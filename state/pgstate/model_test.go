package pgstate

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// This file has a model of the locks of commits and seals under READ COMMITTED. It tries every order of their steps.
// MODEL.md explains it.

// The model has four shards with one actor each, and the sessions 0 to 2. Session 2 takes the shards over.
const (
	modelShards, modelSessions, modelTransactions = 4, 3, 4
	nextOwner                                     = 2
)

// These are the things that can be locked. Add the number of a shard or session to the last three.
const (
	fencesTable   = 0
	fenceRow      = fencesTable + 1
	actorRow      = fenceRow + modelShards
	sessionLock   = actorRow + modelShards
	lockableCount = sessionLock + modelSessions
)

// The two modes of a lock. ROW SHARE and ROW EXCLUSIVE of a table are both inShare, because they do not conflict.
const inShare, inExclusive = 1, 2

// The errors that the model looks for.
const (
	lateCommit = "a commit is stored after the seal of its shard"
	lostUpdate = "two commits replace one version"
	deadlock   = "a deadlock"
)

// lockRules has the rules that a test leaves out. The zero value describes the SQL.
type lockRules struct {
	sealSkipsSession, sealLocksNewSession, sealLocksSessionPerRow, sealSortsNoSessions     bool
	readsBeforeLock, updatesAnyVersion, sortsNoActors, locksTableLate, keepsSessionForRows bool
}

// modelServer is one state of the model. fences and versions are committed. All commits expect version 0.
type modelServer struct {
	fences   [modelShards]int8
	versions [modelShards]int8
	running  [modelTransactions]modelTransaction
}

type modelTransaction struct {
	next    int8
	isEnded bool
	// usesRowLocks is true if commit_v10 has passed the commit on to commit_v4.
	usesRowLocks bool
	holds        [lockableCount]int8
	// replaced has the sessions whose fences a seal has changed, in the order of the shards, and plus one.
	replaced [modelShards]int8
}

// modelStep is one step of transaction n. It returns errWaits, one of the errors above, or nothing.
type modelStep struct {
	name string
	do   func(s *modelServer, n int) string
}

const errWaits = "waits"

// modelProgram is a transaction. After usesRowLocks, it runs the steps of fallback from their beginning.
type modelProgram struct {
	name            string
	steps, fallback []modelStep
}

func (s *modelServer) lock(n, what int, mode int8) string {
	for other := range s.running {
		held := s.running[other].holds[what]
		if other != n && held != 0 && max(held, mode) == inExclusive {
			return errWaits
		}
	}
	s.running[n].holds[what] = max(s.running[n].holds[what], mode)
	return ""
}

// end ends a transaction, and releases its locks.
func (s *modelServer) end(n int) { s.running[n] = modelTransaction{isEnded: true} }

func lockTable(mode int8) modelStep {
	return modelStep{"locks the table", func(s *modelServer, n int) string { return s.lock(n, fencesTable, mode) }}
}

// lockIf locks a row. The transaction ends if the newest version of the row does not fit then.
func lockIf(name string, row int, mode int8, fits func(*modelServer) bool) modelStep {
	return modelStep{name, func(s *modelServer, n int) string {
		waits := s.lock(n, row, mode)
		if waits == "" && !fits(s) {
			s.end(n)
		}
		return waits
	}}
}

func storeActors(session int8, shards []int) modelStep {
	return modelStep{"commits", func(s *modelServer, n int) string {
		for _, shard := range shards {
			if s.fences[shard] != session {
				return lateCommit
			}
			if s.versions[shard] != 0 {
				return lostUpdate
			}
			s.versions[shard]++
		}
		s.end(n)
		return ""
	}}
}

// rowLockCommit is commit_v4, and the short ways for one actor.
func rowLockCommit(session int8, shards ...int) modelProgram {
	steps := []modelStep{lockTable(inShare)}
	sorted := slices.Sorted(slices.Values(shards))
	for _, shard := range sorted {
		isOwner := func(s *modelServer) bool { return s.fences[shard] == session }
		steps = append(steps, lockIf(fmt.Sprint("locks fence ", shard), fenceRow+shard, inShare, isOwner))
	}
	for _, shard := range sorted {
		isUnchanged := func(s *modelServer) bool { return s.versions[shard] == 0 }
		steps = append(steps, lockIf(fmt.Sprint("locks actor ", shard), actorRow+shard, inExclusive, isUnchanged))
	}
	return modelProgram{name: fmt.Sprint("commit_v4 of ", shards), steps: append(steps, storeActors(session, shards))}
}

// sessionCommit is commit_v10. With isBehindSeal, it does not get the lock of the session, as if a seal waited for that.
func (r lockRules) sessionCommit(isBehindSeal bool, session int8, shards ...int) modelProgram {
	try := modelStep{"tries the lock of its session", func(s *modelServer, n int) string {
		hasLock := !isBehindSeal && s.lock(n, sessionLock+int(session), inShare) == ""
		if !hasLock || r.keepsSessionForRows {
			s.running[n].usesRowLocks = true
			s.running[n].next = 0
		}
		return ""
	}}
	read := modelStep{"reads fences and versions", func(s *modelServer, n int) string {
		if slices.ContainsFunc(shards, func(shard int) bool { return s.fences[shard] != session || s.versions[shard] != 0 }) {
			s.end(n)
		}
		return ""
	}}

	steps := []modelStep{lockTable(inShare), try, read}
	switch {
	case r.readsBeforeLock:
		steps = []modelStep{lockTable(inShare), read, try}
	case r.locksTableLate:
		steps = []modelStep{try, lockTable(inShare), read}
	}
	order := slices.Clone(shards)
	if !r.sortsNoActors {
		slices.Sort(order)
	}
	for _, shard := range order {
		isUnchanged := func(s *modelServer) bool { return s.versions[shard] == 0 || r.updatesAnyVersion }
		steps = append(steps, lockIf(fmt.Sprint("updates actor ", shard), actorRow+shard, inExclusive, isUnchanged))
	}
	return modelProgram{fmt.Sprint("commit_v10 of ", shards), append(steps, storeActors(session, shards)), rowLockCommit(session, shards...).steps}
}

// seal is seal_v4 with its trigger. shards is sorted.
func (r lockRules) seal(table int8, shards ...int) modelProgram {
	steps := []modelStep{lockTable(table)}
	var trigger []modelStep
	for i, shard := range shards {
		steps = append(steps, modelStep{fmt.Sprint("updates fence ", shard), func(s *modelServer, n int) string {
			if s.fences[shard] != nextOwner {
				s.running[n].replaced[i] = s.fences[shard] + 1
			}
			return s.lock(n, fenceRow+shard, inExclusive)
		}})
		if r.sealLocksSessionPerRow {
			steps = append(steps, r.awaitCommits(i, i+1))
		} else {
			trigger = append(trigger, r.awaitCommits(i, len(shards)))
		}
	}
	commit := modelStep{"commits", func(s *modelServer, n int) string {
		for _, shard := range shards {
			s.fences[shard] = nextOwner
		}
		s.end(n)
		return ""
	}}
	return modelProgram{name: fmt.Sprint("seal of ", shards), steps: append(slices.Concat(steps, trigger), commit)}
}

// awaitCommits locks the i-th session of those that the seal has replaced in its first shards.
func (r lockRules) awaitCommits(i, shards int) modelStep {
	return modelStep{"locks a session", func(s *modelServer, n int) string {
		replaced := s.running[n].replaced
		if !r.sealSortsNoSessions && !r.sealLocksSessionPerRow {
			slices.Sort(replaced[:shards])
		}
		switch {
		case replaced[i] == 0 || r.sealSkipsSession:
			return ""
		case r.sealLocksNewSession:
			return s.lock(n, sessionLock+nextOwner, inExclusive)
		}
		return s.lock(n, sessionLock+int(replaced[i]-1), inExclusive)
	}}
}

// search runs each choice of transactions. It returns a way to each error that it finds, and the number of states.
func (r lockRules) search() (ways map[string]string, states int) {
	commits := []modelProgram{r.sessionCommit(false, 0, 0, 3), r.sessionCommit(false, 0, 3, 0), r.sessionCommit(true, 0, 3, 0),
		r.sessionCommit(false, 1, 1, 2), r.sessionCommit(false, nextOwner, 0, 3), rowLockCommit(0, 0, 3)}
	seals := []modelProgram{r.seal(inShare, 0, 1), r.seal(inShare, 2, 3), r.seal(inShare, 0, 3), r.seal(inExclusive, 0, 3)}
	ways = make(map[string]string)
	for c := range commits {
		for s := range seals {
			for _, otherCommit := range commits[c+1:] {
				for _, otherSeal := range seals[s+1:] {
					states += explore([]modelProgram{commits[c], otherCommit, seals[s], otherSeal}, ways)
				}
			}
		}
	}
	return ways, states
}

// explore tries every order of the steps. It adds new errors to ways, and returns the number of states.
func explore(programs []modelProgram, ways map[string]string) int {
	seen := make(map[modelServer]bool)
	var way [][2]string
	note := func(problem string) {
		if ways[problem] == "" {
			ways[problem] = strings.ReplaceAll(fmt.Sprint(way), "] [", "\n")
		}
	}

	var visit func(modelServer)
	visit = func(s modelServer) {
		if seen[s] {
			return
		}
		seen[s] = true
		waiting, moving := 0, 0
		for n, p := range programs {
			own := s.running[n]
			if own.isEnded {
				continue
			}
			steps := p.steps
			if own.usesRowLocks {
				steps = p.fallback
			}
			next := s
			next.running[n].next++
			way = append(way, [2]string{p.name, steps[own.next].name})
			switch problem := steps[own.next].do(&next, n); problem {
			case errWaits:
				waiting++
			case "":
				moving++
				visit(next)
			default:
				moving++
				note(problem)
			}
			way = way[:len(way)-1]
		}
		if waiting > 0 && moving == 0 {
			note(deadlock)
		}
	}
	visit(modelServer{fences: [modelShards]int8{0, 1, 1, 0}})
	return len(seen)
}

func TestModelOfLocks(t *testing.T) {
	ways, states := lockRules{}.search()
	t.Logf("%d states", states)
	for problem, way := range ways {
		t.Errorf("%s:\n%s", problem, way)
	}
}

func TestModelOfLocksNeedsEachRule(t *testing.T) {
	for without, want := range map[lockRules]string{
		{sealSkipsSession: true}:       lateCommit,
		{sealLocksNewSession: true}:    lateCommit,
		{readsBeforeLock: true}:        lateCommit,
		{updatesAnyVersion: true}:      lostUpdate,
		{sealLocksSessionPerRow: true}: deadlock,
		{sealSortsNoSessions: true}:    deadlock,
		{sortsNoActors: true}:          deadlock,
		{locksTableLate: true}:         deadlock,
		{keepsSessionForRows: true}:    deadlock,
	} {
		if ways, _ := without.search(); ways[want] == "" {
			t.Errorf("%+v: the model does not find %q", without, want)
		}
	}
}
