//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/importer"
)

// This file has repairs whose cost the size of their file does not show.

// One step has all lines, and no commit has room for their rows.
func TestUpdateOfRowsWithLargeOtherFields(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const rows = 110
		w.apply(manyLines("key,number,text", "acme/1,%d,"+strings.Repeat("x", 8000), rows), bulk.Options{Kind: invoiceKind, Rows: "lines"})
		file := manyLines("key,number,discount", "acme/1,%d,5", rows)
		o := bulk.Options{Kind: invoiceKind, Rows: "lines", Update: true, Hidden: true}
		w.apply(file, o)
		if p := w.check(file, o).Preview(); p.Unchanged != rows {
			w.Errorf("%d rows have the new value", p.Unchanged)
		}
	})
}

// No request of a console has room for both values.
func TestUpdateOfALargeValueIsRefused(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := func(letter string) string { return "key,scan\nacme/1," + strings.Repeat(letter, 600<<10) + "\n" }
		w.apply(file("a"), bulk.Options{Kind: invoiceKind})
		w.refused(file("b"), bulk.Options{Kind: invoiceKind, Update: true}, "use --replace")
		w.apply(file("b"), bulk.Options{Kind: invoiceKind, Replace: true})
	})
}

// Each actor takes the unique value of another one, as after: select key, number + 1.
func TestChainOfUniqueValuesTakesFewStepsForEach(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const actors = 60
		before := "key,number\n"
		after := "key,number\n"
		for i, number := range rand.New(rand.NewPCG(1, 2)).Perm(actors) {
			before, after = before+fmt.Sprintf("acme/%d,%d\n", i, number), after+fmt.Sprintf("acme/%d,%d\n", i, number+1)
		}
		w.apply(before, bulk.Options{Kind: invoiceKind})
		service := &countingService{Service: serviceOf(w.node)}
		m, err := importer.Check(w.Context(), service, strings.NewReader(after), importer.Options{Kind: invoiceKind, Update: true, Folder: w.folder})
		w.Must(err)
		defer m.Close()
		if r, err := m.Apply(w.Context()); err != nil || r.Written != actors || r.Failed > 0 || service.steps.Load() > 5*actors {
			w.Errorf("after %d steps, the import gives %+v and %v", service.steps.Load(), r, err)
		}
	})
}

// countingService counts the steps of imports.
type countingService struct {
	*bulkapi.Service
	steps atomic.Int64
}

func (c *countingService) Import(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	c.steps.Add(int64(len(r.GetActors())))
	return c.Service.Import(ctx, r)
}
