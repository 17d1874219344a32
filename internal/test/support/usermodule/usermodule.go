// Package usermodule runs commands like a user of the framework: in a new module, with this
// checkout instead of a published version.
package usermodule

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// timeout is the timeout of one script. Without a build cache, compiling takes minutes.
const timeout = 9 * time.Minute

// Folder is the working folder of a user.
type Folder struct {
	t   testing.TB
	Dir string
	env []string
}

// New returns an empty folder. It skips the test if only the quick tests run.
func New(t testing.TB) *Folder {
	t.Helper()
	thorough.Slow(t, "it runs the commands of a user")
	if _, err := exec.LookPath("sh"); err != nil {
		thorough.Missing(t, "sh")
	}
	// The program of cajun init must not use the stores of the person who runs the test.
	env := append(os.Environ(), "GOWORK=off", "DATABASE_URL=", "ETCD_ENDPOINTS=", Flags())
	return &Folder{t: t, Dir: t.TempDir(), env: env}
}

// Flags returns the variable GOFLAGS for the user's commands. Flags of the test, such as -race, do not apply to them.
func Flags(flags ...string) string { return "GOFLAGS=" + strings.Join(flags, " ") }

// Checkout returns the root of this repository, also in its other modules.
func Checkout(t testing.TB) string {
	t.Helper()
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/cajun-go/cajun").Output()
	if err != nil {
		t.Fatalf("cannot find the root of this repository: %v", err)
	}
	return strings.TrimSpace(string(out))
}

// version is the version of the framework in modules of users. With -trimpath, the go command compiles a package again for
// each version of its module. So all tests use the same one.
const version = "v0.0.0"

// Use returns the arguments of "go mod edit" with which a module uses the checkout.
func Use(t testing.TB) string {
	t.Helper()
	return "-require=github.com/cajun-go/cajun@" + version + " -replace=github.com/cajun-go/cajun='" + Checkout(t) + "'"
}

// Set sets an environment variable for the user's commands.
func (f *Folder) Set(name, value string) { f.env = append(f.env, name+"="+value) }

// SetFlags sets the variable GOFLAGS for the user's commands.
func (f *Folder) SetFlags(flags ...string) { f.env = append(f.env, Flags(flags...)) }

// WithPath adds a folder to the beginning of the user's PATH.
func (f *Folder) WithPath(dir string) {
	path := ""
	for _, variable := range f.env { // the last one counts
		if value, ok := strings.CutPrefix(variable, "PATH="); ok {
			path = value
		}
	}
	f.Set("PATH", dir+string(filepath.ListSeparator)+path)
}

// Buf returns the path of the buf that tools/go.mod names. It comes from npm, so the test is skipped unless everything runs.
func Buf(t testing.TB) string {
	t.Helper()
	thorough.Only(t, "it needs npm for buf")
	cmd := exec.Command(filepath.Join(Checkout(t), ".ci", "buf"), "-n")
	var messages strings.Builder
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf(".ci/buf: %v\n%s%s", err, &messages, out)
	}
	return strings.TrimSpace(string(out))
}

// WithBuf adds [Buf] to the user's PATH.
func (f *Folder) WithBuf() {
	f.t.Helper()
	binary := Buf(f.t)
	bin := f.t.TempDir()
	if err := os.Symlink(binary, filepath.Join(bin, "buf")); err != nil {
		f.t.Fatal(err)
	}
	f.WithPath(bin)
}

// Run runs a shell script and returns its output. The script ends at the first command that fails.
// The next script starts in the folder where this one ends, as in a terminal. The test fails if the
// script fails.
func (f *Folder) Run(script string) string {
	f.t.Helper()
	out, err := f.Try(script)
	if err != nil {
		f.t.Fatalf("%v, after\n%s\n\n%s", err, script, out)
	}
	return out
}

// Try is Run for a script that may fail.
func (f *Folder) Try(script string) (string, error) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), timeout)
	defer cancel()
	ended := filepath.Join(f.t.TempDir(), "ended")
	cmd := f.Command(ctx, script+"\npwd >\"$ENDED_IN\"")
	cmd.Env = append(cmd.Env, "ENDED_IN="+ended)
	out, err := cmd.CombinedOutput()
	if dir, err := os.ReadFile(ended); err == nil {
		f.Dir = strings.TrimSpace(string(dir))
	}
	return string(out), err
}

// Command returns the command that runs a shell script in the user's folder, for a script that runs beside the test.
func (f *Folder) Command(ctx context.Context, script string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", "-e", "-c", script)
	cmd.Dir, cmd.Env = f.Dir, slices.Clone(f.env)
	return cmd
}

// Write writes a file in the user's folder.
func (f *Folder) Write(name, content string) {
	f.t.Helper()
	path := filepath.Join(f.Dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		f.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		f.t.Fatal(err)
	}
}
