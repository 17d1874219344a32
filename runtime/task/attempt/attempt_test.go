package attempt

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

func TestVerdicts(t *testing.T) {
	crash := Takeover{Epoch: 5, AfterCrash: true}
	move := Takeover{Epoch: 5}
	for name, c := range map[string]struct {
		after      Takeover
		record     *statev1.RetryState
		mayHaveRun bool
		want       Verdict
	}{
		"healthy work":           {crash, nil, false, Run},
		"work that was due":      {crash, nil, true, Mark},
		"a mark of the dead one": {crash, &statev1.RetryState{Crashes: 1, RunningEpoch: 4}, true, CountCrash},
		"a mark of this owner":   {crash, &statev1.RetryState{Crashes: 1, RunningEpoch: 5}, true, Mark},
		"a mark before a move":   {move, &statev1.RetryState{Crashes: 1, RunningEpoch: 4}, false, Mark},
		"two crashes":            {crash, &statev1.RetryState{Crashes: 2}, false, RunApart},
		"three crashes":          {move, &statev1.RetryState{Crashes: 3}, false, RunAlone},
	} {
		if got := c.after.Before(c.record, c.mayHaveRun); got != c.want {
			t.Errorf("%s: the verdict is %d, want %d", name, got, c.want)
		}
	}
}

func TestFates(t *testing.T) {
	for name, c := range map[string]struct {
		record *statev1.RetryState
		want   Fate
	}{
		"no further attempt": {&statev1.RetryState{Attempts: 1}, GiveUp},
		"few attempts":       {&statev1.RetryState{Attempts: maxQueuedAttempts - 1, RetryNanos: 1}, Retry},
		"many attempts":      {&statev1.RetryState{Attempts: maxQueuedAttempts, RetryNanos: 1}, RetryAsLetter},
		"a long time":        {&statev1.RetryState{Attempts: 1, RetryNanos: 1, HeldNanos: int64(maxQueuedTime) + 1}, RetryAsLetter},
		"a strict order":     {&statev1.RetryState{Attempts: maxQueuedAttempts, RetryNanos: 1, Blocks: true}, Retry},
	} {
		if got := FateOf(c.record); got != c.want {
			t.Errorf("%s: the fate is %d, want %d", name, got, c.want)
		}
	}
}
