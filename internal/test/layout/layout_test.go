// Package layout checks which packages import each other. It contains only tests.
package layout

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/cajun-go/cajun"

// front is the package at the root of the module.
const front = "."

// folder returns the path of a package within the module. It returns false for other modules.
func folder(importPath string) (path string, ours bool) {
	if importPath == module {
		return front, true
	}
	return strings.CutPrefix(importPath, module+"/")
}

// rules lists the folders that the packages of each folder may import. A package may always import
// subfolders of its own folder. A folder imports only folders above it in this list.
var rules = []struct {
	folder  string
	imports []string
}{
	{"proto", nil},
	{"gen", nil},
	{"internal/nanos", nil}, // all folders may import it
	{"guarantee", nil},
	{"internal/etcdonce", []string{"internal/sleep"}},
	{"internal/etcdclient", []string{"internal/sleep"}},
	{"internal/test/bubble", nil},
	{"internal/protocol", nil},
	{"internal/task/calendar", nil},
	{"internal/servertls", nil},
	{"internal/hosts", nil},
	{"internal/errorsort", nil},
	{"internal/column", nil},
	{"internal/protofile", nil},
	{"internal/ended", nil},
	{"internal/sleep", nil},
	{"internal/inflight", []string{"internal/ended"}},
	{"internal/testserver", []string{"internal/test/thorough"}},
	{"internal/test/pgserver", []string{"internal/testserver", "internal/test/thorough"}},
	{"internal/pgclient", []string{"internal/inflight", "guarantee", "internal/sleep"}},
	{"metadata", []string{"internal/inflight", "gen", "internal/ended", "internal/etcdonce", "internal/etcdclient", "internal/pgclient", "internal/sleep", "internal/test/bubble"}},
	{"state", []string{"internal/column", "gen", "guarantee", "internal/etcdonce", "internal/pgclient", "internal/sleep"}},
	{"internal/commit/index", []string{"state"}},
	{"link", []string{"internal/inflight", "guarantee", "gen", "internal/hosts", "internal/protocol", "internal/servertls", "internal/sleep"}},
	{"internal/cluster/onekey", []string{"metadata"}},
	{"internal/cluster/member", []string{"internal/cluster/onekey", "internal/sleep", "internal/ended", "internal/protocol", "metadata", "gen"}},
	{"internal/cluster/detector", []string{"internal/sleep", "internal/cluster/member", "metadata"}},
	{"internal/commit/features", []string{"internal/sleep", "state", "gen"}},
	{"internal/cluster/pause", []string{"state", "gen"}},
	{"placement", []string{"internal/sleep", "internal/ended", "internal/cluster/member", "metadata", "state", "internal/commit/features", "internal/cluster/pause", "gen"}},
	{"leader", []string{"internal/cluster/onekey", "internal/sleep", "internal/cluster/member", "placement", "metadata"}},
	{"internal/cluster/clustertime", []string{"internal/sleep", "internal/cluster/onekey", "internal/cluster/member", "metadata", "gen"}},
	{"internal/commit/transaction", []string{"state", "gen"}},
	{"internal/commit/journal", []string{"internal/nanos", "internal/sleep", "guarantee", "state", "gen", "state/format1"}},
	{"internal/goroutines", nil},
	{"internal/deadline", nil},
	{"internal/call/rpc", []string{"internal/ended", "guarantee", "link", "state", "internal/commit/transaction", "gen"}},
	{"internal/call/telemetry", []string{"guarantee", "gen"}},
	{"internal/task/outbox", []string{"guarantee", "internal/call/rpc", "state", "internal/commit/journal", "internal/call/telemetry", "gen"}},
	{"internal/call/stream", []string{"internal/sleep", "guarantee", "link", "internal/call/rpc", "gen"}},
	{"internal/actor/alias", []string{"internal/call/stream"}},
	{"internal/commit/group", []string{"guarantee", "internal/commit/journal", "state"}},
	{"internal/actor/circle", []string{"gen"}},
	{"internal/task/timer", []string{"internal/task/calendar", "internal/commit/journal", "link", "gen"}},
	{"internal/task/stepresult", nil},
	{"internal/task/process", []string{"internal/sleep", "guarantee", "internal/commit/journal", "internal/task/outbox", "internal/call/rpc", "internal/call/telemetry", "gen"}},
	{"internal/actor", []string{"internal/actor/alias", "internal/actor/circle", "internal/task/process", "internal/deadline", "internal/commit/group", "internal/task/timer", "internal/protocol", "internal/sleep", "internal/goroutines", "guarantee", "state", "state/stateschema", "link", "internal/cluster/member", "placement", "internal/cluster/clustertime", "internal/commit/journal", "internal/commit/transaction", "internal/call/rpc", "internal/call/telemetry", "internal/task/outbox", "internal/call/stream", "gen", "internal/commit/index", "internal/commit/features"}},
	{"internal/call/peer", []string{"internal/deadline", "internal/goroutines", "guarantee", "link", "internal/cluster/member", "internal/cluster/detector", "internal/commit/transaction", "internal/call/rpc", "internal/call/stream", "gen"}},
	{"internal/dispatch", []string{"internal/cluster/clustertime", "internal/actor", "internal/task/calendar", "internal/protocol", "internal/deadline", "internal/goroutines", "guarantee", "metadata", "state", "link", "internal/cluster/member", "placement", "internal/commit/journal", "internal/commit/transaction", "internal/call/rpc", "internal/call/telemetry", "internal/task/outbox", "internal/call/stream", "internal/call/peer", "gen"}},
	{"internal/view/query", []string{"state", "internal/commit/index", "internal/commit/journal", "internal/call/rpc", "internal/dispatch"}},
	{"internal/view/table", []string{"internal/column", "internal/view/query", "internal/call/rpc", "gen"}},
	{"internal/view/schema", []string{"internal/protofile", "internal/commit/index", "internal/column", "internal/sleep", "internal/goroutines", "guarantee", "metadata", "link", "internal/cluster/member", "placement", "internal/call/rpc", "internal/call/peer", "internal/dispatch", "gen"}},
	{"internal/view/effect", []string{"internal/cluster/clustertime", "guarantee", "internal/column", "internal/commit/journal", "link", "metadata", "state", "internal/commit/transaction", "internal/actor", "internal/dispatch", "internal/call/rpc", "internal/view/schema", "gen"}},
	{"internal/refresh", []string{"internal/sleep", "gen", "internal/cluster/member", "placement", "state", "internal/commit/features", "internal/actor"}},
	{"internal/view/inspect", []string{"internal/task/process", "internal/errorsort", "internal/sleep", "internal/view/schema", "internal/view/table", "internal/task/timer", "internal/goroutines", "link", "internal/cluster/member", "placement", "leader", "state", "state/stateschema", "internal/commit/journal", "internal/call/rpc", "internal/call/telemetry", "internal/actor", "internal/dispatch", "internal/call/peer", "gen", "internal/refresh", "internal/view/query", "internal/cluster/pause"}},
	{"runtime/engine", []string{"internal/view/effect", "internal/cluster/pause", "internal/sleep", "internal/actor", "internal/task/process", "internal/dispatch", "internal/view/inspect", "internal/task/outbox", "internal/call/peer", "internal/refresh", "internal/call/rpc", "internal/view/schema", "internal/call/stream", "internal/call/telemetry", "internal/protocol", "internal/goroutines", "guarantee", "metadata", "state", "state/stateschema", "link", "link/connectlink", "internal/cluster/member", "internal/cluster/detector", "placement", "leader", "internal/cluster/clustertime", "internal/commit/transaction", "gen", "internal/commit/features"}},
	{"internal/test/gen", []string{front, "guarantee", "gen"}}, // for tests
	{front, []string{"internal/cluster/clustertime", "internal/sleep", "internal/call/stream", "placement", "internal/view/effect", "gen", "runtime/engine", "internal/task/process", "internal/task/stepresult", "internal/call/rpc", "internal/actor", "internal/dispatch", "internal/view/query", "internal/view/schema", "internal/call/peer", "guarantee", "metadata", "state", "link", "internal/cluster/member"}},
	{"runtime", []string{front, "guarantee", "metadata", "state", "link"}}, // deprecated names of front
	{"internal/approval", []string{front, "guarantee", "state", "internal/column", "internal/view/effect", "internal/call/rpc", "gen"}},
	{"internal/test/lab", []string{front, "guarantee", "gen"}}, // for tests
	{"gateway", []string{"internal/protofile", front, "internal/view/effect", "internal/column", "internal/view/query", "runtime/engine", "internal/call/rpc", "internal/call/telemetry", "internal/dispatch", "internal/view/schema", "guarantee", "gen", "internal/servertls", "internal/hosts"}},
	{"mcp", []string{front, "gateway", "guarantee", "internal/approval", "internal/column", "internal/hosts", "internal/view/effect", "internal/view/schema"}},
	{"internal/test/adminfake", []string{"gen"}}, // for tests
	{"console/ui", []string{"internal/test/adminfake"}},
	{"console", []string{front, "internal/column", "internal/approval", "runtime/engine", "internal/call/telemetry", "internal/servertls", "internal/hosts", "gen"}},
	{"cajunetcd", []string{"internal/etcdclient", front, "metadata", "metadata/etcdmeta", "state", "state/etcdstate"}},
	{"cajunpg", []string{"internal/pgclient", "internal/sleep", front, "internal/actor", "metadata", "metadata/pgmeta", "state", "state/pgstate"}},
	{"cajuntest", []string{front, "internal/nanos", "runtime/engine", "internal/sleep", "internal/commit/journal", "internal/cluster/member", "metadata", "metadata/memmeta", "state", "state/memstate", "link", "link/memlink"}},
	{"cmd/protoc-gen-cajun", []string{"internal/protofile", "proto", "gen", "guarantee", front, "internal/commit/index"}},
	{"cmd/cajun/internal/storecopy", []string{"gen", "cmd/cajun/internal/remote", "internal/sleep", "internal/etcdclient", "internal/pgclient", "metadata", "metadata/etcdmeta", "metadata/pgmeta", "state", "state/etcdstate", "state/pgstate", "state/format1"}},
	{"cmd/cajun", []string{"internal/errorsort", "internal/protofile", "proto", "gen", "internal/hosts", "internal/test/adminfake", "internal/sleep", "internal/commit/features", "state/stateschema", "internal/cluster/pause"}},
	{"deploy", nil},
	{"examples", []string{"mcp", "gen", front, "console", "metadata/memmeta", "state/memstate", "gateway", "guarantee", "cajunetcd", "cajunpg", "cajuntest", "link", "internal/cluster/member", "metadata", "metadata/embedetcd", "state"}},
	{"internal/test/crashtest", []string{"gen", front, "link", "link/connectlink", "metadata", "metadata/etcdmeta", "placement", "state", "state/etcdstate", "internal/test/gen", "guarantee", "internal/cluster/member", "cajunetcd", "cajunpg", "metadata/embedetcd", "examples/gen"}},
	{"internal/test/histories", []string{front, "guarantee", "gen"}}, // for tests
	{"internal/test/nobody", nil},
	{"internal/test/thorough", nil},
	{"internal/test/usermodule", []string{"internal/test/thorough"}},
	{"internal/test/released", []string{front, "gen", "internal/test/crashtest/gen", "examples/gen", "guarantee", "gateway", "internal/commit/journal", "state", "state/etcdstate", "state/pgstate", "cajunetcd", "cajunpg", "metadata/embedetcd", "internal/test/pgserver"}},
	{"internal/test/docs", nil},
	{"internal/test/layout", nil},
	{"internal/test/platforms", nil},
}

