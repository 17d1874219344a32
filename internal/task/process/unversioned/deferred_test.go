package unversioned

import (
	"fmt"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestDeferredStepsHaveOrder loads steps in another order than they began. The reason of a stop names the first one that the code lacks.
func TestDeferredStepsHaveOrder(t *testing.T) {
	var l lanes
	for _, began := range []int64{2, 3, 1} {
		l.add(fmt.Sprint(began), &statev1.Step{BeganNanos: began, IsDeferred: true, Shield: "0 "})
	}
	names := ""
	for _, s := range l.deferred["0 "] {
		names += s.name
	}
	if names != "123" {
		t.Errorf("the order is %q", names)
	}
}
