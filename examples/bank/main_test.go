//go:build slow

package main

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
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
	thorough.Only(t, "it needs an idle machine to do enough work between the kills")
	args := []string{"-duration", "4s", "-seed", "1"}
	t.Run("etcd", func(t *testing.T) { runWith(t, args...) })
	t.Run("PostgreSQL", func(t *testing.T) {
		server := pgtest.New(t, "")
		restarted := make(chan error)
		go func() { // like the example does with its etcd
			awaitTransfers(t, server.Conn)
			server.Kill()
			restarted <- server.Start()
		}()
		runWith(t, append(args, "-postgres", server.Conn)...)
		if err := <-restarted; err != nil {
			t.Error(err)
		}
	})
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
