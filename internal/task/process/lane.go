package process

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps new code from running steps in the past of a lane. A lane is a branch of All, one that has lost in First, or a
// compensation. It is one goroutine, so its steps have an order of their own, and no step waits for those of another lane.

// laneStrand is the strand of the goroutine of a lane.
const laneStrand = -1

// branchID identifies a branch of a First or All.
type branchID struct {
	first string
	index uint32
}

func (b *Branch) branchID() branchID { return branchID{b.first, b.index} }

// laneID identifies a goroutine of a branch, or else the one of a shield.
type laneID struct {
	branchID
	strand int64
	shield string
}

// shieldName returns Step.shield, which is empty for a step without a fixed place. The deferred functions and the compensations of a branch
// follow each other, so their shields have one name. r.mu is held.
func (s *step) shieldName() string {
	if !s.isShield() || !s.role.isOwn() || s.isUnordered {
		return ""
	}
	b := s.Branch
	for b.isShield() {
		b = b.outer
	}
	name := fmt.Sprintf("%d %s", b.index, b.first)
	if slices.Contains(s.run.shields.unordered, shieldSite{name, s.addedAt, s.source}) {
		return ""
	}
	return name
}

// laneID returns the lane of a step that is not stored. r.mu is held.
func (s *step) laneID() laneID {
	if name := s.shieldName(); name != "" {
		return laneID{shield: name}
	}
	return laneID{branchID: s.branchID(), strand: cmp.Or(s.strand, laneStrand)}
}

// lanes describes the steps of branches that were stored before a run.
type lanes struct {
	// latest has the name of the latest step of each goroutine that keeps unknown ones from running. begun also counts those that have
	// not ended. These may have had their effects, so their places are not new for IsNew.
	latest, begun map[laneID]string
	// hasActed is true for the branches with more than open waits. counts has the number of the branches up to the last one with a step.
	hasActed map[branchID]bool
	counts   map[string]int
}

// add adds a stored step. all has the steps of its process.
func (l *lanes) add(name string, s *statev1.Step, all map[string]*statev1.Step) {
	id, kind := laneID{shield: s.GetShield()}, s.GetKind()
	if s.GetFirst() != "" {
		id = laneID{branchID: branchID{s.GetFirst(), s.GetBranch()}, strand: s.GetStrand()}
	} else if id.shield == "" {
		return
	}
	if l.latest == nil {
		*l = lanes{make(map[laneID]string), make(map[laneID]string), make(map[branchID]bool), make(map[string]int)}
	}
	l.counts[id.first] = max(l.counts[id.first], int(id.index)+1)
	if s.GetEndedNanos() != 0 || hasEffects(kind) || kind == statev1.Step_KIND_FIRST || kind == statev1.Step_KIND_ALL {
		l.hasActed[id.branchID] = true
	}
	if kind == statev1.Step_KIND_MARK && !isNewSide(s) {
		return
	}
	if placeOf(s) > placeOf(all[l.begun[id]]) {
		l.begun[id] = name
	}
	// A branch of First has had another strand until it has lost. A run learns that only from its first stored step.
	if top := (laneID{branchID: id.branchID, strand: laneStrand}); id.strand > stepStrand && placeOf(s) > placeOf(all[l.begun[top]]) {
		l.begun[top] = name
	}
	if isRepairable := isAttempted(kind) && s.GetEndedNanos() == 0; !isRepairable && placeOf(s) > placeOf(all[l.latest[id]]) {
		l.latest[id] = name
	}
}

// hasEffects reports whether steps of a kind may change something.
func hasEffects(k statev1.Step_Kind) bool { return isAttempted(k) || k == statev1.Step_KIND_CALL }

// isApart reports whether the steps of the branch are outside of the order of the run. r.mu is held.
func (b *Branch) isApart() bool {
	for inner := b; inner != nil; inner = inner.outer {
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

// laneBlocker returns the stored step that keeps an unknown one of a lane from running, or "". r.mu is held.
func (s *step) laneBlocker() string {
	r := s.run
	if s.isBehindChoice() {
		return s.first
	}
	name := r.lanes.latest[s.laneID()]
	if s.kind == statev1.Step_KIND_MARK {
		name = r.lanes.begun[s.laneID()]
	}
	isAllowed := s.kind != statev1.Step_KIND_MARK && (r.isAllowed || placeOf(r.steps[name]) <= r.row.GetAllowedNanos())
	if name == "" || !s.role.isOwn() || r.used[name] || isAllowed {
		return ""
	}
	return name
}

// enterLane is reach and order for a step of a lane. r.mu is held.
func (s *step) enterLane() {
	r := s.run
	switch {
	case s.row != nil && s.row.GetEndedNanos() == 0:
		s.resume()
	case s.row != nil, s.kind == statev1.Step_KIND_MARK, r.search != nil, s.isLost() && s.isPast, s.isSilenced():
	default:
		if blocker := s.laneBlocker(); blocker != "" {
			r.finishLocked(s.endAtBlocker(blocker))
		}
	}
}

// shieldSite is a place in the code of a shield. One function may add compensations for several callers, so it has their site, too.
type shieldSite struct {
	shield        string
	addedAt, site uint32
}

// shieldLessons tell a renamed step of a shield from another order of its steps, as in a loop over a map.
type shieldLessons struct {
	// unknown has the steps at which the runs before have stopped. reruns counts these runs since the latest addition to unordered.
	unknown map[shieldSite]string
	reruns  int
	// unordered has the places that have had different steps. These have no part in the order of their shields.
	unordered []shieldSite
}

// rerunsAfterStop replaces maxReruns for a process that has stopped before, because each of its retries has them.
const rerunsAfterStop = 4

// endAtBlocker returns how a run ends in which a stored step keeps an unknown one of a lane from running. r.mu is held.
func (s *step) endAtBlocker(blocker string) error {
	r, at, most := s.run, shieldSite{s.shieldName(), s.addedAt, s.source}, maxReruns
	if HasStopped(r.row) && !r.hasProgressed {
		most = rerunsAfterStop
	}
	next := r.lessons
	switch earlier := r.shields.unknown[at]; {
	case at.shield == "" || r.shields.reruns >= most:
		return stoppedBefore(s.name, blocker)
	case earlier != "" && earlier != s.name:
		next.shields.unordered, next.shields.reruns = append(slices.Clip(r.shields.unordered), at), 0
	default:
		next.shields.unknown = map[shieldSite]string{at: s.name}
		maps.Copy(next.shields.unknown, r.shields.unknown)
		next.shields.reruns++
	}
	return again{next}
}
