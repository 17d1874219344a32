//go:build slow

package foreign

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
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
