//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// The command is killed behind a write, before it has noted that. The program consumes the row, so a second insertion would double it.
func TestRepeatInsertsNoConsumedRow(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,number,text\nacme/1,1,pay\n"
		o := bulk.Options{Kind: invoiceKind, Rows: "lines"}
		killed := w.TempDir()
		first := o
		first.Progress = func(p bulk.Progress) {
			if p.Phase == "writing" {
				if err := os.CopyFS(killed, os.DirFS(w.folder)); err != nil {
					w.Error(err)
				}
			}
		}
		w.apply(file, first)
		logs, _ := filepath.Glob(filepath.Join(killed, "*", "log"))
		if info, err := os.Stat(logs[0]); err != nil || os.Truncate(logs[0], info.Size()-1) != nil {
			w.Fatal("the last entry of the log cannot be cut", err)
		}
		consume := func(ctx context.Context, i *homeadmin.Invoice) error {
			n, err := i.Lines.Count(ctx)
			i.State.Cents += int64(n)
			if err != nil {
				return err
			}
			return i.Lines.DeleteAll(ctx)
		}
		w.run("acme/1", consume)
		w.folder = killed
		if r := w.apply(file, o); r.Written != 1 {
			w.Errorf("the rest gives %+v", r)
		}
		w.run("acme/1", consume)
		w.wantCents("acme/1", 1)
	})
}

// The later lines of the actor wait behind the slow one, and an edited file would call the earlier ones again.
func TestSlowLineCanBeSkipped(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		add := w.Request(homeadmin.Add(1)).GetFunction()
		slow := w.Request(func(ctx context.Context, _ *homeadmin.Invoice) error { <-ctx.Done(); return ctx.Err() }).GetFunction()
		file := fmt.Sprintf("key,function\nacme/1,%d\nacme/1,%d\nacme/1,%[1]d\n", add, slow)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		m := w.check(file, o)
		_, err := m.Apply(w.Context())
		w.wantTexts(fmt.Sprint(err, m.Close()), "--skip-line 3")
		skipping := o
		skipping.Table.SkipLines = []int{3}
		w.fails(file, skipping, "line 3", "another file")
		w.fails(file, o, "line 3", "another file")
		w.wantCents("acme/1", 2)
	})
}

// A rename has made the operator add a flag, before a line turns out to be slow.
func TestLineCanBeSkippedAfterOtherFlags(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), 2)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		w.beginOnly(file, o)
		o.Table.Key = []string{"key"}
		w.beginOnly(file, o)
		o.Table.SkipLines = []int{3}
		if r, _ := w.fails(file, o, "line 3", "another file"); r.Calls != 1 {
			w.Errorf("the rest gives %+v", r)
		}
	})
}

func TestOtherFlagsWithTheSameRequestsAreOneImport(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		o.Table.Key = []string{"key"}
		w.apply(file, o)
		o.Table.Format = "csv"
		w.fails(file, o, "nothing was called")
		w.wantCents("acme/1", 1)
	})
}

// A handler that other callers can wait for must not be stopped and repeated until the import gives up.
func TestSlowHandlerGetsItsTime(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		r := w.Request(func(ctx context.Context, i *homeadmin.Invoice) error {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(29 * time.Second):
				return homeadmin.Add(1)(ctx, i)
			}
		})
		w.apply(fmt.Sprintf("key,function\nacme/1,%d\nacme/1,%[1]d\n", r.GetFunction()), bulk.Options{Kind: invoiceKind, Call: "Run"})
		w.wantCents("acme/1", 2)
	})
}
