//go:build slow

package bulk_test

import (
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file checks that an operator learns the next step.

func TestConflictOfARepairNamesTheNextStep(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		m := w.check("key,cents\nacme/1,5\n", bulk.Options{Kind: invoiceKind, Update: true})
		w.run("acme/1", homeadmin.Add(1))
		_, err := m.Apply(w.Context())
		harness.WantError(w.TB, err, "Make a new file", "would overwrite")
	})
}

func TestHolderOfAUniqueValueIsNamed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		fill := bulk.Options{Kind: invoiceKind, Replace: true}
		w.apply("key,cents,number\nacme/1,1,A\n", fill)
		file := w.export(true)
		w.apply("key,number\nacme/1,B\n", fill)
		m := w.check(file, restoring())
		w.apply("key,number\nbeta/1,A\n", fill)
		_, err := m.Apply(w.Context())
		harness.WantError(w.TB, err, `"beta/1"`, "1 actors refuse calls")
	})
}

func TestCancelledRestoreLeavesEarlierHoldsAsTheyWere(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.Fill(w.TB, w.invoice("acme/1"))
		time.Sleep(time.Minute)
		file := w.export(true)
		w.apply(file, restoring())
		w.interrupt(file, restoring(), "closing")
		held, err := serviceOf(w.node).ListHeld(w.Context(), new(adminv1.ListHeldRequest))
		if all := held.GetActors(); len(all) != 1 || all[0].GetAwaitsRestore() {
			w.Errorf("the held actors are %v (%v)", all, err)
		}
	})
}

func TestCompressedExportIsNamed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.refused("\x1f\x8b\x08\x00", restoring(), "unpack")
	})
}

func TestExportInAnotherEncoding(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply("key,number\nacme/1,Süd\n", bulk.Options{Kind: invoiceKind})
		file := strings.ReplaceAll(w.export(true), "\n", "\r\n")
		marked := harness.Must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(file))
		western := strings.ReplaceAll(file, "ü", "\xfc")
		named := restoring()
		named.Table.Encoding = "cp1252"

		for _, text := range []string{marked, western, "\uFEFF\uFEFF" + file} {
			w.apply("key,number\nacme/1,Nord\n", bulk.Options{Kind: invoiceKind, Replace: true})
			w.apply(text, named)
			if got := w.export(true); !strings.Contains(got, `"Süd"`) {
				w.Errorf("%.20q has restored %s", text, got)
			}
		}
		w.apply(marked, restoring())
		w.refused(marked, bulk.Options{Kind: invoiceKind}, "the file is an export")
		w.refused(western, restoring(), "the text is not UTF-8")
		w.refused(strings.Replace(marked, "\xfc\x00", "\x00\xd8", 1), restoring(), "the text is not UTF-16")
	})
}
