package process

import (
	"maps"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestOwesDeletion checks that a process which has left the deletion to another one does not get it back before its end.
func TestOwesDeletion(t *testing.T) {
	for last, want := range map[*statev1.Step]bool{
		{Failures: 1}: true,
		{EndedNanos: 2, Failure: new(statev1.Failure)}: true,
		{EndedNanos: 2, WantsDeletion: true}:           false,
	} {
		steps := map[string]*statev1.Step{"close": {EndedNanos: 1, WantsDeletion: true}, DeletionStep: last}
		if got := OwesDeletion(nil, maps.All(steps)); got != want {
			t.Errorf("OwesDeletion = %v after the step %v", got, last)
		}
	}
}
