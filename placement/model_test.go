package placement

import "fmt"

// This file contains a bounded model of the ownership protocol for one shard. It covers claims, seals, commits, moves,
// crashes, suspensions, restores, and the removal of a live member. The file explore_test.go searches the model for
// forbidden states. See MODEL.md.

// protocolRule is a rule of the protocol that the model can omit.
type protocolRule int

const (
	allRules protocolRule = iota // omits no rule
	claimComparesRecord
	claimNeedsDeadOwner
	claimWhenTargetGone
	claimOwnAgain
	sealOnlyRaises
	sealNamesSession
	claimAboveFence
	commitComparesFence
	dropWhenUnnamed
	resumeNeedsMemberKey
)

// bounds limit how often the environment may do what.
type bounds struct {
	nodes                                                                       int
	moves, crashes, removals, suspensions, lostAnswers, lostSeals, restorations int8
}

const (
	maxEpoch   = 6
	maxVersion = 2
	nobody     = int8(-1)
	maxNodes   = 3
)

type modelRecord struct {
	owner  int8 // nobody means that there is no record
	epoch  int8
	phase  Phase
	target int8
}

func (r modelRecord) String() string {
	switch {
	case r.owner == nobody:
		return "(none)"
	case r.target == nobody:
		return fmt.Sprintf("(n%d, epoch %d, %v)", r.owner, r.epoch, r.phase)
	}
	return fmt.Sprintf("(n%d, epoch %d, %v to n%d)", r.owner, r.epoch, r.phase, r.target)
}

type stage int8

const (
	idle stage = iota
	hasRead
	hasClaimed
	serves
	isGone // crashed, or its session has ended
)

type modelNode struct {
	stage stage
	// crashed is set if the node renews no lease.
	crashed, suspended bool
	read               modelRecord // in hasRead
	epoch              int8        // from hasClaimed on
	version            int8        // of the state that it has in memory
	floor              int8        // epoch of a fence that refused this node
	late               int8        // epoch of a seal that timed out and may still be applied
}

type modelState struct {
	rec           modelRecord
	member, lease [maxNodes]bool
	fence         struct{ epoch, owner int8 }
	sealed        int8 // highest epoch ever sealed
	version       int8 // of the stored state
	nodes         [maxNodes]modelNode
	backup        modelRecord
	hasBackup     bool
	left          bounds
}

// transition is one possible event.
type transition struct {
	name string
	to   modelState
	// progress marks events that happen sooner or later, provided that there are calls. Faults and moves are not
	// progress.
	progress bool
	// bad describes the error if this event must never happen.
	bad string
}

// model runs the protocol without one of its rules.
type model struct {
	without protocolRule
	bounds  bounds
}

func (m model) start() modelState {
	s := modelState{rec: modelRecord{owner: nobody, target: nobody}, left: m.bounds}
	s.fence.owner = nobody
	for i := range m.bounds.nodes {
		s.member[i], s.lease[i] = true, true
	}
	return s
}

// mayCommit is the comparison in the state store's transaction.
func (m model) mayCommit(s modelState, i int) bool {
	n := s.nodes[i]
	switch {
	case n.stage != serves || n.suspended || n.crashed:
		return false
	case m.without == commitComparesFence:
		return true
	case m.without == sealNamesSession:
		return s.fence.epoch == n.epoch
	}
	return s.fence.epoch == n.epoch && s.fence.owner == int8(i)
}

func (m model) maySeal(s modelState, i int, e int8) bool {
	switch m.without {
	case sealOnlyRaises:
		return true
	case sealNamesSession:
		return s.fence.epoch <= e
	default:
		return s.fence.epoch < e || (s.fence.epoch == e && s.fence.owner == int8(i))
	}
}

// mayClaim reports whether node i may claim the record that it has read.
func (m model) mayClaim(s modelState, i int) bool {
	r := s.nodes[i].read
	switch {
	case !s.member[i] || (m.without != claimComparesRecord && r != s.rec):
		return false
	case r.owner == nobody:
		return true
	case r.phase != Released && r.owner == int8(i):
		return m.without != claimOwnAgain
	case r.phase != Released:
		return !s.member[r.owner] || m.without == claimNeedsDeadOwner
	case r.target == nobody || r.target == int8(i):
		return true
	}
	return m.without != claimWhenTargetGone && !s.member[r.target]
}

