//go:build slow

package bulk_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// wantZeroCents checks which invoices the index has for 0 cents.
func (w *invoices) wantZeroCents(want ...string) {
	w.Helper()
	var got []string
	for pid, err := range tenantsv1cajun.InvoicesByCents(w.node).Is(0).All(w.Context()) {
		w.Must(err)
		got = append(got, pid.Key())
	}
	if !slices.Equal(got, want) {
		w.Errorf("the invoices with 0 cents are %q, want %q", got, want)
	}
}

// TestEmptyStateSurvivesExport also has a deleted actor, whose line is there because of an idempotency key.
func TestEmptyStateSurvivesExport(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/deleted", homeadmin.Add(1))
		remove := w.Request(func(ctx context.Context, i *homeadmin.Invoice) error { return i.Self.Delete(ctx) })
		_, err := w.invoice("acme/deleted").Run(cajun.WithIdempotencyKey(w.Context(), "k"), remove)
		w.Must(err)
		w.run("acme/edited", homeadmin.Add(77))
		w.run("acme/empty", homeadmin.Add(1))
		w.run("acme/empty", homeadmin.Add(-1))
		w.run("acme/hidden", func(_ context.Context, i *homeadmin.Invoice) error { i.State.Iban = "x"; return nil })
		whole := w.export(true)
		redacted := strings.Replace(w.export(false), `"77"`, `"0"`, 1)
		w.wantTexts(whole, "acme/deleted")

		w.run("acme/later", homeadmin.Add(1))
		w.run("acme/later", homeadmin.Add(-1))
		w.apply(whole, restoring())
		w.wantZeroCents("acme/empty", "acme/hidden")

		w.start(3, w.Host())
		w.apply(redacted, bulk.Options{})
		w.wantZeroCents("acme/edited", "acme/empty", "acme/hidden")
	})
}

func TestImportOfZeroValues(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const zero, five = "key,cents\nacme/1,0\n", "key,cents\nacme/1,5\n"
		o := bulk.Options{Kind: invoiceKind}
		w.apply(zero, o)
		w.wantZeroCents("acme/1")
		if r := w.apply(zero, o); r.Written != 0 {
			w.Errorf("the same file gives %+v", r)
		}
		w.refused(five, o, "exists with other values")
		w.apply(five, bulk.Options{Kind: invoiceKind, Update: true})
		w.wantCents("acme/1", 5)
		w.apply(zero, bulk.Options{Kind: invoiceKind, Update: true})
		w.wantZeroCents("acme/1")
	})
}
