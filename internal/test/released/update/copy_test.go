//go:build unix

package update

import (
	"log/slog"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/internal/test/club"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestCopyWithoutRows runs "cajun state copy" of v0.3.0, which knows no collections. It must work until a program declares one, and
// then fail. Nodes of v0.3.0 must still start.
func TestCopyWithoutRows(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	const version = "v0.3.0"
	source, command, quiet := t.TempDir(), filepath.Join(t.TempDir(), "cajun"), slog.New(slog.DiscardHandler)
	run(t, root, "sh", "-ec", `git archive "$0" | tar -x -C "$1"`, released.Find(t, version).Commit, source)
	run(t, source, "go", "build", "-trimpath", "-o", command, "./cmd/cajun")
	start := func() (etcd *embedetcd.Server, address string) {
		etcd, err := embedetcd.Start(t.Context(), "", embedetcd.WithLogger(quiet))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { etcd.Close() })
		return etcd, strings.Replace(etcd.Config().Endpoints[0], "http://", "etcd://", 1)
	}
	etcd, from := start()
	launch(t, compile(t, ""), "current", "-etcd", etcd.Config().Endpoints[0], "-name", "current").terminate()
	_, to := start()
	if out, err := exec.CommandContext(t.Context(), command, "state", "copy", "--from", from, "--to", to).CombinedOutput(); err != nil {
		t.Fatalf("without collections: %v\n%s", err, out)
	}
	node, err := cajun.Start(t.Context(), cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet), new(club.Club).Host())
	if err != nil {
		t.Fatal(err)
	}
	node.Close()
	_, to = start()
	wantRefusal(t, "shard cajun.collections/0: the record of an actor is damaged, or a newer version", command, "state", "copy", "--from", from, "--to", to)
	launch(t, compile(t, version), "old", "-etcd", etcd.Config().Endpoints[0], "-name", "old").terminate()
}
