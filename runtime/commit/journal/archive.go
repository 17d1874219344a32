package journal

import (
	"context"
	"fmt"
	"iter"
	"math"
	"sort"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file keeps the rows out of memory that only operators need: dead letters that are given up, and ended processes. These rows are
// the archive of an actor.
//
// The record has a summary of the archive. A commit that does not know the summary drops it, as findStored does. So a summary is never
// outdated, but it can be missing.

const (
	// archivePage is the number of rows in one read of a long list, and countedPage that in a read of only their names.
	archivePage, countedPage = 500, 10_000
	// pastPage is the number of ended processes in one read. Their readers usually want only the latest ones.
	pastPage = 101
)

// archive is what an actor knows about its rows that are not in memory.
type archive struct {
	// archived is the number of the dead letters in the archive.
	archived int
	// mayHaveProcesses is true if some of them may be processes, see process_dead.go.
	mayHaveProcesses bool
	// ends has the ends of the processes in the archive, and search tells how far the search for old ones is.
	ends   ends
	search pastSearch
	// pastSeen counts the ended processes that the load has returned, and those that were added since. The archive has more only if
	// that is FirstRows or higher.
	pastSeen int
}

// isInArchive reports whether the row with this name may belong to the archive.
func isInArchive(name string) bool {
	return strings.HasPrefix(name, deadRow) || strings.HasPrefix(name, pastRow) || strings.HasPrefix(name, stepRow)
}

// file notes a change of the archive, and returns the change that is left for the items in memory.
func (r *archive) file(c Change) Change {
	if c.wasArchived {
		r.archived--
	}
	switch prefix := c.name[:2]; {
	case c.row == nil:
	case prefix == deadRow && !isResident(c.row):
		r.archived = r.archived + 1
		c.row = nil
	case prefix == pastRow:
		r.ends.add(endOf(c.row))
		r.search.kept.add(endOf(c.row))
		r.pastSeen = r.pastSeen + 1
		c.row = nil
	}
	return c
}

// ArchiveSize has the numbers of the rows in an archive.
type ArchiveSize struct {
	// Dead counts the dead letters, and the steps if some of them are processes. Past counts the ended processes.
	Dead, Past int
}

// MeasureArchive returns a function that counts the rows of the archive until they are more than most. That function may read the store,
// and may be called beside the other methods. It is nil if the archive is certainly smaller.
func (a *Actor) MeasureArchive(most int) func(context.Context) (ArchiveSize, error) {
	a.assertLocked()
	size := ArchiveSize{Dead: a.archived}
	hasSteps := a.MayHaveArchivedProcesses()
	hasPast := a.pastSeen >= FirstRows && a.HasPast()
	if !hasSteps && !hasPast && size.Dead+FirstRows <= most {
		return nil
	}
	count := func(ctx context.Context, prefix string, n *int) error {
		q := state.RowQuery{Spans: []state.Span{state.PrefixSpan(prefix)}, Limit: countedPage, KeysOnly: true}
		for page, err := range source(a.ReadRows).pages(ctx, q) {
			*n += len(page.Rows)
			if err != nil || size.Dead+size.Past > most {
				return err
			}
		}
		return nil
	}
	return func(ctx context.Context) (_ ArchiveSize, err error) {
		if hasSteps {
			err = count(ctx, stepRow, &size.Dead)
		}
		if hasPast && err == nil {
			err = count(ctx, pastRow, &size.Past)
		}
		return size, err
	}
}

// summary returns the fields of the record that describe the archive, the long logs and the timers, or nil if a load needs none.
func (it *items) summary() *statev1.ActorRecord {
	logs := it.logSummaries()
	timers := it.timerSummary()
	if it.archived == 0 && it.ends.last == 0 && logs == nil && timers == nil {
		return nil
	}
	r := &statev1.ActorRecord{Dead: it.deadSummary(), Logs: logs, Timers: timers}
	if it.mayHaveProcesses {
		r.Dead, r.DeadWithProcesses = nil, r.GetDead()
	}
	if it.ends.last != 0 {
		r.Past = &statev1.PastSummary{FirstNanos: it.ends.first, LastNanos: it.ends.last}
	}
	return r
}

// summaryBytes returns more than the summary takes in the record after a turn.
func (it *items) summaryBytes(t Write) (bytes int) {
	const fixed, perNumber = 64, 10
	bytes = it.logSummaryBytes(t)
	if it.timerCount()+len(t.Changes) >= FirstRows {
		bytes += timerSummaryBytes
	}
	if it.archived == 0 && it.ends.last == 0 && len(t.Changes) == 0 {
		return bytes
	}
	return bytes + fixed + perNumber*(len(it.dead)+len(t.Changes))
}

// loadArchive reads what the actor has to know of its dead letters, steps and ended processes. rows has the result of the load.
func (a *Actor) loadArchive(ctx context.Context, record *statev1.ActorRecord, rows []state.Row) error {
	if dead := rowsWith(rows, deadRow); len(dead) > 0 {
		a.own().mayHaveProcesses = record.GetDeadWithProcesses() != nil
		if err := a.loadDead(ctx, deadSummaryIn(record), dead); err != nil {
			return err
		}
	}
	if err := a.loadSteps(ctx, rowsWith(rows, stepRow), record.GetLogs()); err != nil {
		return err
	}
	return a.loadPast(record.GetPast(), rowsWith(rows, pastRow))
}

// loadItems adds stored rows to the items.
func (a *Actor) loadItems(rows []state.Row) error {
	for _, row := range rows {
		if _, err := a.own().items.load(row); err != nil {
			return a.corrupt(fmt.Sprintf("row %q", row.Name), err)
		}
	}
	return nil
}

// rowsWith returns the rows whose names have a prefix. The rows are ordered by name.
func rowsWith(rows []state.Row, prefix string) []state.Row {
	rows = rows[sort.Search(len(rows), func(i int) bool { return rows[i].Name >= prefix }):]
	return rows[:sort.Search(len(rows), func(i int) bool { return !strings.HasPrefix(rows[i].Name, prefix) })]
}

// decodeNumbered returns the value of a row whose name is a prefix and a number. The field Sequence has that number.
func decodeNumbered(row state.Row) (task *statev1.StoredTask, err error) {
	err = checkNumbered(row, false)
	if err == nil {
		task, err = decodeTask(row)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: the row %q cannot be read: %w", ErrCorrupt, row.Name, err)
	}
	task.Sequence = numberInName(row.Name[2:])
	return task, nil
}

// numbersAfter returns the span of the rows with a prefix and a higher number.
func numbersAfter(prefix string, number uint64) state.Span {
	return state.Span{From: state.KeySpan(numberedName(prefix, number)).To, To: state.PrefixSpan(prefix).To}
}

// A source reads rows beside the record of one actor.
type source func(context.Context, state.RowQuery) (state.RowPage, error)

// sourceOf returns the rows of an actor for a reader that need not own it.
func sourceOf(store state.Store, a state.Actor) source {
	return func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
		ctx, cancel := context.WithTimeout(ctx, loadTimeout)
		defer cancel()
		q.Actor = a
		return store.Rows(ctx, q)
	}
}

