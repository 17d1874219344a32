package scaffold

import (
	"go/format"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// put writes files below a folder. A name that ends with / creates a folder.
func put(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, content := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(name, "/") {
			if err := os.MkdirAll(path, 0o755); err != nil {
				t.Fatal(err)
			}
		} else if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// listing returns the names and contents of all files below a folder.
func listing(t *testing.T, dir string) string {
	t.Helper()
	var all strings.Builder
	err := filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		all.WriteString(path + "\n")
		if entry.Type().IsRegular() {
			content, err := os.ReadFile(path)
			all.Write(content)
			return err
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

const gomod = "module example.com/m\n\ngo 1.27\n\nreplace github.com/cajun-go/cajun => ../nowhere\n"

// TestNothingIsOverwritten checks that the error names all obstacles, and that the folder does not
// change.
func TestNothingIsOverwritten(t *testing.T) {
	for name, tt := range map[string]struct {
		there   map[string]string
		program string
		want    []string // in the way, in order
	}{
		"a proto":       {map[string]string{"proto/counter/v1/counter.proto": "mine"}, ".", []string{"proto/counter/v1/counter.proto"}},
		"stale options": {map[string]string{"third_party/cajun/v1/options.proto": "old"}, ".", []string{"third_party/cajun/v1/options.proto"}},
		"a program":     {map[string]string{"main.go": "package main"}, ".", []string{"main.go"}},
		"another program": {map[string]string{"cmd/x/main.go": "package main", "cmd/x/other.go": "package main", "own.go": "package own"}, "cmd/x",
			[]string{"cmd/x/main.go", "cmd/x/other.go (the program needs a directory without other Go files)"}},
		"other Go files": {map[string]string{"own.go": "package own"}, ".", []string{"own.go (the program needs a directory without other Go files)"}},
		"another module's folder": {map[string]string{"tools/go.mod": "module example.com/m/tools\n", "gen/go.mod": "module example.com/m/gen\n"}, "tools/x",
			[]string{"gen/go.mod (the directory is a separate module)", "tools/go.mod (the directory is a separate module)"}},
		"a file for the code":      {map[string]string{"gen": "mine"}, ".", []string{"gen (this is a file, but must be a directory)"}},
		"a file for a folder":      {map[string]string{"proto": "mine"}, ".", []string{"proto (this is a file, but must be a directory)"}},
		"a folder for a file":      {map[string]string{"main.go/": ""}, ".", []string{"main.go"}},
		"a file for the program":   {map[string]string{"cmd": ""}, "cmd/x", []string{"cmd (this is a file, but must be a directory)"}},
		"one of each, and others":  {map[string]string{"stores.go": "mine", "main.go": "mine", "README.md": "mine"}, ".", []string{"main.go", "stores.go"}},
		"settings and old options": {map[string]string{"buf.yaml": "version: v2", "cajun/v1/options.proto": "old"}, "", []string{"cajun/v1/options.proto"}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			put(t, dir, tt.there)
			put(t, dir, map[string]string{"go.mod": gomod})
			before := listing(t, dir)
			_, err := Do(t.Context(), Plan{Dir: dir, Example: true, Program: tt.program, Store: Postgres})
			if err == nil {
				t.Fatal("nothing was refused")
			}
			lines := strings.Split(err.Error(), "\n")
			if !strings.HasPrefix(lines[0], "nothing was written") || !slices.Equal(trimmed(lines[1:len(lines)-1]), tt.want) {
				t.Errorf("in the way are %q, want %q", lines, tt.want)
			}
			if after := listing(t, dir); after != before {
				t.Errorf("the folder is now\n%s", after)
			}
		})
	}
}

// TestUnknownBufSettings checks that nothing is written if no edits are known to work.
func TestUnknownBufSettings(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, map[string]string{"go.mod": gomod, "buf.gen.yaml": "version: v2\nplugins: [{local: ./go.sh, out: gen}]\n"})
	before := listing(t, dir)
	_, err := Do(t.Context(), Plan{Dir: dir, Store: Postgres})
	if err == nil || !strings.Contains(err.Error(), "cannot add Cajun to your buf configuration:\n  buf.gen.yaml runs a program") {
		t.Error(err)
	}
	if after := listing(t, dir); after != before {
		t.Errorf("the folder is now\n%s", after)
	}
}

// TestFilesBesideBufSettings checks that such a project gets neither the command nor an etcd server.
func TestFilesBesideBufSettings(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, map[string]string{"go.mod": gomod, "buf.yaml": "version: v2\n", "main.go": "package main"})
	module, err := gocmd.Read(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, store := range []string{Postgres, Etcd} {
		l, err := newLayout(Plan{Dir: dir, Example: true, Store: store}, module)
		if err != nil {
			t.Fatal(err)
		}
		files, err := l.files(dir)
		if err != nil {
			t.Fatal(err)
		}
		if err := refuseObstacles(dir, files, l); err != nil {
			t.Error(err)
		}

		all := strings.Join(slices.Concat(l.Tools, l.imports(), []string{""}), "\n")
		for _, f := range files {
			all += string(f.content)
		}
		for _, unwanted := range []string{"cajunlocal", "go tool cajun ", commandTool + "\n"} {
			if strings.Contains(all, unwanted) {
				t.Errorf("the project with %s has %q", store, unwanted)
			}
		}
	}
}

// TestOnlyNewProjectsGetTheCommand checks that init does not add the command to the go.mod of an existing project, and that its files
// say "go tool cajun" only where that works.
func TestOnlyNewProjectsGetTheCommand(t *testing.T) {
	const withTool = gomod + "\ntool " + commandTool + "\n"
	for name, tt := range map[string]struct {
		there        map[string]string
		adds, isTool bool
	}{
		"no code":           {map[string]string{"go.mod": gomod}, true, true},
		"code":              {map[string]string{"go.mod": gomod, "own.go": "package own"}, false, false},
		"code and the tool": {map[string]string{"go.mod": withTool, "own.go": "package own"}, false, true},
		"buf":               {map[string]string{"go.mod": gomod, "buf.yaml": "version: v2\n"}, false, false},
		"buf and the tool":  {map[string]string{"go.mod": withTool, "buf.yaml": "version: v2\n"}, false, true},
	} {
		dir := t.TempDir()
		put(t, dir, tt.there)
		module, err := gocmd.Read(t.Context(), dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, plan := range []Plan{
			{Dir: dir, Store: Postgres},
			{Dir: dir, Store: Postgres, Example: true, Program: "cmd/counter"},
			{Dir: dir, Store: Etcd, Example: true, Program: "cmd/counter"},
		} {
			l, err := newLayout(plan, module)
			if err != nil {
				t.Fatal(err)
			}
			if slices.Contains(l.Tools, commandTool) != tt.adds {
				t.Errorf("with %s and %+v, init adds the tools %s", name, plan, l.Tools)
			}

			files, err := l.files(dir)
			if err != nil {
				t.Fatal(err)
			}
			text := l.Command + " "
			for _, f := range files {
				text += string(f.content)
			}
			if says := strings.Contains(text, "go tool cajun "); says != tt.isTool {
				t.Errorf("with %s and %+v, init says go tool cajun: %t", name, plan, says)
			}
		}
	}
}

// TestOnlyNewProjectsGetTheExample lists the files of init without flags.
func TestOnlyNewProjectsGetTheExample(t *testing.T) {
	const (
		settings = "third_party/cajun/v1/options.proto buf.yaml buf.gen.yaml"
		all      = "third_party/cajun/v1/options.proto proto/counter/v1/counter.proto buf.yaml buf.gen.yaml " +
			"counter.go counter_test.go stores.go main.go AGENTS.md"
	)
	ownMain, err := standardLayout("example.com/m", Postgres).render("main.go.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		there map[string]string
		want  string
	}{
		"no code":             {map[string]string{"README.md": "", ".git/hooks/x.go": ""}, all},
		"an interrupted init": {map[string]string{"main.go": string(ownMain)}, all},
		"a program":           {map[string]string{"main.go": "package main"}, settings},
		"a deep package":      {map[string]string{"internal/a/a.go": "package a"}, settings},
		"a proto file":        {map[string]string{"proto/a.proto": ""}, settings},
		"settings of buf":     {map[string]string{"buf.yaml": "version: v2\n"}, "cajun/v1/options.proto buf.gen.yaml"},
	} {
		dir := t.TempDir()
		put(t, dir, tt.there)
		var module gocmd.Module
		module.Module.Path = "example.com/m"
		l, err := newLayout(Plan{Dir: dir, Store: Postgres}, module)
		if err != nil {
			t.Fatal(err)
		}
		files, err := l.files(dir)
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, f := range files {
			names = append(names, f.path)
		}
		if err := refuseObstacles(dir, files, l); err != nil || strings.Join(names, " ") != tt.want {
			t.Errorf("with %s, init writes %s: %v", name, names, err)
		}
	}
}

// TestOtherVersion checks the error if go.mod requires a Cajun with other proto options.
func TestOtherVersion(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, map[string]string{
		"go.mod":                           "module m\ngo 1.27\nrequire " + gocmd.Cajun + " v0.5.0\nreplace " + gocmd.Cajun + " => ./old\n",
		"old/go.mod":                       "module " + gocmd.Cajun + "\ngo 1.27\n",
		"old/proto/cajun/v1/options.proto": "old",
	})
	_, err := Do(t.Context(), Plan{Dir: dir, Store: Postgres})
	if err == nil || !strings.Contains(err.Error(), "go install github.com/cajun-go/cajun/cmd/cajun@v0.5.0\n") {
		t.Error(err)
	}
}

func trimmed(lines []string) []string {
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return lines
}

// TestBrokenSymlinkIsAnObstacle checks a symbolic link to a missing file. Writing to it would create
// a file elsewhere.
func TestBrokenSymlinkIsAnObstacle(t *testing.T) {
	dir := t.TempDir()
	if err := os.Symlink(filepath.Join(dir, "elsewhere"), filepath.Join(dir, "buf.yaml")); err != nil {
		t.Skip(err)
	}
	if in, err := obstacle(dir, file{"buf.yaml", nil}); in != "buf.yaml" || err != nil {
		t.Errorf("in the way is %q, %v", in, err)
	}
}

func TestWriteRollsBack(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, map[string]string{"b": "mine"})
	put(t, dir, map[string]string{"own/": ""})
	before := listing(t, dir)
	written, err := write(dir, []file{{"a", []byte("a")}, {"new/er/c", nil}, {"own/new/d", nil}, {"b", []byte("b")}})
	if err == nil || len(written) > 0 {
		t.Fatalf("wrote %q, b among them, %v", written, err)
	}
	if after := listing(t, dir); after != before {
		t.Errorf("the folder is now\n%s", after)
	}
}

func TestInvalidPlans(t *testing.T) {
	root := t.TempDir()
	put(t, root, map[string]string{"go.mod": gomod, "below/": ""})
	for _, tt := range []struct {
		plan Plan
		want string
	}{
		{Plan{Dir: filepath.Join(root, "below"), Program: ".", Store: Etcd}, "is inside the module of"},
		{Plan{Dir: root, Module: "example.com/other", Program: ".", Store: Etcd}, "already has a go.mod"},
		{Plan{Dir: root, Program: "/abs", Store: Etcd}, "use a subdirectory"},
		{Plan{Dir: root, Program: "cmd/my app", Store: Etcd}, `"my app" is not valid in a Go import path`},
		{Plan{Dir: root, Program: "cmd/foo.", Store: Etcd}, `"foo." is not valid in a Go import path`},
		{Plan{Dir: root, Program: "testdata/x", Store: Etcd}, "Go ignores directories named testdata"},
		{Plan{Dir: root, Program: "_x", Store: Etcd}, "Go ignores directories named _x"},
		{Plan{Dir: root, Program: "gen/counter/v1", Store: Etcd}, "the directory for generated code"},
		{Plan{Dir: t.TempDir(), Module: "not a path", Version: "v1.0.0", Program: ".", Store: Etcd}, "Set the module path"},
		{Plan{Dir: root, Program: "cmd/x", Store: "mysql"}, "use postgres or etcd"},
	} {
		before := listing(t, tt.plan.Dir)
		if _, err := Do(t.Context(), tt.plan); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%+v: %v, want %q", tt.plan, err, tt.want)
		}
		if after := listing(t, tt.plan.Dir); after != before {
			t.Errorf("%+v: the folder is now\n%s", tt.plan, after)
		}
	}
}

