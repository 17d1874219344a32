//go:build slow

package model

import (
	"strings"
	"testing"
)

// This file is the model of write-behind: one actor, its turns, and whatever may depend on them. See write-behind.md.

// behindTurns is the number of turns in a run, and behindFaults that of the faults.
const behindTurns, behindFaults = 5, 3

// behindRule is a rule of write-behind.
type behindRule int

const (
	noBehindRule behindRule = iota
	dueBatchIsFlushed
	timersGoWithState
	writesStoreFirst
	transactionsStoreFirst
	writeBehindWaits
	failedCommitIsRetried
	unknownCommitIsProbed
	leavingStoresFirst
	moveStoresFirst
	moveEndsWriteBehind
	endOfBehindRules
)

// The errors of the model.
const (
	dependsOnUnstored = "something durable depends on a turn that is not stored"
	lostWithoutCrash  = "an answered turn is lost without a crash"
	timersDiffer      = "the stored state and the stored timers are of different turns"
)

// behindBatch is the turns of one commit. Each turn changes the state and sets a timer.
type behindBatch struct {
	turns set
	// ordinary has those that are no write-behind turns. The store may refuse them, and their replies wait.
	ordinary set
}

// behindWrite is a commit on its way to the store.
type behindWrite struct {
	exists         bool
	state          set
	version, epoch uint8
}

// The stages of a move.
const serving, closing, closed = 0, 1, 2

// behindState is a state of the model. Each set has turns.
type behindState struct {
	// The store.
	stored, storedTimers set
	version, fence       uint8
	// delayed is a write whose sender has stopped waiting. It may still arrive.
	delayed behindWrite

	// The owner. It loads the actor at once after each loss of its memory.
	memory         set
	loadedVersion  uint8
	next, flushing behindBatch
	isUnknown      bool
	move           uint8

	// A transaction of another node has read this state at this version, and has not committed yet.
	isReading   bool
	read        set
	readVersion uint8

	// answered has the turns that replies have shown, and excused those that a crash has lost. Something durable depends on relied.
	answered, excused, relied set
	turns, faults             uint8
}

func (s *behindState) unstored() set { return s.next.turns | s.flushing.turns }

func (s *behindState) hasOrdinary() bool { return s.next.ordinary|s.flushing.ordinary != 0 }

func (s *behindState) hasWriteBehind() bool {
	return s.unstored()&^(s.next.ordinary|s.flushing.ordinary) != 0
}

// reload drops the memory, and loads the actor.
func (s *behindState) reload() {
	s.memory = s.stored
	s.loadedVersion = s.version
	s.next = behindBatch{}
	s.flushing = behindBatch{}
	s.isUnknown = false
}

// changeOwner gives the shard to a node that raises the fence, and loads the actor.
func (s *behindState) changeOwner() {
	s.fence++
	s.move = serving
	s.reload()
}

// write returns the commit of the flush.
func (s *behindState) write() behindWrite {
	return behindWrite{exists: true, state: s.memory &^ s.next.turns, version: s.loadedVersion, epoch: s.fence}
}

// apply reports whether the store accepts a write.
func (s *behindState) apply(w behindWrite) bool {
	if w.version != s.version || w.epoch != s.fence {
		return false
	}
	s.stored = w.state
	s.storedTimers = w.state
	s.version++
	return true
}

// complete ends a flush that is stored.
func (s *behindState) complete() {
	s.answered |= s.flushing.ordinary
	s.loadedVersion = s.version
	s.flushing = behindBatch{}
	s.isUnknown = false
}

// behindModel has all rules but one.
type behindModel struct{ without behindRule }

func (m behindModel) has(r behindRule) bool { return m.without != r }

// behindEvent adds an event to the search. do gets a copy of the state.
type behindEvent func(event string, do func(u *behindState))

func (m behindModel) next(s *behindState, _ bool, out func(string, *behindState, bool)) {
	step := func(event string, do func(*behindState)) {
		u := *s
		do(&u)
		out(event, &u, false)
	}
	// A run must be able to end without these events. Calls are among them, because no further call may be needed to store a turn.
	optional := func(event string, do func(*behindState)) {
		u := *s
		do(&u)
		out(event, &u, true)
	}
	fault := func(event string, do func(*behindState)) {
		if s.faults == behindFaults {
			return
		}
		optional(event, func(u *behindState) {
			u.faults++
			do(u)
		})
	}

	m.calls(s, optional)
	m.commits(s, step, fault)
	m.departures(s, step, fault)
}

// calls adds turns, and transactions that read the actor.
func (m behindModel) calls(s *behindState, call behindEvent) {
	if s.isReading {
		call("the transaction commits, if the actor still has the version", func(u *behindState) {
			if u.readVersion == u.version {
				u.relied |= u.read
			}
			u.isReading, u.read, u.readVersion = false, 0, 0
		})
	}
	if s.turns == behindTurns {
		return
	}

	turn := only(int(s.turns))
	stage := func(u *behindState) {
		u.turns++
		u.memory |= turn
		u.next.turns |= turn
	}
	isOpen := s.move == serving || !m.has(moveEndsWriteBehind)
	if isOpen && (!s.hasOrdinary() || !m.has(writeBehindWaits)) {
		call("a write-behind turn replies", func(u *behindState) {
			stage(u)
			u.answered |= u.memory
			if !m.has(timersGoWithState) {
				u.storedTimers |= turn
			}
		})
	}
	if !s.hasWriteBehind() || !m.has(writesStoreFirst) {
		call("an ordinary turn is staged", func(u *behindState) {
			stage(u)
			u.next.ordinary |= turn
		})
	}

	mayRead := !s.isReading && !s.hasOrdinary() && (!s.hasWriteBehind() || !m.has(transactionsStoreFirst))
	if mayRead {
		call("a transaction reads the actor", func(u *behindState) {
			u.turns++
			u.isReading, u.read, u.readVersion = true, u.memory, u.loadedVersion
		})
	}
}

