package process

import statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

// This file gives all runs the same answers about an error, also if some of them are on nodes of v0.4.0. These find no causes.
//
// If a new node is the first to find a cause, it stores the guard before its next step. If an old node is the first to go on, later runs
// ignore the causes. They know that from a step without knows_causes behind the error. The guard cannot tell it, because code may ask
// about an error many steps later, and because there are other reasons for a guard.

// causeReaders is what a run knows about the nodes that have seen the causes of its errors.
type causeReaders struct {
	// HasCauses is true if a step has an error with causes. Run.Mu guards it.
	HasCauses bool
	// lastUnaware is the latest begin of a step without knows_causes that was stored before the run.
	lastUnaware int64
}

// noteStored notes a step that was stored before the run.
func (c *causeReaders) noteStored(s *statev1.Step) {
	c.noteEnded(s)
	if !s.GetKnowsCauses() {
		c.lastUnaware = max(c.lastUnaware, s.GetBeganNanos())
	}
}

// noteEnded notes the result of a step, before a later one can begin.
func (c *causeReaders) noteEnded(s *statev1.Step) {
	c.HasCauses = c.HasCauses || len(s.GetFailure().GetCauses()) > 0
}

// causesIn returns the causes of a step that count. No old node gets the answer of a child, which also does not pass noteEnded.
func (c *causeReaders) causesIn(s *statev1.Step) []*statev1.Cause {
	if c.lastUnaware > s.GetEndedNanos() && s.GetKind() != statev1.Step_KIND_CALL {
		return nil
	}
	return s.GetFailure().GetCauses()
}
