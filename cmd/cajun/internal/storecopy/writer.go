package storecopy

import (
	"context"

	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// size is what commits count against the limits of a store.
type size struct{ rows, collectionRows, bytes int }

func sizeOf(c state.Commit) size { return size{c.RowCount(), c.CollectionRowCount(), c.Size()} }

func (s size) plus(other size) size {
	return size{s.rows + other.rows, s.collectionRows + other.collectionRows, s.bytes + other.bytes}
}

func (s size) fits(l state.Limits) bool {
	return s.rows <= l.Rows && s.collectionRows <= l.CollectionRows && s.bytes <= l.Bytes
}

// writer writes actors whose shards have one fence. It collects small actors into one transaction, and divides large ones. Their versions
// start again, because they are only compared by nodes that have loaded the actor.
type writer struct {
	to     state.Store
	fence  state.Fence
	limits state.Limits
	// group has the commits of the next transaction, and next is the commit of the present actor.
	group               []state.Commit
	next                state.Commit
	groupSize, nextSize size
}

// begin makes the next commit that of a version of an actor.
func (w *writer) begin(a state.Actor, version uint64) {
	w.next = state.Commit{Actor: a, Fence: w.fence, Version: version}
	w.nextSize = sizeOf(w.next)
}

// put adds rows to the present actor. The rows of its collections must come in their order.
func (w *writer) put(ctx context.Context, id uint64, rows []state.Row) error {
	more := size{rows: 1}
	if id != state.RecordRows {
		more = size{collectionRows: 1}
	}
	for _, row := range rows {
		more.bytes = len(row.Name) + len(row.Value)
		if err := w.makeRoom(ctx, more); err != nil {
			return err
		}
		switch c, n := &w.next, len(w.next.Collections); {
		case id == state.RecordRows:
			c.Put = append(c.Put, row)
		case n > 0 && c.Collections[n-1].Collection == id:
			c.Collections[n-1].Put = append(c.Collections[n-1].Put, row)
		default:
			c.Collections = append(c.Collections, state.CollectionChange{Collection: id, Put: []state.Row{row}})
		}
	}
	return nil
}

// hide keeps the rows in the gaps of the latest collection out of SQL views.
func (w *writer) hide(ctx context.Context, h collection.Header) error {
	change := state.CollectionChange{Collection: h.ID, SetsGaps: true, Gaps: h.Gaps}
	more := sizeOf(state.Commit{Collections: []state.CollectionChange{change}})
	if err := w.makeRoom(ctx, more); err != nil {
		return err
	}
	if c, n := &w.next, len(w.next.Collections); n > 0 && c.Collections[n-1].Collection == h.ID {
		change.Put = c.Collections[n-1].Put
		c.Collections = c.Collections[:n-1]
	}
	w.next.Collections = append(w.next.Collections, change)
	return nil
}

// end adds everything else of the present actor. So a large record is written only once.
func (w *writer) end(ctx context.Context, a actor) error {
	rest := state.Commit{Actor: a.id(), Record: a.Record, PutIndex: a.index}
	if a.agenda != (state.Agenda{}) {
		rest.Agenda = &a.agenda
	}
	if err := w.makeRoom(ctx, sizeOf(rest)); err != nil {
		return err
	}
	w.next.Record = rest.Record
	w.next.PutIndex = rest.PutIndex
	w.next.Agenda = rest.Agenda
	return w.add(ctx)
}

// makeRoom writes the rows of the present actor if they do not fit into one commit with more.
func (w *writer) makeRoom(ctx context.Context, more size) error {
	if !w.nextSize.plus(more).fits(w.limits) && w.nextSize.rows+w.nextSize.collectionRows > 0 {
		if err := w.add(ctx); err != nil {
			return err
		}
		if err := w.flush(ctx); err != nil { // an actor may appear only once in a transaction
			return err
		}
		w.begin(w.next.Actor, w.next.Version+1)
	}
	w.nextSize = w.nextSize.plus(more)
	return nil
}

// add adds the next commit to the group.
func (w *writer) add(ctx context.Context) error {
	if len(w.group) == w.limits.Commits || !w.groupSize.plus(w.nextSize).fits(w.limits) {
		if err := w.flush(ctx); err != nil {
			return err
		}
	}
	w.group, w.groupSize = append(w.group, w.next), w.groupSize.plus(w.nextSize)
	return nil
}

func (w *writer) flush(ctx context.Context) error {
	if len(w.group) == 0 {
		return nil
	}
	err := w.to.Commit(ctx, w.group)
	w.group = nil
	w.groupSize = size{}
	return err
}
