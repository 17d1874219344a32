package script

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps results outside of the log. If a Resend drops the entries of a step that must not run again, its row stays without
// numbers. Code that comes to this step again gets that result.

// Kept returns the row that stays of a step whose entries a Resend drops, or nil.
func Kept(row *statev1.Step) *statev1.Step {
	if !hasHadEffect(row) {
		return nil
	}

	row = proto.CloneOf(row)
	row.Begins, row.Ends = 0, 0
	return row
}

func isKept(row *statev1.Step) bool {
	return row.GetBegins() == 0 && row.GetEnds() == 0 && hasResult(row)
}

// hasResult reports whether the code can get the result in a row.
func hasResult(row *statev1.Step) bool {
	return row.GetEndedNanos() != 0 && !row.GetIsCancelled() && !isGroup(row)
}

// hasHadEffect reports whether a row is that of a Step, a Turn or an Await that has succeeded.
func hasHadEffect(row *statev1.Step) bool {
	hasSucceeded := row.GetEndedNanos() != 0 && !row.GetIsCancelled() && row.GetFailure() == nil
	kind := row.GetKind()
	return hasSucceeded && (kind == statev1.Step_KIND_STEP || kind == statev1.Step_KIND_TURN || kind == statev1.Step_KIND_CALL)
}

// newRow returns the row of a step that begins behind the end of the log.
func (x *Script) newRow(b *branch, name string, kind statev1.Step_Kind, work any) (*statev1.Step, error) {
	if x.conversion != nil {
		return x.conversion.newRow(b, name, kind, work)
	}
	if kept := x.steps[name]; isKept(kept) && kept.GetKind() == kind {
		return proto.CloneOf(kept), nil
	}
	return x.host.NewRow(work)
}
