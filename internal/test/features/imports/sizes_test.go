package imports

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
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file has repairs whose cost the size of their file does not show.

// One step has all lines, and no commit has room for their rows.
func TestUpdateOfRowsWithLargeOtherFields(t *testing.T) {
	test(t, func(w *world) {
		const rows = 110
		w.apply(lines("key,number,text", "acme/1,%d,"+strings.Repeat("x", 8000), rows), bulk.Options{Kind: kind, Rows: "lines"})
		file := lines("key,number,discount", "acme/1,%d,5", rows)
		o := bulk.Options{Kind: kind, Rows: "lines", Update: true, Hidden: true}
		w.apply(file, o)
		if p := w.check(file, o).Preview(); p.Unchanged != rows {
			w.Errorf("%d rows have the new value", p.Unchanged)
		}
	})
}

// No request of a console has room for both values.
func TestUpdateOfALargeValueIsRefused(t *testing.T) {
	test(t, func(w *world) {
		file := func(letter string) string { return "key,scan\nacme/1," + strings.Repeat(letter, 600<<10) + "\n" }
		w.apply(file("a"), bulk.Options{Kind: kind})
		w.refused(file("b"), bulk.Options{Kind: kind, Update: true}, "use --replace")
		w.apply(file("b"), bulk.Options{Kind: kind, Replace: true})
	})
}

// Each actor takes the unique value of another one, as after: select key, number + 1.
func TestChainOfUniqueValuesTakesFewStepsForEach(t *testing.T) {
	test(t, func(w *world) {
		const actors = 60
		before := "key,number\n"
		after := "key,number\n"
		for i, number := range rand.New(rand.NewPCG(1, 2)).Perm(actors) {
			before, after = before+fmt.Sprintf("acme/%d,%d\n", i, number), after+fmt.Sprintf("acme/%d,%d\n", i, number+1)
		}
		w.apply(before, bulk.Options{Kind: kind})
		service := &counted{Service: bulkapi.New(engine.InspectorOf(extend.Engine(w.node)))}
		m, err := importer.Check(w.Context(), service, strings.NewReader(after), importer.Options{Kind: kind, Update: true, Folder: w.folder})
		if err != nil {
			w.Fatal(err)
		}
		defer m.Close()
		if r, err := m.Apply(w.Context()); err != nil || r.Written != actors || r.Failed > 0 || service.steps.Load() > 5*actors {
			w.Errorf("after %d steps, the import gives %+v and %v", service.steps.Load(), r, err)
		}
	})
}

// counted counts the steps of imports.
type counted struct {
	*bulkapi.Service
	steps atomic.Int64
}

func (c *counted) Import(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	c.steps.Add(int64(len(r.GetActors())))
	return c.Service.Import(ctx, r)
}
