//go:build slow

package foreign

import (
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

// TestBrowser opens testdata/js/page.html, which runs the scenario with the transports for
// browsers. The page and the gateways have different origins.
func TestBrowser(t *testing.T) {
	site := newSite(t)
	o := open(t, gateway.WithCORS(site.URL))
	closed := open(t)
	wide := open(t, gateway.WithCORS(site.URL), gateway.WithTLS(certified(t)))

	query := url.Values{"open": {o.here, o.elsewhere}, "closed": {closed.here, closed.elsewhere}, "wide": {"https://" + host(wide.here), "https://" + host(wide.elsewhere)}}
	log := browse(t, site.URL+"/page.html?"+query.Encode())
	select {
	case r := <-site.reports:
		if len(r.Report) != 18 { // three transports to six gateways
			t.Errorf("%d results in\n%s", len(r.Report), r.Page)
		}
		for name, result := range r.Report {
			if result != "ok" {
				t.Errorf("%s: %s", name, result)
			}
			if !strings.Contains(r.Page, name+": ok") {
				t.Errorf("the page does not show %s: %s", name, r.Page)
			}
		}
	case <-bounded(t).Done():
		t.Fatalf("the page has not reported\n%s", log())
	}
	if n := closed.runsOf("closed"); n != 0 {
		t.Errorf("%d calls from an origin that is not allowed reached an actor", n)
	}
}

// certified returns a config with a self-signed certificate.
func certified(t *testing.T) *tls.Config {
	t.Helper()
	s := httptest.NewTLSServer(nil)
	defer s.Close()
	return &tls.Config{Certificates: s.TLS.Certificates, MinVersion: tls.VersionTLS12}
}

// report contains the result of each step and the text of the page.
type report struct {
	Report map[string]string
	Page   string
}

// site is the HTTP server of the page.
type site struct {
	*httptest.Server
	reports chan report
}

// newSite bundles the page, because browsers cannot load npm packages directly.
func newSite(t *testing.T) *site {
	t.Helper()
	dir := javascript(t)
	bundle := filepath.Join(t.TempDir(), "page.bundle.js")
	output(t, filepath.Join(dir, "node_modules", ".bin", "esbuild"), filepath.Join(dir, "page.js"),
		"--bundle", "--format=esm", "--log-level=warning", "--outfile="+bundle)
	s := &site{reports: make(chan report, 1)}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /page.html", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, filepath.Join(dir, "page.html")) })
	mux.HandleFunc("GET /page.bundle.js", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, bundle) })
	mux.HandleFunc("POST /report", func(w http.ResponseWriter, r *http.Request) {
		var got report
		if err := json.NewDecoder(r.Body).Decode(&got); err != nil {
			t.Errorf("the page sent an invalid report: %v", err)
		}
		select {
		case s.reports <- got:
		default:
			t.Error("the page sent a second report")
		}
	})
	s.Server = httptest.NewServer(mux)
	t.Cleanup(s.Close)
	return s
}

// browse opens a page in a browser that ends with the test. The returned function returns the browser's log.
func browse(t *testing.T, page string) (log func() string) {
	t.Helper()
	var output lockedBuffer
	chromium.Visit(t, page, &output)
	return output.String
}
