//go:build slow

package etcdfolder

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// TestLeasesEnd checks that a start does not wait for the lease of a node that was killed.
func TestLeasesEnd(t *testing.T) {
	dir := t.TempDir()
	ctx := t.Context()
	f := mustOpen(t, dir)
	lease, err := f.Client.Grant(ctx, 3600)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.Client.Txn(ctx).Then(clientv3.OpPut("key/member", "", clientv3.WithLease(lease.ID)), clientv3.OpPut("key/state", "")).Commit()
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	found, err := mustOpen(t, dir).Client.Get(ctx, "key/", clientv3.WithPrefix())
	if err != nil || len(found.Kvs) != 1 || string(found.Kvs[0].Key) != "key/state" {
		t.Errorf("the next start finds %v, %v", found, err)
	}
}

// TestLogOfUpkeep checks that the log gets a failure of the upkeep, and nothing from a usual run.
func TestLogOfUpkeep(t *testing.T) {
	dir := t.TempDir()
	run := func() string {
		var log strings.Builder // the handler has a lock
		f, err := Open(t.Context(), dir, slog.New(slog.NewTextHandler(&log, nil)))
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(overwrite(t.Context(), f.Client, 100), f.Close()); err != nil {
			t.Fatal(err)
		}
		return log.String()
	}
	if log := run() + run(); log != "" {
		t.Errorf("usual runs log:\n%s", log)
	}
	if err := os.Mkdir(filepath.Join(dir, "etcd", "member", "wal", "0.wal"), 0o700); err != nil { // no file, so the upkeep cannot lock it
		t.Fatal(err)
	}
	if log := run(); !strings.Contains(log, "old files stay in the folder") {
		t.Errorf("the log lacks the failure:\n%s", log)
	}
}
