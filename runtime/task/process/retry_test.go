package process

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestPlansBesideOlderNodes guards what a node of v0.4.0 leaves: it keeps the plan of a step without reading it.
func TestPlansBesideOlderNodes(t *testing.T) {
	planned := func(failures uint32, due int64) *statev1.Step {
		return &statev1.Step{Failures: failures, Retry: &statev1.StepRetry{Failures: 2, FailedNanos: 5, State: &statev1.RetryState{RetryNanos: due}}}
	}
	failing := &statev1.StoredTask{Retry: &statev1.RetryState{Attempts: 2, Reason: "503"}}
	resent := new(statev1.StoredTask)
	for name, c := range map[string]struct {
		process *statev1.StoredTask
		step    *statev1.Step
		holds   bool
	}{
		"no older node has run":         {failing, planned(2, 9), true},
		"it has made a further attempt": {failing, planned(3, 9), false},
		"the step has given up":         {failing, planned(2, 0), true},
		"it has resent the dead letter": {resent, planned(2, 0), false},
		"and a crash has followed":      {&statev1.StoredTask{Retry: &statev1.RetryState{Crashes: 1}}, planned(2, 0), false},
	} {
		if holds := len(plansOf(c.process, map[string]*statev1.Step{"a": c.step})) == 1; holds != c.holds {
			t.Errorf("%s: the plan holds: %t", name, holds)
		}
	}
}
