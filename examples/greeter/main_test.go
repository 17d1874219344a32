//go:build slow && unix

package main

import (
	"bufio"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// TestMain runs the example if a test has started this process.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main()
		return
	}
	os.Exit(m.Run())
}

// start starts the example in a folder.
func start(t *testing.T, folder string, args ...string) (*exec.Cmd, *bufio.Reader) {
	t.Helper()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Stdin = folder, strings.NewReader("typed\n")
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { reader.Close() })
	cmd.Stdout = writer
	cmd.Stderr = writer
	err = cmd.Start()
	writer.Close()
	if err != nil {
		t.Fatal(err)
	}
	return cmd, bufio.NewReader(reader)
}

// wantLine reads the output until a line with this text.
func wantLine(t *testing.T, out *bufio.Reader, text string) {
	t.Helper()
	for before := ""; ; {
		line, err := out.ReadString('\n')
		if strings.Contains(line, text) {
			return
		}
		before += line
		if err != nil {
			t.Fatalf("the output lacks %q:\n%s", text, before)
		}
	}
}

// wantCode waits for the end of a process, and checks its exit code.
func wantCode(t *testing.T, cmd *exec.Cmd, code int) {
	t.Helper()
	if exit := new(exec.ExitError); !errors.As(cmd.Wait(), &exit) || exit.ExitCode() != code {
		t.Errorf("the process ended with %v, want the exit code %d", cmd.ProcessState, code)
	}
}

// stub prints its input and its arguments. Then it waits for Ctrl-C.
const stub = `package main

import ("fmt"; "io"; "os"; "os/signal")

func main() {
	interrupt := make(chan os.Signal, 1)
	signal.Notify(interrupt, os.Interrupt)
	io.Copy(os.Stdout, os.Stdin)
	fmt.Println(os.Args[1:])
	<-interrupt
	os.Exit(7)
}`

// TestAdapters checks that the program of examples/adapters gets the arguments, the input and signals, and returns its
// output and its exit code.
func TestAdapters(t *testing.T) {
	root := t.TempDir()
	module := filepath.Join(root, "examples", "adapters")
	for name, text := range map[string]string{
		"go.mod":          "module stub\n\ngo 1.27\n\ntool stub/greeter\n",
		"greeter/main.go": stub,
	} {
		file := filepath.Join(module, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	cmd, out := start(t, root, "-json", "-link", "nats://a:1")
	wantLine(t, out, "typed")
	wantLine(t, out, "[-json -link nats://a:1]")
	if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	wantCode(t, cmd, 7)
}

// TestOtherFolder checks that the error tells where to run the example with adapters.
func TestOtherFolder(t *testing.T) {
	cmd, out := start(t, t.TempDir(), "-metadata", "redis://a:1")
	wantLine(t, out, "run the example in the root of the repository")
	wantCode(t, cmd, 2)
}
