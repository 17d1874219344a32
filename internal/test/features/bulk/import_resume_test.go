//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// interruptedCall returns a file with one call, whose import has begun and can go on.
func (w *invoices) interruptedCall() (string, bulk.Options) {
	w.Helper()
	file := fmt.Sprintf("key,function\nacme/1,%d\n", w.Request(homeadmin.Add(1)).GetFunction())
	o := bulk.Options{Kind: invoiceKind, Call: "Run"}
	w.beginOnly(file, o)
	return file, o
}

// beginOnly interrupts an import before its first request.
func (w *invoices) beginOnly(file string, o bulk.Options) {
	w.Helper()
	ctx, cancel := context.WithCancel(w.Context())
	cancel()
	m := w.check(file, o)
	if _, err := m.Apply(ctx); !errors.Is(err, context.Canceled) || m.Close() != nil {
		w.Fatalf("the import ends with %v", err)
	}
}

// A killed import cannot note what its last requests have done. So it sends them again, and their keys must be the same.
func TestRepeatAfterAKillHasNoEffect(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/2", homeadmin.Add(1))
		add := w.Request(homeadmin.Add(1)).GetFunction()
		for _, tt := range []struct {
			file, key string
			o         bulk.Options
		}{
			{fmt.Sprintf("key,function\nacme/1,%d\nacme/1,%[1]d\n", add), "acme/1", bulk.Options{Kind: invoiceKind, Call: "Run"}},
			{"key,cents\nacme/2,2\n", "acme/2", bulk.Options{Kind: invoiceKind, Replace: true}},
		} {
			w.beginOnly(tt.file, tt.o)
			killed := w.TempDir() // keeps the plan and the progress from before the requests
			w.Must(os.CopyFS(killed, os.DirFS(w.folder)))
			w.apply(tt.file, tt.o)
			w.run(tt.key, homeadmin.Add(10))
			w.folder = killed
			w.apply(tt.file, tt.o)
			w.wantCents(tt.key, 12)
		}
	})
}

func TestPreviewOfNewBeginningKeepsProgress(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		again := o
		again.Again = true
		if m := w.check(file, again); m.Preview().Continues || m.Close() != nil {
			w.Fatal("the import does not begin anew")
		}
		w.apply(file, o)
		w.wantCents("acme/1", 1)
		w.apply(file, again)
		w.wantCents("acme/1", 2)
	})
}

func TestOtherFlagsRepeatNoCalls(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		other := o
		other.Table.Ignore = []string{"function"}
		w.refused(file, other, "other flags")
		w.apply(file, o)
		w.refused(file, other, "already given")
		w.wantCents("acme/1", 1)
	})
}

// A flag that an error has asked for must not begin the repair anew, because that would overwrite the changes since the kill.
func TestOtherFlagsRepeatNoRepair(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\n"
		w.beginOnly(file, bulk.Options{Kind: invoiceKind, Replace: true})
		w.refused(file, bulk.Options{Kind: invoiceKind, Replace: true, Hidden: true}, "other flags")
	})
}

func TestLateAnswerRepeatsNoCalls(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		m := w.check(w.interruptedCall())
		for i := range 3 {
			w.Kill(i)
		}
		time.Sleep(21 * time.Hour)
		if _, err := m.Apply(w.Context()); err == nil || !strings.Contains(err.Error(), "too long ago") {
			w.Errorf("the import ends with %v", err)
		}
	})
}

func TestRestoreGoesOnOnlyWhileClosed(t *testing.T) {
	for _, isReleased := range []bool{false, true} {
		t.Run(fmt.Sprint("isReleased=", isReleased), func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				file, o := w.stopHalfway()
				if isReleased {
					if _, err := bulk.Release(w.Context(), w.node, bulk.Home("tenant", "acme")); err != nil {
						w.Fatal(err)
					}
					w.run("acme/1", homeadmin.Add(-5))
					w.run("acme/2", homeadmin.Add(5))
					m := w.check(file, o)
					if _, err := m.Apply(w.Context()); err == nil || !strings.Contains(err.Error(), "--again") || m.Close() != nil {
						w.Fatalf("the rest ends with %v", err)
					}
					o.Again = true
				}
				w.apply(file, o)
				w.wantCents("acme/1", 100)
				w.wantCents("acme/2", 100)
			})
		})
	}
}

// The key of an ordinary call keeps no refusal of a unique value.
func TestRestCallsNoRefusedLineAgain(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		digit := func(n int64, number string) homeadmin.Function {
			return func(_ context.Context, i *homeadmin.Invoice) error {
				i.State.Cents = i.State.GetCents()*10 + n
				i.State.Number = number
				return nil
			}
		}
		w.run("acme/9", digit(0, "A"))
		file := fmt.Sprintf("key,function\nacme/1,%d\nacme/1,%d\n", w.Request(digit(1, "A")).GetFunction(), w.Request(digit(2, "B")).GetFunction())
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		killed := w.TempDir()
		o.Progress = func(p bulk.Progress) {
			if p.Phase == "writing" && os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}
		w.fails(file, o)
		w.wantCents("acme/1", 2)
		w.run("acme/9", digit(0, "C"))
		w.folder = killed
		o.Progress = nil
		w.fails(file, o, "line 2")
		w.wantCents("acme/1", 2)
	})
}