// commits adds the flush of a batch, and all its results.
func (m behindModel) commits(s *behindState, step, fault behindEvent) {
	if s.delayed.exists {
		step("the delayed write arrives", func(u *behindState) {
			u.apply(u.delayed)
			u.delayed = behindWrite{}
		})
	}

	switch {
	case s.flushing.turns == 0:
		if s.next.ordinary != 0 || (s.next.turns != 0 && m.has(dueBatchIsFlushed)) {
			step("the flush begins", func(u *behindState) { u.flushing, u.next = u.next, behindBatch{} })
		}
	case s.isUnknown:
		step("a probe finds the result", func(u *behindState) {
			if u.version != u.loadedVersion {
				u.complete()
				return
			}
			u.version++
			u.loadedVersion++
			u.isUnknown = false
		})
	default:
		m.results(s, step, fault)
	}
}

// results adds what can happen to a write.
func (m behindModel) results(s *behindState, step, fault behindEvent) {
	step("the store answers the write", func(u *behindState) {
		if u.apply(u.write()) {
			u.complete()
		} else {
			u.reload()
		}
	})
	fault("THE WRITE FAILS, for example because the store is full", func(u *behindState) {
		if u.flushing.ordinary != 0 || !m.has(failedCommitIsRetried) {
			u.reload()
		}
	})
	if s.flushing.ordinary != 0 {
		fault("THE STORE REFUSES an ordinary turn", (*behindState).reload)
	}
	if !s.delayed.exists {
		fault("THE WRITE TIMES OUT", func(u *behindState) {
			u.delayed = u.write()
			u.isUnknown = m.has(unknownCommitIsProbed)
		})
	}
}

// departures adds the ways in which the actor leaves the memory of its owner.
func (m behindModel) departures(s *behindState, step, fault behindEvent) {
	fault("THE OWNER CRASHES, or loses the shard", func(u *behindState) {
		u.excused |= u.memory &^ u.stored
		u.changeOwner()
	})
	if s.unstored() == 0 || !m.has(leavingStoresFirst) {
		fault("THE ACTOR LEAVES MEMORY: a passivation, an eviction or a panic", (*behindState).reload)
	}

	switch s.move {
	case serving:
		fault("A MOVE BEGINS", func(u *behindState) { u.move = closing })
	case closing:
		if !s.hasWriteBehind() || !m.has(moveStoresFirst) {
			step("the move has waited for the write-behind turns", func(u *behindState) { u.move = closed })
		}
	case closed:
		step("the next owner takes the shard", (*behindState).changeOwner)
	}
}

func (behindModel) wrong(s *behindState) string {
	switch {
	case s.relied&^s.stored != 0:
		return dependsOnUnstored
	case s.answered&^(s.memory|s.excused) != 0:
		return lostWithoutCrash
	case s.stored != s.storedTimers:
		return timersDiffer
	}
	return ""
}

func (m behindModel) explore() (problem string, trace []string, states int) {
	isComplete := func(s *behindState) bool { return s.unstored() == 0 }
	return space[behindState]{next: m.next, wrong: m.wrong, isComplete: isComplete}.explore(5_000_000)
}

// TestWriteBehindModel checks that the model finds no error with all rules.
func TestWriteBehindModel(t *testing.T) {
	problem, trace, states := behindModel{}.explore()
	if problem != "" {
		t.Fatalf("%s:\n%s", problem, strings.Join(trace, "\n"))
	}
	t.Logf("%d states", states)
}

// TestWriteBehindNeedsEachRule checks that the model finds an error without any one of its rules.
func TestWriteBehindNeedsEachRule(t *testing.T) {
	errors := map[behindRule]string{
		dueBatchIsFlushed:      neverEnds,
		timersGoWithState:      timersDiffer,
		writesStoreFirst:       lostWithoutCrash,
		transactionsStoreFirst: dependsOnUnstored,
		writeBehindWaits:       lostWithoutCrash,
		failedCommitIsRetried:  lostWithoutCrash,
		unknownCommitIsProbed:  lostWithoutCrash,
		leavingStoresFirst:     lostWithoutCrash,
		moveStoresFirst:        lostWithoutCrash,
		moveEndsWriteBehind:    lostWithoutCrash,
	}
	for r := noBehindRule + 1; r < endOfBehindRules; r++ {
		problem, trace, _ := behindModel{without: r}.explore()
		if problem == "" || problem != errors[r] {
			t.Errorf("without rule %d, the model finds %q, want %q", r, problem, errors[r])
		}
		t.Logf("without rule %d, %s: %s", r, problem, strings.Join(trace, "; "))
	}
}
