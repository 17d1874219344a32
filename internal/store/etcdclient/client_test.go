//go:build slow

package etcdclient

import (
	"log/slog"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// TestPasswordInEndpoint checks that the errors about an endpoint do not show a password.
func TestPasswordInEndpoint(t *testing.T) {
	cfg := clientv3.Config{Endpoints: []string{"http://root:geheim@db.invalid:2379"}}
	if _, err := Open(t.Context(), cfg, slog.New(slog.DiscardHandler)); err == nil || strings.Contains(err.Error(), "geheim") {
		t.Error(err)
	}
}
