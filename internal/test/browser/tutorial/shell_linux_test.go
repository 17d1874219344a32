//go:build slow

package tutorial

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// blockTimeout is the timeout of one block of commands. Without a build cache, compiling takes minutes.
const blockTimeout = 9 * time.Minute

// shell is the reader's terminal. It keeps its folder, variables, functions and background jobs between blocks.
type shell struct {
	t      *testing.T
	dir    string
	input  io.Writer
	output *os.File
	lines  *bufio.Reader
}

func newShell(t *testing.T) *shell {
	s := &shell{t: t, dir: usermodule.New(t).Dir}
	for _, name := range []string{"bash", "curl", "psql"} {
		if _, err := exec.LookPath(name); err != nil {
			thorough.Missing(t, name)
		}
	}
	cmd := exec.Command("bash")
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), "GOWORK=off",
		usermodule.Flags("-ldflags=-w", "-count=1"), // links faster, and takes no test result from the cache
		"DATABASE_URL=", "CAJUN_TOKEN=", "PSQLRC="+os.DevNull, "no_proxy=127.0.0.1") // no settings of the person who runs the test
	stdin, input := pipe(t)
	output, stdout := pipe(t)
	cmd.Stdin = stdin
	cmd.Stdout = stdout
	cmd.Stderr = stdout
	startGroup(t, cmd)
	stdout.Close()
	s.input, s.output, s.lines = input, output, bufio.NewReader(output)
	s.run(`trap 'failures=$((failures + 1))' ERR`)
	return s
}

// run returns what the commands print, and how many of them fail.
func (s *shell) run(commands string) (output string, failures int) {
	s.t.Helper()
	const end = "the block has ended:"
	if err := s.output.SetReadDeadline(time.Now().Add(blockTimeout)); err != nil {
		s.t.Fatal(err)
	}
	_, err := fmt.Fprintf(s.input, "failures=0\n{\n%s\n} </dev/null\necho \"%s$failures $PWD\"\n", commands, end)
	for err == nil {
		var line string
		line, err = s.lines.ReadString('\n')
		printed, result, hasEnded := strings.Cut(line, end)
		output += printed
		if hasEnded {
			count, dir, _ := strings.Cut(strings.TrimSpace(result), " ")
			s.dir = dir
			if _, err = fmt.Sscan(count, &failures); err == nil {
				return output, failures
			}
		}
	}
	s.t.Fatalf("%v, after\n%s\n%s", err, commands, output)
	return "", 0
}

func pipe(t *testing.T) (r, w *os.File) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		r.Close()
		w.Close()
	})
	return r, w
}

// startGroup starts a program. It is killed at the end of the test, with all that it has started.
func startGroup(t *testing.T, cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
	})
}
