//go:build slow

package dashboard

import (
	"net/http"
	"net/http/httputil"
	"net/url"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/internal/testserver"
)

// pageFiles serves the page of a real console without its API, so that a test can put its own API beside it.
func pageFiles(t testing.TB) http.Handler {
	t.Helper()
	address := testserver.FreeAddress(t)
	cajuntest.Start(t, 1, console.With(address))

	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})
	mux := http.NewServeMux()
	mux.Handle("GET /{$}", proxy)
	mux.Handle("GET /assets/", proxy)
	return mux
}
