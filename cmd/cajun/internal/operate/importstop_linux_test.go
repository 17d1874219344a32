//go:build slow

package operate_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// failingImport is a cluster whose steps fail.
type failingImport struct {
	*counting
	fail func() *adminv1.BulkFailure
}

func (f failingImport) Import(context.Context, *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	return &adminv1.ImportResponse{Actors: []*adminv1.ImportedActor{{Failure: f.fail()}}}, nil
}

// questioned is an output that calls a function at the question of a command.
type questioned struct {
	bytes.Buffer
	then func()
}

func (q *questioned) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte("[y/N]")) {
		q.then()
	}
	return q.Buffer.Write(p)
}

func runFailingImport(ctx context.Context, t *testing.T, out *questioned, fail func() *adminv1.BulkFailure) int {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	start(t, failingImport{&counting{Queues: adminfake.Queues{Service: adminfake.New()}}, fail})
	return command.Run(ctx, []string{"import", "Account", "testdata/import.csv"}, out, out)
}

func TestImportFailureHasNoEscapes(t *testing.T) {
	typing(t, "y")
	out := &questioned{then: func() {}}
	code := runFailingImport(t.Context(), t, out, func() *adminv1.BulkFailure {
		return &adminv1.BulkFailure{Code: uint32(connect.CodeInvalidArgument), Message: "bad \u009b2J"}
	})
	if got := out.String(); code != 1 || strings.Contains(got, "\u009b") || !strings.Contains(got, "incomplete") {
		t.Errorf("exit code %d\n%q", code, got)
	}
}

func TestCancelledImportSaysWhatIsLeft(t *testing.T) {
	typing(t, "y")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &questioned{then: func() {}}
	code := runFailingImport(ctx, t, out, func() *adminv1.BulkFailure {
		cancel()
		return &adminv1.BulkFailure{IsTransient: true}
	})
	if code != 130 || !strings.Contains(out.String(), "has stopped after 0 of 1") {
		t.Errorf("exit code %d\n%s", code, out)
	}
}

func TestImportCancelledAtQuestionLeavesNoPlan(t *testing.T) {
	person, program := terminal(t)
	stdin := os.Stdin
	t.Cleanup(func() { os.Stdin = stdin })
	os.Stdin = program
	defer time.AfterFunc(20*time.Second, func() { _, _ = person.WriteString("n\n") }).Stop() // for a command that still waits
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &questioned{then: cancel}
	code := runFailingImport(ctx, t, out, nil)
	_, _ = person.WriteString("n\n") // ends the read
	if left, err := os.ReadDir(filepath.Join(os.Getenv("XDG_CACHE_HOME"), "cajun")); code != 130 || len(left) > 0 || err != nil {
		t.Errorf("exit code %d, %v is left: %v\n%s", code, left, err, out)
	}
}
