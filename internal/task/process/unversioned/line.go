package unversioned

import (
	"cmp"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps the order of the program's goroutines in a branch that has ended or is cancelled.
//
// The order of the run, in replay.go, does not hold there, because later runs go through such branches at other times than the first one. So each
// has a line of its own, with the same rule: a result returns when the code has reached the steps of the branch that began before it existed.
// The error of a cancellation comes last, or the code would return before it has added its compensations again.

// line has the steps of one branch that have yet to go on. Run.Mu guards it.
type line struct {
	// ahead has the stored steps of the branch, ordered by their begins. waiting is ordered by until.
	ahead   []namedStep
	waiting []*ticket
	// groups has the steps whose branches run again. hasGroups stays true, because the results behind them have lost their gaps.
	groups    []openGroup
	hasGroups bool
	pace
}

// ticket is the place of a step in a line. until is the end of the step, or nanos.Never.
type ticket struct {
	until int64
	wake  chan struct{}
	// hasGap is true if lines.gaps has counted the step.
	hasGap bool
	// opensGroup is true for the first pass of a step that repeats its branches.
	opensGroup bool
	// isSettled is true for its second pass, if that has a later time than the one that the order of the run has waited for.
	isSettled bool
}

// lines is what the lines of a run share, so that a loop does not multiply their waits.
type lines struct {
	gaps int
	// A result may wait for a group until heldUntil. Meanwhile its goroutine cannot reach the steps that the queue waits for.
	heldUntil time.Time
	// missed has the sites of the stored steps that a line has waited for in vain. The code may have removed them.
	missed map[uint32]bool
	// quiet counts by site the groups that a result has waited for in vain. They are not missed, because the code still has them.
	quiet map[uint32]int
}

// miss notes that a line has waited for a stored step in vain.
func (l *lines) miss(stored *statev1.Step) {
	if l.missed == nil {
		l.missed = make(map[uint32]bool)
	}
	l.missed[stored.GetSite()] = true
}

// joinLine gives a step a place in the line of its branch, if that has goroutines of the program. r.Mu is held.
func (s *step) joinLine(until int64) {
	r := s.run
	belongs := s.isInGoroutineOfCode() || (s.role.isOwn() && s.needsLine() && s.hasOtherStrands())
	if !belongs || s.Kind == statev1.Step_KIND_MARK || (until == nanos.Never && !s.needsLine()) {
		return
	}
	if s.line == nil {
		stored := slices.Values(r.lanes.ofBranches[s.ownLane().anyStrand()])
		s.line = &line{ahead: slices.SortedFunc(stored, func(x, y namedStep) int { return cmp.Compare(x.GetBeganNanos(), y.GetBeganNanos()) })}
	}
	s.ticket = &ticket{until: until, wake: make(chan struct{}, 1)}
	i, _ := slices.BinarySearchFunc(s.line.waiting, until, func(t *ticket, until int64) int { return cmp.Or(cmp.Compare(t.until, until), -1) })
	s.line.waiting = slices.Insert(s.line.waiting, i, s.ticket)
}

// hasOtherStrands reports whether the branch has stored steps that may not be those of its own goroutine. r.Mu is held.
func (b *Branch) hasOtherStrands() bool {
	l := &b.run.lanes
	id := b.ownLane()
	return !b.isSilent && len(l.trails[id].inOrder()) < len(l.ofBranches[id.anyStrand()])
}

// resultTime returns ticket.until for a step that has a row.
func (s *step) resultTime() int64 {
	switch {
	case s.hasBranches() && s.Row.GetEndedNanos() == 0: // its branches may have results
		return s.Row.GetBeganNanos()
	case s.Row.GetEndedNanos() == 0, s.Row.GetIsCancelled():
		return nanos.Never
	}
	return process.ReturnOf(s.Row)
}

// needsLine reports whether the steps of the branch wait for its stored steps. Otherwise the order of the run does that, and the line only
// lets results return one after the other. r.Mu is held.
func (b *Branch) needsLine() bool { return !b.hasReturned && (b.isChosen || b.hasLost || b.IsLost()) }

// wakeFirst lets the first step of a line look again. l may be nil.
func (l *line) wakeFirst() {
	if l != nil && len(l.waiting) > 0 {
		select {
		case l.waiting[0].wake <- struct{}{}:
		default:
		}
	}
}

// awaitLine returns true when the step has left its line, and false if the run has ended meanwhile.
func (s *step) awaitLine() bool {
	if s.ticket == nil {
		return true
	}
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	waits := s.needsLine()
	s.passLine()
	return !waits || s.run.Over == nil
}

// passLine is awaitLine. r.Mu is held, and released meanwhile.
func (s *step) passLine() {
	r := s.run
	l := s.line
	t := s.ticket
	if t == nil {
		return
	}
	for began := time.Now(); r.Over == nil; {
		var due <-chan time.Time
		if l.waiting[0] == t {
			left := s.advanceLine(began)
			if left <= 0 {
				break
			}
			due = time.After(left)
		}
		r.working++ // so the run is not idle
		r.Mu.Unlock()
		select {
		case <-t.wake:
		case <-due:
		case <-r.Closed:
		}
		r.Mu.Lock()
		r.working--
		r.Nudge()
	}
	i := slices.Index(l.waiting, t)
	copy(l.waiting[1:], l.waiting[:i]) // it is the first one, unless the run has ended
	l.waiting = l.waiting[1:]
	s.ticket = nil
	if t.opensGroup {
		l.groups = append(l.groups, openGroup{step: s, row: s.Row})
		l.hasGroups = true
	} else if t.until != nanos.Never {
		l.noteResult(s, t.until)
	}
	r.since = time.Now()
	l.wakeFirst()
}

// advanceLine passes the stored steps that the first step of a line need not wait for any more. It returns how long that step has yet to wait,
// unless the code reaches another one. r.Mu is held.
func (s *step) advanceLine(began time.Time) time.Duration {
	r := s.run
	l := s.line
	patience := shortHold
	if !s.needsLine() && !l.hasGroups {
		return 0
	}
	if s.IsLost() && !s.isPast && r.Search == nil && !r.misses.any() { // a compensation may depend on it
		patience = longHold
	}
	awaitsSteps := s.needsLine() || s.ticket.isSettled
	for ; awaitsSteps && len(l.ahead) > 0 && l.ahead[0].GetBeganNanos() < s.ticket.until; l.ahead = l.ahead[1:] {
		stored := l.ahead[0]
		if r.hasUsed(stored.name) || r.lines.missed[stored.GetSite()] {
			continue
		}
		if left := min(patience-time.Since(r.since), longHold-min(r.waitedForCode(began), time.Since(l.returned))); left > 0 {
			return left
		}
		r.lines.miss(stored.Step)
	}
	if s.ticket.opensGroup {
		return 0
	}
	if left := s.holdForGroups(began); left > 0 {
		return left
	}
	quiet := time.Since(l.returned)
	if s.Began != 0 && s.ticket.until != nanos.Never { // an earlier result may be on its way from the same commit
		quiet = min(quiet, time.Since(began))
	}
	if left := gap - quiet; left > 0 && (s.ticket.hasGap || r.lines.gaps < maxGaps*(1+r.doubts)) {
		if !s.ticket.hasGap {
			s.ticket.hasGap = true
			r.lines.gaps = r.lines.gaps + 1
		}
		return left
	}
	return l.hold(s, s.ticket.until)
}
