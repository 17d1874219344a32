//go:build slow

package embedetcd_test

import (
	"context"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sys/unix"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// fullDir is the environment variable that makes the test binary run a server that fills its disk.
const fullDir = "EMBEDETCD_TEST_FULL_DIR"

// TestFullDisk checks that a full disk refuses the start or ends the process, and that the last line of output has the reason.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	t.Run("at work", func(t *testing.T) { testFullDisk(t, "size=100m") })
	t.Run("at the start", func(t *testing.T) { testFullDisk(t, "size=4m") })
}

func testFullDisk(t *testing.T, size string) {
	disk := t.TempDir()
	if err := unix.Mount("tmpfs", disk, "tmpfs", 0, size); err != nil {
		t.Skipf("needs the right to mount a file system: %v", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(disk, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	dir := filepath.Join(disk, "data")
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, os.Args[0])
	cmd.Env = append(os.Environ(), fullDir+"="+dir)
	out, err := cmd.CombinedOutput()
	if err == nil || ctx.Err() != nil {
		t.Errorf("the process ended with %v, %v", err, ctx.Err())
	}
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	if last := lines[len(lines)-1]; !strings.Contains(last, "no space left on device") || !strings.Contains(last, dir) {
		t.Errorf("the last line is %q\nof: %s", last, out)
	}
}

// fill writes until the process ends.
func fill(dir string) {
	server, err := embedetcd.Start(context.Background(), dir)
	if err != nil {
		log.Fatal(err)
	}
	client, err := clientv3.New(server.Config())
	if err != nil {
		panic(err)
	}
	for {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		client.Put(ctx, "k", strings.Repeat("x", 1<<20))
		cancel()
	}
}
