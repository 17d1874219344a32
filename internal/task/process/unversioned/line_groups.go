package unversioned

import (
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// A later run goes through the branches of a stored First or All again. This file keeps its place among the program's goroutines meanwhile.
//
// Such a step passes its line twice: before its branches, and when it returns. In between, later results wait. Later branches do not,
// because they may share a channel with these.

// openGroup is such a step, and its row at the first pass. If that is still compensating, the step returns after all stored results.
type openGroup struct {
	step *step
	row  *statev1.Step
	// isQuiet is true when a result has waited for the group in vain.
	isQuiet bool
}

// maxQuiet bounds the groups of one site that a run waits for in vain. In changed code, each group of a long loop may need a later result.
const maxQuiet = int(longHold / shortHold)

func (l *lines) noteQuiet(g *openGroup) {
	if l.quiet == nil {
		l.quiet = make(map[uint32]int)
	}
	g.isQuiet = true
	l.quiet[g.row.GetSite()]++
}

// joinLineAsStored is joinLine for a stored step that the code has reached. A first pass has the time of the decision, because the cancelled
// branches may have caused the steps after that. r.Mu is held.
func (s *step) joinLineAsStored() {
	if ended := s.Row.GetEndedNanos(); s.hasBranches() && s.isInGoroutineOfCode() && ended != 0 {
		s.joinLine(ended)
		s.ticket.opensGroup = true
	} else {
		s.joinLine(s.resultTime())
	}
}

// holdForGroups returns how long the first step of a line has yet to wait for earlier groups, unless these return or reach a step. r.Mu is held.
func (s *step) holdForGroups(began time.Time) time.Duration {
	r := s.run
	for i, g := range s.line.groups {
		if g.row.GetIsCompensating() || process.ReturnOf(g.row) >= s.ticket.until || g.isQuiet || r.lines.quiet[g.row.GetSite()] >= maxQuiet {
			continue
		}
		left := min(shortHold-time.Since(r.since), longHold-r.waitedForCode(began))
		if r.reading > 0 && time.Since(began) < stuckTime {
			left = shortHold
		}
		if left > 0 {
			r.lines.heldUntil = time.Now().Add(left)
			return left
		}
		r.lines.noteQuiet(&s.line.groups[i]) // its branches may wait for this step
	}
	return 0
}

// leaveGroups lets later results go on, and reports whether the step has had a first pass. r.Mu is held.
func (s *step) leaveGroups() bool {
	if s.line == nil {
		return false
	}
	for i, g := range s.line.groups {
		if g.step == s {
			s.line.groups = slices.Delete(s.line.groups, i, i+1)
			s.line.wakeFirst()
			return true
		}
	}
	return false
}

// abandonGroup is leaveGroups for a goroutine that may have ended in a branch.
func (s *step) abandonGroup() {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	s.leaveGroups()
}

// returnInOrder is the second pass.
func (s *step) returnInOrder() {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	if s.leaveGroups() {
		s.joinLine(s.resultTime())
		if s.ticket != nil {
			s.ticket.isSettled = s.Row.GetSettledNanos() != 0
		}
		s.passLine()
	}
}
