//go:build slow

package languages

import (
	"bufio"
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	// root is the root of this repository, relative to the tests.
	root = "../../.."
	// patience limits the life of a node or a client.
	patience = 3 * time.Minute
)

// process is a node or a client that runs in the background.
type process struct {
	t     *testing.T
	cmd   *exec.Cmd
	lines *bufio.Scanner
	errs  bytes.Buffer
}

// launch starts a program in a folder. It is killed at the end of the test.
func launch(t *testing.T, dir string, command ...string) *process {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	p := &process{t: t, cmd: exec.CommandContext(ctx, command[0], command[1:]...)}
	p.cmd.Dir = dir
	p.cmd.Stderr = &p.errs
	if _, err := p.cmd.StdinPipe(); err != nil { // a node ends with its input
		t.Fatal(err)
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	p.lines = bufio.NewScanner(out)
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.kill)
	return p
}

// next waits for the next line of the output. It checks that the line begins with prefix, and returns the rest.
func (p *process) next(prefix string) string {
	p.t.Helper()
	p.lines.Scan()
	rest, ok := strings.CutPrefix(p.lines.Text(), prefix)
	if !ok {
		p.kill() // so that errs is complete
		p.t.Fatalf("%s printed %q, want %q\n%s", filepath.Base(p.cmd.Path), p.lines.Text(), prefix, &p.errs)
	}
	return rest
}

// want waits for the next lines of the output, and checks them.
func (p *process) want(lines ...string) {
	p.t.Helper()
	for _, line := range lines {
		if rest := p.next(line); rest != "" {
			p.t.Fatalf("%s printed %q, want %q", filepath.Base(p.cmd.Path), line+rest, line)
		}
	}
}

// kill sends SIGKILL, and waits for the end of the program.
func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait()
}

// project returns a new folder that has proto files where "cajun init" puts them. protos is a folder of this repository.
func project(t *testing.T, protos string) string {
	t.Helper()
	thorough.Only(t, "it needs Python or Maven, with their packages for gRPC")
	dir := t.TempDir()
	copyFolder(t, filepath.Join(root, protos), filepath.Join(dir, "proto", filepath.Base(protos)))
	copyFolder(t, filepath.Join(root, "proto/cajun/v1"), filepath.Join(dir, "third_party/cajun/v1"))
	return dir
}

func copyFolder(t *testing.T, from, to string) {
	t.Helper()
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		t.Fatal(err)
	}
}

// build runs a command that generates or compiles code in a folder.
func build(t *testing.T, dir, command string) {
	t.Helper()
	words := strings.Fields(command)
	cmd := exec.CommandContext(t.Context(), words[0], words[1:]...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s\n\".ci/run languages\" installs the software for this test.", command, err, out)
	}
}
