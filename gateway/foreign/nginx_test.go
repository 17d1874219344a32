//go:build slow

package foreign

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun/gateway"
)

// behindNginx starts nginx with the configuration of the manual in front of a server, and returns its URL.
func behindNginx(t *testing.T, upstream string) string {
	t.Helper()
	return startNginx(t, documentedNginx(t, upstream))
}

// documentedNginx returns the configuration of docs/websocket.md, for the gateway at a URL.
func documentedNginx(t *testing.T, upstream string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", "websocket.md"))
	if err != nil {
		t.Fatal(err)
	}

	parts := strings.Split(string(page), "```nginx\n")
	if len(parts) != 2 {
		t.Fatalf("the page has %d configurations for nginx, want 1", len(parts)-1)
	}
	block, _, _ := strings.Cut(parts[1], "```")
	return strings.ReplaceAll(block, "http://127.0.0.1:8080", upstream)
}

// startNginx starts nginx with the directives of a server block, and returns its URL. It adds only what a test needs to run without
// privileges.
func startNginx(t *testing.T, directives string) string {
	t.Helper()
	nginx := program(t, "nginx", "/usr/sbin/nginx")
	dir := t.TempDir()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := free.Addr().String()
	config := fmt.Sprintf(`daemon off; master_process off; pid pid; events {}
		http { access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
			server { listen %s; %s } }`, address, directives)
	if err := errors.Join(os.WriteFile(filepath.Join(dir, "nginx.conf"), []byte(config), 0o600), free.Close()); err != nil {
		t.Fatal(err)
	}
	p := launch(t, "", nginx, "-p", dir, "-c", "nginx.conf", "-e", "stderr")
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for ctx := bounded(t); ctx.Err() == nil; <-tick.C {
		if conn, err := net.Dial("tcp", address); err == nil {
			conn.Close()
			return "http://" + address
		}
	}
	p.kill()
	t.Fatalf("nginx does not listen: %s", &p.errs)
	return ""
}

// TestDocumentedNginx uses each route with a public host name, as a client that claims to be another user.
func TestDocumentedNginx(t *testing.T) {
	curl := program(t, "curl")
	const name = "app.example.com"
	o := open(t, gateway.WithSocket(), gateway.WithHosts(name),
		gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			if users := r.Header.Values("X-User"); len(users) > 1 || r.Header.Get("X-User") == "admin" {
				return "", errors.New("forged")
			}
			return "user:" + r.Header.Get("X-User"), nil
		}))
	large := filepath.Join(t.TempDir(), "large.json")
	subscribe := filepath.Join(t.TempDir(), "subscribe")
	err := errors.Join(os.WriteFile(large, []byte("{}"+strings.Repeat(" ", gateway.DefaultMaxMessage-2)), 0o600),
		os.WriteFile(subscribe, []byte("\x00\x00\x00\x00\x02{}"), 0o600))
	if err != nil {
		t.Fatal(err)
	}

	documented := documentedNginx(t, o.here)
	for principal, directives := range map[string]string{
		`"user:"`:    documented,
		`"user:ann"`: strings.Replace(documented, `X-User ""`, "X-User ann", 1),
	} {
		proxy := startNginx(t, directives)
		send := func(method string, args ...string) *process {
			return launch(t, "", curl, append(args, "-sSN", "-H", "Host: "+name, "-H", "X-User: admin", proxy+"/keys/a/desk.v1.Desk/"+method)...)
		}
		send("Try", "--json", "@"+large).await(principal)
		send("Watch", "-H", "Content-Type: application/connect+json", "--data-binary", "@"+subscribe).await(`{"desk":"a"}`)
		send("Look", "-H", "Accept: text/event-stream").await(`data: {"desk":"a"}`)

		ctx := bounded(t)
		conn, _, err := websocket.Dial(ctx, proxy+"/cajun/socket", &websocket.DialOptions{Host: name + ":8443",
			HTTPHeader: http.Header{"X-User": {"admin"}, "Origin": {"http://" + name + ":8443"}}})
		if err != nil {
			t.Fatal(err)
		}
		defer conn.CloseNow()
		err = errors.Join(conn.Write(ctx, websocket.MessageText, []byte(`{"type":"headers"}`)),
			conn.Write(ctx, websocket.MessageText, []byte(`{"type":"call","id":1,"method":"desk.v1.Desk/Try","key":"a"}`)))
		var frame []byte
		for err == nil && !strings.Contains(string(frame), `"id"`) {
			_, frame, err = conn.Read(ctx)
		}
		if !strings.Contains(string(frame), principal) {
			t.Errorf("the socket got %s and %v, want the principal %s", frame, err, principal)
		}
	}
}
