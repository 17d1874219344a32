//go:build slow

package bulk_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// The home also has actors of a kind that this cluster lacks.
func TestOnlyTheClusterOfAnExportLeavesOutAKind(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		all := slices.Collect(strings.Lines(w.export(true)))
		body := strings.Join(all[1:len(all)-1], "")
		end := fmt.Sprintf(`{"type":"end","actors":2,"lines":%d}`, 2*len(all)-3)
		file := all[0] + strings.ReplaceAll(body, `.v1.Invoice"`, `.v1.Payment"`) + body + end

		o := bulk.Options{Hidden: true, As: bulk.Home("tenant", "copy")}
		cluster := regexp.MustCompile(`,"cluster":"[^"]+"`)
		w.refused(cluster.ReplaceAllString(file, `,"cluster":"other"`), o, "nothing was written", "Payment")
		w.refused(cluster.ReplaceAllString(file, ""), o, "nothing was written", "Payment")

		m := w.check(file, o)
		r, err := m.Apply(w.Context())
		if err != nil || len(r.LeftOut) != 1 || !slices.Equal(r.LeftOut, m.Preview().LeftOut) {
			w.Fatalf("the import gives %+v and %v", r, err)
		}
		w.wantTexts(r.LeftOut[0], "actors of tenants.v1.Payment", "(1, first in line")
		w.wantCents("copy/1", 1)
	})
}
