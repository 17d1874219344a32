//go:build slow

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

// A group is a set of folders, with their subfolders. Its packages may import each other, the basics, and the groups that it names.
type group struct {
	name    string
	folders []string
	imports []string
}

// basics is the group of small packages that every other group may import.
const basics = "basics"

// groups lists all folders. A group imports only groups above it, so that data flows one way.
var groups = []group{
	{basics, []string{"proto", "gen", "guarantee", "member", "internal/spec",
		"internal/admin/errorsort", "internal/admin/homeclient", "internal/admin/processview", "internal/bulk/patch", "internal/ctxowner",
		"internal/budget", "internal/digest", "internal/ended", "internal/protocopy", "internal/goroutineid", "internal/goroutines", "internal/hosts",
		"internal/inflight", "internal/input", "internal/invariant", "internal/mono", "internal/nanos", "internal/protocol", "internal/readonly",
		"internal/seam", "internal/seldom", "internal/servertls", "internal/sessionid", "internal/sleep", "internal/sorted", "internal/stall"}, nil},
	{"test basics", []string{"internal/test/support/bubble", "internal/test/support/seed", "internal/test/support/thorough", "internal/test/support/pgserver", "internal/testserver"}, nil},

	// Stores and links.
	{"clients", []string{"internal/store/etcdclient", "internal/store/etcdonce", "internal/store/pgclient"}, nil},
	{"metadata", []string{"metadata", "internal/store/etcdembed", "internal/store/etcdfolder"}, []string{"clients", "test basics"}},
	{"state", []string{"state", "internal/store/format1", "internal/store/stateschema"}, []string{"clients"}},
	{"link", []string{"link"}, nil},

	// The engine.
	{"commit", []string{"runtime/commit"}, []string{"state"}},
	{"cluster", []string{"internal/cluster", "placement", "leader"}, []string{"commit", "metadata", "state"}},
	{"bulk files", []string{"internal/bulk"}, []string{"cluster", "commit", "state"}},
	{"call", []string{"runtime/call", "runtime/task/stepresult"}, []string{"cluster", "commit", "link", "state"}},
	{"task", []string{"runtime/task"}, []string{"call", "commit", "link", "state"}},
	{"feature", []string{"runtime/feature"}, []string{"task", "call", "commit", "link", "state"}},
	{"actor", []string{"runtime/actor", "runtime/refresh"}, []string{"feature", "task", "call", "cluster", "commit", "link", "state"}},
	{"dispatch", []string{"runtime/dispatch"}, []string{"actor", "task", "call", "cluster", "commit", "link", "metadata", "state"}},
	{"view", []string{"internal/admin", "internal/bulk/bulkapi", "internal/effect", "internal/query", "internal/schema"},
		[]string{"bulk files", "dispatch", "actor", "feature", "task", "call", "cluster", "commit", "link", "metadata", "state"}},
	{"engine", []string{"runtime/engine"}, []string{"view", "dispatch", "actor", "task", "call", "cluster", "commit", "link", "metadata", "state"}},

	// What programs import.
	{"cajun", []string{front}, []string{"engine", "view", "dispatch", "actor", "task", "call", "cluster", "commit", "link", "metadata", "state"}},
	{"extend", []string{"internal/extend"}, []string{"cajun", "engine", "view", "actor"}},
	{"stores", []string{"cajunetcd", "cajunlocal", "cajunpg"}, []string{"extend", "cajun", "engine", "actor", "clients", "metadata", "state"}},
	{"faults", []string{"internal/simulation/faults"}, []string{"cajun", "link", "metadata", "state", "test basics"}},
	{"simulation", []string{"internal/simulation"}, []string{"extend", "faults", "cajun", "engine", "actor", "task", "call", "commit", "link", "metadata", "state", "test basics"}},
	{"processcheck", []string{"processcheck"}, []string{"extend", "cajun", "engine", "actor", "task", "call", "state"}},
	{"cajuntest", []string{"cajuntest"}, []string{"extend", "processcheck", "simulation", "cajun", "engine", "actor", "task", "commit", "link", "metadata", "state"}},
	{"cajunpgtest", []string{"cajunpg/cajunpgtest"}, []string{"cajuntest", "stores", "cajun", "clients", "test basics"}},
	{"gateway", []string{"gateway"}, []string{"extend", "cajun", "engine", "view", "dispatch", "call"}},
	{"approval", []string{"internal/approval"}, []string{"extend", "cajun", "engine", "view", "call", "state"}},
	{"mcp", []string{"mcp"}, []string{"extend", "approval", "gateway", "cajun", "engine", "view"}},
	{"console", []string{"console"}, []string{"extend", "approval", "cajun", "engine", "view", "call"}},
	{"bulk", []string{"bulk"}, []string{"extend", "bulk files", "cajun", "engine", "view", "dispatch", "actor", "state"}},

	// Programs.
	{"generator", []string{"cmd/protoc-gen-cajun"}, []string{"cajun", "commit", "state"}},
	{"command", []string{"cmd/cajun"}, []string{"bulk files", "cluster", "commit", "clients", "metadata", "state"}},
	{"examples", []string{"examples"}, []string{"console", "mcp", "gateway", "stores", "cajun", "link", "metadata", "state"}},
	{"tests", []string{"internal/test"}, []string{"extend", "examples", "bulk", "gateway", "cajuntest", "faults", "stores", "cajun", "engine", "commit", "link", "metadata", "state", "test basics"}},
}

