package prometheus_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
)

// caseFiles returns the files for "promtool test rules".
func caseFiles(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob("testdata/*_test.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no cases of alerts: %v", err)
	}
	return files
}

// ruleCase has the expectations of a test in such a file.
type ruleCase struct {
	Alerts []struct {
		Alertname string
		Expected  []any `yaml:"exp_alerts"`
	} `yaml:"alert_rule_test"`
	Queries []struct {
		Expr     string
		Expected []struct{ Labels string } `yaml:"exp_samples"`
	} `yaml:"promql_expr_test"`
}

// firing returns the names of the alerts that the case expects to fire.
func (c ruleCase) firing() (names []string) {
	for _, a := range c.Alerts {
		if len(a.Expected) > 0 {
			names = append(names, a.Alertname)
		}
	}

	alertname := regexp.MustCompile(`alertname="(\w+)"`)
	for _, query := range c.Queries {
		if !strings.Contains(query.Expr, `alertstate="firing"`) {
			continue
		}
		for _, sample := range query.Expected {
			if match := alertname.FindStringSubmatch(sample.Labels); match != nil {
				names = append(names, match[1])
			}
		}
	}
	return names
}

// TestEachAlertHasACase checks that TestAlerts sees each alert fire.
func TestEachAlertHasACase(t *testing.T) {
	fires := make(map[string]bool)
	for _, path := range caseFiles(t) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var file struct{ Tests []ruleCase }
		if err := yaml.Unmarshal(text, &file); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		for _, c := range file.Tests {
			for _, name := range c.firing() {
				fires[name] = true
			}
		}
	}

	for _, a := range alerts(t) {
		if !fires[a.Alert] {
			t.Errorf("%s fires in no case: add one to testdata/alerts_test.yaml", a.Alert)
		}
	}
}

// TestWindowsAreShort checks that a short fault cannot fire an alert that waits for a long one. An expression with a window stays true
// for that long after the fault has ended.
func TestWindowsAreShort(t *testing.T) {
	windows := regexp.MustCompile(`(\w+)\([^()\[]*\[(\w+)\]`)
	for _, a := range alerts(t) {
		if a.For == "" || a.For == "0m" {
			continue // it reports single events
		}
		wait, err := time.ParseDuration(a.For)
		if err != nil {
			t.Fatalf("%s: %v", a.Alert, err)
		}

		for _, match := range windows.FindAllStringSubmatch(a.Expr, -1) {
			function := match[1]
			if function == "min_over_time" || function == "present_over_time" {
				continue // their windows prolong no fault
			}
			window, err := time.ParseDuration(match[2])
			if err != nil {
				t.Fatalf("%s: %v", a.Alert, err)
			}
			if window > wait/2 {
				t.Errorf("%s waits %v, and has a window of %v: use at most half of that time", a.Alert, wait, window)
			}
		}
	}
}
