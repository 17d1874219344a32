package processes

import (
	"context"
	"errors"
	"testing"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/internal/extend"
)

// TestResultsNeedThePermissionHidden has results that a step can make of a hidden field.
func TestResultsNeedThePermissionHidden(t *testing.T) {
	type contact struct{ Mobile string }
	want := map[string]string{"text": `"+1 555"`, "base64": `"paid"`, "number": "4711", "keys": `{"+1 555":true}`, "nested": `[{"Mobile":"+1 555"}]`}
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			err := errors.Join(stepReturning(p, "text", "+1 555"), stepReturning(p, "base64", "paid"), stepReturning(p, "number", 4711),
				stepReturning(p, "keys", map[string]bool{"+1 555": true}), stepReturning(p, "nested", []contact{{"+1 555"}}))
			p.Sleep("rest", time.Hour)
			return err
		}))
		w.start("17")
		check := func(ctx context.Context, areShown bool) {
			t.Helper()
			request := &adminv1.GetProcessRequest{Kind: adminKind.Name, Key: "17", Number: w.latest("17").GetNumber()}
			reply, err := extend.Engine(w.Client()).Processes().GetProcess(ctx, request)
			w.Must(err)
			results := make(map[string]*adminv1.ProcessValue)
			for _, s := range reply.GetProcess().GetSteps() {
				results[s.GetName()] = s.GetResult()
			}
			for name, text := range want {
				if !areShown {
					text = ""
				}
				if got := results[name]; got.GetJson() != text || got.GetSize() == 0 {
					t.Errorf("%s is shown as %v, want %q", name, got, text)
				}
			}
		}

		w.wantProcess("17", "v1 WAITING")
		check(t.Context(), false)
		check(processview.WithHidden(t.Context()), true)

		w.Advance(time.Hour)
		w.wantProcess("17", "v1 ENDED")
		check(processview.WithHidden(t.Context()), false)
	})
}
