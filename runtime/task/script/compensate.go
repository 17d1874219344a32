package script

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file stores the calls of Compensate in the log, so that a replay finds one that a deployment has removed. Compensations have no names.
// So the log has the number of the calls between each two entries, and a replay must make no fewer there.
//
// That number is in the row of the later entry if this is a begin, because that row is stored anyway. Otherwise it is in the earlier one.

// gap is the place of the code between two entries.
type gap struct {
	// calls counts those of Compensate.
	calls uint32
	// after is the earlier entry, as long as its row can take the calls. Otherwise it is zero. If it is a begin, open points to the row of its
	// step or group.
	after Entry
	open  **statev1.Step
}

// next leaves the gap for the next entry.
func (x *Script) next() {
	x.checkCalls()
	x.at++
	x.gap = gap{}
}

// checkCalls fails the script if the log has more calls of Compensate in the present gap than the code has made.
func (x *Script) checkCalls() {
	var stored uint32
	var place string
	if x.isBehind() && x.log[x.at].Sort != End {
		next := x.log[x.at]
		stored = next.Row.GetCompensatesBeforeBegin()
		if stored > x.gap.calls {
			place = "before " + next.String()
		}
	}
	if x.at > 0 && int(x.at) <= len(x.log) && callsAfter(x.log[x.at-1]) > x.gap.calls {
		latest := x.log[x.at-1]
		stored = callsAfter(latest)
		place = "after " + latest.String()
	}

	if place != "" {
		x.fail(&Difference{Stored: fmt.Sprintf("%d calls of Compensate directly %s", stored, place),
			Code: fmt.Sprintf("makes %d there", x.gap.calls)})
	}
}

func callsAfter(e Entry) uint32 {
	switch {
	case e.Sort != End:
		return e.Row.GetCompensatesAfterBegin()
	case e.Row.GetEnds() == e.Number:
		return e.Row.GetCompensatesAfterEnd()
	}
	return 0
}

// recordCalls writes the earlier entry again with the calls of the gap, because no begin follows them for now.
func (x *Script) recordCalls() {
	e := x.gap.after
	x.gap.after = Entry{}
	if e.Row == nil || x.gap.calls == 0 || x.Err() != nil {
		return
	}

	e.Row = proto.CloneOf(e.Row)
	if e.Sort == End {
		e.Row.Ends, e.Row.CompensatesAfterEnd = e.Number, x.gap.calls // the end may have been implied
	} else {
		e.Row.CompensatesAfterBegin = x.gap.calls
	}
	if x.gap.open != nil {
		*x.gap.open = e.Row
	}
	x.host.Write(e)
}

// takeCalls sets the calls in the row of a new entry, which may have those of an earlier life.
func (x *Script) takeCalls(sort Sort, row *statev1.Step) {
	row.CompensatesAfterEnd = 0
	if sort != End {
		row.CompensatesBeforeBegin, row.CompensatesAfterBegin = x.gap.calls, 0
	}
}
