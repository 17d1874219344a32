package storecopy

import (
	"context"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/store/format1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// scannedRows is the number of rows from which a scan may have left out some of an actor's rows.
const scannedRows = 64

// pageRows is the number of rows that one read returns.
const pageRows = 2000

// withFirstRows returns a context whose scans return only the first rows of large actors. The names of all rows of the framework
// begin with a small letter.
func withFirstRows(ctx context.Context) context.Context {
	return state.WithFirstRows(ctx, &state.FirstRows{Prefixes: strings.Split("abcdefghijklmnopqrstuvwxyz", ""), Limit: scannedRows})
}

// eachPage calls do for all rows of an actor, a page at a time: first for those beside its record, and then for those of its
// collections. It leaves out the rows in gaps, because they are deleted. The rows have the format of the present release, also
// if no node of it has used the store yet.
//
// A broadcast may have yet to read the rows in gaps, or an import to show them. Then they are included, and hide gets their header after them.
func eachPage(ctx context.Context, s state.Store, a actor, do func(id uint64, rows []state.Row) error, hide func(collection.Header) error) error {
	var headers collection.Headers
	var kept []uint64
	beside := func(_ uint64, rows []state.Row) error {
		kept = append(kept, journal.BroadcastCollections(rows)...)
		found, err := collection.HeadersIn(rows, nil)
		for i := 0; i < len(rows) && err == nil; i++ {
			rows[i].Value, _, err = format1.Convert(rows[i])
		}
		headers = append(headers, found...)
		if err != nil {
			return err
		}
		return do(state.RecordRows, rows)
	}
	var err error
	if len(a.Rows) < scannedRows {
		err = beside(state.RecordRows, a.Rows)
	} else {
		err = eachPageOf(ctx, s, a, collection.Header{ID: state.RecordRows}, beside)
	}
	for i := 0; i < len(headers) && err == nil; i++ {
		if h := headers[i]; len(h.Gaps) == 0 || (!h.IsStaged() && !slices.Contains(kept, h.ID)) {
			err = eachPageOf(ctx, s, a, h, do)
		} else {
			err = eachPageOf(ctx, s, a, collection.Header{ID: h.ID}, do)
			if err == nil {
				err = hide(h)
			}
		}
	}
	return err
}

// eachPageOf is eachPage for one collection, or for state.RecordRows.
func eachPageOf(ctx context.Context, s state.Store, a actor, h collection.Header, do func(id uint64, rows []state.Row) error) error {
	rest := state.AllKeys()
	if h.ID == state.RecordRows {
		rest.To = strings.Repeat("\xff", state.MaxNameBytes+1)
	}
	for {
		page, err := collection.Read(ctx, s, h, state.RowQuery{Actor: a.id(), Spans: []state.Span{rest}, Limit: pageRows})
		if err != nil || len(page.Rows) == 0 {
			return err
		}
		rest.From = state.KeySpan(page.Rows[len(page.Rows)-1].Name).To
		if err := do(h.ID, page.Rows); err != nil || !page.More {
			return err
		}
	}
}
