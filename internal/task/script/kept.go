package script

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps results outside of the log. A Turn or an Await has its effect exactly once, and no key would make a second one harmless.
// So if a Resend drops its entries, its row stays without numbers. Code that comes to this step again gets that result.

// IsKeepable reports whether a step has had an effect that must not repeat.
func IsKeepable(row *statev1.Step) bool {
	hasSucceeded := row.GetEndedNanos() != 0 && !row.GetIsCancelled() && row.GetFailure() == nil
	return hasSucceeded && (row.GetKind() == statev1.Step_KIND_TURN || row.GetKind() == statev1.Step_KIND_CALL)
}

// Kept returns a keepable row without its entries.
func Kept(row *statev1.Step) *statev1.Step {
	row = proto.CloneOf(row)
	row.Begins, row.Ends = 0, 0
	return row
}

func isKept(row *statev1.Step) bool {
	return row.GetBegins() == 0 && row.GetEnds() == 0 && IsKeepable(row)
}

// newRow returns the row of a step that begins behind the end of the log.
func (x *Script) newRow(name string, kind statev1.Step_Kind, work any) (*statev1.Step, error) {
	if kept := x.steps[name]; isKept(kept) && kept.GetKind() == kind {
		return proto.CloneOf(kept), nil
	}
	return x.host.NewRow(work)
}
