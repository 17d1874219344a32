//go:build slow

package foreign

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/board/v1/boardv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// openBoards starts a node with boards and a gateway, and a node with only a gateway.
func openBoards(t *testing.T, opts ...gateway.Option) *office {
	t.Helper()
	o := &office{Cluster: cajuntest.Start(t, 0)}
	o.here = o.base(t, o.Add(board.Host(), gateway.With("127.0.0.1:0", opts...)))
	o.elsewhere = o.base(t, o.Add(gateway.With("127.0.0.1:0", opts...)))
	return o
}

// post adds notes to the board "a".
func (o *office) post(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if _, err := boardv1cajun.NewBoardPid(o.Client(), "a").Post(bounded(t), &boardv1.Note{Text: text}); err != nil {
			t.Fatal(err)
		}
	}
}

func TestWatchWithGeneratedClient(t *testing.T) {
	node := program(t, "node")
	script := filepath.Join(javascript(t), "watch-typed.js")
	if out, err := run(t, node, script, openBoards(t).elsewhere); err != nil || strings.Count(out, "ok ") != 4 {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestWatchScript(t *testing.T) {
	node := program(t, "node")
	script := filepath.Join(javascript(t), "watch-script.js")
	o := openBoards(t, gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		if token := r.Header.Get("Authorization"); token != "expired" {
			return token, nil
		}
		return "", connect.NewError(connect.CodeUnauthenticated, "log in again")
	}))
	if out, err := run(t, node, script, o.here, o.elsewhere); err != nil || !strings.Contains(out, "all passed") {
		t.Errorf("%v\n%.3000s", err, out)
	}
}

// TestWatchTypes has TypeScript find the served types as docs/live.md says.
func TestWatchTypes(t *testing.T) {
	dir := javascript(t)
	project := t.TempDir()
	thorough.Only(t, "TypeScript takes seconds")
	output(t, program(t, "curl"), "-sSf", "-o", filepath.Join(project, "watch.d.ts"), openBoards(t).here+"/cajun/watch.d.ts")
	config := fmt.Sprintf(`{"files": [%q], "compilerOptions": {"strict": true, "noEmit": true, "types": [], "skipDefaultLibCheck": true,
		"target": "es2022", "module": "preserve", "paths": {"/cajun/watch.js": ["./watch.d.ts"]}}}`, filepath.Join(dir, "watch-types.ts"))
	if err := os.WriteFile(filepath.Join(project, "tsconfig.json"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	output(t, filepath.Join(dir, "node_modules", ".bin", "tsc"), "-p", project)
}

// TestCurlWatchesBehindNginx checks that live queries need no settings of the proxy.
func TestCurlWatchesBehindNginx(t *testing.T) {
	curl := program(t, "curl")
	o := openBoards(t)
	proxy := startNginx(t, "location / { proxy_pass "+o.elsewhere+"; }")
	p := launch(t, "", curl, "-sSN", "-H", "Accept: text/event-stream", proxy+"/keys/a/board.v1.Board/Count")
	p.await("data: {}\n\n")
	o.post(t, "1")
	p.await(`data: {"count":1,"last":"1"}`)
}

// TestBrowserWatchesBehindNginx follows a log with the script and an EventSource, through a broken connection, until the authorizer
// refuses them.
func TestBrowserWatchesBehindNginx(t *testing.T) {
	thorough.Only(t, "an EventSource waits for seconds before it connects again")
	reports := map[string]chan string{"script": make(chan string, 100), "events": make(chan string, 100)}
	mux := http.NewServeMux()
	mux.Handle("GET /watch.html", http.FileServer(http.Dir(filepath.Join("testdata", "js"))))
	mux.HandleFunc("POST /report/{reader}", func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		select {
		case reports[r.PathValue("reader")] <- string(text):
		case <-r.Context().Done():
		}
	})
	site := httptest.NewServer(mux)
	t.Cleanup(site.Close)
	var hasLeft atomic.Bool
	o := openBoards(t)
	server := httptest.NewServer(gateway.NewHandler(o.Node(1), gateway.WithCORS(site.URL), gateway.WithReauthorize(0),
		gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
			if hasLeft.Load() {
				return "", errors.New("no member")
			}
			return "", nil
		})))
	t.Cleanup(server.Close)
	log := browse(t, site.URL+"/watch.html?gateway="+behindNginx(t, server.URL))
	want := func(readers string, texts ...string) {
		t.Helper()
		for reader := range strings.FieldsSeq(readers) {
			for _, text := range texts {
				select {
				case got := <-reports[reader]:
					if got != text {
						t.Fatalf("%s: got %q, want %q", reader, got, text)
					}
				case <-bounded(t).Done():
					t.Fatalf("%s has not got %q\n%s", reader, text, log())
				}
			}
		}
	}
	want("script events", "empty")
	o.post(t, "1", "2", "3")
	want("script events", "1", "2", "3")
	server.CloseClientConnections()
	o.post(t, "4", "5", "6")
	want("script events", "4", "5", "6")
	hasLeft.Store(true)
	o.post(t, "7")
	want("script events", "permission_denied")
	want("events", "closed")
}
