//go:build slow

package foreign

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// root is the root of this repository, relative to the tests.
const root = "../.."

// program returns the path of the first installed program.
func program(t *testing.T, names ...string) string {
	t.Helper()
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	thorough.Missing(t, names[0])
	return ""
}

// tool returns the path of a tool from tools/go.mod.
func tool(t *testing.T, name string) string {
	t.Helper()
	return toolOf(t, "tools/go.mod", name)
}

// toolOf returns the path of a tool from a module file. It compiles the tool if the module cache has
// the source, and does not download modules.
func toolOf(t *testing.T, modfile, name string) string {
	t.Helper()
	thorough.Only(t, "compiling "+name+" takes minutes")
	cmd := exec.CommandContext(t.Context(), "go", "tool", "-modfile="+modfile, "-n", name)
	cmd.Dir, cmd.Env = root, append(os.Environ(), "GOWORK=off", usermodule.Flags(), "GOPROXY=off")
	out, err := cmd.CombinedOutput()
	path := strings.TrimSpace(string(out))
	if err == nil {
		_, err = os.Stat(path)
	}
	if err != nil {
		t.Fatalf("run go tool -modfile=%s %s once, which downloads and compiles it: %v\n%s", modfile, name, err, out)
	}
	return path
}

// run runs a program and returns its standard output, followed by its standard error.
func run(t *testing.T, path string, args ...string) (string, error) {
	t.Helper()
	var out, errs bytes.Buffer
	cmd := exec.CommandContext(bounded(t), path, args...)
	cmd.Dir = t.TempDir()
	cmd.Stdout = &out
	cmd.Stderr = &errs
	cmd.WaitDelay = time.Second
	err := cmd.Run()
	return out.String() + errs.String(), err
}

// output runs a program that must succeed, and returns its output.
func output(t *testing.T, path string, args ...string) string {
	t.Helper()
	out, err := run(t, path, args...)
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", filepath.Base(path), args, err, out)
	}
	return out
}

// process is a program that runs in the background, such as a client with a stream.
type process struct {
	t    *testing.T
	cmd  *exec.Cmd
	out  io.Reader
	errs bytes.Buffer
	seen []byte // output that await has not consumed
	over bool
}

// launch starts a program. The program and its child processes are killed at the end of the test.
func launch(t *testing.T, input string, path string, args ...string) *process {
	t.Helper()
	p := &process{t: t, cmd: exec.CommandContext(bounded(t), path, args...)}
	group(p.cmd)
	p.cmd.Stdin = strings.NewReader(input)
	p.cmd.Stderr = &p.errs
	p.cmd.WaitDelay = time.Second
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	p.out = out
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.kill)
	return p
}

// await waits until the program has printed a text.
func (p *process) await(text string) {
	p.t.Helper()
	chunk := make([]byte, 4<<10)
	for {
		if at := bytes.Index(p.seen, []byte(text)); at >= 0 {
			p.seen = p.seen[at+len(text):]
			return
		}
		n, err := p.out.Read(chunk)
		p.seen = append(p.seen, chunk[:n]...)
		if err != nil && !bytes.Contains(p.seen, []byte(text)) {
			p.kill() // so that the output is complete
			p.t.Fatalf("%s has not printed %q: %v\n%s\n%s", filepath.Base(p.cmd.Path), text, err, p.seen, &p.errs)
		}
	}
}

// kill kills the program.
func (p *process) kill() {
	if p.over {
		return
	}
	p.over = true
	killGroup(p.cmd)
	_ = p.cmd.Wait()
}

// lockedBuffer is a buffer that is safe for concurrent use.
type lockedBuffer struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.Write(p)
}

func (b *lockedBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.String()
}
