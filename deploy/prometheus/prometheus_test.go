package prometheus_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// program returns the path of a program from Debian's package prometheus. Without it the test is skipped.
func program(t *testing.T, name string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		thorough.Missing(t, name+" (apt-get install prometheus)")
	}
	return path
}

// TestAlerts checks the syntax of the settings and the alerts, and that each alert fires when it should.
func TestAlerts(t *testing.T) {
	promtool := program(t, "promtool")
	for _, args := range [][]string{
		{"check", "config", "--syntax-only", settingsWithoutDiscovery(t)},
		{"check", "rules", "alerts.yaml"},
		append([]string{"test", "rules"}, caseFiles(t)...),
	} {
		if out, err := exec.CommandContext(t.Context(), promtool, args...).CombinedOutput(); err != nil {
			t.Errorf("promtool %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
}

// settingsWithoutDiscovery returns the path of a copy of prometheus.yaml without the discovery of pods, which Debian's build lacks.
func settingsWithoutDiscovery(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("prometheus.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text = regexp.MustCompile(`(?m)^ +kubernetes_sd_configs:\n.*\n`).ReplaceAll(text, nil)

	path := filepath.Join(t.TempDir(), "prometheus.yaml")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// alert is a rule of alerts.yaml.
type alert struct {
	Alert, Expr, For string
	Annotations      map[string]string
}

func alerts(t *testing.T) (all []alert) {
	t.Helper()
	text, err := os.ReadFile("alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var file struct{ Groups []struct{ Rules []alert } }
	if err := yaml.Unmarshal(text, &file); err != nil {
		t.Fatal(err)
	}
	for _, g := range file.Groups {
		all = append(all, g.Rules...)
	}
	if len(all) == 0 {
		t.Fatal("there are no alerts")
	}
	return all
}

// TestRunbooks checks that each alert links to a heading with its name.
func TestRunbooks(t *testing.T) {
	text, err := os.ReadFile("../../docs/operations.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range alerts(t) {
		if !strings.HasSuffix(a.Annotations["runbook_url"], "#"+strings.ToLower(a.Alert)) {
			t.Errorf("%s links to %s", a.Alert, a.Annotations["runbook_url"])
		}
		if !strings.Contains(string(text), "\n### "+a.Alert+"\n") {
			t.Errorf("docs/operations.md has no heading %s", a.Alert)
		}
	}
}

// panel is a panel of the dashboard.
type panel struct {
	Title   string
	Targets []struct{ Expr string }
}

func panels(t *testing.T) []panel {
	t.Helper()
	text, err := os.ReadFile("../grafana/cajun.json")
	if err != nil {
		t.Fatal(err)
	}
	var dashboard struct{ Panels []panel }
	if err := json.Unmarshal(text, &dashboard); err != nil {
		t.Fatal(err)
	}
	return dashboard.Panels
}

// TestDashboard runs Prometheus against a cluster under load. Each query of the dashboard must return data, and each
// metric of an alert must exist.
func TestDashboard(t *testing.T) {
	binary := program(t, "prometheus")
	nodes, targets := startNodes(t, 3)
	load(t, nodes)
	p := startPrometheus(t, binary, targets)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	variables := strings.NewReplacer("$__rate_interval", "10s", "$instance", ".*", "$kind", ".*", "$method", ".*")
	queries := 0
	for _, panel := range panels(t) {
		for _, target := range panel.Targets {
			queries++
			p.await(ctx, t, panel.Title, variables.Replace(target.Expr))
		}
	}
	if queries < 30 {
		t.Errorf("the dashboard has only %d queries", queries)
	}
	isLabel := map[string]bool{"cajun_member_state": true, "cajun_outcome": true, "cajun_kind": true, "cajun_work": true}
	for _, a := range alerts(t) {
		for _, metric := range regexp.MustCompile(`cajun_\w+`).FindAllString(a.Expr, -1) {
			if !isLabel[metric] {
				p.await(ctx, t, a.Alert, metric)
			}
		}
	}
}

// server is a running Prometheus.
type server struct{ address string }

// startPrometheus starts a Prometheus that reads the metrics of the targets each second.
func startPrometheus(t *testing.T, binary string, targets []string) server {
	t.Helper()
	dir := t.TempDir()
	rules, err := filepath.Abs("alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	config, err := yaml.Marshal(map[string]any{
		"global":     map[string]any{"scrape_interval": "1s", "evaluation_interval": "1s"},
		"rule_files": []string{rules},
		"scrape_configs": []any{map[string]any{"job_name": "cajun",
			"static_configs": []any{map[string]any{"targets": targets}}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "prometheus.yaml")
	if err := os.WriteFile(file, config, 0o600); err != nil {
		t.Fatal(err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := server{free.Addr().String()}
	if err := free.Close(); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cmd := exec.CommandContext(ctx, binary, "--config.file="+file, "--storage.tsdb.path="+filepath.Join(dir, "data"),
		"--web.listen-address="+s.address)
	log := new(bytes.Buffer)
	cmd.Stderr = log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("prometheus: %s", log)
		}
	})
	return s
}

// await waits until a query returns a number.
func (s server) await(ctx context.Context, t *testing.T, what, query string) {
	t.Helper()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		found, err := s.query(ctx, query)
		if found {
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			t.Errorf("%s: no data for %s (%v)", what, query, err)
			return
		}
	}
}

// query reports whether a query returns at least one number.
func (s server) query(ctx context.Context, query string) (found bool, err error) {
	request, err := http.NewRequestWithContext(context.WithoutCancel(ctx), http.MethodGet,
		"http://"+s.address+"/api/v1/query?query="+url.QueryEscape(query), nil)
	if err != nil {
		return false, err
	}
	response, err := (&http.Client{Timeout: 5 * time.Second}).Do(request)
	if err != nil {
		return false, err
	}
	defer response.Body.Close()
	var answer struct {
		Error string
		Data  struct{ Result []struct{ Value [2]any } }
	}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return false, err
	}
	if answer.Error != "" {
		return false, fmt.Errorf("prometheus: %s", answer.Error)
	}
	for _, r := range answer.Data.Result {
		found = found || r.Value[1] != "NaN"
	}
	return found, nil
}
