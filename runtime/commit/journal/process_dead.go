package journal

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file moves processes that are dead letters to the archive and back, so that any number of them leaves room for new ones. Their
// steps stay in their rows. The latest ones stay in memory, where operators see them among the processes of the actor.
//
// Both moves need turns of their own, because Restore cannot undo them.

const (
	// ResidentDeadProcesses is the number of the dead processes that stay in memory. None stays if the items have more than heldDeadBytes.
	ResidentDeadProcesses = 64
	residentDeadBytes     = 4 << 20
)

// isResidentProcess reports whether a dead letter is a process that is loaded with its actor.
func isResidentProcess(row *statev1.StoredTask) bool {
	return row.GetStartedNanos() != 0 && !row.GetIsArchived()
}

// ArchiveProcesses returns the changes of a turn that moves the oldest dead processes to the archive, or nil if all may stay. Those for
// which isNeeded is true stay.
func (it *items) ArchiveProcesses(isNeeded func(*statev1.StoredTask) bool) (changes []Change) {
	excess := it.stopped - ResidentDeadProcesses
	bytes := 0
	if it.bytes > residentDeadBytes {
		excess = it.stopped
	}
	if excess <= 0 {
		return nil
	}
	for _, number := range it.resident {
		if !isResidentProcess(it.dead[number]) || isNeeded(it.dead[number]) {
			continue
		}
		row := proto.CloneOf(it.dead[number])
		row.IsArchived = true
		if isResident(row) { // it blocks a queue
			continue
		}
		changes, bytes = append(changes, PutDead(number, row)), bytes+proto.Size(row)
		if len(changes) == min(excess, MaxChanges/2) || bytes >= MaxItem/2 {
			break
		}
	}
	return changes
}

// FetchProcess returns the change that brings a process from ReadArchived back into memory as a dead letter, and the size of its rows. It
// may be called beside the other methods.
func (a *Actor) FetchProcess(ctx context.Context, archived *statev1.StoredTask) (c Change, bytes int, err error) {
	number := archived.GetSequence()
	row := proto.CloneOf(archived)
	row.Sequence = 0
	row.IsArchived = false
	var fetched items
	if err := a.readSteps(ctx, []state.Span{stepsOf(number)}, &fetched); err != nil {
		return c, 0, err
	}
	c = PutDead(number, row)
	c.wasArchived, c.steps = true, fetched.steps[number]
	return c, fetched.bytes + proto.Size(row), nil
}

// MayHaveArchivedProcesses returns false if no dead letter in the archive is a process.
func (r *archive) MayHaveArchivedProcesses() bool { return r.mayHaveProcesses && r.archived > 0 }

// ReadArchivedProcesses reads one page of the dead letters behind a number. It returns the processes in the archive up to the number last,
// like ReadArchived. It leaves out corrupt rows, which cannot go on either.
func (a *Actor) ReadArchivedProcesses(ctx context.Context, after uint64) (found []*statev1.StoredTask, last uint64, _ error) {
	found, last, err := a.ReadArchivePage(ctx, after)
	return slices.DeleteFunc(found, func(row *statev1.StoredTask) bool { return !row.GetIsArchived() }), last, err
}

// ReadArchivePage is ReadArchivedProcesses for all dead letters in the archive.
func (a *Actor) ReadArchivePage(ctx context.Context, after uint64) (found []*statev1.StoredTask, last uint64, _ error) {
	page, err := a.ReadRows(ctx, state.RowQuery{Spans: []state.Span{numbersAfter(deadRow, after)}, Limit: archivePage})
	if err != nil {
		return nil, after, err
	}
	for _, row := range page.Rows {
		if task, err := decodeNumbered(row); err == nil && !isResident(task) {
			found = append(found, task)
		}
	}
	if !page.More {
		return found, math.MaxUint64, nil
	}
	end := page.Rows[len(page.Rows)-1]
	if err := checkNumbered(end, false); err != nil {
		return nil, after, a.corrupt(fmt.Sprintf("row %q", end.Name), err)
	}
	return found, numberInName(end.Name[len(deadRow):]), nil
}

