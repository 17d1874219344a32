package processes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

func (w *adminOrders) wantStoppedMetric(want int) {
	w.Helper()
	series := fmt.Sprintf("\ncajun_processes_stopped{cajun_kind=%q} ", adminKind.Name)
	_, rest, _ := strings.Cut(neutral.Metrics(w.TB, w.Node(w.node)), series)
	got, _, _ := strings.Cut(rest, "\n")
	if got != fmt.Sprint(want) {
		w.Errorf("the metric counts %q stopped workflows, want %d", got, want)
	}
}

func TestMetricCountsStoppedWorkflows(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(step string) cajun.Option {
			return hostAdmin(1, func(p *adminProcess) error {
				err := w.steps(p, step)
				p.Sleep("rest", time.Hour)
				return err
			})
		}
		w.deploy(program("charge"))
		w.start("17")
		w.start("18")
		w.wantStoppedMetric(0)

		w.deploy(program("bill"))
		w.Advance(time.Hour)
		w.wantStoppedMetric(2)

		// The actors leave memory, and then get another owner.
		w.Advance(day)
		w.wantStoppedMetric(2)
		w.deploy(program("bill"))
		w.Advance(time.Minute)
		w.wantStoppedMetric(2)

		w.deploy(program("charge"))
		w.Advance(time.Minute)
		w.wantProcess("17", "v1 ENDED")
		w.wantStoppedMetric(0)
	})
}

// A fix that needs no deployment ends the stop on the same node.
func TestMetricForgetsCancelledWorkflow(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(sleep string) cajun.Option {
			return hostAdmin(1, func(p *adminProcess) error {
				p.Sleep(sleep, time.Hour)
				return nil
			})
		}
		w.deploy(program("rest"))
		w.start("17")
		w.deploy(program("nap"))
		w.Advance(time.Hour)
		w.wantStoppedMetric(1)

		w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_CANCEL))
		w.Advance(time.Second) // the actor updates the count after its reply
		w.wantStoppedMetric(0)
	})
}
