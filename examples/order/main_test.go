//go:build slow

package main

import (
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/examples/order/demo"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main() // a node that TestRun has started
		return
	}
	os.Exit(m.Run())
}

// TestRun runs the whole example with each store.
func TestRun(t *testing.T) {
	thorough.Only(t, "TestShop does the same without processes")
	t.Run("etcd", func(t *testing.T) { runWith(t) })
	t.Run("PostgreSQL", func(t *testing.T) { runWith(t, "-postgres", pgtest.New(t, "").Conn) })
}

func runWith(t *testing.T, args ...string) {
	t.Helper()
	if code := demo.Run(append(args, "-duration", "6s", "-seed", "1"), startNode, newAPI); code != 0 {
		t.Errorf("the exit code is %d; the error is above", code)
	}
}