// pages returns the rows of a query with one span, page by page. An error ends the list.
func (read source) pages(ctx context.Context, q state.RowQuery) iter.Seq2[state.RowPage, error] {
	return func(yield func(state.RowPage, error) bool) {
		for span := q.Spans[0]; !span.IsEmpty(); {
			q.Spans = []state.Span{span}
			page, err := read(ctx, q)
			if !yield(page, err) || err != nil || !page.More {
				return
			}
			if last := page.Rows[len(page.Rows)-1].Name; q.Descending {
				span.To = last
			} else {
				span.From = state.KeySpan(last).To
			}
		}
	}
}

// numbered returns the rows that exist with a prefix and one of the numbers, which ascend.
func (read source) numbered(ctx context.Context, prefix string, numbers []uint64) ([]state.Row, error) {
	names := make([]string, len(numbers))
	for i, n := range numbers {
		names[i] = numberedName(prefix, n)
	}
	return read.named(ctx, names)
}

// named returns the rows that exist with one of the names, which ascend.
func (read source) named(ctx context.Context, names []string) (rows []state.Row, err error) {
	spans := make([]state.Span, len(names))
	for i, name := range names {
		spans[i] = state.KeySpan(name)
	}
	for len(spans) > 0 {
		done := min(len(spans), state.MaxSpans)
		page, err := read(ctx, state.RowQuery{Spans: spans[:done], Limit: done + 1})
		if err != nil {
			return nil, err
		}
		rows = append(rows, page.Rows...)
		if page.More {
			done = sort.Search(done, func(i int) bool { return spans[i].From > rows[len(rows)-1].Name })
		}
		spans = spans[done:]
	}
	return rows, nil
}

