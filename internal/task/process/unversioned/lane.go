package unversioned

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps new code from running steps in the past of a lane. A lane is a branch of All, one that has lost in First, or a
// compensation. It is one goroutine, so its steps have an order of their own, and no step waits for those of another lane. The goroutines that
// the program starts in a lane have the order of the run, like all its goroutines.

// laneStrand is the strand of the goroutine of a lane.
const laneStrand = -1

// branchID identifies a branch of a First or All.
type branchID struct {
	first string
	index uint32
}

func (b *Branch) branchID() branchID { return branchID{b.first, b.index} }

// laneID identifies a goroutine of a branch or a shield. Its zero value stands for the order of the run.
type laneID struct {
	branchID
	strand int64
	shield string
}

// anyStrand returns the branch or the shield of a goroutine.
func (id laneID) anyStrand() laneID { return laneID{branchID: id.branchID, shield: id.shield} }

// storedLane returns the branch or the shield of a stored step.
func storedLane(s *statev1.Step) laneID {
	return laneID{branchID: branchID{s.GetFirst(), s.GetBranch()}, shield: s.GetShield()}
}

// shieldName returns Step.shield. The deferred functions and the compensations of a branch follow each other, so their shields have one name.
func (b *Branch) shieldName() string {
	if !b.isShield() {
		return ""
	}
	for b.isShield() {
		b = b.outer
	}
	return b.branchID().shieldName()
}

func (id branchID) shieldName() string { return fmt.Sprintf("%d %s", id.index, id.first) }

// ownLane returns the lane of the goroutine that runs the code of the branch. r.Mu is held.
func (b *Branch) ownLane() laneID {
	switch {
	case b.outer == nil:
		return laneID{strand: codeStrand}
	case b.isShield():
		return laneID{strand: stepStrand, shield: b.shieldName()}
	}
	return laneID{branchID: b.branchID(), strand: cmp.Or(b.strand, laneStrand)}
}

// laneID returns the goroutine of a step that is not stored. r.Mu is held.
func (s *step) laneID() laneID {
	id := s.ownLane()
	if !s.role.isOwn() {
		id.strand = s.run.strands[s.id]
	}
	return id
}

// namedStep is a step as it was stored before a run.
type namedStep struct {
	*statev1.Step
	name string
}

// trail has the stored steps of one goroutine.
type trail struct {
	steps    []namedStep
	isSorted bool
	// skipped is the result of step.skipped at the time when the run had reached so many stored steps.
	skipped []string
	reached int
}

// inOrder returns the steps by their places. t may be nil.
func (t *trail) inOrder() []namedStep {
	if t == nil {
		return nil
	}
	if !t.isSorted {
		slices.SortFunc(t.steps, func(x, y namedStep) int { return cmp.Compare(process.PlaceOf(x.Step), process.PlaceOf(y.Step)) })
		t.isSorted = true
	}
	return t.steps
}

// lanes describes the steps that were stored before a run.
type lanes struct {
	trails map[laneID]*trail
	// The keys of these two have no strand. attempted has the steps that have begun an attempt, and have no result. ordered has the latest step
	// in the order of the run: that of a goroutine of the program, or of a branch of First before it has lost.
	attempted map[laneID][]namedStep
	ordered   map[laneID]namedStep
	// hasActed is true for the branches with more than open waits. counts has the number of the branches up to the last one with a step.
	hasActed map[branchID]bool
	counts   map[string]int
	// ofBranches has the steps of all trails of each branch and shield. Its keys have no strand.
	ofBranches map[laneID][]namedStep
	// answers has the names of their answers of IsNew. ignoredAnswer removes those that the run has asked for.
	answers map[laneID][]string
	// deferred has the steps with Step.is_deferred of each shield, by their begins. missedDeferred removes those that the run no longer owes.
	deferred map[string][]namedStep
}