// pkg is the output of `go list -json` for a package.
type pkg struct {
	ImportPath string
	Module     struct{ Path string }
	Imports    []string
	Deps       []string
}

func list(t *testing.T, args ...string) []pkg {
	t.Helper()
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Module,Imports,Deps"}, args...)...)
	cmd.Dir = "../../../.."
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

// groupOf returns the group with the most specific folder for a package, or nil.
func groupOf(path string) (found *group) {
	longest := 0
	for i, g := range groups {
		for _, folder := range g.folders {
			if within(path, folder) && len(folder) > longest {
				found, longest = &groups[i], len(folder)
			}
		}
	}
	return found
}

// TestAllowedImports checks the imports of all packages.
func TestAllowedImports(t *testing.T) {
	for i, g := range groups {
		for _, name := range g.imports {
			if !slices.ContainsFunc(groups[:i], func(above group) bool { return above.name == name }) {
				t.Errorf("the group %s imports %s, which is not above it", g.name, name)
			}
		}
	}
	for _, p := range list(t, "./...") {
		path, _ := folder(p.ImportPath)
		own := groupOf(path)
		if own == nil {
			t.Errorf("no group has %s: add it to one, and to the table in docs/architecture.md", path)
			continue
		}
		for _, imported := range p.Imports {
			target, ours := folder(imported)
			if other := groupOf(target); ours && other != nil && other != own && other.name != basics && !slices.Contains(own.imports, other.name) {
				t.Errorf("%s imports %s, but the group %s may not import the group %s", path, target, own.name, other.name)
			}
		}
	}
}

// TestNoUnusedClients checks that programs link only the clients of the stores and protocols that they have chosen.
func TestNoUnusedClients(t *testing.T) {
	for _, p := range list(t, "./...") {
		path, _ := folder(p.ImportPath)
		if path == front || path == "gateway" || path == "cajuntest" || path == "console" || within(path, "gen") {
			if i := slices.IndexFunc(p.Deps, func(dep string) bool {
				return strings.HasPrefix(dep, "go.etcd.io/") || strings.HasPrefix(dep, "github.com/jackc/")
			}); i >= 0 {
				t.Errorf("%s depends on %s", p.ImportPath, p.Deps[i])
			}
		}
		if path == "cajunlocal" && slices.Contains(p.Deps, "github.com/jackc/pgx/v5") {
			t.Errorf("%s depends on the client of PostgreSQL", p.ImportPath)
		}
		if path != "mcp" && !within(path, "examples/agent") && slices.Contains(p.Deps, "github.com/modelcontextprotocol/go-sdk/mcp") {
			t.Errorf("%s depends on the SDK for MCP", p.ImportPath)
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
	err := filepath.WalkDir("../../../..", func(path string, entry fs.DirEntry, err error) error {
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