// ReadDeadLetters returns the stored dead letters of an actor whose numbers are higher than after, in ascending order. The field
// Sequence has the number. Any node can call it. An error ends the list.
//
// The list leaves out dead letters that arrive after its first page was read. Otherwise it would never end for a reader that sends
// them again while their handler still fails.
func ReadDeadLetters(ctx context.Context, store state.Store, a state.Actor, after uint64) iter.Seq2[*statev1.StoredTask, error] {
	return func(yield func(*statev1.StoredTask, error) bool) {
		read := sourceOf(store, a)
		last := uint64(math.MaxUint64)
		for page, err := range read.pages(ctx, state.RowQuery{Spans: []state.Span{numbersAfter(deadRow, after)}, Limit: archivePage}) {
			if err == nil && page.More && last == math.MaxUint64 {
				last, err = LastDeadLetter(ctx, store, a)
			}
			if err != nil {
				yield(nil, err)
				return
			}
			for _, row := range page.Rows {
				if task, err := decodeNumbered(row); task.GetSequence() > last || !yield(task, err) || err != nil {
					return
				}
			}
		}
	}
}

// LastDeadLetter returns the highest number of the stored dead letters of an actor, or 0. Any node can call it.
func LastDeadLetter(ctx context.Context, store state.Store, a state.Actor) (uint64, error) {
	page, err := sourceOf(store, a)(ctx, state.RowQuery{Spans: []state.Span{state.PrefixSpan(deadRow)}, Limit: 1, Descending: true})
	if err != nil || len(page.Rows) == 0 {
		return 0, err
	}
	task, err := decodeNumbered(page.Rows[0])
	return task.GetSequence(), err
}

// ReadPast returns the stored records of the ended processes of an actor whose numbers are lower than before, the latest start first.
// The field Sequence has the number. Some may be older than their time to keep. Any node can call it. An error ends the list.
func ReadPast(ctx context.Context, store state.Store, a state.Actor, before uint64) iter.Seq2[*statev1.StoredTask, error] {
	return sourceOf(store, a).past(ctx, before)
}

// ReadPast is the function ReadPast for the owner. Store all turns before. It may be called beside the other methods.
func (a *Actor) ReadPast(ctx context.Context, before uint64) iter.Seq2[*statev1.StoredTask, error] {
	return source(a.ReadRows).past(ctx, before)
}

func (read source) past(ctx context.Context, before uint64) iter.Seq2[*statev1.StoredTask, error] {
	return func(yield func(*statev1.StoredTask, error) bool) {
		q := state.RowQuery{Spans: []state.Span{{From: pastRow, To: numberedName(pastRow, before)}}, Limit: pastPage, Descending: true}
		for page, err := range read.pages(ctx, q) {
			if err != nil {
				yield(nil, err)
				return
			}
			for _, row := range page.Rows {
				if task, err := decodeNumbered(row); !yield(task, err) || err != nil {
					return
				}
			}
		}
	}
}
