package unversioned

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/nanos"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps new code from running steps in the past of a process.
//
// An unknown step does not run while the code may still reach a stored one. If no goroutine gets further, the run ends. The rest of
// its code then runs without steps, and endAtUnknown decides from what it reaches: the stored steps were removed, or they were only held up,
// or they have another order (survey.go), or the process must stop.

// isStillStopped reports whether the process has stored no step since it has stopped before an unknown one. r.Mu is held.
func (r *run) isStillStopped() bool { return process.HasStopped(r.Row) && !r.HasProgressed }

// maxDoubts is how many runs must miss the latest stored steps before these count as removed. A select between two ready channels
// misses them in every second run.
const maxDoubts = 32

// endAfterMiss returns the end of a run that has missed the latest stored steps, perhaps by chance. r.Mu is held.
func (r *run) endAfterMiss() error {
	next := r.lessons
	next.doubts++
	return again{next}
}

// hasSkipped reports whether the method has returned before the latest of its stored steps. r.Mu is held.
func (r *run) hasSkipped() bool {
	return r.Search == nil && slices.ContainsFunc(r.blockers(&step{Branch: r.root, caller: caller{role: inCode}}), r.isOfCode)
}

// isOfCode reports whether the method's goroutine has stored a step. r.Mu is held.
func (r *run) isOfCode(name string) bool { return r.steps[name].GetStrand() == codeStrand }

// unknownStep ends a run whose code has reached an unknown step, and not the stored ones.
type unknownStep struct {
	*step
	// blockers are the stored steps that keep it from running. Those that are true were reached afterwards, by another
	// goroutine with the same function.
	blockers map[string]bool
	reached  int
	// skipped has the stored steps that the run has passed in a loop. lane is the order in which the run has missed these or the blockers.
	skipped []string
	lane    laneID
	// latest is the last of them. all has the names of all unknown steps that waited.
	latest string
	all    []string
	// mark is the name of a blocker that is an answer of IsNew, or empty. hasAsked is true if the rest of the code has reached it.
	mark     string
	hasAsked bool
	// ignored is the name of the answer of IsNew because of which latest must not be replaced, or empty. hasAskedIgnored is true if the rest of
	// the code has reached it.
	ignored         string
	hasAskedIgnored bool
	// ignoredSide is "old" or "new".
	ignoredSide string
	// isAlone is true if the method's goroutine has reached the step while no other step was active.
	isAlone bool
	// beyond has the goroutines that have gone on behind an unknown step.
	beyond map[uint64]bool
	// effects has the kinds of the unknown steps with effects in the rest of the code. Each may be a blocker with a new name.
	effects map[statev1.Step_Kind]bool
	// isUnclear is true if the rest of the code has reached a blocker behind an unknown step, or has needed a result.
	isUnclear bool
}

func (u *unknownStep) Error() string {
	if u.mark != "" && !u.hasAsked {
		return fmt.Sprintf(`%s the unknown step %q, because it has taken the new side of IsNew(%q), and this code has not asked for that. Deploy the newer `+
			`code again. If the step belongs to the new side, let it run with "cajun processes allow"`, process.Stopped, u.Name,
			strings.TrimPrefix(u.mark, markPrefix))
	}
	if u.ignored != "" {
		return fmt.Sprintf(`%s the unknown step %q, because it has attempted %q, perhaps on the %s side of IsNew(%q), and this code has not asked for `+
			`that yet. Deploy code that asks before this step. Only if the step repeats no effect, let it run with "cajun processes allow"`, process.Stopped, u.Name,
			u.latest, u.ignoredSide, strings.TrimPrefix(u.ignored, markPrefix))
	}
	return stoppedBefore(u.Name, u.latest).Error()
}

// stoppedBefore returns the reason of a process that has reached an unknown step, and not a stored one.
func stoppedBefore(unknown, stored string) error {
	return fmt.Errorf(`%s the unknown step %q, because it has not come to the stored step %q. Put a new step behind Process.IsNew, and keep a `+
		`step that you replace or remove in the else. Only if it repeats no effect, let it run with "cajun processes allow". If the code is unchanged, this run has taken another way: sort maps before loops, and use cajun.First `+
		`in place of select`, process.Stopped, unknown, stored)
}

// isRepairable reports whether a stored step has begun an attempt, and has no result. New code may replace it, because it may fail for ever.
func isRepairable(s *statev1.Step) bool {
	return process.IsAttempted(s.GetKind()) && s.GetEndedNanos() == 0
}

// mayReplace reports whether an unknown step may take the place of a stored one. It must not if the code has dropped an IsNew that may have
// kept the process at that step, because the other side would repeat the effect of an attempt. r.Mu is held.
func (s *step) mayReplace(stored *statev1.Step) bool {
	return isRepairable(stored) && s.ignoredAnswer() == ""
}

// heeds reports whether an unknown step must not come before a stored one. r.Mu is held.
func (s *step) heeds(stored *statev1.Step) bool {
	return s.Kind == statev1.Step_KIND_MARK || (process.PlaceOf(stored) > s.run.Row.GetAllowedNanos() && !s.mayReplace(stored))
}

