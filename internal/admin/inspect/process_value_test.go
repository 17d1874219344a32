//go:build slow

package inspect

import (
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// TestStoredResultsOfEndedProcessAreWithheld has the record of a release that kept the results of all steps.
func TestStoredResultsOfEndedProcessAreWithheld(t *testing.T) {
	row := &statev1.StoredTask{Past: &statev1.PastProcess{
		Steps:  []*statev1.Step{{Name: "look up", Kind: statev1.Step_KIND_TURN}},
		Values: &statev1.PastValues{Results: map[string]*statev1.PastValue{"look up": {Data: []byte(`"+1 555"`), Size: 8}}},
	}}
	step := &adminv1.ProcessStep{Name: "look up"}
	new(processValues).ended(t.Context(), state.Actor{}, row, []*adminv1.ProcessStep{step})
	if got := step.GetResult(); got.GetJson() != "" || got.GetSize() != 8 {
		t.Errorf("the result is %v", got)
	}
}
