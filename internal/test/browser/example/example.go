//go:build slow && unix

// Package example runs the programs in the folder examples as child processes.
package example

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// Build compiles an example with further flags of go build, and returns the path of its program.
func Build(t *testing.T, name string, flags ...string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), name)
	build := exec.Command("go", slices.Concat([]string{"build", "-o", program}, flags, []string{"./examples/" + name})...)
	build.Dir = usermodule.Checkout(t)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// Site is the nodes of a web application behind one address. Its type in the examples is internal to them.
type Site struct {
	// URL is the address of the page.
	URL string
	// Kill kills the node that serves the page with SIGKILL, and returns its name. The next node takes over.
	Kill func(context.Context) (name string, err error)
}

// nodeVariable has the path of the program for the nodes.
const nodeVariable = "CAJUN_EXAMPLE_NODE"

// UseForNodes lets the test call the package demo of an example, so that it can kill a node at a chosen moment. That package starts the
// running program again for each node. [Main] replaces those processes with the example.
//
// It skips the test unless everything runs.
func UseForNodes(t *testing.T, name string) {
	t.Helper()
	thorough.Only(t, "it builds an example, and starts its nodes")
	t.Setenv(nodeVariable, Build(t, name))
}

// Main is the TestMain of a package that calls [UseForNodes].
func Main(m *testing.M) {
	program := os.Getenv(nodeVariable)
	if program == "" {
		os.Exit(m.Run())
	}

	// The process keeps its ID, so a kill hits the node itself.
	err := syscall.Exec(program, append([]string{program}, os.Args[1:]...), os.Environ())
	panic(fmt.Errorf("cannot run %s: %w", program, err))
}