// next returns all events that are possible in a state.
func (m model) next(s modelState) []transition {
	var all []transition
	for i := range m.bounds.nodes {
		n := s.nodes[i]
		switch {
		case n.stage == isGone:
		case n.suspended:
			all = append(all, m.whileSuspended(s, i)...)
		default:
			all = append(all, m.claiming(s, i)...)
			all = append(all, m.serving(s, i)...)
			if !s.member[i] {
				all = append(all, transition{name: fmt.Sprintf("n%d learns that its member key is gone", i), to: s.with(i, modelNode{stage: isGone}), progress: true})
			}
		}
		all = append(all, m.faults(s, i)...)
	}
	if s.left.restorations > 0 {
		t := s
		if !s.hasBackup {
			t.backup = s.rec
			t.hasBackup = true
			all = append(all, transition{name: "the metadata store is backed up", to: t})
		} else {
			t.rec = s.backup
			t.left.restorations--
			all = append(all, transition{name: "the metadata store is restored", to: t})
		}
	}
	return all
}

func (s modelState) with(i int, n modelNode) modelState {
	s.nodes[i] = n
	return s
}

func (m model) claiming(s modelState, i int) []transition {
	n := s.nodes[i]
	var all []transition
	add := func(t modelState, progress bool, format string, args ...any) {
		all = append(all, transition{name: fmt.Sprintf(format, args...), to: t, progress: progress})
	}
	switch n.stage {
	case idle:
		add(s.with(i, modelNode{stage: hasRead, read: s.rec, floor: n.floor, late: n.late}), true, "n%d reads the record %v", i, s.rec)
		t := s
		switch {
		case s.rec.owner == int8(i) && s.rec.phase == Draining:
			t.rec.phase = Released
			add(t, true, "n%d, which does not serve, releases to n%d", i, s.rec.target)
		case s.rec.phase == Released && s.rec.target == int8(i):
			t.rec.target = nobody
			add(t, false, "n%d declines", i)
		}
	case hasRead:
		epoch := n.read.epoch + 1
		if m.without != claimAboveFence {
			epoch = max(n.read.epoch, n.floor) + 1
		}
		if !m.mayClaim(s, i) {
			add(s.with(i, modelNode{floor: n.floor, late: n.late}), true, "n%d may not claim", i)
			break
		}
		if epoch > maxEpoch {
			break
		}
		t := s.with(i, modelNode{stage: hasClaimed, epoch: epoch, floor: n.floor, late: n.late})
		t.rec = modelRecord{owner: int8(i), epoch: epoch, phase: Open, target: nobody}
		add(t, true, "n%d claims epoch %d", i, epoch)
		if s.left.lostAnswers > 0 {
			t = t.with(i, modelNode{floor: n.floor, late: n.late})
			t.left.lostAnswers--
			add(t, false, "n%d claims epoch %d and does not hear of it", i, epoch)
		}
	case hasClaimed:
		if s.left.lostSeals > 0 && s.rec.owner == int8(i) && s.rec.epoch == n.epoch {
			t := s.with(i, modelNode{late: n.epoch})
			t.rec.phase = Released
			t.rec.target = nobody
			t.left.lostSeals--
			add(t, false, "n%d gives up its seal of epoch %d and releases to anyone", i, n.epoch)
		}
		if !m.maySeal(s, i, n.epoch) {
			add(s.with(i, modelNode{floor: s.fence.epoch, late: n.late}), true, "n%d may not seal epoch %d: the fence is epoch %d of n%d", i, n.epoch, s.fence.epoch, s.fence.owner)
			if n.floor == s.fence.epoch {
				all[len(all)-1].bad = "a claim refused twice by one fence"
			}
			break
		}
		t := s.with(i, modelNode{stage: serves, epoch: n.epoch, version: s.version, late: n.late})
		t.fence.epoch, t.fence.owner = n.epoch, int8(i)
		t.sealed = max(s.sealed, n.epoch)
		add(t, true, "n%d seals epoch %d and loads version %d", i, n.epoch, s.version)
	}
	if n.late > 0 {
		t := s
		t.nodes[i].late = 0
		if m.maySeal(s, i, n.late) {
			t.fence.epoch, t.fence.owner = n.late, int8(i)
			t.sealed = max(s.sealed, n.late)
		}
		add(t, false, "n%d's late seal of epoch %d arrives", i, n.late)
	}
	return all
}

