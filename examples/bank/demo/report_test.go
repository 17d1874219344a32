//go:build slow

package demo

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/examples/internal/audit"
)

func TestVerdict(t *testing.T) {
	for name, test := range map[string]struct {
		observe    func(*Report)
		verdict    string
		violations int
	}{
		"all kept":            {func(*Report) {}, audit.Kept, 0},
		"broken":              {func(r *Report) { r.AddViolations("one", "two") }, audit.Broken, 2},
		"never answered":      {func(r *Report) { r.Orders.Unanswered = 1 }, audit.Open, 0},
		"broken and open":     {func(r *Report) { r.Orders.Unanswered = 1; r.AddViolations("one") }, audit.Broken, 1},
		"none by a handler":   {func(r *Report) { r.Orders.Transfers = 0 }, audit.Open, 0},
		"none by Atomically":  {func(r *Report) { r.Orders.Atomically = 0 }, audit.Open, 0},
		"no tick":             {func(r *Report) { r.Ticks.All = 0 }, audit.Open, 0},
		"more than told":      {func(r *Report) { r.AddViolations(make([]string, 2*audit.MaxComplaints)...) }, audit.Broken, 2 * audit.MaxComplaints},
		"more than told, too": {func(r *Report) { r.AddViolations("one"); r.AddViolations(make([]string, audit.MaxComplaints)...) }, audit.Broken, 1 + audit.MaxComplaints},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReport(settings{})
			r.Orders.Transfers = 1
			r.Orders.Atomically = 1
			r.Ticks.All = 1
			test.observe(&r)
			if err := r.SetVerdict(); (err == nil) != (test.verdict == audit.Kept) {
				t.Errorf("the error is %v", err)
			}
			var out strings.Builder
			if err := r.print(&out, true); err != nil {
				t.Fatal(err)
			}
			var got struct {
				Verdict    string
				Violations int
				Complaints []string
			}
			if err := json.Unmarshal([]byte(out.String()), &got); err != nil {
				t.Fatal(err)
			}
			if got.Verdict != test.verdict || got.Violations != test.violations || len(got.Complaints) > audit.MaxComplaints {
				t.Errorf("%q with %d violations, %d told; want %q with %d", got.Verdict, got.Violations, len(got.Complaints), test.verdict, test.violations)
			}
		})
	}
}

func TestTextReport(t *testing.T) {
	for name, test := range map[string]struct {
		observe func(*Report)
		want    string
	}{
		"kept":   {func(*Report) {}, "no errors found"},
		"broken": {func(r *Report) { r.AddViolations("a cent is gone") }, "FAILED: the audit found 1 errors, the first: a cent is gone"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReport(settings{seed: 42})
			r.Orders.Transfers = 1
			r.Orders.Atomically = 1
			r.Ticks.All = 1
			r.Cents.Opened = -1205
			test.observe(&r)
			var out strings.Builder
			if err := r.print(&out, false); err != nil {
				t.Fatal(err)
			}
			for _, want := range []string{test.want, "-seed 42", "-12.05 at the beginning"} {
				if !strings.Contains(out.String(), want) {
					t.Errorf("%q is missing in:\n%s", want, &out)
				}
			}
		})
	}
}

// TestDescribe checks the numbers of the report.
func TestDescribe(t *testing.T) {
	l := newLedger(t)
	at := func(ms int64) time.Time { return time.UnixMilli(1000 + ms) }
	l.entries = []entry{
		{number: 9, begun: at(300)},
		{number: 1, begun: at(0), answer: AnswerDone, answered: at(10)},
		{number: 2, begun: at(0), answer: AnswerDone, answered: at(90)},
		{number: 6, begun: at(10), answer: AnswerDone, answered: at(100)},
		{number: 4, begun: at(10), answer: AnswerRefused, answered: at(150)},
	}
	l.tick(AccountKey(0), 100, 5)
	r := newReport(settings{})
	r.describe(l.evidence)
	got := fmt.Sprint(r.Orders, r.Silence, r.Slowest, r.Ticks, r.Cents)
	if want := "{5 4 1 1 2 1} 80 140 {9 2 3 3} {50000 50000 85}"; got != want {
		t.Errorf("the report has %s; want %s", got, want)
	}
}
