//go:build slow

package operate

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// TestEndedWorkflowShowsErrorCodes checks that a code, which is all that an ended workflow keeps, does not look like a message.
func TestEndedWorkflowShowsErrorCodes(t *testing.T) {
	var c clock
	step := &adminv1.ProcessStep{Status: adminv1.ProcessStep_STATUS_FAILED, Error: "unknown"}
	ended := &adminv1.Process{Status: adminv1.Process_STATUS_ENDED, Ended: timestamppb.Now(), Error: "unknown"}
	for _, got := range []string{c.processStatus(ended), c.stepStatus(ended, step)} {
		if !strings.HasSuffix(got, "with error code unknown") {
			t.Errorf("the status is %q", got)
		}
	}
	step.Error = "declined"
	if got := c.stepStatus(&adminv1.Process{}, step); got != "failed: declined" {
		t.Errorf("the status in an open workflow is %q", got)
	}
}
