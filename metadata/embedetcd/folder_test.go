//go:build slow

package embedetcd_test

import (
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestKillInFirstStart kills a process as soon as its first start has created a file, for each stage of that start.
func TestKillInFirstStart(t *testing.T) {
	t.Parallel()
	for range thorough.Rounds(1, 3) {
		for _, pattern := range []string{"*/member/snap/db", "*/member/wal", "etcd"} {
			dir := t.TempDir()
			killAtFile(t, dir, pattern)
			server := start(t, dir)
			put(t, open(t, server), "k", "v")
			if err := server.Close(); err != nil {
				t.Fatal(err)
			}
			if names, err := os.ReadDir(dir); err != nil || len(names) != 2 {
				t.Errorf("after a kill at %s, the folder has %v, want the data and the lock: %v", pattern, names, err)
			}
		}
	}
}

// killAtFile starts a process with a server in dir, and kills it when a file in dir matches the pattern.
func killAtFile(t *testing.T, dir, pattern string) {
	t.Helper()
	ctx, kill := context.WithTimeout(t.Context(), time.Minute)
	cmd := exec.CommandContext(ctx, os.Args[0])
	defer cmd.Wait()
	defer kill()
	cmd.Env = append(os.Environ(), childDir+"="+dir)
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	for ctx.Err() == nil { // without a pause, because a stage takes only milliseconds
		if found, _ := fs.Glob(os.DirFS(dir), pattern); len(found) > 0 {
			return
		}
	}
	t.Fatalf("the server has not created %s", pattern)
}

// TestRestoreIntoWrongFolder puts the data one level too high, and follows the advice of the error.
func TestRestoreIntoWrongFolder(t *testing.T) {
	t.Parallel()
	original := t.TempDir()
	server := start(t, original)
	put(t, open(t, server), "k", "v")
	if err := server.Close(); err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(original, "etcd")
	right := filepath.Join(dir, "etcd", "member")
	if server, err := embedetcd.Start(t.Context(), dir); err == nil {
		server.Close()
		t.Fatal("the server begins without the data")
	} else if !strings.Contains(err.Error(), "move that folder to "+right) {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Dir(right), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(dir, "member"), right); err != nil {
		t.Fatal(err)
	}
	if e, _, err := open(t, start(t, dir)).Get(t.Context(), "k"); err != nil || string(e.Value) != "v" {
		t.Errorf("Get = %+v, %v", e, err)
	}
}
