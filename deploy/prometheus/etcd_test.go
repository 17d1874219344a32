package prometheus_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestEtcdMetrics checks that etcd has the metrics that the alerts read.
func TestEtcdMetrics(t *testing.T) {
	server, err := embedetcd.Start(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	page := httptest.NewRecorder() // an embedded etcd serves no HTTP, but it fills the registry that a server shows
	promhttp.Handler().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", nil))
	text := page.Body.Bytes()
	found := 0
	for _, a := range alerts(t) {
		for _, metric := range regexp.MustCompile(`\b(etcd|go)_\w+`).FindAllString(a.Expr, -1) {
			found++
			if !regexp.MustCompile(`(?m)^` + metric + ` `).Match(text) {
				t.Errorf("%s reads the metric %s, which etcd does not have", a.Alert, metric)
			}
		}
	}
	if found == 0 {
		t.Error("no alert reads a metric of etcd")
	}
}
