//go:build slow

package etcdfolder

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

func mustOpen(t *testing.T, dir string) *Folder {
	t.Helper()
	f, err := Open(t.Context(), dir, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f
}

// overwrite replaces one value of 100 KB.
func overwrite(ctx context.Context, kv clientv3.KV, times int) (err error) {
	for value := strings.Repeat("x", 100_000); times > 0 && err == nil; times-- {
		_, err = kv.Put(ctx, "key", value)
	}
	return err
}

// megabytes returns the size of the database, and that of the other files.
func megabytes(t *testing.T, f *Folder, dir string) (database, others int64) {
	t.Helper()
	// Client.Status would open a connection, whose buffers stay in the heap for seconds.
	status, err := pb.NewMaintenanceClient(f.Client.ActiveConnection()).Status(t.Context(), new(pb.StatusRequest))
	if err != nil {
		t.Fatal(err)
	}
	_ = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, _ error) error {
		if info, err := d.Info(); err == nil && d.Name() != "db" { // the upkeep removes files meanwhile
			others += info.Size()
		}
		return nil
	})
	return status.DbSizeInUse >> 20, others >> 20
}

// TestLongRun writes 90 MB. Then the folder must become small before the first job of etcd, which comes after 30 s.
func TestLongRun(t *testing.T) {
	dir := t.TempDir()
	f := mustOpen(t, dir)
	if err := overwrite(t.Context(), f.Client, 900); err != nil {
		t.Fatal(err)
	}
	var memory runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&memory)
	if memory.HeapAlloc > 40<<20 {
		t.Errorf("the heap has %d MiB", memory.HeapAlloc>>20)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	for {
		database, others := megabytes(t, f, dir)
		if database < 10 && others < 16 {
			return
		}
		if _, err := f.Client.Put(ctx, "small", ""); err != nil {
			t.Fatalf("the database has %d MiB, and the other files have %d MiB: %v", database, others, err)
		}
	}
}

// TestStartAfterQuota opens a folder whose old revisions have filled the quota of an earlier server.
func TestStartAfterQuota(t *testing.T) {
	dir := t.TempDir()
	server, client := embed(t, dir, embedetcd.WithQuota(8<<20))
	if err := overwrite(t.Context(), client, 1000); err == nil || server.Close() != nil {
		t.Fatal("the server is not full")
	}
	f := mustOpen(t, dir)
	if status, err := f.Client.Status(t.Context(), "folder"); err != nil || status.DbSize > 1<<20 {
		t.Errorf("after the start, the status is %v, %v", status, err)
	}
	if found, err := f.Client.Get(t.Context(), "key"); err != nil || found.Count != 1 {
		t.Errorf("the key is lost: %v", err)
	}
	if err := overwrite(t.Context(), f.Client, 1); err != nil {
		t.Error(err)
	}
}

// TestShortRuns writes too little in each run for the upkeep. So only the start can remove it.
func TestShortRuns(t *testing.T) {
	dir := t.TempDir()
	for run := range 3 {
		f := mustOpen(t, dir)
		latest, err := f.Client.Get(t.Context(), "key")
		if err == nil && run > 0 {
			_, err = f.Client.Get(t.Context(), "key", clientv3.WithRev(latest.Header.Revision-1))
		}
		if errors.Is(err, rpctypes.ErrCompacted) != (run > 0) {
			t.Errorf("in run %d, a read of the write before the latest one returns %v", run, err)
		}
		if err := overwrite(t.Context(), f.Client, 12); err != nil || f.Close() != nil {
			t.Fatal(err)
		}
	}
}

// TestShortRunsWithHistory is TestShortRuns for a server that keeps old revisions for some time.
func TestShortRunsWithHistory(t *testing.T) {
	dir := t.TempDir()
	for run, wantsFirst := range []bool{true, true, false} {
		server, client := embed(t, dir, embedetcd.WithHistory(time.Hour))
		if err := overwrite(t.Context(), client, 3); err != nil {
			t.Fatal(err)
		}
		if _, err := client.Get(t.Context(), "key", clientv3.WithRev(2)); (err == nil) != wantsFirst {
			t.Errorf("in run %d, a read of the first write returns %v", run, err)
		}
		if err := errors.Join(server.Close(), os.Chtimes(filepath.Join(dir, "etcd", "revision"), time.Time{}, time.Now().Add(-time.Hour))); err != nil {
			t.Fatal(err)
		}
	}
}

// TestEndlessLeaseEnds opens a folder with embedetcd after its node was killed.
func TestEndlessLeaseEnds(t *testing.T) {
	dir := t.TempDir()
	f := mustOpen(t, dir)
	_, err1 := f.Client.Grant(t.Context(), int64(protocol.EndlessLease/time.Second))
	usual, err2 := f.Client.Grant(t.Context(), 3600)
	if err := errors.Join(err1, err2, f.Close()); err != nil {
		t.Fatal(err)
	}
	_, client := embed(t, dir)
	if list, err := client.Leases(t.Context()); err != nil || len(list.Leases) != 1 || list.Leases[0].ID != usual.ID {
		t.Errorf("the leases are %v, %v", list, err)
	}
}

// TestLongRead reads one revision for a second, as a read with many pages does, beside a busy writer. Such a read begins again after a
// compaction, which may happen if the machine stalls.
func TestLongRead(t *testing.T) {
	f := mustOpen(t, t.TempDir())
	ctx, stop := context.WithCancel(t.Context())
	var writer sync.WaitGroup
	defer writer.Wait()
	defer stop()
	writer.Go(func() { _ = overwrite(ctx, f.Client, 5000) }) // until ctx ends
	for range 10 {
		first, err := f.Client.Get(ctx, "small")
		for end := time.Now().Add(time.Second); err == nil && time.Now().Before(end); {
			_, err = f.Client.Get(ctx, "small", clientv3.WithRev(first.Header.Revision))
		}
		if err == nil && first.Header.Revision > 10 {
			return
		}
	}
	t.Error("the read never ends")
}

// embed serves a folder on a port.
func embed(t *testing.T, dir string, opts ...embedetcd.Option) (*embedetcd.Server, *clientv3.Client) {
	t.Helper()
	server, err := embedetcd.Start(t.Context(), dir, opts...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	client, err := clientv3.New(server.Config())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return server, client
}
