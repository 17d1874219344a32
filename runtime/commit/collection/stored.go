package collection

import (
	"context"

	"github.com/cajun-go/cajun/state"
)

// Read returns a page of a stored collection without the actor's owner, for operators and for copies. It skips the gaps of the header.
// q has one span, and needs neither a collection nor a fence.
func Read(ctx context.Context, store state.Store, h Header, q state.RowQuery) (page state.RowPage, err error) {
	spans := h.Visible(q.Spans[0])
	for q.Collection = h.ID; len(spans) > 0 && len(page.Rows) == 0; {
		if n := min(len(spans), state.MaxSpans); q.Descending {
			q.Spans, spans = spans[len(spans)-n:], spans[:len(spans)-n]
		} else {
			q.Spans = spans[:n]
			spans = spans[n:]
		}
		page, err = store.Rows(ctx, q)
		if err != nil {
			return page, err
		}
	}
	page.More = page.More || len(spans) > 0
	return page, nil
}
