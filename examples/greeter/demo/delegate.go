package demo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/cajun-go/cajun/examples/internal/harness"
)

// delegate runs the program of examples/adapters with the same arguments, and returns its exit code. That program is in
// a module of its own, because this module does not depend on the clients of brokers and other databases.
func delegate(args []string) int {
	ctx, stop := harness.UntilSignal()
	defer stop()
	module := filepath.Join("examples", "adapters")
	if _, err := os.Stat(filepath.Join(module, "go.mod")); err != nil {
		fmt.Fprintf(os.Stderr, "greeter: %v: with -link or -metadata, run the example in the root of the repository\n", err)
		return 2
	}
	harness.Say("Compiling the example with the clients of brokers and databases …")
	// "go tool -n" compiles the program and prints its path. As a child of the go command, it could miss a signal.
	compile := exec.CommandContext(ctx, "go", "tool", "-n", "greeter")
	compile.Dir = module
	compile.Stderr = os.Stderr
	program, err := compile.Output()
	if err != nil {
		fmt.Fprintln(os.Stderr, "greeter: compiling examples/adapters:", err)
		return 1
	}
	cmd := exec.CommandContext(ctx, strings.TrimSpace(string(program)), args...)
	cmd.Dir = module
	cmd.Stdin = os.Stdin
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	if err := cmd.Run(); cmd.ProcessState == nil {
		fmt.Fprintln(os.Stderr, "greeter:", err)
		return 1
	}
	return cmd.ProcessState.ExitCode()
}
