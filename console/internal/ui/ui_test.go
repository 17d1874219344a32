//go:build slow

package ui_test

import (
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/console/internal/ui"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func get(t *testing.T, path string, header ...string) *http.Response {
	t.Helper()
	r := httptest.NewRequest(http.MethodGet, path, nil)
	w := httptest.NewRecorder()
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	ui.Handler().ServeHTTP(w, r)
	return w.Result()
}

func text(t *testing.T, r io.Reader) string {
	t.Helper()
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestCaching checks that browsers keep the files that the page links, and ask again for the page.
func TestCaching(t *testing.T) {
	page := get(t, "/")
	if got := page.Header.Get("Cache-Control"); got != "no-cache" {
		t.Errorf("Cache-Control of the page: %q", got)
	}
	links := regexp.MustCompile(`"(assets/[^"]+)"`).FindAllStringSubmatch(text(t, page.Body), -1)
	if len(links) != 3 {
		t.Fatalf("the page links %q", links)
	}
	for _, link := range links {
		r := get(t, "/"+link[1])
		if got := r.Header.Get("Cache-Control"); r.StatusCode != 200 || !strings.Contains(got, "immutable") {
			t.Errorf("%s: status %d, Cache-Control %q", link[1], r.StatusCode, got)
		}
		path, _, _ := strings.Cut(link[1], "?")
		if got := get(t, "/"+path+"?other").Header.Get("Cache-Control"); got != "no-cache" {
			t.Errorf("%s with a wrong hash: Cache-Control %q", path, got)
		}
	}
	r := get(t, "/", "If-None-Match", page.Header.Get("ETag"))
	if r.StatusCode != http.StatusNotModified || text(t, r.Body) != "" {
		t.Errorf("the same page again: status %d", r.StatusCode)
	}
}

func TestCompression(t *testing.T) {
	plain := text(t, get(t, "/assets/app.js").Body)
	for accepted, want := range map[string]string{"gzip": "gzip", "br, gzip;q=0.5": "gzip", "gzip;q=0": "", "br": ""} {
		r := get(t, "/assets/app.js", "Accept-Encoding", accepted)
		body := io.Reader(r.Body)
		if got := r.Header.Get("Content-Encoding"); got != want {
			t.Errorf("%q gets %q", accepted, got)
		} else if got != "" {
			var err error
			if body, err = gzip.NewReader(r.Body); err != nil {
				t.Fatal(err)
			}
		}
		if text(t, body) != plain {
			t.Errorf("%q gets another text", accepted)
		}
	}
}

// TestPolicy checks that the page allows no script from another place than its own files.
func TestPolicy(t *testing.T) {
	for _, path := range []string{"/", "/assets/app.js", "/nothing"} {
		h := get(t, path).Header
		policy := h.Get("Content-Security-Policy")
		if !strings.Contains(policy, "default-src 'none'") || regexp.MustCompile("unsafe|http").MatchString(policy) {
			t.Errorf("%s: policy %q", path, policy)
		}
		if h.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s: browsers may guess the type", path)
		}
	}
	if r := get(t, "/nothing"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a page that does not exist: status %d", r.StatusCode)
	}
}

// TestSize keeps the page fast on slow connections.
func TestSize(t *testing.T) {
	size := 0
	for _, path := range []string{"/", "/assets/app.js", "/assets/style.css", "/assets/icon.svg"} {
		size += len(text(t, get(t, path).Body))
	}
	if size > 160_000 {
		t.Errorf("the page has %d bytes, and at most 160,000 are good", size)
	}
}

// TestStatistics runs the tests of the calculations in JavaScript.
func TestStatistics(t *testing.T) {
	node, err := exec.LookPath("node")
	if err != nil {
		thorough.Missing(t, "node")
	}
	out, err := exec.CommandContext(t.Context(), node, "--test", "web/src/statistics.test.js", "web/src/format.test.js").CombinedOutput()
	if err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
