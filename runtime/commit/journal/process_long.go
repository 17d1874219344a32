package journal

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file lets the owner of an actor load it without the finished steps of a long log, as long as its process waits. The record names
// the steps that everything but a replay needs. Like the summary of the archive, that is never outdated, but it can be missing.
//
// The other steps are unread. They count for the size of the items all the same. Whoever replays or changes a log calls CompleteLog first,
// so the unread steps change in the store only when all steps are removed.

const (
	// leastLong is the number of the steps from which a log is long.
	leastLong = 64
	// maxLogSummaries bounds the summaries in a record in bytes, because each commit writes them. maxSummarized bounds the logs that a
	// commit looks at, and maxNeeded the steps of each.
	maxLogSummaries, maxSummarized, maxNeeded = 1 << 10, 64, 32
	// unreadName is the name under which Prepare keeps longLog.unread like a step, in the field Sequence. It is no UTF-8, so no step has it.
	unreadName = "\xff"
)

// longLog is what an actor knows about a long log.
type longLog struct {
	process uint64
	// needed has the names of the steps for which isNeeded is true.
	needed map[string]bool
	// bytes is the size of the steps in memory, and unread that of the others.
	bytes, unread int
}

// isNeeded reports whether a step matters to more than a replay: to its wait or its child, to a retry, to a deletion, or to the search for
// unused values.
func isNeeded(row *statev1.StoredTask) bool {
	s := row.GetStep()
	_, hasValue := ValueOf(row)
	return s.GetEndedNanos() == 0 || s.GetRetry() != nil || s.GetIsCompensation() || s.GetWantsDeletion() || hasValue
}

// isLong reports whether a log with so many steps is long. With cajun_invariants most are, so that the random tests have unread steps.
func isLong(steps int) bool { return steps >= leastLong || (invariant.Thorough && steps > 1) }

func (p *processes) findLong(process uint64) (int, bool) {
	return slices.BinarySearchFunc(p.long, process, func(l *longLog, process uint64) int { return cmp.Compare(l.process, process) })
}

// longLogOf returns nil unless the log of a process is long.
func (p *processes) longLogOf(process uint64) *longLog {
	if i, isFound := p.findLong(process); isFound {
		return p.long[i]
	}
	return nil
}

// makeLong returns the longLog of a process, and adds it if there is none.
func (p *processes) makeLong(process uint64) *longLog {
	i, isFound := p.findLong(process)
	if !isFound {
		l := &longLog{process: process, needed: make(map[string]bool)}
		for name, row := range p.steps[process] {
			l.note(name, nil, row)
		}
		p.long = slices.Insert(p.long, i, l)
	}
	return p.long[i]
}

// note follows the change of a step. Both rows may be nil.
func (l *longLog) note(name string, old, row *statev1.StoredTask) {
	l.bytes += asStaged().Size(row) - asStaged().Size(old)
	if row != nil && isNeeded(row) {
		l.needed[name] = true
	} else {
		delete(l.needed, name)
	}
}

// noteStep is called after the change of a step.
func (p *processes) noteStep(process uint64, name string, old, row *statev1.StoredTask) {
	if l := p.longLogOf(process); l != nil {
		l.note(name, old, row)
	} else if process != ResultsNumber && isLong(len(p.steps[process])) {
		p.makeLong(process)
	}
}

// setUnread sets the size of the unread steps of a process.
func (it *items) setUnread(process uint64, bytes int) {
	if bytes == it.unreadBytes(process) {
		return
	}
	l := it.makeLong(process)
	it.bytes += bytes - l.unread
	l.unread = bytes
}

func (p *processes) unreadBytes(process uint64) int {
	if l := p.longLogOf(process); l != nil {
		return l.unread
	}
	return 0
}

// forgetLong is called for a process without steps in memory.
func (p *processes) forgetLong(process uint64) {
	if i, isFound := p.findLong(process); isFound && p.long[i].unread == 0 {
		p.long = slices.Delete(p.long, i, i+1)
	}
}

// logSummaries returns those for the record.
func (p *processes) logSummaries() (all []*statev1.LogSummary) {
	const overhead = 4 // of each in the record
	bytes := 0
	for _, l := range p.long[:min(len(p.long), maxSummarized)] {
		s := p.summarize(l)
		if size := proto.Size(s) + overhead; s != nil && bytes+size <= maxLogSummaries {
			all = append(all, s)
			bytes += size
		}
	}
	return all
}

