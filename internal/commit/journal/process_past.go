package journal

import (
	"iter"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
)

// This file keeps a record of each ended process for some time, because operators want to know what has happened.

// MaxPast is the maximum number of ended processes that are kept for one actor.
const MaxPast = 100

// PutPast stores what remains of a process after its end.
func PutPast(sequence uint64, row *statev1.StoredTask) Change {
	return Change{numberedName(pastRow, sequence), row}
}

// Past returns the ended processes, ordered by start.
func (p *processes) Past(now int64) iter.Seq2[uint64, *statev1.StoredTask] {
	return func(yield func(uint64, *statev1.StoredTask) bool) {
		inOrder(p.past, func(sequence uint64, row *statev1.StoredTask) bool {
			return p.isForgotten(row, now) || yield(sequence, row)
		})
	}
}

// isForgotten reports whether a process has ended too long ago.
func (p *processes) isForgotten(row *statev1.StoredTask, now int64) bool {
	return nanos.Add(row.GetPast().GetEndedNanos(), p.keepsPast) <= now
}

// ForgetPast returns changes that remove old records of ended processes, at most so many, before another one is added.
func (p *processes) ForgetPast(now int64, most int) (changes []Change) {
	left := len(p.past)
	for _, sequence := range slices.Sorted(maps.Keys(p.past)) {
		if len(changes) == most || left < MaxPast && !p.isForgotten(p.past[sequence], now) {
			break
		}
		left--
		changes = append(changes, Change{name: numberedName(pastRow, sequence)})
	}
	return changes
}

// pastDue returns the due time in the agenda at which the last record of an ended process is old, or 0.
func (p *processes) pastDue() (due int64) {
	for _, row := range p.past {
		due = max(due, upkeepDue(row.GetPast().GetEndedNanos(), p.keepsPast))
	}
	return due
}
