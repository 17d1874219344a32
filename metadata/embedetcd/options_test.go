//go:build slow

package embedetcd_test

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestWithQuotaAndWithLogger fills a small server. Before, it sends a request that etcd refuses with a warning.
func TestWithQuotaAndWithLogger(t *testing.T) {
	var logs lockedBuffer
	s := start(t, "", embedetcd.WithQuota(1<<20), embedetcd.WithLogger(slog.New(slog.NewTextHandler(&logs, nil))))
	client, err := clientv3.New(s.Config())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if _, err := client.Put(t.Context(), "k", "v", clientv3.WithLease(1)); err == nil || !strings.Contains(logs.String(), "lease not found") {
		t.Errorf("a write with an unknown lease returns %v, and the log is\n%s", err, logs.String())
	}
	for i := 0; i < 8 && err == nil; i++ {
		_, err = client.Put(t.Context(), fmt.Sprint(i), strings.Repeat("x", 1<<20))
	}
	if err == nil || !strings.Contains(err.Error(), "space exceeded") {
		t.Errorf("the last write returns %v", err)
	}
}
