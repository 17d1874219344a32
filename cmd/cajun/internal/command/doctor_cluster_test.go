package command

import (
	"slices"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
)

// A node of v0.5.0 ignores the parts that it does not know, which must not look like an empty store.
func TestOldNodeCountsWorkflowsWithoutVersion(t *testing.T) {
	oldNode := func(names []string) (*adminv1.GetStateSchemasResponse, error) {
		reply := new(adminv1.GetStateSchemasResponse)
		if part := string(declared.Requests("Fulfil")); slices.Contains(names, part) {
			reply.StoredWork = []*adminv1.StoredWork{{Part: part, Timers: 5, Processes: 2, DeadLetters: 1}}
		}
		return reply, nil
	}

	unversioned := declared.Versions{}.Part("Fulfil")
	found, err := countParts([]declared.Part{unversioned}, oldNode)
	if err != nil || len(found) != 1 || found[0].GetPart() != string(unversioned) || storedwork.Text(found[0]) != "2 processes, 1 dead letter" {
		t.Errorf("got %v, %v", found, err)
	}
	if found, err := countParts([]declared.Part{declared.Versions{From: 2, To: 3}.Part("Fulfil")}, oldNode); err == nil {
		t.Errorf("for later versions, got %v", found)
	}
}
