package process

import (
	"maps"

	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file decides whether a loser of First gets a result that comes after the decision.

// endInScript ends a step that has its result. A loser of First gets that only if its branch then adds a compensation.
func (d *driver) endInScript(s *Step) error {
	isLate := s.of.HasLostFirst() && !s.result.GetIsCancelled()
	if isLate {
		compensates, err := d.tryResult(s)
		if err != nil {
			return err
		}
		if !compensates {
			return d.pass.Withhold(s.of, s.result)
		}
	}
	return d.pass.End(s.of, s.result, s.isStored)
}

// tryResult reports whether the code of a loser adds a compensation after its result. It runs that code in a pass of its own, so that the
// variables of the run stay as they are.
func (d *driver) tryResult(s *Step) (compensates bool, _ error) {
	trial := newPass(d.Run, d.version, &log{rows: maps.Clone(d.log.rows)})
	defer func() { _ = trial.close() }() // the run reports a deferred step
	if err := trial.replay(); err != nil {
		return false, err
	}

	same := trial.Find(s.Name)
	if same == nil || !same.HasLostFirst() {
		return false, &script.Difference{Stored: "a First that has decided", Code: "takes another way in a second pass"}
	}
	return trial.Try(same, s.result)
}