// blocks reports whether a stored step that is ahead keeps an unknown one from running. r.Mu is held.
func (r *run) blocks(stored *statev1.Step, s *step) bool {
	place := process.PlaceOf(stored)
	strand := stored.GetStrand()
	if !s.heeds(stored) || (r.isAllowed && s.Kind != statev1.Step_KIND_MARK) {
		return false
	}
	if mine := r.strands[s.id]; strand <= codeStrand || strand == mine || (s.role != inCode && mine == 0) {
		return true
	}
	if isRepairable(stored) && s.mayHaveLeftStrand(stored) {
		return true
	}
	return place > r.reached // otherwise it ran beside a step that the code has reached
}

// blockers returns the stored steps that keep an unknown one from running, in their order. r.Mu is held.
func (r *run) blockers(s *step) (names []string) {
	if s.isBehindChoice() {
		return []string{s.first}
	}
	r.frontier()
	for _, name := range r.ahead {
		if r.isAhead(name) && r.blocks(r.steps[name], s) {
			names = append(names, name)
		}
	}
	return append(names, s.outerBlockers()...)
}

// outerBlockers returns the stored steps that keep an unknown one in a goroutine of the program from running, although they are not ahead. r.Mu is held.
func (s *step) outerBlockers() []string {
	switch {
	case s.Row.GetEndedNanos() != 0, s.Row != nil && s.Kind != statev1.Step_KIND_MARK, !s.role.isOfProgram(), s.isApart():
		return nil
	case s.isLane:
		return append(s.claimBeside(), s.laneBlockers()...)
	}
	return s.claimBeside()
}

// isBehindChoice reports whether an unknown step is in the branch that First has chosen, and must not run. The process has passed
// all places of that branch. r.Mu is held.
func (s *step) isBehindChoice() bool {
	if !s.isChosen {
		return false
	}
	r := s.run
	return s.Kind == statev1.Step_KIND_MARK || r.steps[s.first].GetBeganNanos() > r.Row.GetAllowedNanos()
}

// orderUnknown puts an unknown step into the queue, or ends the run if waiting cannot help. r.Mu is held.
func (r *run) orderUnknown(s *step) {
	if s.isBehindChoice() && s.Kind != statev1.Step_KIND_MARK && r.Search == nil && !s.role.isOfProgram() {
		r.stopAt(s, r.blockers(s), laneID{})
		return
	}
	isMark := s.Kind == statev1.Step_KIND_MARK
	if (r.Search != nil && !isMark) || (len(s.outerBlockers()) == 0 && (r.frontier() == nanos.Never || (r.isAllowed && !isMark))) {
		return
	}
	if s.role != inCode {
		r.enqueue(s, nanos.Never)
		return
	}
	blockers := r.blockers(s)
	switch {
	case len(blockers) == 0:
	case s.Kind == statev1.Step_KIND_MARK && (!r.mayHaveSpawned || slices.ContainsFunc(blockers, r.isOfCode)):
	case !r.mayHaveSpawned || (len(r.active) == 1 && slices.ContainsFunc(blockers, r.isOfCode)):
		r.stopAt(s, blockers, laneID{})
	default:
		r.enqueue(s, nanos.Never)
	}
}

// unstall is called when the steps of the queue have waited in vain. r.Mu is held.
func (r *run) unstall() {
	if r.waitsBeside(r.queue[0].beside) {
		for _, s := range r.queue {
			if s.beside != nil {
				s.beside.pass()
			}
		}
		return
	}
	if slices.ContainsFunc(r.queue, func(s *step) bool { return s.Row != nil }) {
		r.isUnordered = true
		return
	}
	waited := len(r.queue)
	r.queue = slices.DeleteFunc(r.queue, func(s *step) bool {
		goesOn := s.Kind == statev1.Step_KIND_MARK || (s.isLane && s.IsLost()) ||
			(len(s.outerBlockers()) == 0 && !slices.ContainsFunc(r.ahead, func(name string) bool { return r.isAhead(name) && r.blocks(r.steps[name], s) }))
		if goesOn {
			s.letGoOn()
		}
		return goesOn
	})
	if len(r.queue) == waited && r.working == 0 {
		r.stopAt(r.queue[0], r.blockers(r.queue[0]), laneID{})
	}
}

// stopAt ends the run before an unknown step. r.Mu is held.
func (r *run) stopAt(s *step, blockers []string, lane laneID) {
	isOfRun := lane == laneID{}
	u := &unknownStep{step: s, blockers: make(map[string]bool), skipped: s.skipped(), lane: lane, all: []string{s.Name},
		beyond: make(map[uint64]bool), effects: make(map[statev1.Step_Kind]bool),
		isAlone: isOfRun && s.role == inCode && len(r.active) == 1, isUnclear: !isOfRun || s.isBehindChoice() || s.Kind == statev1.Step_KIND_MARK}
	missed := slices.Concat(u.skipped, blockers)
	u.latest = missed[len(missed)-1]
	if isRepairable(r.steps[u.latest]) {
		u.ignored = s.ignoredAnswer()
		u.ignoredSide = sideOf(r.steps[u.ignored])
	}
	for _, name := range blockers {
		u.blockers[name] = false
		if isNewSide(r.steps[name]) {
			u.mark = cmp.Or(u.mark, name)
		}
	}
	if isOfRun {
		for _, other := range r.queue {
			u.all = append(u.all, other.Name)
		}
	}
	slices.Sort(u.all)
	u.all = slices.Compact(u.all)
	r.FinishLocked(u)
}

