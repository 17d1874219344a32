//go:build slow

package command

import (
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// cajun builds the command and adds it to the user's PATH.
func cajun(t *testing.T, f *usermodule.Folder) {
	t.Helper()
	f.WithPath(buildCajun(t, f))
}

// buildCajun builds the command, and returns its folder.
func buildCajun(t *testing.T, f *usermodule.Folder) string {
	t.Helper()
	bin := t.TempDir()
	f.Run("go -C '" + usermodule.Checkout(t) + "' build -buildvcs=false -o '" + bin + "/' ./cmd/cajun")
	return bin
}

// TestInitInAnExistingModule runs init in a module that is part of a workspace and has Go files in
// its root. The test of the quickstart covers an empty folder.
func TestInitInAnExistingModule(t *testing.T) {
	f := usermodule.New(t)
	f.WithBuf()
	cajun(t, f)
	f.Write("own.go", "// Package own is the user's.\npackage own\n")
	f.Run("go mod init example.com/own && go mod edit " + usermodule.Use(t))
	f.Set("GOWORK", "")
	f.Run("go work init .")

	before := f.Run("cat go.mod; ls")
	if out, err := f.Try("cajun init --example"); err == nil || !strings.Contains(out, "own.go (the program needs a directory without other Go files)") {
		t.Errorf("init beside other Go files: %v, %s", err, out)
	}
	if after := f.Run("cat go.mod; ls"); after != before {
		t.Errorf("init refused, and changed the module to\n%s", after)
	}
	// The module cache contains all modules that this module needs.
	f.Set("GOPROXY", "off")
	f.Set("GONOSUMDB", "*")
	const needed = "wrote third_party/cajun/v1/options.proto\nwrote buf.yaml\nwrote buf.gen.yaml\n\nNext:\n"
	if out := f.Run("cajun init"); !strings.HasPrefix(out, needed) {
		t.Errorf("init without the example says\n%s", out)
	}
	if gomod := f.Run("cat go.mod"); strings.Contains(gomod, "etcd") || strings.Contains(gomod, "cmd/cajun") {
		t.Errorf("go.mod is\n%s", gomod)
	}
	out := f.Run("cajun init --program cmd/counter")
	if !strings.HasSuffix(out, "\nNext:\n  buf generate # without buf: cajun generate\n  go test ./... && go run ./cmd/counter\n") {
		t.Errorf("init says\n%s", out)
	}
	if out := f.Run("cajun init --program cmd/counter"); strings.Contains(out, "wrote") {
		t.Errorf("a second init says\n%s", out)
	}
	f.Run("buf lint && buf format --diff --exit-code && cajun generate && cajun doctor && go test ./...")
	f.Run("mv gen ours && buf generate && diff -r ours gen && rm -r ours")
	f.Run("cajun generate --path proto/counter -o ours && buf generate --path proto/counter -o bufs && diff -r ours bufs && rm -r ours bufs")
	f.Run("sed -i.bak /go_package/d proto/counter/v1/counter.proto")
	if out, err := f.Try("cajun generate"); err == nil || !strings.Contains(out, "\nproto/counter/v1/counter.proto:3:1: ") {
		t.Errorf("cajun generate without a go_package: %v, %s", err, out)
	}
	f.Run("rm proto/counter/v1/counter.proto.bak")
	f.Write("proto/counter/v1/counter.proto", "syntax error")
	if out, err := f.Try("cajun generate"); err == nil || !strings.Contains(out, "\nproto/counter/v1/counter.proto:1:8: ") {
		t.Errorf("cajun generate: %v, %s", err, out)
	}
	if got, want := f.Run("go run ./cmd/counter"), "apples: 1\npears: 1\napples: 2\n"; got != want {
		t.Errorf("the program prints\n%s\nwant\n%s", got, want)
	}
}

// TestInitWithEtcd checks that the program with the other store keeps its state, too, and can move it to an etcd.
func TestInitWithEtcd(t *testing.T) {
	thorough.Only(t, "linking etcd into a program takes long")
	f := usermodule.New(t)
	cajun(t, f)
	f.Run("go mod init example.com/own && go mod edit " + usermodule.Use(t))
	f.Run("cajun init --store etcd && cajun generate")
	for _, want := range []string{"apples: 1\npears: 1\napples: 2\n", "apples: 3\npears: 2\napples: 4\n"} {
		if got := f.Run("go run ."); got != want {
			t.Errorf("the program prints\n%s\nwant\n%s", got, want)
		}
	}
	server, err := embedetcd.Start(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	f.Set("ETCD_ENDPOINTS", strings.TrimPrefix(server.Config().Endpoints[0], "http://"))
	if out, err := f.Try("go run ."); err == nil || !strings.Contains(out, "cajun state copy --from data") {
		t.Errorf("before the copy: %v, %s", err, out)
	}
	f.Run(`cajun state copy --from data --to "etcd://$ETCD_ENDPOINTS" --yes`)
	if got, want := f.Run("go run ."), "apples: 5\npears: 3\napples: 6\n"; got != want {
		t.Errorf("after the copy, the program prints\n%s\nwant\n%s", got, want)
	}
}

// TestInitInAVendoredModule runs the commands that init prints. They are needed because tidy and
// vendor need generated code, and generating code needs the tools.
func TestInitInAVendoredModule(t *testing.T) {
	thorough.Only(t, "copying all packages into a module takes long")
	f := usermodule.New(t)
	cajun(t, f)
	f.Write("own.go", "package own\n\nimport _ \"connectrpc.com/connect/v2\"\n")
	f.Run("go mod init example.com/own && go mod edit " + usermodule.Use(t))
	f.Run("go mod tidy && go mod vendor")
	_, next, ok := strings.Cut(f.Run("cajun init --program cmd/counter"), "\nNext:\n")
	if !ok || !strings.Contains(next, "go mod vendor") {
		t.Fatalf("init says\n%s", next)
	}
	// Testing and running the program would only compile all vendored packages.
	generate, _, _ := strings.Cut(next, "  go test")
	generate = strings.Replace(generate, "buf generate # without buf: ", "", 1)
	if !strings.Contains(generate, "  cajun generate\n") {
		t.Fatalf("init does not say how to generate the code:\n%s", next)
	}
	f.Run(generate + "test -f vendor/github.com/cajun-go/cajun/cajuntest/cluster.go")
}

// TestInitInAnOutdatedWorkspace runs the commands that init prints for two workspaces: one without the
// module, and one with an older version of Go than the files need. The go.mod files have the oldest
// versions that are possible.
func TestInitInAnOutdatedWorkspace(t *testing.T) {
	thorough.Only(t, "compiling the tools of two modules takes long")
	f := usermodule.New(t)
	cajun(t, f)
	f.Set("GOPROXY", "off")
	f.Set("GONOSUMDB", "*")
	f.Set("GOWORK", "")
	f.Write("go.work", "go 1.20\n\nuse ./known\n")
	// The first run skips the test if the module cache lacks modules.
	run := f.Run
	for _, name := range []string{"known", "unknown"} {
		gomod := "module example.com/" + name + "\n\nreplace github.com/cajun-go/cajun => " + usermodule.Checkout(t) + "\n"
		if name == "known" {
			gomod += "\ngo 1.20\n"
		}
		f.Write(name+"/go.mod", gomod)
		_, next, _ := strings.Cut(run("cd "+name+" && cajun init"), "\nNext:\n")
		use, _, ok := strings.Cut(next, "  buf generate")
		if !ok || !strings.Contains(use, "go work use .") {
			t.Errorf("init in a module that is %s says\n%s", name, next)
		}
		f.Run(use + "go tool protoc-gen-cajun -version && cd ..")
		run = func(script string) string {
			out, err := f.Try(script)
			if err != nil {
				t.Fatalf("%v, %s", err, out)
			}
			return out
		}
	}
	if out := f.Run("cd known && cajun init"); strings.Contains(out, "go work") {
		t.Errorf("a second init says\n%s", out)
	}
}

// TestInitWithoutVersion checks the error of a command that was built from source, in a folder
// without a version of Cajun.
func TestInitWithoutVersion(t *testing.T) {
	t.Chdir(t.TempDir())
	if ownVersion() != "" {
		t.Skip("this build has a version")
	}
	code, stdout, stderr := run(t, "init", "example.com/hello")
	if code != 1 || stdout != "" || !strings.Contains(stderr, "go mod edit -replace=github.com/cajun-go/cajun=../cajun") {
		t.Errorf("exit code %d, %q, %q", code, stdout, stderr)
	}
	if entries, err := os.ReadDir("."); err != nil || len(entries) > 0 {
		t.Errorf("it left %v, %v", entries, err)
	}
}
