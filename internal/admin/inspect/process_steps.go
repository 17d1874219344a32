package inspect

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
)

// This file describes the steps of a process.

// storedSteps has the steps of one process.
type storedSteps struct {
	process *adminv1.Process
	row     *statev1.StoredTask
	byName  map[string]*statev1.Step
	// running has the begins of the steps that the present run is in.
	running map[string]int64
	now     int64
}

// describe returns all steps in the order of their begins, without results.
func (t storedSteps) describe() (list []*adminv1.ProcessStep) {
	for name, s := range t.byName {
		step := describeStep(name, s)
		t.addPlan(step, s)
		step.Status = processview.StatusOf(step, t.process)
		if t.isNotNeeded(s) {
			step.Status = adminv1.ProcessStep_STATUS_NOT_NEEDED
			step.NextAttempt = nil
		}
		list = append(list, step)
	}
	for name, began := range t.running {
		if t.byName[name] == nil {
			step := &adminv1.ProcessStep{Name: name, Began: timestampOfNanos(began)}
			step.Status, list = processview.StatusOf(step, t.process), append(list, step)
		}
	}
	slices.SortFunc(list, func(x, y *adminv1.ProcessStep) int {
		return cmp.Or(x.GetBegan().AsTime().Compare(y.GetBegan().AsTime()), cmp.Compare(x.GetName(), y.GetName()))
	})
	return list
}

// describeStep returns what the row of a step tells by itself.
func describeStep(name string, s *statev1.Step) *adminv1.ProcessStep {
	step := &adminv1.ProcessStep{Name: name, Began: timestampOfNanos(s.GetBeganNanos()), Ended: timestampOfNanos(s.GetEndedNanos()),
		Due: timestampOfNanos(s.GetDueNanos()), Elapsed: s.GetElapsed(), Failures: s.GetFailures(), Parent: s.GetFirst(), Branch: s.GetBranch(),
		IsCompensation: s.GetIsCompensation(), Type: adminv1.ProcessStep_Type(s.GetKind())} // both enums have the same numbers
	if f := s.GetFailure(); f != nil {
		step.Error = failureText(f)
	}
	if s.GetKind() == statev1.Step_KIND_CALL {
		step.Due = nil // it is no limit
	}
	if c := s.GetChild(); c != nil {
		step.Child = &adminv1.RelatedProcess{Kind: c.GetKind(), Key: c.GetKey(), Method: c.GetMethod()}
	}
	if n, err := strconv.ParseUint(string(s.GetValue()), 10, 32); err == nil && hasBranches(s) {
		step.DecidingBranch = new(uint32(n))
	}
	return step
}

func hasBranches(s *statev1.Step) bool {
	return s.GetKind() == statev1.Step_KIND_FIRST || s.GetKind() == statev1.Step_KIND_ALL
}

func failureText(f *statev1.Failure) string {
	return cmp.Or(f.GetMessage(), connect.Code(f.GetCode()).String())
}

// addPlan adds the latest error of a step and its next attempt, unless its plan is outdated. Package process has the same rules.
func (t storedSteps) addPlan(step *adminv1.ProcessStep, s *statev1.Step) {
	plan := s.GetRetry()
	if plan == nil || plan.GetFailures() != s.GetFailures() {
		return
	}
	isOpen := s.GetEndedNanos() == 0
	if isOpen && (t.row.GetRetry().GetReason() == "" || plan.GetFailedNanos() <= t.row.GetRestartedNanos()) {
		return
	}
	step.LatestError = strings.TrimPrefix(plan.GetState().GetReason(), step.GetName()+": ")
	due := plan.GetState().GetRetryNanos()
	if isOpen && t.process.GetStatus() != adminv1.Process_STATUS_DEAD && plan.GetFailedNanos() > t.row.GetRetriedNanos() && due > t.now {
		step.NextAttempt = timestampOfNanos(due)
	}
}

// isNotNeeded reports whether the branch of a step has lost, or its process was cancelled, before the step had a result.
func (t storedSteps) isNotNeeded(s *statev1.Step) bool {
	if s.GetIsCancelled() || s.GetEndedNanos() != 0 || s.GetIsCompensation() {
		return s.GetIsCancelled()
	}
	if t.process.GetCancelled() != nil {
		return true
	}
	for range len(t.byName) { // ends a cycle in damaged rows
		s = t.byName[s.GetFirst()]
		if s == nil || s.GetEndedNanos() != 0 {
			return s != nil
		}
	}
	return false
}

// asTree sets the depths of steps that are ordered by their begins, and puts those of branches behind their parents.
func asTree(steps []*adminv1.ProcessStep) (tree []*adminv1.ProcessStep) {
	below := make(map[string][]*adminv1.ProcessStep)
	isAdded := make(map[string]bool)
	for _, s := range steps {
		below[s.GetParent()] = append(below[s.GetParent()], s)
	}
	var add func(s *adminv1.ProcessStep, depth uint32)
	add = func(s *adminv1.ProcessStep, depth uint32) {
		if isAdded[s.GetName()] {
			return
		}
		s.Depth, isAdded[s.GetName()], tree = depth, true, append(tree, s)
		inner := below[s.GetName()]
		slices.SortStableFunc(inner, func(x, y *adminv1.ProcessStep) int { return cmp.Compare(x.GetBranch(), y.GetBranch()) })
		for _, next := range inner {
			add(next, depth+1)
		}
	}
	for _, s := range steps { // a parent begins before its steps, but an ended process may have left it out
		add(s, 0)
	}
	return tree
}
