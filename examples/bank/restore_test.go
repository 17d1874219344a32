//go:build slow

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestAuditAfterARestore restores a backup of the bank while its clients go on. The orders between the backup and the restore must be
// gone, and all others must have their effects once.
// Accounts notify mailboxes, so one file has both kinds.
func TestAuditAfterARestore(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		ctx := t.Context()
		p := demo.Plan{Seed: 3, Accounts: 6, Clients: 4}
		store := memstate.New()
		c := cajuntest.Start(t, 3, hostBank(), cajun.WithState(store))
		tl := demo.Teller{Plan: p, Node: c.Client()}
		opened := time.Now()
		dir := t.TempDir()
		client := newClient(c, p, patient)
		answers := new(atomic.Int64)
		client.Tell = func(uint64) { answers.Add(1) }
		awaitOrders := func() {
			for goal, began := answers.Load()+40, time.Now(); answers.Load() < goal; sleep.For(ctx, 10*time.Millisecond) {
				if time.Since(began) > time.Minute {
					t.Fatal("the clients get no answers")
				}
			}
		}
		clients, err := client.Copies(dir, 0, p.Clients)
		check(t, errors.Join(err, tl.Open(ctx)))
		c.Faults(link.Faults{Seed: 1, Loss: 0.01, Duplicate: 0.05, Reorder: 0.05, Delay: 20 * time.Millisecond})
		enough, stop := context.WithCancel(ctx)
		defer stop()
		served := make(chan error, 1) // the test may end before it reads the result
		go func() { served <- demo.RunClients(ctx, enough, clients) }()

		awaitOrders()
		sleep.For(ctx, demo.InterestEvery-time.Since(opened)%demo.InterestEvery+30*time.Millisecond) // interest is on its way
		backup, err := store.OpenMoment(ctx)
		check(t, err)
		defer backup.Close()
		saved := time.Now()
		awaitOrders()
		closed := restore(t, c.Node(0), backup.(state.Store), bankv1cajun.MailboxKind, bankv1cajun.AccountKind)
		awaitOrders()
		_, err = bulk.Release(ctx, c.Node(0), bulk.Kind(bankv1cajun.MailboxKind, bankv1cajun.AccountKind))
		check(t, err)
		awaitOrders()
		stop()
		check(t, <-served)

		before, lost, after := forgetOrders(t, dir, saved, closed)
		var r demo.Report
		check(t, tl.Close(ctx, dir, opened, &r))
		if r.Violations > 0 || min(before, lost, after) == 0 {
			t.Errorf("with %d orders before the backup, %d lost ones and %d after the restore, the audit has %d errors: %q", before, lost, after,
				r.Violations, r.Complaints)
		}
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// restore exports kinds from a store without nodes, like "cajun export --from", and replaces their actors. It returns the time between
// the last call of the old actors and the first call of the restored ones.
func restore(t *testing.T, node *cajun.Node, backup state.Store, kinds ...string) (closed time.Time) {
	var file bytes.Buffer
	check(t, export.Write(t.Context(), backup, &adminv1.Selection{Kinds: kinds}, export.Options{WithHidden: true, AtOneMoment: true}, &file))
	checked, err := bulk.Check(t.Context(), node, &file, bulk.Options{Replace: true, Hidden: true, Folder: t.TempDir(), Progress: func(p bulk.Progress) {
		if p.Phase != "writing" {
			closed = time.Now()
		}
	}})
	check(t, err)
	_, err = checked.Apply(t.Context())
	check(t, errors.Join(err, checked.Close()))
	return closed
}

// forgetOrders removes the orders between two times from the logs of the clients. An order that ran at one of these times loses its
// answer, so the audit accepts all of its effects, or none. It returns the numbers of the orders before, between and after the times.
func forgetOrders(t *testing.T, dir string, from, until time.Time) (before, between, after int) {
	logs, err := filepath.Glob(filepath.Join(dir, "*"))
	check(t, err)
	for _, name := range logs {
		data, err := os.ReadFile(name)
		check(t, err)
		var kept strings.Builder
		for order := range slices.Chunk(slices.Collect(strings.Lines(string(data))), 2) { // its begin, and its answer
			var word string
			var number, begun, answered int64
			_, err := fmt.Sscan(order[0]+order[1], &number, &word, &begun, &number, &word, &answered)
			check(t, err)
			switch {
			case answered < from.UnixMilli():
				before++
			case begun > until.UnixMilli():
				after++
			case begun > from.UnixMilli() && answered < until.UnixMilli():
				between = between + 1
				order = nil
			default:
				order = order[:1]
			}
			kept.WriteString(strings.Join(order, ""))
		}
		check(t, os.WriteFile(name, []byte(kept.String()), 0o600))
	}
	return before, between, after
}
