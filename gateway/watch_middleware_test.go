package gateway_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	"github.com/cajun-go/cajun/internal/test/bubble"
)

type unwrapping struct{ http.ResponseWriter }

func (u unwrapping) Unwrap() http.ResponseWriter { return u.ResponseWriter }

func TestWatchBehindMiddleware(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		h := gateway.NewHandler(cajuntest.Start(t, 1, board.Host()).Node(0), gateway.WithLogger(discard()))
		for want, middleware := range map[string]http.HandlerFunc{
			"data: {}":                       func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(unwrapping{w}, r) },
			"Flush or Unwrap (log reference": func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(struct{ http.ResponseWriter }{w}, r) },
		} {
			if got := openPage(t, middleware, "/keys/a/board.v1.Board/Count").after(time.Second); !strings.Contains(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	})
}
