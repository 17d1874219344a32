package exportfile

import (
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// An import leaves out an idempotency key whose line lacks anything.
func TestReplyIsCompleteWithoutItsCauses(t *testing.T) {
	l := new(line)
	f := &statev1.Failure{Message: "declined", Causes: []*statev1.Cause{{Type: "a.B", Value: []byte("secret")}}}
	hideInReply(l, f)
	if len(l.Lacks) > 0 || strings.Contains(f.String(), "secret") || !f.GetCauses()[0].GetIsCut() {
		t.Errorf("the line lacks %v, and has %v", l.Lacks, f)
	}
}
