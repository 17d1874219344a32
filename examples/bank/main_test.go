//go:build slow

package main

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/thorough"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main() // a process that TestRun has started
		return
	}
	os.Exit(m.Run())
}

// TestRun runs the whole example with each store.
func TestRun(t *testing.T) {
	t.Run("etcd", runUntilEnough)
	t.Run("PostgreSQL", func(t *testing.T) {
		thorough.Only(t, "a second store doubles the time")
		server := pgtest.New(t, "")
		restarted := make(chan error)
		go func() { // like the example does with its etcd
			awaitTransfers(t, server.Conn)
			server.Kill()
			restarted <- server.Start()
		}()
		runWith(t, "-duration", "4s", "-seed", "1", "-postgres", server.Conn)
		if err := <-restarted; err != nil {
			t.Error(err)
		}
	})
}

// runUntilEnough runs the example with its own etcd. If too little has happened between the kills, it doubles the time between them.
func runUntilEnough(t *testing.T) {
	for round := time.Second; ; round *= 2 {
		out, err := exec.CommandContext(t.Context(), os.Args[0],
			"-duration", (4 * round).String(), "-kill-every", round.String(), "-seed", "1").CombinedOutput()
		t.Logf("%s", out)
		if err == nil {
			return
		}
		if thorough.On() || !lacksOnlyWork(string(out)) || round >= 16*time.Second {
			t.Fatal(err)
		}
	}
}

// lacksOnlyWork reports whether a run has answered all orders, and has found nothing wrong except that it has done too little.
func lacksOnlyWork(output string) bool {
	orders := regexp.MustCompile(`(\d+) made, (\d+) answered`).FindStringSubmatch(output)
	return orders != nil && orders[1] == orders[2] && (strings.Contains(output, "use a longer -duration") ||
		strings.Contains(output, "found 1 errors, the first: no nightly report has succeeded"))
}

// awaitTransfers waits until the accounts have been changed many times.
func awaitTransfers(t *testing.T, server string) {
	db, err := pgx.Connect(t.Context(), server)
	if err != nil {
		t.Error(err)
		return
	}
	defer db.Close(context.Background())
	for changes := 0; changes < 300 && sleep.For(t.Context(), 20*time.Millisecond); {
		// The tables do not exist at first. The name of their schema is random.
		const tables = "select schemaname from pg_tables where tablename = 'actors' and schemaname like 'cajun_bank_%'"
		var schema string
		if db.QueryRow(t.Context(), tables).Scan(&schema) == nil {
			_ = db.QueryRow(t.Context(), "select coalesce(sum(version), 0) from "+schema+".actors").Scan(&changes)
		}
	}
}

func runWith(t *testing.T, args ...string) {
	t.Helper()
	if code := demo.Run(args, bank()); code != 0 {
		t.Errorf("the exit code is %d; the error is above", code)
	}
}