// summarize returns nil if a load should read the whole log. Each summary has a step, so a process with steps has some in memory.
func (p *processes) summarize(l *longLog) *statev1.LogSummary {
	row := p.bySequence[l.process]
	waits := row.GetWaitsNanos() != 0 || row.GetRetry().GetRetryNanos() != 0
	mayBePacked := row.GetAddedNanos() != 0 && l.bytes+l.unread <= maxMemberBytes
	if !HasLog(row) || !waits || mayBePacked || len(l.needed) == 0 || len(l.needed) > maxNeeded {
		return nil
	}

	names := make(map[string]bool)
	for name := range l.needed {
		// The First and All around a step tell whether it is cancelled.
		for ; name != "" && !names[name]; name = p.Step(l.process, name).GetFirst() {
			names[name] = true
		}
	}
	s := &statev1.LogSummary{Process: l.process, Bytes: uint64(l.bytes + l.unread)}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		s.Steps = append(s.Steps, []byte(name))
	}
	return s
}

// logSummaryBytes returns more than logSummaries take in the record after a turn.
func (p *processes) logSummaryBytes(t Write) int {
	putsStep := func(c Change) bool { return c.row != nil && strings.HasPrefix(c.name, stepRow) }
	if len(p.long) == 0 && !slices.ContainsFunc(t.Changes, putsStep) {
		return 0
	}
	return maxLogSummaries
}

// spansToLoad returns the rows that a load reads of the steps of a process. summaries are those that it may use.
func spansToLoad(process uint64, summaries []*statev1.LogSummary) (spans []state.Span) {
	i := slices.IndexFunc(summaries, func(s *statev1.LogSummary) bool { return s.GetProcess() == process })
	if i < 0 {
		return []state.Span{stepsOf(process)}
	}
	for _, name := range summaries[i].GetSteps() {
		spans = append(spans, state.KeySpan(numberedName(stepRow, process)+string(name)))
	}
	return spans
}

// noteUnread follows a load that has used these summaries.
func (it *items) noteUnread(summaries []*statev1.LogSummary) {
	for _, s := range summaries {
		read := it.makeLong(s.GetProcess()).bytes
		it.setUnread(s.GetProcess(), max(int(s.GetBytes())-read, 1)) // a size never proves that all steps are there
	}
}

// IncompleteLogs returns the numbers of the processes with unread steps. For these, Steps and Step know only the steps that have not
// ended, those that compensate or have failed attempts, the groups around them, and those stored since the load.
func (a *Actor) IncompleteLogs() (numbers []uint64) {
	a.assertLocked()
	for _, l := range a.long {
		if l.unread > 0 {
			numbers = append(numbers, l.process)
		}
	}
	return numbers
}

// OpenSteps calls yield for each stored step of a process that has not ended, in no particular order. It visits few others.
func (a *Actor) OpenSteps(process uint64) iter.Seq2[string, *statev1.Step] {
	a.assertLocked()
	names := maps.Keys(a.steps[process])
	if l := a.longLogOf(process); l != nil {
		names = maps.Keys(l.needed)
	}
	return func(yield func(string, *statev1.Step) bool) {
		for name := range names {
			if s := a.items.Step(process, name); s.GetEndedNanos() == 0 && !yield(name, s) {
				return
			}
		}
	}
}

// HasCompleteLog reports whether all steps of a process are in memory.
func (a *Actor) HasCompleteLog(process uint64) bool {
	a.assertLocked()
	return a.unreadBytes(process) == 0
}

// CompleteLog reads the unread steps of a process, if it has any. unlocked calls its argument without the lock, and returns its error. No
// turn may be added meanwhile.
func (a *Actor) CompleteLog(process uint64, unlocked func(func(context.Context) error) error) error {
	if a.HasCompleteLog(process) {
		return nil
	}
	var stored items
	err := unlocked(func(ctx context.Context) error { return a.readSteps(ctx, []state.Span{stepsOf(process)}, &stored) })
	if err != nil {
		return err
	}

	it := &a.own().items
	for name, row := range stored.steps[process] {
		if it.steps[process][name] == nil { // a row in memory may be newer
			it.putStep(process, name, row)
		}
	}
	it.setUnread(process, 0)
	return nil
}