// TestModInitFails checks that the error suggests another module path only if the
// path causes the error.
func TestModInitFails(t *testing.T) {
	t.Setenv("GO111MODULE", "off")
	_, err := Do(t.Context(), Plan{Dir: t.TempDir(), Module: "example.com/hello", Version: "v1.0.0", Program: ".", Store: Etcd})
	if err == nil || strings.Contains(err.Error(), "Set the module path") || !strings.Contains(err.Error(), "GO111MODULE=off") {
		t.Error(err)
	}
}

func TestVersion(t *testing.T) {
	dir := t.TempDir()
	for _, tt := range []struct{ gomod, own, want string }{
		{"module m\n", "v1.2.3", "v1.2.3"},
		{"module m\nrequire github.com/cajun-go/cajun v1.0.0\n", "v1.2.3", "v1.0.0"},
		{"module m\nreplace github.com/cajun-go/cajun => ../cajun\n", "v1.2.3", "v0.0.0-00010101000000-000000000000"},
		{"module m\nreplace github.com/cajun-go/cajun v1.1.0 => ../cajun\n", "v1.2.3", "v1.1.0"},
	} {
		put(t, dir, map[string]string{"go.mod": tt.gomod})
		module, err := gocmd.Read(t.Context(), dir)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := cajunVersion(module, tt.own); got != tt.want || err != nil {
			t.Errorf("%q: %q, %v, want %q", tt.gomod, got, err, tt.want)
		}
	}
}

func TestGoIsFormatted(t *testing.T) {
	layouts := []layout{standardLayout("example.com/m", Postgres), standardLayout("example.com/m", Etcd)}
	for _, l := range layouts {
		l.Folder = false
		l.Opaque = true
		layouts = append(layouts, l)
	}
	for _, l := range layouts {
		files, err := l.files(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			if filepath.Ext(f.path) != ".go" {
				continue
			}
			if formatted, err := format.Source(f.content); err != nil || string(formatted) != string(f.content) {
				t.Errorf("gofmt changes %s for %s: %v", f.path, l.store, err)
			}
		}
	}
}
