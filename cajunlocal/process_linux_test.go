//go:build slow

package cajunlocal_test

import (
	"bufio"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// launch starts a program on a new folder. The function checks the number of its next visit.
func launch(t *testing.T) (*os.Process, func(want int)) {
	program := exec.CommandContext(t.Context(), os.Args[0])
	program.Env = append(os.Environ(), childFolder+"="+t.TempDir())
	in, err1 := program.StdinPipe()
	out, err2 := program.StdoutPipe()
	if err := errors.Join(err1, err2, program.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = program.Wait() }) // the context kills it
	lines := bufio.NewReader(out)
	check := func(want int) {
		t.Helper()
		if line, err := lines.ReadString('\n'); line != fmt.Sprintln(want) {
			t.Fatalf("the program prints %q, want %d: %v", line, want, err)
		}
	}
	check(1)
	return program.Process, func(want int) {
		t.Helper()
		fmt.Fprintln(in)
		check(want)
	}
}

func TestNoSocket(t *testing.T) {
	t.Parallel()
	program, _ := launch(t)
	files, err := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", program.Pid))
	if len(files) == 0 {
		t.Fatal("the program has no open files:", err)
	}
	for _, file := range files {
		if target, _ := os.Readlink(file); strings.HasPrefix(target, "socket:") {
			t.Errorf("the program has the %s", target)
		}
	}
}

// TestPause stops a program for longer than the shortest lease and than each time limit of the server.
func TestPause(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it takes a minute")
	program, next := launch(t)
	if err := program.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	<-time.After(time.Minute) // this is the fault
	if err := program.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	for visit, end := 2, time.Now().Add(2*time.Second); time.Now().Before(end); visit++ { // etcd looks for expired leases twice a second
		next(visit)
	}
}

// TestFullDisk lets another file fill the disk, while a node runs and before one starts.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	disk := t.TempDir()
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=64m"); err != nil {
		t.Skipf("needs the right to mount a file system: %v", err)
	}
	defer syscall.Unmount(disk, syscall.MNT_DETACH)
	dir := filepath.Join(disk, "data")
	filler := filepath.Join(disk, "filler")
	leave := func(megabytes uint64) {
		var room syscall.Statfs_t
		if err := errors.Join(os.RemoveAll(filler), syscall.Statfs(disk, &room)); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filler, make([]byte, room.Bavail*uint64(room.Bsize)-megabytes<<20), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	node, err := start(t.Context(), cajunlocal.With(dir), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if _, err := visit(t.Context(), node); err != nil {
		t.Fatal(err)
	}
	leave(4)
	if _, err := hellov1cajun.NewVisitorPid(node, "in another shard").Greet(t.Context(), new(hellov1.GreetRequest)); err == nil {
		t.Error("a full disk has taken a new actor")
	}
	// The node answers the caller before it notes the refusal.
	harness.Until(t, 10*time.Second, "the status has the reason", func() bool {
		cluster, _ := extend.Engine(node).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
		return strings.Contains(cluster.GetMembers()[0].GetLoad().GetFullStore(), "remove other files from that disk")
	})
	_, err = visit(t.Context(), node)
	if text := fmt.Sprint(err); !strings.Contains(text, "the disk of the folder "+dir) || strings.Contains(text, "etcdctl") ||
		cajun.OutcomeOf(err) == guarantee.MaybeExecuted {
		t.Errorf("on a full disk, the error is %v", err)
	}
	if text, _ := os.ReadFile(log.Name()); !strings.Contains(string(text), `level=ERROR msg="the folder refuses changes"`) {
		t.Errorf("the log does not tell the reason:\n%s", text)
	}
	leave(24)
	if got, err := visit(t.Context(), node); got != "2" || node.Close() != nil {
		t.Errorf("with room, this is visit %s: %v", got, err)
	}
	leave(1)
	refused(t, "no space left on device: the disk of the folder "+dir, cajunlocal.With(dir))
	leave(28)
	run(t, dir, "3")
}
