package script

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
)

// This file withholds results from the losers of a First. A result that comes after the decision would let a loser overwrite the variables of
// the winner. It needs one only to add a compensation.

// withheld is added to Step.compensations of a step whose branch has ended without the result in the row. It is no field of its own, because a
// node that ignores it would hand the result out. Such a node now finds too few compensations, and stops.
const withheld = 1 << 31

func isWithheld(row *statev1.Step) bool { return row.GetCompensations()&withheld != 0 }

// compensationsBefore returns the number of compensations that the branch of a step had at its begin.
func compensationsBefore(row *statev1.Step) int { return int(row.GetCompensations() &^ withheld) }

// HasLostFirst reports whether another branch of a First around the step has won.
func (s *Step) HasLostFirst() bool { return s.of.hasLostFirst }

// Withhold is End for a step that has lost a First. Its branch ends without the result, which stays in the row for a Resend.
func (x *Script) Withhold(s *Step, row *statev1.Step) error {
	invariant.Check(!x.isBehind() && x.open[s.Name] == s && s.HasLostFirst(), "only an open step of a loser ends without its result")
	row = proto.CloneOf(row)
	row.Compensations |= withheld
	x.end(s, row, false)
	return x.Err()
}

// Try gives a step that has lost a First its result, and reports whether the rest of its branch adds a compensation. No other branch runs.
// Only Close may follow.
func (x *Script) Try(s *Step, row *statev1.Step) (compensates bool, _ error) {
	invariant.Check(!x.isBehind() && x.open[s.Name] == s && s.HasLostFirst(), "only an open step of a loser is tried")
	b := s.of
	before := len(b.compensations)
	x.answer(s, offered(row))
	if x.Err() == nil {
		x.resume(b)
	}
	return len(b.compensations) > before, x.Err()
}

// offered returns a row whose result the code gets. A Resend can have dropped the end at which it was withheld.
func offered(row *statev1.Step) *statev1.Step {
	if !isWithheld(row) {
		return row
	}
	row = proto.CloneOf(row)
	row.Compensations &^= withheld
	return row
}
