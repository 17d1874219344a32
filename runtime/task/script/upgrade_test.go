package script

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// oldSteps returns the rows of Steps that have succeeded one after the other.
func oldSteps(names ...string) rows {
	stored := make(rows)
	for i, name := range names {
		at := int64(10 * (i + 1))
		stored[name] = &statev1.Step{Kind: statev1.Step_KIND_STEP, Strand: 1, BeganNanos: at, EndedNanos: at + 1}
	}
	return stored
}

// convert converts some steps, and replays the log. It returns what the code has done in that replay, and where it waits.
func convert(t *testing.T, old Old, code func(*play) error) (string, error) {
	p := newPlay(t, nil)
	outside, err := p.Convert(old, func() error { return code(p) })
	if err != nil {
		return "", err
	}
	maps.Copy(p.rows, outside)

	again, err := replay(t, p.rows, code)
	again.must(err)
	if len(again.written) > 0 {
		t.Errorf("the replay adds %v to the log", again.written)
	}
	return fmt.Sprint(again.trace, " ", again.openNames()), nil
}

func TestConvert(t *testing.T) {
	inOrder := func(names ...string) func(*play) error { return func(p *play) error { return p.steps(names...) } }
	guarded := func(p *play) error {
		_ = p.steps("book")
		if p.IsNew("fee") {
			_ = p.steps("fee")
		}
		return p.steps("pay", "ship")
	}
	compensated := oldSteps("book", "pay")
	compensated["pay"].Compensations = 1

	// The loser of this First had returned before its winner.
	race := oldSteps("race", "slow", "fast")
	race["race"].Kind, race["race"].Value, race["race"].Replayed = statev1.Step_KIND_FIRST, []byte("1"), []uint32{0}
	race["slow"].First = "race"
	race["fast"].First, race["fast"].Branch = "race", 1
	first := func(p *play) error {
		winner, _ := p.Group("race", statev1.Step_KIND_FIRST, 0, []Code{p.branch("slow"), p.branch("fast")})
		return p.steps(fmt.Sprint("won by ", winner))
	}

	// This All had failed in its first branch, so the other one was cancelled.
	failed := oldSteps("all", "a")
	failed["all"].Kind, failed["all"].Value = statev1.Step_KIND_ALL, []byte("0")
	failed["a"].First, failed["a"].Failure = "all", &statev1.Failure{Code: 1}
	ignoresError := func(p *play) error {
		return p.all("all", 1, func() error { _ = p.steps("a"); return nil }, func() error { return p.all("inner", 0, p.branch("b")) })
	}

	for name, c := range map[string]struct {
		old        Old
		code       func(*play) error
		want, stop string
	}{
		"unchanged":            {old: Old{Steps: oldSteps("book", "pay")}, code: inOrder("book", "pay", "ship"), want: "[book pay] ship"},
		"removed step":         {old: Old{Steps: oldSteps("book", "fax", "pay")}, code: inOrder("book", "pay", "ship"), want: "[book pay] ship"},
		"renamed step":         {old: Old{Steps: oldSteps("book", "pay")}, code: inOrder("book", "charge"), stop: `the Step "pay", but the code comes to "charge"`},
		"allowed":              {old: Old{Steps: oldSteps("book", "pay"), Allowed: 20}, code: inOrder("book", "charge"), want: "[book] charge"},
		"removed compensation": {old: Old{Steps: compensated}, code: inOrder("book", "pay"), stop: "calls of Compensate before it: 1"},
		"another decision":     {old: Old{Steps: failed, Allowed: 20}, code: ignoresError, stop: "ends it in another way"},
		"stored winner":        {old: Old{Steps: race}, code: first, want: "[slow fast] won by 1"},

		"guard ahead":              {old: Old{Steps: oldSteps("book")}, code: guarded, want: "[book] fee"},
		"guard passed":             {old: Old{Steps: oldSteps("book", "pay")}, code: guarded, want: "[book pay] ship"},
		"guard before a crash":     {old: Old{Steps: oldSteps("book", "pay"), HasCrashed: true}, code: guarded, want: "[book pay] ship"},
		"guard at a crash":         {old: Old{Steps: oldSteps("book"), HasCrashed: true}, code: guarded, stop: `asks IsNew for "fee"`},
		"allowed guard at a crash": {old: Old{Steps: oldSteps("book"), HasCrashed: true, Allowed: 10}, code: guarded, want: "[book] pay"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := convert(t, c.old, c.code)
			if c.stop == "" && (err != nil || got != c.want) {
				t.Errorf("the result is %q and %v, want %q", got, err, c.want)
			}
			if d, stops := err.(*Difference); c.stop != "" && !(stops && d.IsOld && strings.Contains(d.Error(), c.stop)) {
				t.Errorf("the result is %q and %v, want a stop with %q", got, err, c.stop)
			}
		})
	}
}

// TestConvertKeepsNoLaterError has a dead letter with two errors, of which Resend has removed the first. A log would repeat both steps, too.
func TestConvertKeepsNoLaterError(t *testing.T) {
	stored := oldSteps("b", "c")
	stored["c"].Failure = &statev1.Failure{Code: 1}
	p := newPlay(t, nil)
	old := Old{Steps: stored, AfterErrors: []*statev1.StoredTask_Span{{FromNanos: 1, ToNanos: 30}}}
	kept, err := p.Convert(old, func() error { return p.steps("a", "b", "c") })
	p.must(err)
	if kept["b"] == nil || kept["c"] != nil {
		t.Errorf("the conversion keeps %v", kept)
	}
}
