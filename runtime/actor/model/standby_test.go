//go:build slow

package model

import (
	"strings"
	"testing"
)

// This file is the model of commits in a store with a synchronous standby: one actor, its owners, and a query. See standby.md.

// standbyTurns is the number of turns in a run, and standbyFaults that of the faults.
const standbyTurns, standbyFaults = 2, 4

// standbyRule is a rule of the store or of the journal.
type standbyRule int

const (
	noStandbyRule standbyRule = iota
	commitsAwaitStandby
	cancelledWaitIsUnknown
	refusalsAwaitStandby
	sealsAwaitStandby
	repeatedSealsAwaitStandby
	loadInDoubtIsChecked
	queriesAwaitStandby
	waitsStayOnPrimary
	endOfStandbyRules
)

const lostInFailover = "a failover has lost a turn that a reply has shown"

// server is the data of the primary or of the standby.
type server struct {
	turns          set
	version, fence uint8
	// author is the turn that has written the version, or empty for a probe.
	author set
}

// The phases of the owner. Each but ownerServes and ownerReadsAuthor has one write.
const (
	ownerSeals = iota
	ownerServes
	ownerCommits
	ownerProbes
	ownerReadsAuthor
	ownerChecks
)

// request is a write whose answer has not arrived.
type request struct {
	isDecided, isRefused bool
	// awaitsStandby is true until the standby has all that the primary had at the decision.
	awaitsStandby bool
}

// standbyState is a state of the model. The primary shows each write at once, which PostgreSQL does after a cancelled wait.
type standbyState struct {
	primary, standby server
	// delayed is the result of a commit that may still arrive, or zero.
	delayed server

	phase   uint8
	request request
	// loaded is what the owner takes for stored, and turn is what it wants to add.
	loaded server
	turn   set

	// found is the result of a query that waits for the standby.
	found set

	answered      set
	turns, faults uint8
}

// write returns what the actor is after the write of the phase.
func (s *standbyState) write() server {
	w := s.loaded
	w.version++
	w.author = 0
	if s.phase == ownerCommits {
		w.turns |= s.turn
		w.author = s.turn
	}
	return w
}

// accepts reports whether the primary has the version and the fence that a write requires.
func (s *standbyState) accepts(w server) bool {
	return w.version == s.primary.version+1 && w.fence == s.primary.fence
}

// takeShard begins a seal with the next epoch.
func (s *standbyState) takeShard() {
	s.phase = ownerSeals
	s.request = request{}
	s.loaded = server{fence: s.loaded.fence + 1}
	s.turn = 0
}

// serve goes on with a state. The reply of a turn that is in it may leave.
func (s *standbyState) serve(stored server) {
	s.phase = ownerServes
	s.loaded = stored
	s.answered |= s.turn & stored.turns
	s.turn = 0
}

// loseAnswer leaves the owner without the result of its write. It repeats each write but a commit.
func (s *standbyState) loseAnswer() {
	s.request = request{}
	if s.phase == ownerCommits {
		s.phase = ownerProbes
	}
}

// standbyModel has all rules but one.
type standbyModel struct{ without standbyRule }

func (m standbyModel) has(r standbyRule) bool { return m.without != r }

// standbyEvent adds an event to the search. do gets a copy of the state.
type standbyEvent func(event string, do func(u *standbyState))

func (m standbyModel) next(s *standbyState, _ bool, out func(string, *standbyState, bool)) {
	step := func(event string, do func(*standbyState)) {
		u := *s
		do(&u)
		out(event, &u, false)
	}
	fault := func(event string, do func(*standbyState)) {
		if s.faults == standbyFaults {
			return
		}
		u := *s
		u.faults++
		do(&u)
		out(event, &u, true)
	}

	m.servers(s, step, fault)
	m.queries(s, step)
	fault("THE OWNER CRASHES", (*standbyState).takeShard)

	switch {
	case s.phase == ownerServes:
		m.calls(s, step)
	case s.phase == ownerReadsAuthor:
		step("a load shows who has written the version", readAuthor)
	case s.request.isDecided:
		m.answers(s, step, fault)
	default:
		m.writes(s, step, fault)
	}
}

// servers adds what the store does by itself. A standby that is away or slow is one whose step comes late.
func (m standbyModel) servers(s *standbyState, step, fault standbyEvent) {
	step("the standby catches up", func(u *standbyState) {
		u.standby = u.primary
		u.request.awaitsStandby = false
		u.answered |= u.found
		u.found = 0
	})
	if s.delayed != (server{}) {
		step("the delayed commit arrives", func(u *standbyState) {
			if u.accepts(u.delayed) {
				u.primary = u.delayed
			}
			u.delayed = server{}
		})
	}
	fault("THE STANDBY IS PROMOTED", func(u *standbyState) {
		u.primary = u.standby
		u.delayed = server{}
		if m.has(waitsStayOnPrimary) {
			u.found = 0
		}
		if u.request.isDecided {
			u.loseAnswer()
		}
	})
}

