//go:build slow

package main

import (
	"os"
	"strings"
	"testing"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main() // a process that a test has started
		return
	}
	os.Exit(m.Run())
}
