package main

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/examples/adapters/servers"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
)

// TestMain runs the example if a test has started this process.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main()
	}
	os.Exit(m.Run())
}

// TestRun runs the example with every adapter, and kills a node.
func TestRun(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range slices.Concat(servers.Links(), servers.Stores()) {
		t.Run(s.Name, func(t *testing.T) {
			url, stop, err := s.Start()
			servertest.Check(t, err)
			defer stop()
			args := []string{"-nodes", "2", "-actors", "90", "-calls", "3000", s.Flag, url}
			out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
			t.Logf("%s", out)
			if err != nil {
				t.Error(err)
			}
		})
	}
}
