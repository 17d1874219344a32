package journal

import (
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// This file decides which dead letters an actor keeps in memory. The others are in its archive, see archive.go.

// KeepsNumber reports whether a dead letter is sent again under its old number. Then the receiver recognizes it, because it is retried or
// may have been handled. Any other dead letter gets a new number, so neither its sender nor its receiver has to remember the old one.
func KeepsNumber(row *statev1.StoredTask) bool {
	return row != nil && !row.GetInbox() && (isRetried(row) ||
		(row.GetRetry().GetMaybe() && guarantee.Level(row.GetMessage().GetLevel()) == guarantee.ExactlyOnce))
}

func isRetried(row *statev1.StoredTask) bool { return row.GetRetry().GetRetryNanos() != 0 }

// IsRetriedHere reports whether a dead letter, which may be nil, is a message that its own actor retries.
func IsRetriedHere(row *statev1.StoredTask) bool {
	return row.GetInbox() && isRetried(row) && row.GetStartedNanos() == 0
}

// RetriedHere calls yield for each dead letter for which IsRetriedHere is true, ordered by sequence.
func (it *items) RetriedHere(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	for _, sequence := range it.resident {
		if row := it.dead[sequence]; IsRetriedHere(row) && !yield(sequence, row) {
			return
		}
	}
}

// isResident reports whether an actor needs a dead letter in memory. That is so if it is retried, if the watermark must not pass its number,
// if it is one of the latest processes, or if it blocks a queue.
func isResident(row *statev1.StoredTask) bool {
	return isRetried(row) || KeepsNumber(row) || isResidentProcess(row) || row.GetRetry().GetBlocks()
}

// RemoveArchived removes a dead letter that ReadArchived has returned in the same turn.
func RemoveArchived(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(deadRow, sequence), wasArchived: true, removed: row}
}

// deadLetters has the numbers of the dead letters in memory.
type deadLetters struct {
	resident sequences
	// retried is the number of those that are retried, and stopped of those that are processes.
	retried, stopped int
	lines            lines
}

// replace notes that a dead letter in memory has changed. Both rows can be nil.
func (d *deadLetters) replace(sequence uint64, old, row *statev1.StoredTask) {
	d.resident.set(sequence, row != nil)
	d.lines.set(sequence, old, false)
	d.lines.set(sequence, row, true)
	d.count(old, -1)
	d.count(row, 1)
}

func (d *deadLetters) count(row *statev1.StoredTask, n int) {
	if isResidentProcess(row) {
		d.stopped += n
	} else if isRetried(row) {
		d.retried += n
	}
}

// StoppedProcesses returns the number of dead letters in memory that are processes.
func (d *deadLetters) StoppedProcesses() int { return d.stopped }

// deadSummary returns the summary for the record. It is nil if a load can read all dead letters without waste.
func (it *items) deadSummary() *statev1.DeadSummary {
	if it.archived == 0 || it.archived+len(it.resident) < FirstRows {
		return nil
	}
	s := &statev1.DeadSummary{Archived: uint64(it.archived), Held: slices.Clone(it.resident)}
	for i := len(s.Held) - 1; i > 0; i-- {
		s.Held[i] -= s.Held[i-1]
	}
	return s
}

// deadSummaryIn returns the summary in a record, or nil.
func deadSummaryIn(record *statev1.ActorRecord) *statev1.DeadSummary {
	return cmp.Or(record.GetDead(), record.GetDeadWithProcesses())
}

// residentRows returns the rows of the dead letters that a summary lists. first has the rows that the load has returned. Rows are missing if
// the actor has changed since then.
func (read source) residentRows(ctx context.Context, s *statev1.DeadSummary, first []state.Row) (rows []state.Row, err error) {
	var others []uint64
	sequence := uint64(0)
	for _, step := range s.GetHeld() {
		sequence += step
		if row := rowsWith(first, numberedName(deadRow, sequence)); len(row) > 0 {
			rows = append(rows, row[0])
		} else {
			others = append(others, sequence)
		}
	}
	more, err := read.numbered(ctx, deadRow, others)
	return append(rows, more...), err
}

// loadDead reads the resident dead letters, and counts the others. first has the rows that the load has returned, and s may
// be nil.
func (a *Actor) loadDead(ctx context.Context, s *statev1.DeadSummary, first []state.Row) error {
	read := source(a.ReadRows)
	if s != nil {
		rows, err := read.residentRows(ctx, s, first)
		if err == nil {
			err = a.loadItems(rows)
		}
		a.own().archived += int(s.GetArchived()) // the rows that the summary lists may have turned out to be archived, too
		return err
	}
	if err := a.loadItems(first); err != nil || len(first) < FirstRows {
		return err
	}
	rest := numbersAfter(deadRow, numberInName(first[len(first)-1].Name[2:]))
	for page, err := range read.pages(ctx, state.RowQuery{Spans: []state.Span{rest}, Limit: archivePage}) {
		if err == nil {
			err = a.loadItems(page.Rows)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// peekItems reads an actor that the caller need not own. The rows have at least the resident dead letters. isWhole is false
// if some of these have left meanwhile, perhaps to the outbox. See state.Peek for fence.
func peekItems(ctx context.Context, store state.Store, a state.Actor, fence *state.Fence) (s state.Snapshot, isWhole bool, err error) {
	ctx = WithFirstRows(ctx)
	s, err = state.Peek(ctx, store, a, fence)
	first := rowsWith(s.Rows, deadRow)
	if err != nil || len(first) < FirstRows {
		return s, true, err
	}
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(s.Record, record); err != nil {
		return s, false, err
	}
	if deadSummaryIn(record) == nil { // pages would not be of one moment
		s, err = state.Peek(withAllRows(ctx, deadRow), store, a, fence)
		return s, true, err
	}
	resident, err := sourceOf(store, a).residentRows(ctx, deadSummaryIn(record), first)
	s.Rows = append(s.Rows, resident...)
	return s, len(resident) == len(deadSummaryIn(record).GetHeld()), err
}

// withAllRows changes a context of WithFirstRows for a reader that needs all rows with one prefix.
func withAllRows(ctx context.Context, prefix string) context.Context {
	first := *state.FirstRowsFrom(ctx)
	first.Prefixes = slices.DeleteFunc(slices.Clone(first.Prefixes), func(p string) bool { return p == prefix })
	return state.WithFirstRows(ctx, &first)
}

// ReadArchived returns those of the stored dead letters with these ascending numbers that are in the archive. Store all turns before. It
// may be called beside the other methods.
func (a *Actor) ReadArchived(ctx context.Context, numbers []uint64) (map[uint64]*statev1.StoredTask, error) {
	rows, err := source(a.ReadRows).numbered(ctx, deadRow, numbers)
	if err != nil {
		return nil, err
	}
	found := make(map[uint64]*statev1.StoredTask, len(rows))
	for _, row := range rows {
		task, err := decodeNumbered(row)
		if err != nil {
			return nil, err
		}
		if !isResident(task) {
			found[task.GetSequence()] = task
		}
	}
	return found, nil
}
