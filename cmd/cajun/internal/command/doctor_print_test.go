package command

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
)

// planWithWarning returns the result of a comparison that has found a warning and a harmless edit.
func planWithWarning() (doctor.Report, doctor.Comparison) {
	warning := doctor.Finding{Where: "shop.proto:3:1", Wrong: "warning: shop.Bill removes State.credit; values are lost", Do: "keep it"}
	compared := doctor.Comparison{Kinds: 1, Hints: []doctor.Finding{warning}, Plan: []doctor.Step{
		{Against: "HEAD", Kind: "shop.Bill", Change: "removes State.credit", Effect: "values are lost", Severity: doctor.Warning, Finding: warning},
		{Against: "HEAD", Kind: "shop.Bill", Change: "adds State.fee", Severity: doctor.Harmless},
	}}
	hint := doctor.Finding{Where: "main.go:1:1", Wrong: "hint: something else", Do: "read it"}
	return doctor.Report{Hints: []doctor.Finding{hint, warning}}, compared
}

func TestPlanShowsWarningsApartAndOnce(t *testing.T) {
	report, compared := planWithWarning()
	var out strings.Builder
	printReport(&out, ".", report, compared, nil)

	const want = `Plan against HEAD:

Safe changes (stored data is kept, no action needed):
  shop.Bill adds State.fee

Changes to review (may lose, reinterpret or expose data, or change a constraint):
shop.proto:3:1: warning: shop.Bill removes State.credit; values are lost
  keep it

main.go:1:1: hint: something else
  read it
warnings in the plan: 1; review them before you deploy
`
	if out.String() != want {
		t.Errorf("got\n%s\nwant\n%s", &out, want)
	}
}

func TestWarningsInPlanFailUnlessAccepted(t *testing.T) {
	report, compared := planWithWarning()
	if err := reasonToFail(report, compared, false); err == nil || !strings.Contains(err.Error(), "--accept") {
		t.Errorf("without --accept: %v", err)
	}
	if err := reasonToFail(report, compared, true); err != nil {
		t.Errorf("with --accept: %v", err)
	}

	compared.Plan = compared.Plan[1:]
	if err := reasonToFail(report, compared, false); err != nil {
		t.Errorf("with a harmless edit and hints: %v", err)
	}

	report.Findings = []doctor.Finding{{Wrong: "nodes will not start"}}
	if reasonToFail(report, compared, true) == nil {
		t.Error("--accept accepts a problem")
	}
}

func TestPlanAsJSON(t *testing.T) {
	report, compared := planWithWarning()
	var out strings.Builder
	if err := printDoctorJSON(&out, ".", report, compared, nil, false); err != nil {
		t.Fatal(err)
	}

	type step struct{ Severity, Effect, Do string }
	var got struct {
		OK       bool
		Warnings []any
		Plan     [2]step
	}
	if err := json.Unmarshal([]byte(out.String()), &got); err != nil {
		t.Fatal(err)
	}
	if got.OK || len(got.Warnings) != 2 || got.Plan != [2]step{{"warning", "values are lost", "keep it"}, {"harmless", "", ""}} {
		t.Errorf("got %s", &out)
	}
}
