package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const historyIsWhole promise = "history: each stored change since the last deletion has one entry, and nothing else has"

// History compares the history of each cell with its stored runs.
func (catalog) History() feature {
	return feature{100, []promise{historyIsWhole}, func(w *history, _ *rand.Rand) {
		w.inspections = append(w.inspections, func(ctx context.Context) {
			for _, key := range w.cells {
				changes, err := w.readHistory(ctx, key, "last")
				w.locked(func() {
					var got, want []moment
					for _, c := range changes {
						got = append(got, moment(numberAfter(c.GetNew(), "")))
					}
					for r := subject[run](&w.trace, w.store.states[key].GetLast()); r != nil; r = r.saw {
						want = append(want, r.id)
					}
					w.expect(historyIsWhole, err == nil && slices.Equal(got, want), "%s has the runs %v, and the entries %v, %v", key, want, got, err)
				})
			}
		})
	}}
}

// readHistory returns the changes of a field in the history of a cell, the newest first. It asks as the console does.
func (w *history) readHistory(ctx context.Context, key, field string) (changes []*historyv1.Change, err error) {
	for r := (&adminv1.ReadHistoryRequest{Kind: promisesv1cajun.CellKind, Key: key, Field: field}); ; {
		page, err := extend.Engine(w.cluster.Client()).Collections().ReadHistory(ctx, r)
		for _, e := range page.GetEntries() {
			changes = append(changes, e.GetChanges()...)
		}
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return changes, err
		}
	}
}
