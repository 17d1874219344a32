package script

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps results outside of the log. If a Resend drops the entries of a step that must not run again, its row stays without
// numbers. Code that comes to this step again gets that result.

// Kept returns the row that stays of a step whose entries a Resend drops, or nil. failed is the step with the error.
//
// A Turn or an Await has its effect exactly once, and no key would make a second one harmless. A Step beside the failed one could as well
// have ended before the error, so it does not follow from it.
func Kept(steps map[string]*statev1.Step, name, failed string) *statev1.Step {
	row := steps[name]
	if !hasHadEffect(row) {
		return nil
	}
	if row.GetKind() == statev1.Step_KIND_STEP && !areBeside(steps, row, steps[failed]) {
		return nil
	}

	row = proto.CloneOf(row)
	row.Begins, row.Ends = 0, 0
	return row
}

func isKept(row *statev1.Step) bool {
	return row.GetBegins() == 0 && row.GetEnds() == 0 && hasHadEffect(row)
}

// hasHadEffect reports whether a row is that of a Step, a Turn or an Await that has succeeded.
func hasHadEffect(row *statev1.Step) bool {
	hasSucceeded := row.GetEndedNanos() != 0 && !row.GetIsCancelled() && row.GetFailure() == nil
	kind := row.GetKind()
	return hasSucceeded && (kind == statev1.Step_KIND_STEP || kind == statev1.Step_KIND_TURN || kind == statev1.Step_KIND_CALL)
}

// areBeside reports whether two steps are in different branches of one First or All, at any depth.
func areBeside(steps map[string]*statev1.Step, a, b *statev1.Step) bool {
	others := branchesOf(steps, b)
	for group, branch := range branchesOf(steps, a) {
		if other, isShared := others[group]; isShared && other != branch {
			return true
		}
	}
	return false
}

// branchesOf returns the groups around a step by name, each with the branch that has the step.
func branchesOf(steps map[string]*statev1.Step, row *statev1.Step) map[string]uint32 {
	branches := make(map[string]uint32)
	for ; row.GetFirst() != ""; row = steps[row.GetFirst()] {
		if _, isCycle := branches[row.GetFirst()]; isCycle { // only in damaged rows
			break
		}
		branches[row.GetFirst()] = row.GetBranch()
	}
	return branches
}

// newRow returns the row of a step that begins behind the end of the log.
func (x *Script) newRow(name string, kind statev1.Step_Kind, work any) (*statev1.Step, error) {
	if kept := x.steps[name]; isKept(kept) && kept.GetKind() == kind {
		return proto.CloneOf(kept), nil
	}
	return x.host.NewRow(work)
}
