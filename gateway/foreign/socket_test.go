//go:build slow

package foreign

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestSocketScript(t *testing.T) {
	node := program(t, "node")
	script := filepath.Join(javascript(t), "socket-script.js")
	o := open(t)
	o.Add(board.Host())
	authorize := gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		if token := r.Header.Get("Authorization"); token != "expired" && r.Header.Get("Cookie") != "session=expired" {
			return token, nil
		}
		return "", connect.NewError(connect.CodeUnauthenticated, "log in again")
	})
	h := gateway.NewHandler(o.Node(o.Add()), authorize, gateway.WithSocket())
	closing := o.Add(gateway.With("127.0.0.1:0", gateway.WithSocket()))

	mux := http.NewServeMux()
	mux.Handle("/", h)
	mux.Handle("/old/", http.StripPrefix("/old", h))
	mux.HandleFunc("/old/cajun/socket", func(w http.ResponseWriter, r *http.Request) {
		r.URL.Path = "/cajun/unknown" // a gateway of v0.5.0 takes the route for a method
		h.ServeHTTP(w, r)
	})
	mux.Handle("/plain/", http.StripPrefix("/plain", gateway.NewHandler(o.Node(o.Add()))))
	mux.HandleFunc("/proxied/", func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Upgrade")
		http.StripPrefix("/proxied", h).ServeHTTP(w, r)
	})
	mux.HandleFunc("POST /test/close", func(http.ResponseWriter, *http.Request) { o.Node(closing).Close() })
	mux.HandleFunc("POST /test/move/{key}", func(_ http.ResponseWriter, r *http.Request) {
		o.Add(o.host())
		owner := o.Owner(deskv1cajun.NewDeskPid(o.Client(), r.PathValue("key")))
		if err := o.Node(owner).Drain(r.Context()); err != nil {
			t.Error(err)
		}
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)

	if out, err := run(t, node, script, server.URL, o.base(t, closing)); err != nil || !strings.Contains(out, "all passed") {
		t.Errorf("%v\n%.3000s", err, out)
	}
}

// TestBrowserUsesSocket has a page with a cookie use its own gateway, and another one on the same host, to which the browser also sends
// that cookie.
func TestBrowserUsesSocket(t *testing.T) {
	thorough.Only(t, "it starts a browser")
	o := open(t)
	var foreignCalls atomic.Int32
	foreign := httptest.NewServer(gateway.NewHandler(o.Node(0), gateway.WithSocket(), gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
		foreignCalls.Add(1)
		return "", nil
	})))
	t.Cleanup(foreign.Close)

	report := make(chan string, 1)
	mux := http.NewServeMux()
	mux.Handle("/", gateway.NewHandler(o.Node(0), gateway.WithSocket(), gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		return r.Header.Get("Upgrade") + " " + r.Header.Get("Cookie") + " " + r.Header.Get("Authorization"), nil
	})))
	mux.Handle("GET /socket.html", http.FileServer(http.Dir(filepath.Join("testdata", "js"))))
	mux.HandleFunc("POST /report", func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		report <- string(text)
	})
	site := httptest.NewServer(mux)
	t.Cleanup(site.Close)

	log := browse(t, site.URL+"/socket.html?foreign="+foreign.URL)
	select {
	case got := <-report:
		if want := "0,1,3; websocket session=ann token; NOT_EXECUTED"; got != want || foreignCalls.Load() > 0 {
			t.Errorf("got %q and %d foreign calls, want %q\n%s", got, foreignCalls.Load(), want, log())
		}
	case <-bounded(t).Done():
		t.Fatalf("the page has not reported\n%s", log())
	}
}
