package unversioned

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file ends a First or All that has cancelled branches. The next step may use their variables, and all its attempts have the same key.
// So each later run must come as far in these branches as the run that goes on.

// settle is called when the branches of the group and their compensations have ended. It reports whether the step may return.
func (s *step) settle(g *group) bool {
	r := s.run
	r.Mu.Lock()
	s.depart()
	if !s.Row.GetIsCompensating() || s.isPast {
		r.Mu.Unlock()
		return true
	}
	row := g.settled(s.Row)
	if s.isInGoroutineOfCode() {
		row.SettledNanos = r.NextTime()
	}
	leavesOut := len(row.GetReplayed()) < len(s.Row.GetReplayed())
	s.Row, r.unsaved[s.Name] = row, row
	saves := r.Search == nil && (leavesOut || r.hasUnsavedProgress())
	r.Mu.Unlock()
	if !saves {
		return true
	}
	if s.storeSettled() && leavesOut { // only this run has the variables of that branch
		s.awaitNewRun()
	}
	return !r.HasEnded()
}

// settled returns the row of a First or All whose compensations have ended, so that no later code adds some. Later runs leave out the branches
// that are stuck outside of steps. r.Mu is held.
func (g *group) settled(row *statev1.Step) *statev1.Step {
	row = proto.CloneOf(row)
	row.IsCompensating = false
	winner, _ := resultBranch(row)
	for _, b := range g.losers {
		if b.isSilent && !g.running[b] && int(b.index) != winner {
			row.Silent = append(row.Silent, b.index)
		}
	}
	for stuck := range g.running {
		row.Replayed = slices.DeleteFunc(row.Replayed, func(i uint32) bool { return i == stuck.index })
	}
	return row
}

// hasUnsavedProgress reports whether a cancelled branch of a First or All would end at another step after a crash. While the cancellation is
// being stored, a sleep may end, an inner First or All may begin, or a result may come too late. r.Mu is held.
func (r *run) hasUnsavedProgress() bool {
	known := func(name string) *statev1.Step { return cmp.Or(r.unsaved[name], r.steps[name]) }
	for _, s := range r.unsaved {
		isCutWait := s.GetIsCancelled() && s.GetElapsed() // it ends its branch also without this row
		if ((s.GetEndedNanos() != 0 && !isCutWait) || process.HasBranches(s.GetKind())) && process.IsCancelled(s, nil, known) {
			return true
		}
	}
	return false
}

// storeSettled stores the unsaved steps, and reports whether that has succeeded.
func (s *step) storeSettled() bool {
	r := s.run
	if s.Began == 0 && s.role != inStep { // the run repeats a stored result, so do has not removed the label
		leaveCode()
		defer r.enterCode()
	}
	r.Mu.Lock()
	s.setWorking(true)
	r.Mu.Unlock()
	isStored := s.succeeded(r.Insist("the end of cancelled branches", r.AwakeChanges))
	r.Mu.Lock()
	defer r.Mu.Unlock()
	s.setWorking(false)
	r.since = time.Now()
	r.IsAsleep = false
	return isStored
}