// observe notes a step that the rest of the code has reached. It reports whether the step pretends to succeed, so that the code
// shows what comes behind it. r.Mu is held.
func (u *unknownStep) observe(s *step) (pretends bool) {
	// A retried step that the code still has is not replaced, and new steps may come before it. But behind ErrRunEnded, it may be a fallback.
	isKept := isRepairable(s.Row) && (u.isAlone || !u.beyond[s.id])
	if _, blocks := u.blockers[s.Name]; blocks && !isKept && (s.entry != u.entry || s.role == inCode || u.beyond[s.id]) {
		u.isUnclear = true
	} else if blocks && !u.blockers[s.Name] {
		u.blockers[s.Name] = true
		u.reached++
	}
	if s.Row != nil {
		s.run.noteKnown(s.Name, s.site)
		u.hasAsked = u.hasAsked || s.Name == u.mark
		u.hasAskedIgnored = u.hasAskedIgnored || s.Name == u.ignored
		return false
	}
	u.beyond[s.id], u.effects[s.Kind] = true, process.HasEffects(s.Kind)
	u.isUnclear = u.isUnclear || (u.isAlone && (s.role != inCode || s.Read != nil))
	return u.isAlone && !u.isUnclear
}

// HasWaited reports whether the step has waited for other goroutines, which may only have been held up.
func (u *unknownStep) hasWaited() bool { return !u.isAlone && u.lane == laneID{} }

// isDecided reports whether the rest of the code can show nothing more. r.Mu is held.
func (u *unknownStep) isDecided() bool { return u.isUnclear || u.wasHeld() }

// wasHeld reports whether the rest of the code has shown that the blockers were only held up. A side without its IsNew does not show that:
// it may be the fallback of a goroutine that has got ErrRunEnded through a channel. r.Mu is held.
func (u *unknownStep) wasHeld() bool {
	return !u.isUnclear && u.reached == len(u.blockers) && (u.ignored == "" || u.isAlone || u.hasAskedIgnored)
}

// endAtUnknown returns how a run ends that has stopped before an unknown step. r.Mu is held.
func (r *run) endAtUnknown(u *unknownStep) error {
	isRenamed := false
	for name := range u.blockers {
		kind := r.steps[name].GetKind()
		isRenamed, r.suspectsRename = isRenamed || kind == u.Kind, r.suspectsRename || u.effects[kind]
	}
	isRenamed = isRenamed || (r.suspectsRename && r.doubts >= maxDoubts) // until then, a select may take the stored way
	isRemoved := u.isAlone && !u.isUnclear && !isRenamed && u.mark == "" && r.result == process.ErrDone
	next := r.lessons
	switch {
	case isRemoved && r.doubts < maxDoubts:
		return r.endAfterMiss()
	case u.wasHeld(), isRemoved:
		next.isAllowed = true
	case r.surveys(u, &next):
	case u.Kind == statev1.Step_KIND_MARK:
		next.survey = survey{}
		next.hasSurveyedMark = true
	case u.hasWaited() && !r.isPatient && !r.isStillStopped():
		next.isPatient = true
	default:
		return u
	}
	return again{next}
}

// checkStored returns an error if the stored step with this name had another meaning.
func (s *step) checkStored() error {
	switch {
	case s.isPast && s.isSilenced(): // the step neither runs nor gets a result
	case s.Row.GetKind() != s.Kind:
		return fmt.Errorf("the process has stopped, because its step %q is stored as %s and is %s now: give the new step another name",
			s.Name, process.SortOf(s.Row.GetKind()), process.SortOf(s.Kind))
	case s.first != "" && s.Row.GetFirst() == s.first && s.Row.GetBranch() != s.index:
		return fmt.Errorf("the process has stopped, because its step %q is stored in branch %d of %q and is in branch %d now: add "+
			"new branches at the end, and sort a map before you build branches from it", s.Name, s.Row.GetBranch(), s.first, s.index)
	}
	return nil
}

// resume makes a step that goes on the latest one again, after new steps were allowed before it. So it stops the next new
// ones. r.Mu is held.
func (s *step) resume() {
	if r := s.run; r.isAllowed || process.PlaceOf(s.Row) <= r.Row.GetAllowedNanos() || s.isOvertakenOldSide() {
		s.Row = proto.CloneOf(s.Row)
		s.Row.ResumedNanos = r.NextTime()
		r.unsaved[s.Name] = s.Row
	}
}