// pkg is the output of `go list -json` for a package.
type pkg struct {
	ImportPath string
	Imports    []string
	Deps       []string
}

func list(t *testing.T, args ...string) []pkg {
	t.Helper()
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Imports,Deps"}, args...)...)
	cmd.Dir = "../../.."
	out, err := cmd.Output()
	if err != nil {
		if exit := new(exec.ExitError); errors.As(err, &exit) {
			t.Fatalf("go list: %v\n%s", err, exit.Stderr)
		}
		t.Fatal(err)
	}
	var all []pkg
	for d := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p pkg
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
}

// within reports whether a package is in the folder or in a subfolder.
func within(path, folder string) bool {
	return path == folder || strings.HasPrefix(path, folder+"/")
}

// folderOf returns the index of the most specific rule for a package.
func folderOf(path string) int {
	best := -1
	for i, r := range rules {
		if within(path, r.folder) && (best < 0 || len(r.folder) > len(rules[best].folder)) {
			best = i
		}
	}
	return best
}

// TestAllowedImports checks the imports of all packages. Programs with other stores must not link etcd.
func TestAllowedImports(t *testing.T) {
	for _, p := range list(t, "./...") {
		path, _ := folder(p.ImportPath)
		if path == front || path == "gateway" || path == "cajuntest" || within(path, "gen") {
			if i := slices.IndexFunc(p.Deps, func(dep string) bool { return strings.HasPrefix(dep, "go.etcd.io/") }); i >= 0 {
				t.Errorf("%s depends on %s", p.ImportPath, p.Deps[i])
			}
		}
		if path != "mcp" && path != "examples/agent" && slices.Contains(p.Deps, "github.com/modelcontextprotocol/go-sdk/mcp") {
			t.Errorf("%s depends on the SDK for MCP", p.ImportPath)
		}
		i := folderOf(path)
		if i < 0 {
			t.Errorf("no rule covers %s: add it to the rules, and to the table in docs/architecture.md", path)
			continue
		}
		for _, imported := range p.Imports {
			target, ours := folder(imported)
			if !ours || within(target, rules[i].folder) || target == "internal/nanos" {
				continue
			}
			if !slices.ContainsFunc(rules[i].imports, func(allowed string) bool { return permits(allowed, target) }) {
				t.Errorf("%s imports %s, which the rules for %s do not allow", path, target, rules[i].folder)
			}
		}
	}
}