// add adds a stored step.
func (l *lanes) add(name string, s *statev1.Step) {
	if l.trails == nil {
		*l = lanes{make(map[laneID]*trail), make(map[laneID][]namedStep), make(map[laneID]namedStep), make(map[branchID]bool), make(map[string]int),
			make(map[laneID][]namedStep), make(map[laneID][]string), make(map[string][]namedStep)}
	}
	id := storedLane(s)
	kind := s.GetKind()
	if id.first != "" {
		l.counts[id.first] = max(l.counts[id.first], int(id.index)+1)
		if s.GetEndedNanos() != 0 || process.HasEffects(kind) || process.HasBranches(kind) {
			l.hasActed[id.branchID] = true
		}
	}
	if s.GetIsDeferred() {
		steps := l.deferred[id.shield]
		i, _ := slices.BinarySearchFunc(steps, s.GetBeganNanos(), func(other namedStep, began int64) int { return cmp.Compare(other.GetBeganNanos(), began) })
		l.deferred[id.shield] = slices.Insert(steps, i, namedStep{s, name})
	}
	if kind == statev1.Step_KIND_MARK {
		l.answers[id] = append(l.answers[id], name)
	}
	if (kind == statev1.Step_KIND_MARK && !isNewSide(s)) || s.GetStrand() == 0 || (s.GetStrand() == stepStrand && id.shield == "") {
		return
	}
	l.ofBranches[id] = append(l.ofBranches[id], namedStep{s, name})
	if isRepairable(s) {
		l.attempted[id] = append(l.attempted[id], namedStep{s, name})
	}
	if s.GetStrand() > stepStrand && process.PlaceOf(s) > process.PlaceOf(l.ordered[id].Step) {
		l.ordered[id] = namedStep{s, name}
	}
	id.strand = s.GetStrand()
	if l.trails[id] == nil {
		l.trails[id] = new(trail)
	}
	l.trails[id].steps = append(l.trails[id].steps, namedStep{s, name})
}

// hasUndo reports whether deferred steps or compensations of a cancelled branch are stored.
func (l *lanes) hasUndo(id branchID) bool {
	return len(l.ofBranches[laneID{shield: id.shieldName()}]) > 0
}

// isApart reports whether the step is outside of the order of the run. r.Mu is held.
func (s *step) isApart() bool {
	if s.role.isOfProgram() && s.run.inner[s.id] {
		return true
	}
	if s.role.isOfProgram() && s.isLane && !s.isChosen && !s.IsLost() {
		return false
	}
	for inner := s.Branch; inner != nil; inner = inner.outer {
		if inner.isLane || inner.hasLost {
			return true
		}
	}
	return false
}

// laneSuffix returns what makes a name unique to the nearest branch of an All around this one, or "". These branches often have the same code,
// but each has come to another place.
func (b *Branch) laneSuffix() string {
	for ; b != nil; b = b.outer {
		if b.isOfAll {
			return fmt.Sprintf(" (branch %d of %08x)", b.index, crc32.ChecksumIEEE([]byte(b.first)))
		}
	}
	return ""
}

// laneBlockers returns the stored steps of a lane's own goroutine that keep an unknown step from running, in their order. r.Mu is held.
func (s *step) laneBlockers() (names []string) {
	r := s.run
	id := s.ownLane()
	if s.Kind != statev1.Step_KIND_MARK && (slices.Contains(r.allowedLanes, id) || (r.isAllowed && !s.role.isOwn())) {
		return nil
	}
	for _, stored := range slices.Backward(r.lanes.trails[id].inOrder()) {
		if r.hasUsed(stored.name) && !isRepairable(stored.Step) {
			break
		}
		if !r.hasUsed(stored.name) && s.heeds(stored.Step) {
			names = append(names, stored.name)
		}
	}
	slices.Reverse(names)
	return names
}

// isBeforeOrdered reports whether the latest stored step of a lane is in the order of the run, and the code has yet to reach it. r.Mu is held.
func (s *step) isBeforeOrdered() bool {
	latest := s.run.lanes.ordered[s.ownLane().anyStrand()]
	return process.PlaceOf(latest.Step) > s.last && !s.run.hasUsed(latest.name)
}

// enterLane is reach and order for a step of a lane. r.Mu is held.
func (s *step) enterLane() {
	r := s.run
	switch {
	case s.Row != nil && s.Row.GetEndedNanos() == 0:
		s.resume()
	case s.role.isOwn() && !s.IsLost() && r.beside[storedLane(s.Row)] != nil && r.queuesCode(s):
		r.enqueue(s, s.Row.GetEndedNanos())
	case s.Row != nil, s.Kind == statev1.Step_KIND_MARK, r.Search != nil, s.IsLost() && s.isPast, s.isSilenced():
	case s.isBehindChoice():
		r.FinishLocked(stoppedBefore(s.Name, s.first))
	case s.role.isOwn():
		if blockers := s.laneBlockers(); len(blockers) > 0 {
			r.stopAt(s, blockers, s.laneID())
		} else if s.isLane && !s.IsLost() && s.isBeforeOrdered() {
			r.orderUnknown(s)
		}
	}
}
