package gateway_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// These are the writers of middlewares.
type (
	hiding     struct{ http.ResponseWriter }
	unwrapping struct{ http.ResponseWriter }
	// asserting passes Flush on if the next writer has it.
	asserting struct{ unwrapping }
	// controlling returns the error of the next writer, and has no Unwrap.
	controlling struct{ http.ResponseWriter }
)

func (u unwrapping) Unwrap() http.ResponseWriter { return u.ResponseWriter }
func (c controlling) FlushError() error          { return http.NewResponseController(c.ResponseWriter).Flush() }

func (a asserting) Flush() {
	if f, ok := a.ResponseWriter.(http.Flusher); ok {
		f.Flush()
	}
}

// buffered is the writer of a server. Its client gets only what is flushed.
type buffered struct {
	*page
	held bytes.Buffer
}

func (b *buffered) Write(p []byte) (int, error)      { return b.held.Write(p) }
func (b *buffered) Flush()                           { _, _ = b.held.WriteTo(b.page) }
func (b *buffered) SetWriteDeadline(time.Time) error { return nil }

// throughMiddleware returns what the client of a request has after a second.
func throughMiddleware(t *testing.T, h http.Handler, wrap func(http.ResponseWriter) http.ResponseWriter, path, message string) string {
	ctx, cancel := context.WithCancel(context.WithValue(t.Context(), http.ServerContextKey, new(http.Server)))
	r := httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil)
	r.Header.Set("Accept", "text/event-stream")
	if message != "" {
		r = httptest.NewRequestWithContext(ctx, http.MethodPost, path,
			bytes.NewReader(append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)))
		r.ProtoMajor = 2
		r.Header = http.Header{"Content-Type": {"application/connect+json"}}
	}
	w := &buffered{page: &page{header: http.Header{}}}
	var serving sync.WaitGroup
	defer serving.Wait()
	defer cancel()
	serving.Go(func() { h.ServeHTTP(wrap(w), r); w.Flush() })
	return w.after(time.Second)
}

func TestStreamsBehindMiddleware(t *testing.T) {
	type writer = http.ResponseWriter
	bubble.Test(t, func(t *testing.T) {
		node := cajuntest.Start(t, 1, board.Host(), (&office{runs: make(map[string]int)}).host()).Node(0)
		for name, c := range map[string]struct {
			wrap             func(writer) writer
			works, hasLimits bool
		}{
			"Unwrap":                    {func(w writer) writer { return unwrapping{w} }, true, true},
			"Flush around Unwrap":       {func(w writer) writer { return asserting{unwrapping{unwrapping{w}}} }, true, true},
			"only FlushError":           {func(w writer) writer { return controlling{w} }, true, false},
			"neither":                   {func(w writer) writer { return hiding{w} }, false, false},
			"Flush around neither":      {func(w writer) writer { return asserting{unwrapping{hiding{w}}} }, false, false},
			"FlushError around neither": {func(w writer) writer { return controlling{hiding{w}} }, false, false},
		} {
			var log bytes.Buffer
			h := gateway.NewHandler(node, gateway.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			for _, r := range []struct{ path, message, result string }{
				{"/keys/a/board.v1.Board/Count", "", "data: {}"},
				{"/cajun.watch.v1.WatchService/Watch", `{"watches":[{"method":"board.v1.Board/Count","key":"a"}]}`, `"json"`},
				{"/grpc.health.v1.Health/Watch", "{}", "SERVING"},
				{"/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", `{"listServices":"*"}`, "board.v1.Board"},
				{"/keys/a/desk.v1.Desk/Watch", "{}", ""},
			} {
				got := throughMiddleware(t, h, c.wrap, r.path, r.message)
				if isRefused := strings.Contains(got, "Flush or Unwrap (log reference"); isRefused == c.works || (c.works && !strings.Contains(got, r.result)) {
					t.Errorf("%s, %s: got %q", name, r.path, got)
				}
			}
			synctest.Wait()
			if n := strings.Count(log.String(), "hides the deadlines"); n > 1 || c.hasLimits != (n == 0) {
				t.Errorf("%s: the log is %q", name, &log)
			}
		}
	})
}
