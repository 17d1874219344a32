package unversioned

import (
	"maps"
	"math"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file tells another order of the same steps, as in a loop over a map, from a renamed step.
//
// Both bring a run to an unknown step while it has missed stored ones. The process then makes a survey: it runs again and again, and notes the
// names that its code uses. The unknown step runs when the code has shown the stored steps, so none of them has a new name.

const (
	// A survey ends after maxIdleRuns or more that have shown nothing new. Seven of eight runs can have the same order of a small map, so it needs many.
	// Until two runs differ, it has only maxWaitingRuns if these wait for goroutines, and maxRunsAfterStop in each retry of a process that has stopped.
	maxIdleRuns, maxWaitingRuns, maxRunsAfterStop = 64, 8, 4
	// maxSurveyRuns bounds all runs of a survey.
	maxSurveyRuns = 2048
	// In a loop with more than smallLoop rounds, one stored step stands for all of its site, because a run shows only one or two.
	smallLoop = 32
)

// survey is what the runs before have shown.
type survey struct {
	// first has the unknown steps at which each order has first ended a run. unknown has those of all runs.
	first   map[laneID][]string
	unknown map[string]bool
	// varies is true if these have differed. hasBlockers and hasSkipped tell how runs have missed stored steps.
	varies, hasBlockers, hasSkipped bool
	// names is the number of the names that the code has shown, and idle that of the runs since it has grown.
	runs, names, idle int
}

// add notes the end of a run, after which so many stored steps are known.
func (v *survey) add(u *unknownStep, known int) {
	if v.runs == 0 {
		v.first, v.unknown = make(map[laneID][]string), make(map[string]bool)
	}
	if v.first[u.lane] == nil {
		v.first[u.lane] = u.all
	}
	v.runs, v.idle, v.unknown[u.Name] = v.runs+1, v.idle+1, true
	v.varies = v.varies || !slices.Equal(v.first[u.lane], u.all)
	v.hasBlockers, v.hasSkipped = v.hasBlockers || len(u.blockers) > 0, v.hasSkipped || len(u.skipped) > 0
	if names := known + len(v.unknown); v.varies && names > v.names {
		v.names = names
		v.idle = 0
	}
}

// surveys adds a run that has ended to the survey in next. It returns false if no further run can help. r.Mu is held.
func (r *run) surveys(u *unknownStep, next *lessons) bool {
	missed := slices.AppendSeq(slices.Clone(u.skipped), maps.Keys(u.blockers))
	v := &next.survey
	if v.runs == 0 && u.lane == (laneID{}) && !r.mayBeLoop(u, missed) {
		return false
	}
	v.add(u, len(r.known))
	switch {
	case u.hasNoOrder() && r.knowsAll(missed), v.varies && r.knowsLoop(u, missed, len(v.unknown)):
		for _, name := range missed {
			r.noteKnown(name, r.known[name])
		}
		next.survey = (survey{})
		if u.lane == (laneID{}) {
			next.isAllowed = true
		} else if len(u.blockers) > 0 {
			next.allowedLanes = append(slices.Clip(r.allowedLanes), u.lane)
		}
	case v.idle <= r.idleRuns(u, v) && v.runs < maxSurveyRuns:
		next.isPatient = r.isPatient && !v.varies // or each of many runs would take seconds
	case !v.varies && !v.hasBlockers && !u.hasNoOrder():
		next.survey = survey{}
		next.hasFixedOrder = true
	default:
		return false
	}
	return true
}

// idleRuns returns how many runs without a new name a survey may have. r.Mu is held.
func (r *run) idleRuns(u *unknownStep, v *survey) int {
	switch {
	case v.varies && !u.hasWaited(): // each run may show only one of the names
		return max(maxIdleRuns, 8*min(v.names, smallLoop))
	case v.varies, v.hasSkipped && !u.hasNoOrder() && !u.hasWaited():
	case r.isStillStopped() && r.isRoutine():
		return 0
	case r.isStillStopped():
		return maxRunsAfterStop
	case u.hasWaited():
		return maxWaitingRuns
	}
	return maxIdleRuns
}

// mayBeLoop reports whether two of the missed steps and the unknown one have the same site. r.Mu is held.
func (r *run) mayBeLoop(u *unknownStep, missed []string) bool {
	sites := map[uint32]bool{u.source: true}
	for _, name := range missed {
		site := r.steps[name].GetSite()
		if sites[site] && site != 0 {
			return true
		}
		sites[site] = true
	}
	return u.hasNoOrder()
}

// knowsLoop reports whether the code has shown the missed steps, and one of them at the site of the unknown step. It has shown
// so many unknown ones. r.Mu is held.
func (r *run) knowsLoop(u *unknownStep, missed []string, unknown int) (isInLoop bool) {
	bySite := make(map[uint32][]string)
	for _, name := range missed {
		site := r.steps[name].GetSite()
		bySite[site] = append(bySite[site], name)
		isInLoop = isInLoop || r.known[name] == u.site
	}
	for _, names := range bySite {
		if isLarge := max(len(names), unknown) > smallLoop; !r.knowsAll(names) && !(isLarge && slices.ContainsFunc(names, r.knows)) {
			return false
		}
	}
	return isInLoop
}

// knows reports whether the code has shown a stored step that this run has missed. r.Mu is held.
func (r *run) knows(name string) bool {
	_, found := r.known[name]
	return found
}

func (r *run) knowsAll(names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return !r.knows(name) })
}