// queries adds a read of the store that does not ask the owner.
func (m standbyModel) queries(s *standbyState, step standbyEvent) {
	step("a query reads the store", func(u *standbyState) {
		if m.has(queriesAwaitStandby) {
			u.found |= u.primary.turns
		} else {
			u.answered |= u.primary.turns
		}
	})
}

// calls adds the turns of the actor.
func (m standbyModel) calls(s *standbyState, step standbyEvent) {
	step("a read or a retry is answered from memory", func(u *standbyState) { u.answered |= u.loaded.turns })
	if s.turns < standbyTurns {
		step("a turn is staged", func(u *standbyState) {
			u.phase = ownerCommits
			u.turn = only(int(u.turns))
			u.turns++
		})
	}
}

// writes adds what can happen to a write on its way.
func (m standbyModel) writes(s *standbyState, step, fault standbyEvent) {
	step("the primary decides the write", m.decide)
	if s.phase == ownerCommits && s.delayed == (server{}) {
		fault("THE COMMIT IS DELAYED", func(u *standbyState) {
			u.delayed = u.write()
			u.loseAnswer()
		})
	}
	if s.phase == ownerProbes {
		fault("THE ACTOR LOSES ITS MEMORY while it is in doubt, and is loaded", func(u *standbyState) {
			if u.primary.author != u.turn {
				u.loaded = u.primary
				return
			}
			if !m.has(loadInDoubtIsChecked) {
				u.serve(u.primary)
				return
			}
			u.loaded = u.primary
			u.phase = ownerChecks
		})
	}
}

// decide applies or refuses the write of the phase.
func (m standbyModel) decide(s *standbyState) {
	isAccepted := s.accepts(s.write())
	rule := commitsAwaitStandby
	switch {
	case s.phase == ownerSeals:
		isAccepted = true
		rule = sealsAwaitStandby
		if s.primary.fence == s.loaded.fence {
			rule = repeatedSealsAwaitStandby
		}
		s.primary.fence = s.loaded.fence
	case !isAccepted:
		rule = refusalsAwaitStandby
	case s.phase != ownerChecks:
		s.primary = s.write()
	}
	s.request = request{isDecided: true, isRefused: !isAccepted, awaitsStandby: m.has(rule)}
}

// answers adds the ends of a write that the primary has decided.
func (m standbyModel) answers(s *standbyState, step, fault standbyEvent) {
	fault("THE CONNECTION IS KILLED", (*standbyState).loseAnswer)
	switch {
	case !s.request.awaitsStandby:
		step("the answer arrives", hearAnswer)
	case !m.has(cancelledWaitIsUnknown):
		fault("THE WAIT IS CANCELLED, and the primary answers", hearAnswer)
	}
}

// hearAnswer is what the owner does with the answer to its write.
func hearAnswer(s *standbyState) {
	isRefused := s.request.isRefused
	s.request = request{}
	switch {
	case s.phase == ownerSeals:
		s.serve(s.primary)
	case isRefused && s.phase == ownerProbes:
		s.phase = ownerReadsAuthor
	case isRefused:
		s.turn = 0
		s.serve(s.primary)
	case s.phase == ownerChecks:
		s.serve(s.loaded)
	case s.phase == ownerProbes:
		s.loaded = s.write()
		s.phase = ownerCommits
	default:
		s.serve(s.write())
	}
}

// readAuthor ends the search for an outcome after the store has refused the probe.
func readAuthor(s *standbyState) {
	isProbe := s.primary.version == s.loaded.version+1 && s.primary.author == 0
	if isProbe {
		s.loaded = s.primary
		s.phase = ownerCommits
		return
	}
	s.serve(s.primary)
}

func (m standbyModel) explore() (problem string, trace []string, states int) {
	wrong := func(s *standbyState) string {
		if s.answered&^s.primary.turns != 0 {
			return lostInFailover
		}
		return ""
	}
	isComplete := func(s *standbyState) bool { return s.phase == ownerServes }
	var first standbyState
	first.takeShard()
	return space[standbyState]{first: first, next: m.next, wrong: wrong, isComplete: isComplete}.explore(5_000_000)
}

// TestStandbyModel checks that the model finds no error with all rules.
func TestStandbyModel(t *testing.T) {
	problem, trace, states := standbyModel{}.explore()
	if problem != "" {
		t.Fatalf("%s:\n%s", problem, strings.Join(trace, "\n"))
	}
	t.Logf("%d states", states)
}

// TestStandbyNeedsEachRule checks that a failover loses a turn without any one of the rules.
func TestStandbyNeedsEachRule(t *testing.T) {
	for r := noStandbyRule + 1; r < endOfStandbyRules; r++ {
		problem, trace, _ := standbyModel{without: r}.explore()
		if problem != lostInFailover {
			t.Errorf("without rule %d, the model finds %q", r, problem)
		}
		t.Logf("without rule %d: %s", r, strings.Join(trace, "; "))
	}
}
