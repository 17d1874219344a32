package gateway_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// awkward contains keys that routers and proxies could change.
var awkward = []string{
	"a", "a/b", "a//b", "a/", "/a", "/", "//", ".", "..", "a/.", "a/..", "a/../b", "../actors/b", "a/./b", "https://x.example/page?q=1#top", "100%", "%2F", "%252F", "a%2Fb",
	"a b+c", "a;b=c", `a\b`, "~2F", "a~b", "user_42", "ключ/鍵", "e\u0301/é", "\u0000\n", "a/desk.v1.Desk/Try", "A-Z_a.z!*'()", strings.Repeat("/", cajun.MaxKey),
}

// ways returns base URLs that lead to a gateway through routers and proxies.
func (o *office) ways(t *testing.T) map[string]string {
	h := gateway.NewHandler(o.Client())
	root := http.NewServeMux()
	prefixed := http.NewServeMux()
	root.Handle("/", h)
	root.HandleFunc("/healthz", func(http.ResponseWriter, *http.Request) {})
	prefixed.Handle("/api/", http.StripPrefix("/api", h))
	cleaning := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.URL.Path = path.Clean(r.URL.Path)
		r.URL.RawPath = ""
		h.ServeHTTP(w, r)
	})
	ways := map[string]string{"alone": o.here}
	both := new(http.Protocols)
	h2 := new(http.Protocols)
	both.SetHTTP1(true)
	both.SetUnencryptedHTTP2(true)
	h2.SetUnencryptedHTTP2(true)
	serve := func(name, prefix string, h http.Handler) {
		server := httptest.NewUnstartedServer(h)
		server.Config.Protocols = both
		server.Start()
		t.Cleanup(server.Close)
		ways[name] = server.URL + prefix
	}
	serve("ServeMux", "", root)
	serve("ServeMux and StripPrefix", "/api", prefixed)
	serve("a router that cleans", "", cleaning)
	to, err := url.Parse(o.here)
	if err != nil {
		t.Fatal(err)
	}
	serve("a proxy that decodes and cleans", "", &httputil.ReverseProxy{Transport: &http.Transport{Protocols: h2}, Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(to)
		r.Out.URL.Path = path.Clean(r.In.URL.Path)
		r.Out.URL.RawPath = ""
		r.SetXForwarded()
	}})
	return ways
}

// TestEscapedKeysSurviveProxies checks that keys from EscapeKey reach the gateway unchanged through all
// routers and proxies.
func TestEscapedKeysSurviveProxies(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	o := open(t)
	for name, base := range o.ways(t) {
		for _, key := range awkward {
			if a := o.curl(gateway.BaseURL(base+"/", key), "/desk.v1.Desk/Try", `{}`); a.StatusCode != 200 || a.field("desk") != key {
				t.Errorf("%s: %q was called, and got %s %s", name, key, a.Status, a.body)
			}
			for protocol, opts := range protocols {
				res, err := try(testContext(t), t, clientFor(t, gateway.BaseURL(base, key), opts...), &deskv1.TryRequest{})
				if err != nil || res.GetDesk() != key {
					t.Errorf("%s, %s: %q was called, and %q answered: %v", name, protocol, key, res.GetDesk(), err)
				}
			}
		}
	}
}

// TestCleanedPaths uses percent-encoded and plain keys. The gateway must call the right actor, or
// return an error with the correct form of the key.
func TestCleanedPaths(t *testing.T) {
	t.Parallel()
	o := open(t)
	for name, base := range o.ways(t) {
		for _, key := range []string{"a", "a/b", "a/b/c", "a//b", "a/", "/a", "a/./b", "a/c/../b", "https://x.example/page"} {
			behind := strings.Contains(name, "proxy")
			isURL := strings.Contains(key, "://")
			if behind && !isURL && path.Clean("/"+key) != "/"+key {
				continue // the gateway cannot detect the missing slashes, see docs/gateway.md
			}
			for what, encoded := range map[string]string{"escaped": url.PathEscape(key), "as it is": key} {
				a := o.curl(base, "/actors/"+encoded+"/desk.v1.Desk/Try", `{}`)
				if behind && isURL {
					a.want(t, 400, "invalid_argument", "gateway.EscapeKey", "/keys/", gateway.KeyHeader)
				} else if a.StatusCode != 200 || a.field("desk") != key {
					t.Errorf("%s: %q was called %s, and got %s %s", name, key, what, a.Status, a.body)
				}
			}
		}
	}
}

// TestUnescapedSlashes sends plain keys without a Go client, so that a proxy may have decoded them. Only keys that
// proxies and routers change are refused.
func TestUnescapedSlashes(t *testing.T) {
	o := open(t)
	for _, key := range []string{"a/b", "a/b/c", "eu/berlin/42", "a/b.c", "a/..b", "c:/temp", "12:30/a"} {
		for _, headers := range [][]string{{"User-Agent", "curl/8"}, {"User-Agent", "curl/8", "X-Forwarded-For", "192.0.2.1"}} {
			a := o.curl(o.here, "/actors/"+key+"/desk.v1.Desk/Try", `{}`, headers...)
			if a.StatusCode != 200 || a.field("desk") != key {
				t.Errorf("%q with %q: got %s %s", key, headers, a.Status, a.body)
			}
		}
	}
	runs := o.allRuns()
	for _, key := range []string{"a//b", "a/", "/a", "a/./b", "a/../b", "./a", "a/..", "https:/x.example/page", "https://x.example"} {
		o.curl(o.here, "/actors/"+key+"/desk.v1.Desk/Try", `{}`, "User-Agent", "curl/8").
			want(t, 400, "invalid_argument", "/keys/"+gateway.EscapeKey(key)+"/", gateway.KeyHeader)
	}
	// nginx forwards the User-Agent, and adds no header of its own.
	r := httptest.NewRequestWithContext(testContext(t), http.MethodPost, "/actors/a//b/desk.v1.Desk/Try", strings.NewReader(`{}`))
	r.Proto = "HTTP/1.0"
	r.ProtoMajor = 1
	r.ProtoMinor = 0
	r.Header = http.Header{"Content-Type": {"application/json"}, "User-Agent": {"Go-http-client/1.1"}}
	w := httptest.NewRecorder()
	gateway.NewHandler(o.Client()).ServeHTTP(w, r)
	if w.Code != 400 || !strings.Contains(w.Body.String(), "/keys/a~2F~2Fb/") {
		t.Errorf("a path that nginx may have changed: got %d %s", w.Code, w.Body)
	}
	if o.allRuns() != runs {
		t.Error("an actor was called with a key that may have been changed")
	}
}

func TestUnescapedKeysAreRefused(t *testing.T) {
	o := open(t)
	for _, path := range []string{"a/b", "a.b", "a%2Fb", "a%252Fb", "~", "~2", "~xy", "a%20b"} {
		o.curl(o.here, "/keys/"+path+"/desk.v1.Desk/Try", `{}`).want(t, 400, "invalid_argument")
	}
	o.curl(o.here, "/keys//desk.v1.Desk/Try", `{}`).want(t, 400, "invalid_argument", "empty")
	o.curl(o.here, "/keys/~FF/desk.v1.Desk/Try", `{}`).want(t, 400, "invalid_argument", "UTF-8")
	if o.allRuns() != 0 {
		t.Error("an actor was reached")
	}
}