// permits reports whether an entry of a rule allows the import of a package. The entry gen includes
// its subfolders. All other entries cover only the package itself.
func permits(allowed, target string) bool {
	if allowed == "gen" || strings.HasSuffix(allowed, "/gen") {
		return within(target, allowed)
	}
	return target == allowed
}

// TestStoresNeedNoServer checks that neither the stores nor their tests link the etcd server. `go mod tidy` in a user's
// module also downloads what the tests of imported packages need.
func TestStoresNeedNoServer(t *testing.T) {
	for _, p := range list(t, "-test", "./cajunetcd", "./metadata/etcdmeta", "./state/etcdstate", "./cajunpg", "./metadata/pgmeta", "./state/pgstate") {
		for _, dep := range p.Deps {
			if strings.HasPrefix(dep, "go.etcd.io/etcd/server/") {
				t.Errorf("%s depends on %s", p.ImportPath, dep)
			}
		}
	}
}

// TestToolsLinkNoEngine checks that installing the tools does not compile the engine. A newcomer waits for that.
func TestToolsLinkNoEngine(t *testing.T) {
	for _, p := range list(t, "./cmd/...") {
		for _, dep := range p.Deps {
			if path, ours := folder(dep); ours && path == "runtime/engine" {
				t.Errorf("%s depends on %s", p.ImportPath, dep)
			}
		}
	}
}

// TestTestsUsePackageBubble checks that all tests use package bubble instead of synctest.
// Package bubble describes the reason.
func TestTestsUsePackageBubble(t *testing.T) {
	err := filepath.WalkDir("../../..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		direct := []byte("synctest." + "Test(t")
		if folder := filepath.Base(filepath.Dir(path)); folder != "bubble" && bytes.Contains(source, direct) {
			t.Errorf("%s: call bubble.Test instead of %s", path, direct)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
