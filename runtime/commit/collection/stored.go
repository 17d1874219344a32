package collection

import (
	"context"

	"github.com/cajun-go/cajun/state"
)

// Read returns a page of a stored collection without the actor's owner, for operators and for copies. It skips the gaps of the header.
// q has one span, and needs neither a collection nor a fence.
func Read(ctx context.Context, store state.Store, h Header, q state.RowQuery) (state.RowPage, error) {
	if h.IsBacklog() && !h.HasPieces() {
		return readBacklog(ctx, store, h, q)
	}
	return readVisible(ctx, store, h, q)
}

// readBacklog is Read for a backlog, whose elements it makes whole.
func readBacklog(ctx context.Context, store state.Store, h Header, q state.RowQuery) (state.RowPage, error) {
	for first := ""; ; {
		stored, err := readVisible(ctx, store, h, q)
		if err != nil {
			return stored, err
		}

		lacksLender := false
		ls := lenders{read: func(key string) ([]byte, error) {
			found, err := readVisible(ctx, store, h, state.RowQuery{Actor: q.Actor, Spans: []state.Span{state.KeySpan(key)}, Limit: 1})
			if err != nil || len(found.Rows) == 0 {
				lacksLender = true
				return nil, err
			}
			return found.Rows[0].Value, nil
		}}
		page, err := ls.wholePage(stored)
		if err != nil || !lacksLender || stored.Rows[0].Name == first {
			return page, err
		}
		first = stored.Rows[0].Name // the lender is lost only if the queue has not moved since this read
	}
}

// readVisible is Read for rows as they are stored.
func readVisible(ctx context.Context, store state.Store, h Header, q state.RowQuery) (page state.RowPage, err error) {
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