// HasArchivedCompensations reads the archive until it finds a process that must compensate. Store all turns before. It may be called beside
// the other methods.
func (a *Actor) HasArchivedCompensations(ctx context.Context) (bool, error) {
	for after := uint64(0); after != math.MaxUint64; {
		found, last, err := a.ReadArchivedProcesses(ctx, after)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(found, MustCompensate) {
			return true, nil
		}
		after = last
	}
	return false, nil
}

// ReplaceArchived changes a process from ReadArchivedProcesses, which stays in the archive. It modifies the row.
func ReplaceArchived(row *statev1.StoredTask) Change {
	c := PutDead(row.GetSequence(), row)
	row.Sequence = 0
	c.wasArchived = true
	return c
}

// moveSteps lets the steps in memory follow a change that moves their process.
func (it *items) moveSteps(c Change) {
	number := c.name[len(deadRow):]
	if c.row.GetIsArchived() && !isResident(c.row) {
		it.mayHaveProcesses = true
		it.setStep(number, nil)
	}
	for name, row := range c.steps {
		it.setStep(number+name, row)
	}
}

func stepsOf(process uint64) state.Span { return state.PrefixSpan(numberedName(stepRow, process)) }

// loadSteps reads the steps of the processes in memory. first has the rows that the load has returned. It leaves out finished steps of
// the logs with these summaries, unless first has them already.
func (a *Actor) loadSteps(ctx context.Context, first []state.Row, summaries []*statev1.LogSummary) error {
	if len(first) == 0 {
		return nil
	}
	hasAll := len(first) < FirstRows
	if hasAll && !invariant.Thorough {
		summaries = nil
	}

	wanted := first
	spans := []state.Span{state.PrefixSpan(stepRow)}
	if a.mayHaveProcesses || len(summaries) > 0 {
		spans = a.spansOfSteps(summaries)
		wanted = rowsIn(first, spans)
	}
	if err := a.loadItems(wanted); err != nil {
		return err
	}
	if !hasAll {
		rest := spansFrom(spans, state.KeySpan(first[len(first)-1].Name).To)
		if err := a.readSteps(ctx, rest, &a.own().items); err != nil {
			return err
		}
	}
	a.own().noteUnread(summaries)
	return nil
}

// spansOfSteps returns the ascending spans with the results, and with the steps that the processes in memory need.
func (a *Actor) spansOfSteps(summaries []*statev1.LogSummary) (spans []state.Span) {
	numbers := slices.AppendSeq(slices.Clone([]uint64(a.resident)), maps.Keys(a.bySequence))
	numbers = append(numbers, ResultsNumber)
	slices.Sort(numbers)
	for _, number := range numbers {
		spans = append(spans, spansToLoad(number, summaries)...)
	}
	return spans
}

// rowsIn returns the rows that are in one of the spans. Both ascend.
func rowsIn(rows []state.Row, spans []state.Span) (found []state.Row) {
	for _, row := range rows {
		for len(spans) > 0 && spans[0].To <= row.Name {
			spans = spans[1:]
		}
		if len(spans) > 0 && spans[0].Contains(row.Name) {
			found = append(found, row)
		}
	}
	return found
}

// readSteps adds the stored rows in some ascending spans to items.
func (a *Actor) readSteps(ctx context.Context, spans []state.Span, to *items) error {
	for len(spans) > 0 {
		n := min(len(spans), state.MaxSpans)
		page, err := a.ReadRows(ctx, state.RowQuery{Spans: spans[:n], Limit: archivePage})
		if err != nil {
			return err
		}
		for _, row := range page.Rows {
			if _, err := to.load(row); err != nil {
				return a.corrupt(fmt.Sprintf("row %q", row.Name), err)
			}
		}
		if page.More {
			spans = spansFrom(spans, state.KeySpan(page.Rows[len(page.Rows)-1].Name).To)
		} else {
			spans = spans[n:]
		}
	}
	return nil
}

// spansFrom returns the parts of some spans from a name on.
func spansFrom(spans []state.Span, name string) (rest []state.Span) {
	for _, s := range spans {
		s.From = max(s.From, name)
		if !s.IsEmpty() {
			rest = append(rest, s)
		}
	}
	return rest
}
