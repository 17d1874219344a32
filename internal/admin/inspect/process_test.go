//go:build slow

package inspect

import (
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func TestLongValueIsCut(t *testing.T) {
	if v := shownValue([]byte(`"`+strings.Repeat("ä", processview.MaxValueText)+`"`), 0); !v.GetIsCut() || len(v.GetJson()) != processview.MaxValueText-1 {
		t.Errorf("a long value has %d bytes", len(v.GetJson()))
	}
}

func TestStatusesOfSteps(t *testing.T) {
	plan := func(failed int64) *statev1.StepRetry {
		return &statev1.StepRetry{State: &statev1.RetryState{Reason: "503", RetryNanos: 99}, FailedNanos: failed, Failures: 1}
	}
	steps := storedSteps{process: new(adminv1.Process), now: 50, row: &statev1.StoredTask{RestartedNanos: 5, Retry: &statev1.RetryState{Reason: "503"}},
		byName: map[string]*statev1.Step{
			"DONE first":        {Kind: statev1.Step_KIND_FIRST, EndedNanos: 9},
			"NOT_NEEDED all":    {Kind: statev1.Step_KIND_ALL, First: "DONE first"},
			"NOT_NEEDED inner":  {Kind: statev1.Step_KIND_STEP, First: "NOT_NEEDED all", Failures: 1, Retry: plan(7)},
			"RUNNING undo":      {Kind: statev1.Step_KIND_STEP, First: "DONE first", IsCompensation: true},
			"NOT_NEEDED late":   {Kind: statev1.Step_KIND_WAIT, DueNanos: 8, EndedNanos: 9, Elapsed: true, IsCancelled: true},
			"TIME_OVER wait":    {Kind: statev1.Step_KIND_WAIT, DueNanos: 8, EndedNanos: 9, Elapsed: true},
			"FAILING step":      {Kind: statev1.Step_KIND_STEP, Failures: 1, Retry: plan(7)},
			"RUNNING resent":    {Kind: statev1.Step_KIND_STEP, Failures: 1, Retry: plan(5)},
			"RUNNING outdated":  {Kind: statev1.Step_KIND_STEP, Failures: 2, Retry: plan(7)},
			"WAITING in itself": {Kind: statev1.Step_KIND_ALL, First: "WAITING in itself"},
		}}
	tree := asTree(steps.describe())
	for _, s := range tree {
		want, _, _ := strings.Cut(s.GetName(), " ")
		if s.GetStatus().String() != "STATUS_"+want || (s.GetNextAttempt() != nil) != (want == "FAILING") {
			t.Errorf("the step %v", s)
		}
	}
	if len(tree) != len(steps.byName) || tree[2].GetDepth() != 2 {
		t.Errorf("the tree is %v", tree)
	}
	for number, name := range statev1.Step_Kind_name {
		if got := adminv1.ProcessStep_Type(number).String(); got != strings.Replace(name, "KIND", "TYPE", 1) {
			t.Errorf("%s is shown as %s", name, got)
		}
	}
}

func TestProcessThatHasEndedWithAnError(t *testing.T) {
	row := &statev1.StoredTask{Past: &statev1.PastProcess{EndedNanos: 1, Failure: &statev1.Failure{Code: uint32(connect.CodeNotFound)}}}
	if p := describePast(7, row); p.GetError() != "not_found" || p.GetId() != 0 || p.GetNumber() != 7 {
		t.Errorf("the process is %v", p)
	}
}

func TestAgendasThatAListReads(t *testing.T) {
	const upkeep = 1001
	for _, tt := range []struct {
		wanted statuses
		agenda state.Agenda
		fits   bool
	}{
		{nil, state.Agenda{Due: upkeep}, false},
		{nil, state.Agenda{Due: upkeep, Dead: 1}, true},
		{nil, state.Agenda{Due: journal.AtOnce}, true},
		{statuses{adminv1.Process_STATUS_DEAD}, state.Agenda{Due: 1000}, false},
		{statuses{adminv1.Process_STATUS_WAITING}, state.Agenda{Dead: 1}, false},
		{statuses{adminv1.Process_STATUS_ENDED}, state.Agenda{Due: upkeep}, true},
	} {
		if tt.wanted.agendas().Selects(tt.agenda) != tt.fits {
			t.Errorf("a list of %v reads an actor with %+v: %t", tt.wanted, tt.agenda, !tt.fits)
		}
	}
}
