//go:build slow

package foreign

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// faultyBackend is a gateway whose page chooses a fault.
type faultyBackend struct {
	gateway http.Handler
	fault   atomic.Value
	// sockets has the hijacked connections as keys.
	sockets sync.Map
}

// ServeHTTP implements http.Handler.
func (b *faultyBackend) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch fault := b.fault.Load(); {
	case fault == "crash":
		panic(http.ErrAbortHandler) // nginx answers 502
	case fault == "no route":
		http.NotFound(w, r)
	case fault == "bearer" && r.Header.Get("Authorization") == "":
		http.Error(w, "the token is missing", http.StatusUnauthorized)
	default:
		b.gateway.ServeHTTP(w, r)
	}
}

// begin sets a fault, and cuts all sockets unless it is "none".
func (b *faultyBackend) begin(fault string) {
	b.fault.Store(fault)
	if fault == "none" {
		return
	}
	for conn := range b.sockets.Range {
		conn.(net.Conn).Close()
	}
}

// expiringTokens accepts a token until the time that it names. The principal tells how the call has come.
func expiringTokens(_ context.Context, r gateway.Request) (string, error) {
	expiry, _ := strconv.ParseInt(r.Header.Get("Authorization"), 10, 64)
	switch {
	case time.Now().UnixMilli() > expiry:
		return "", connect.NewError(connect.CodeUnauthenticated, "the token has expired")
	case r.Header.Get("Upgrade") != "":
		return "socket", nil
	}
	return "http", nil
}

// TestBrowserRecoversBehindNginx runs the steps of testdata/js/recovery.js.
func TestBrowserRecoversBehindNginx(t *testing.T) {
	thorough.Only(t, "it starts a browser, and waits for tokens to expire")
	o := open(t)
	backend := &faultyBackend{gateway: gateway.NewHandler(o.Node(0), gateway.WithSocket(), gateway.WithAuthorize(expiringTokens),
		gateway.WithReauthorize(0), gateway.WithMaxMessage(100_000))}

	reports := make(chan string, 100)
	mux := http.NewServeMux()
	mux.Handle("/", backend)
	files := http.FileServer(http.Dir(filepath.Join("testdata", "js")))
	mux.Handle("GET /recovery.html", files)
	mux.Handle("GET /recovery.js", files)
	mux.HandleFunc("POST /test/fault/{name}", func(_ http.ResponseWriter, r *http.Request) { backend.begin(r.PathValue("name")) })
	mux.HandleFunc("POST /test/add", func(http.ResponseWriter, *http.Request) { o.add(t, "a", 1) })
	mux.HandleFunc("POST /test/report", func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		reports <- string(text)
	})
	server := httptest.NewUnstartedServer(mux)
	server.Config.ConnState = func(conn net.Conn, state http.ConnState) {
		if state == http.StateHijacked {
			backend.sockets.Store(conn, true)
		}
	}
	server.Start()
	t.Cleanup(server.Close)

	log := browse(t, behindNginx(t, server.URL)+"/recovery.html")
	for step := "the start"; step != "all passed"; {
		select {
		case step = <-reports:
			t.Log(step)
		case <-bounded(t).Done():
			t.Fatalf("the page has not got past %q\n%s", step, log())
		}
		if step == "failed" {
			t.Fatal(<-reports)
		}
	}
}
