package processes

import (
	"context"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The command "cajun call" and approvals show a preview before they start a workflow.
func TestPreviewShowsTheStart(t *testing.T) {
	type desk struct{}
	desks := &cajun.Kind{Name: "office.v1.Desk", Schema: &officev1.File_office_v1_office_proto, Home: "tenant", Delivery: guarantee.ExactlyOnce}
	work := cajun.NewOneWay[*officev1.AddRequest](desks, "Work", cajun.MethodOptions{Version: 1})

	bubble.Test(t, func(t *testing.T) {
		spawn := func(*cajun.Self, *officev1.Count) (*desk, error) { return new(desk), nil }
		code := func(*cajun.Process[*desk], *officev1.AddRequest) error {
			t.Error("a preview has run the workflow")
			return nil
		}
		c := harness.Start(t, 1, cajun.HostWithState(desks, spawn, cajun.HandleProcess(work, code)))

		effect, err := cajun.Preview(t.Context(), c.Client(), "start", func(ctx context.Context) error {
			return work.Send(ctx, cajun.NewPid(c.Client(), desks, "acme/a"), &officev1.AddRequest{N: 42})
		})
		if err != nil {
			t.Fatal(err)
		}

		if len(effect.GetActors()) != 1 || len(effect.GetActors()[0].GetTasks()) != 1 {
			t.Fatalf("the preview is %v, want one task", effect)
		}
		task := effect.GetActors()[0].GetTasks()[0]
		if task.GetType() != effectv1.Task_TYPE_PROCESS || !strings.Contains(task.GetRequest(), "42") {
			t.Errorf("the task is %v, want the workflow with its request", task)
		}
	})
}