func (m model) serving(s modelState, i int) []transition {
	n := s.nodes[i]
	if n.stage != serves && n.stage != hasClaimed {
		return nil
	}
	var all []transition
	named := s.rec.owner == int8(i) && s.rec.epoch == n.epoch
	if !named && m.without != dropWhenUnnamed {
		all = append(all, transition{name: fmt.Sprintf("n%d sees that the record does not name it", i), to: s.with(i, modelNode{late: n.late}), progress: true})
	}
	if n.stage != serves {
		return all
	}
	switch {
	case !m.mayCommit(s, i):
		all = append(all, transition{name: fmt.Sprintf("n%d is fenced and drops", i), to: s.with(i, modelNode{late: n.late}), progress: true})
	case n.version < s.version:
		n.version = s.version
		all = append(all, transition{name: fmt.Sprintf("n%d meets another version and loads again", i), to: s.with(i, n)})
	case s.version < maxVersion:
		n.version++
		t := s.with(i, n)
		t.version++
		c := transition{name: fmt.Sprintf("n%d commits version %d under epoch %d", i, t.version, n.epoch), to: t}
		if n.epoch < s.sealed {
			c.bad = "a commit under an epoch older than a seal"
		}
		all = append(all, c)
	}
	if named && s.rec.phase == Draining {
		t := s.with(i, modelNode{late: n.late})
		t.rec.phase = Released
		all = append(all, transition{name: fmt.Sprintf("n%d releases to n%d", i, s.rec.target), to: t, progress: true})
		t = s
		t.rec.phase = Open
		t.rec.target = nobody // a move that waits may also yield while its target lives
		all = append(all, transition{name: fmt.Sprintf("n%d calls the move off", i), to: t, progress: !s.member[s.rec.target]})
	}
	return all
}

func (m model) whileSuspended(s modelState, i int) []transition {
	n := s.nodes[i]
	n.suspended = false
	if s.lease[i] && (s.member[i] || m.without == resumeNeedsMemberKey) {
		return []transition{{name: fmt.Sprintf("n%d resumes", i), to: s.with(i, n), progress: true}}
	}
	return []transition{{name: fmt.Sprintf("n%d cannot resume", i), to: s.with(i, modelNode{stage: isGone}), progress: true}}
}

func (m model) faults(s modelState, i int) []transition {
	n := s.nodes[i]
	var all []transition
	add := func(t modelState, progress bool, format string, args ...any) {
		all = append(all, transition{name: fmt.Sprintf(format, args...), to: t, progress: progress})
	}
	if s.left.crashes > 0 && n.stage != isGone {
		t := s.with(i, modelNode{stage: isGone, crashed: true})
		t.left.crashes--
		add(t, false, "n%d crashes", i)
	}
	if s.left.suspensions > 0 && n.stage != isGone && !n.suspended {
		n.suspended = true
		t := s.with(i, n)
		t.left.suspensions--
		add(t, false, "n%d is suspended", i)
	}
	// If the bounds allow suspensions, only suspended nodes are removed. The removal of a node that still answers is part
	// of other bounds, with which stale reads are expected.
	n = s.nodes[i]
	if s.left.removals > 0 && s.member[i] && (n.suspended || m.bounds.suspensions == 0) && n.stage != isGone {
		t := s
		t.member[i] = false
		t.left.removals--
		add(t, false, "n%d is removed although it lives", i)
	}
	if s.lease[i] && (n.crashed || n.suspended || !s.member[i]) {
		t := s
		t.member[i], t.lease[i] = false, false
		add(t, true, "n%d's lease ends", i)
	}
	if s.left.moves > 0 && s.rec.owner == int8(i) && s.rec.phase == Open && s.member[i] {
		for j := range m.bounds.nodes {
			if j != i && s.member[j] {
				t := s
				t.rec.phase, t.rec.target = Draining, int8(j)
				t.left.moves--
				add(t, false, "the leader moves the shard to n%d", j)
			}
		}
	}
	return all
}

// wrong describes what is forbidden about a state, or returns "".
func (m model) wrong(s modelState) string {
	committers := 0
	for i, n := range s.nodes[:m.bounds.nodes] {
		if m.mayCommit(s, i) {
			committers++
		}
		if n.stage != serves || n.suspended {
			continue
		}
		// Stale reads are allowed after the removal of a node that answers, and after a restore under running nodes.
		expected := m.bounds.restorations > 0 || (m.bounds.removals > 0 && m.bounds.suspensions == 0)
		if n.version < s.version && !expected {
			return "a stale read"
		}
		if named := s.rec.owner == int8(i) && s.rec.epoch == n.epoch; !named && s.member[i] && m.without == dropWhenUnnamed &&
			s.fence.owner != int8(i) {
			return "a node that serves for ever what it has lost"
		}
	}
	if committers > 1 {
		return "two committers"
	}
	return ""
}

// good reports whether the shard has a live owner, on which record, fence and node agree.
func good(s modelState) bool {
	if s.rec.owner == nobody {
		return false
	}
	n := s.nodes[s.rec.owner]
	return n.stage == serves && !n.suspended && n.epoch == s.rec.epoch && s.fence.epoch == n.epoch && s.fence.owner == s.rec.owner
}
