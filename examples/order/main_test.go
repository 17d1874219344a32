package main

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/thorough"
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
	s, err := parse(append(args, "-duration", "6s"), io.Discard)
	if err == nil {
		err = demonstrate(t.Context(), s)
	}
	if err != nil {
		t.Error(err)
	}
}

func TestWrongFlags(t *testing.T) {
	for args, want := range map[string]string{
		"-nodes 1":                        "use 2 or more",
		"-kill-every 1ms":                 "use 100ms or more",
		"-duration 1s -kill-every 2s":     "use 2s or more",
		"-console 9090":                   "use host:port",
		"-name node-1":                    "remove them",
		"-postgres a -etcd http://a:2379": "choose one",
		"more":                            "unexpected argument",
	} {
		if _, err := parse(strings.Fields(args), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v; want %q", args, err, want)
		}
	}
}