// noteKnown notes that the code has a stored step. r.Mu is held.
func (r *run) noteKnown(name string, site uint32) {
	if r.known == nil {
		r.known = make(map[string]uint32)
	}
	r.known[name] = site
}

// knownOf returns known for the run that replaces this one, and has these steps. r.Mu is held.
func (r *run) knownOf(steps map[string]*statev1.Step) map[string]uint32 {
	known := make(map[string]uint32, len(steps))
	for name := range steps {
		if use, found := r.used[name]; found {
			known[name] = use.site
		} else if site, found := r.known[name]; found {
			known[name] = site
		}
	}
	return known
}

// skipped returns the stored steps of the goroutine that the run has passed without reaching them, from the first loop on that it takes in another
// order. Elsewhere such steps count as removed, but here they may still come, perhaps with new names. r.Mu is held.
func (s *step) skipped() []string {
	r := s.run
	reached := len(s.run.used) - s.run.added
	if reached >= r.stored || (r.hasFixedOrder && !s.hasNoOrder()) || s.IsLost() {
		return nil
	}
	t := r.lanes.trails[s.laneID()]
	if t == nil {
		return nil
	}
	if t.reached != reached {
		steps := t.inOrder()
		for len(steps) > 0 && !r.hasUsed(steps[len(steps)-1].name) { // these are still ahead
			steps = steps[:len(steps)-1]
		}
		if !s.hasNoOrder() {
			steps = steps[r.firstOvertaken(steps):]
		}
		t.skipped = nil
		t.reached = reached
		for _, stored := range steps {
			if !r.hasUsed(stored.name) && process.PlaceOf(stored.Step) > r.Row.GetAllowedNanos() && process.HasEffects(stored.GetKind()) && !s.mayReplace(stored.Step) {
				t.skipped = append(t.skipped, stored.name)
			}
		}
	}
	return t.skipped
}

// firstOvertaken returns the index of the first step before which the run has reached a later one of the same site, or len(steps). r.Mu is held.
func (r *run) firstOvertaken(steps []namedStep) int {
	first := len(steps)
	later := make(map[uint32]int) // the lowest use.index of each site
	for i, stored := range slices.Backward(steps) {
		index := math.MaxInt
		if use, found := r.used[stored.name]; found {
			index = use.index
		}
		if lowest, found := later[stored.GetSite()]; found && lowest < index {
			first = i
		} else {
			later[stored.GetSite()] = index
		}
	}
	return first
}

// isAllowed reports whether the runs before have let unknown steps come before stored ones in the order of this step. r.Mu is held.
func (s *step) isAllowed() bool {
	r := s.run
	return (r.isAllowed && !s.isApart()) || (len(r.allowedLanes) > 0 && slices.Contains(r.allowedLanes, s.laneID()))
}

// stopForSurvey ends the run if an unknown step that nothing has stopped may be a skipped one with a new name. IsNew needs a survey only where its answer
// can be true: with a fixed order, or in a loop that has always asked. r.Mu is held.
func (s *step) stopForSurvey() {
	r := s.run
	isMark := s.Kind == statev1.Step_KIND_MARK
	switch {
	case s.isAllowed(), isMark && r.hasSurveyedMark:
	case !isMark || !s.isPassed():
		if !r.knowsAll(s.skipped()) {
			r.stopAt(s, nil, s.laneID())
		}
	case s.IsLost(), s.isBehindChoice(), !s.role.isOwn(), !s.hasAlwaysAsked():
	case s.isApart() && len(s.laneBlockers()) > 0:
		r.stopAt(s, s.laneBlockers(), s.laneID())
	case !s.isApart() && len(r.blockers(s)) > 0:
		r.stopAt(s, r.blockers(s), laneID{})
	}
}
