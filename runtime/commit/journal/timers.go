package journal

import (
	"container/heap"
	"context"
	"fmt"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file lets the owner load an actor without most of its timers.
//
// The record of an actor with many timers has a summary. It names the earliest ones, which a load reads, and tells when the others
// begin. Until then, a turn reads a timer by its name. A commit that does not know the summary drops it, and the next load reads all
// timers. So a summary is never outdated.
//
// A timer that was read stays in memory, and so does the name of a removed one. So the store has the truth about each other name,
// although commits are on their way during a read.

const (
	// maxListedTimers and maxListedBytes limit the names in a summary, because each commit writes it.
	maxListedTimers, maxListedBytes = 16, 512
	// timerSummaryBytes is more than a summary takes in the record.
	timerSummaryBytes = maxListedBytes + 3*maxListedTimers + 64
	// maxTimerLookups is the number of reads by name after which each one also reads a page, so that the reads come to an end.
	maxTimerLookups = FirstRows
	// timerPage is the number of timers in one read of the remaining ones.
	timerPage = 2000
)

// timers has the timers of an actor.
type timers struct {
	// byName has those in memory, and due orders them by due time.
	byName map[string]*statev1.StoredTask
	due    schedule
	// paused counts the paused ones in memory. timerBytes is the size of all in memory.
	paused, timerBytes int
	// unread is nil if all are in memory.
	unread *unreadTimers
	// listed is the summary for the next commit, or nil if it has to be computed.
	listed *statev1.TimerSummary
}

// unreadTimers describes the stored timers that are not in memory.
type unreadTimers struct {
	count, bytes, paused int
	// wake is not later than the time at which the earliest one is due or retried.
	wake int64
	// The store has none below the name next, and none of the names in absent.
	next   string
	absent map[string]struct{}
	// lookups counts the reads by name.
	lookups int
}

// setTimer puts a timer into memory, or removes it if row is nil.
func (it *items) setTimer(name string, row *statev1.StoredTask) {
	old := it.byName[name]
	if old.GetIsPaused() {
		it.paused--
	}
	if row.GetIsPaused() {
		it.paused++
	}
	if it.unread != nil && old != nil && row == nil {
		it.unread.absent[name] = struct{}{}
	}

	before := it.bytes
	it.byName = assignRow(it, it.byName, name, row)
	it.timerBytes += it.bytes - before
	it.listed = nil
	if row != nil {
		it.due.set(tick{WakeTime(row), name}, it.wakeOf, len(it.byName))
	}
}

// knowsTimer reports whether memory tells if the actor has this timer.
func (t *timers) knowsTimer(name string) bool {
	if t.unread == nil || name == "" || t.byName[name] != nil {
		return true
	}
	_, isAbsent := t.unread.absent[name]
	return isAbsent || name < t.unread.next
}

// unreadOrNone returns a copy of unread, which is zero if all timers are in memory.
func (t *timers) unreadOrNone() unreadTimers {
	if t.unread == nil {
		return unreadTimers{}
	}
	return *t.unread
}

// timerCount returns the number of all timers, and pausedTimers that of the paused ones.
func (t *timers) timerCount() int   { return len(t.byName) + t.unreadOrNone().count }
func (t *timers) pausedTimers() int { return t.paused + t.unreadOrNone().paused }

// wakeOf returns the time at which a timer in memory is due or retried, or 0 if there is none with this name.
func (t *timers) wakeOf(name string) int64 {
	if row, ok := t.byName[name]; ok {
		return WakeTime(row)
	}
	return 0
}

// nextWake returns a time that is not later than that of the earliest timer, or 0 if there is no timer.
func (t *timers) nextWake() int64 {
	at := t.due.next(t.wakeOf)
	if t.unread != nil && (at == 0 || at > t.unread.wake) {
		return t.unread.wake
	}
	return at
}

// Timer returns a timer that is due at now. If there is none, wait is the next due time in Unix nanoseconds, or 0 for
// never. It is also 0 if an unread timer may be the next one, see UnreadTimersDue.
func (t *timers) Timer(now int64) (name string, row *statev1.StoredTask, wait int64) {
	at := t.due.next(t.wakeOf)
	if t.unread != nil && at > t.unread.wake {
		return "", nil, 0
	}
	if at == 0 || at > now {
		return "", nil, at
	}
	name = t.due[0].name
	return name, t.byName[name], 0
}

// TimerNamed returns the timer with this name, or nil. The timer must not be unread, see TimerQuery.
func (t *timers) TimerNamed(name string) *statev1.StoredTask {
	invariant.Check(t.knowsTimer(name), "a timer is read before it is used")
	return t.byName[name]
}

// assertTimerIsRead asserts that a change removes no unread timer, which a later read would bring back.
func (t *timers) assertTimerIsRead(c Change) {
	if invariant.Enabled && c.row == nil && c.name[:2] == timerRow {
		invariant.Check(t.knowsTimer(c.name[2:]), "a timer is read before it is removed")
	}
}

// Timers calls yield for each timer, ordered by name. None must be unread, as after Shard.Load.
func (t *timers) Timers(yield func(name string, row *statev1.StoredTask) bool) {
	invariant.Check(t.unread == nil, "all timers are read before they are listed")
	inOrder(t.byName, yield)
}

// UnreadTimersDue returns the time from which the unread timers are needed, in Unix nanoseconds, or 0 for never.
func (a *Actor) UnreadTimersDue() int64 {
	a.assertLocked()
	if a.unread == nil || a.unread.wake == UntilResumed {
		return 0
	}
	return a.unread.wake
}

// TimerQuery is a read of unread timers.
type TimerQuery struct {
	// name is that of a single timer, or empty. If hasPage is true, the read also has the timers from the name from on.
	name    string
	hasPage bool
	from    string
}

// TimerQuery returns the read that has to come before any use of a timer, and reports whether there is one.
func (a *Actor) TimerQuery(name string) (q TimerQuery, mustRead bool) {
	a.assertLocked()
	if a.knowsTimer(name) {
		return q, false
	}
	a.unread.lookups++
	return TimerQuery{name: name, hasPage: a.unread.lookups > maxTimerLookups, from: a.unread.next}, true
}

// NextTimersQuery returns the read of the next page of the unread timers. There must be some.
func (a *Actor) NextTimersQuery() TimerQuery {
	a.assertLocked()
	return TimerQuery{hasPage: true, from: a.unread.next}
}

// FoundTimers is the result of a TimerQuery.
type FoundTimers struct {
	query TimerQuery
	rows  map[string]*statev1.StoredTask
	// next is the name behind the page. It is empty if the page is the last one.
	next string
}

// ReadTimers makes a read. It may be called beside the other methods. Pass the result to LearnTimers.
func (a *Actor) ReadTimers(ctx context.Context, q TimerQuery) (FoundTimers, error) {
	found := FoundTimers{query: q}
	var rows []state.Row
	if q.name != "" {
		one, err := source(a.ReadRows).named(ctx, []string{timerRow + q.name})
		if err != nil {
			return found, err
		}
		rows = one
	}
	if q.hasPage {
		rest := state.Span{From: timerRow + q.from, To: state.PrefixSpan(timerRow).To}
		page, err := a.ReadRows(ctx, state.RowQuery{Spans: []state.Span{rest}, Limit: timerPage})
		if err != nil {
			return found, err
		}
		if page.More {
			found.next = state.KeySpan(page.Rows[len(page.Rows)-1].Name).To[len(timerRow):]
		}
		rows = append(rows, page.Rows...)
	}

	found.rows = make(map[string]*statev1.StoredTask, len(rows))
	for _, row := range rows {
		task, err := decodeTask(row)
		if err != nil {
			return found, a.corrupt(fmt.Sprintf("row %q", row.Name), err)
		}
		found.rows[row.Name[len(timerRow):]] = task
	}
	return found, nil
}

// LearnTimers takes the result of ReadTimers.
func (a *Actor) LearnTimers(found FoundTimers) {
	a.assertLocked()
	unread := a.unread
	if unread == nil {
		return
	}

	for name, row := range found.rows {
		a.learnTimer(name, row)
	}
	q := found.query
	if !a.knowsTimer(q.name) {
		unread.absent[q.name] = struct{}{}
	}
	if q.hasPage {
		unread.next = max(unread.next, found.next)
	}

	isAtEnd := q.hasPage && found.next == ""
	if isAtEnd || unread.count <= 0 {
		a.unread = nil
		a.listed = nil
	}
}

// learnTimer puts a stored timer into memory, unless that has newer knowledge.
func (a *Actor) learnTimer(name string, row *statev1.StoredTask) {
	if a.knowsTimer(name) {
		return
	}
	before := a.timerBytes
	a.items.apply(PutTimer(name, row))
	a.unread.count--
	a.unread.bytes -= a.timerBytes - before
	if row.GetIsPaused() {
		a.unread.paused--
	}

	// A prepared turn may have set this name after a deletion of the actor, and both were undone.
	if a.draft != nil {
		if _, isNoted := a.prepared.before[timerRow+name]; isNoted {
			a.prepared.before[timerRow+name] = row
		}
	}
}

// loadTimers completes a load that has put the first timers into memory.
func (a *Actor) loadTimers(ctx context.Context, summary *statev1.TimerSummary, first []state.Row) error {
	mayHaveMore := len(first) == FirstRows // a store may also return all
	if !mayHaveMore {
		return nil
	}
	behindFirst := state.Span{From: state.KeySpan(first[len(first)-1].Name).To, To: state.PrefixSpan(timerRow).To}
	if summary == nil {
		for page, err := range source(a.ReadRows).pages(ctx, state.RowQuery{Spans: []state.Span{behindFirst}, Limit: countedPage}) {
			if err != nil {
				return err
			}
			if err := a.loadItems(page.Rows); err != nil {
				return err
			}
		}
		return nil
	}

	var earliest []string
	for _, name := range summary.GetEarliest() {
		if behindFirst.Contains(timerRow + name) {
			earliest = append(earliest, timerRow+name)
		}
	}
	slices.Sort(earliest)
	rows, err := source(a.ReadRows).named(ctx, earliest)
	if err != nil {
		return err
	}
	if err := a.loadItems(rows); err != nil {
		return err
	}

	if count := int(summary.GetCount()) - len(a.byName); count > 0 {
		a.unread = &unreadTimers{count: count, bytes: int(summary.GetBytes()) - a.timerBytes, paused: int(summary.GetPaused()) - a.paused,
			wake: summary.GetOthersNanos(), next: behindFirst.From[len(timerRow):], absent: make(map[string]struct{})}
	}
	return nil
}

// timerSummary returns the summary for the record, or nil if the next load has to read all timers.
func (it *items) timerSummary() *statev1.TimerSummary {
	if it.timerCount() < FirstRows || it.unfinished != nil {
		return nil
	}
	if it.listed == nil {
		it.listed = it.summarizeTimers()
	}
	return it.listed
}

// summarizeTimers computes the summary. It returns nil if that has no room for the failing timers, which operators have to see.
func (it *items) summarizeTimers() *statev1.TimerSummary {
	s := &statev1.TimerSummary{Count: uint64(it.timerCount()), Bytes: uint64(max(it.timerBytes+it.unreadOrNone().bytes, 0)),
		Paused: uint64(max(it.pausedTimers(), 0)), OthersNanos: UntilResumed}
	if it.unread != nil {
		s.OthersNanos = it.unread.wake
	}

	bytes := 0
	list := func(name string) (hasRoom bool) {
		if slices.Contains(s.Earliest, name) {
			return true
		}
		if len(s.Earliest) == maxListedTimers || bytes+len(name) > maxListedBytes {
			return false
		}
		bytes += len(name)
		s.Earliest = append(s.Earliest, name)
		return true
	}
	for row := range it.failing {
		if name, isTimer := strings.CutPrefix(row, timerRow); isTimer && !list(name) {
			return nil
		}
	}
	slices.Sort(s.Earliest)

	// Take the earliest ticks from the heap, and put them back.
	taken := make([]tick, 0, maxListedTimers)
	for at := it.due.next(it.wakeOf); at != 0 && at < s.OthersNanos; at = it.due.next(it.wakeOf) {
		if !list(it.due[0].name) {
			s.OthersNanos = max(at, 1)
			break
		}
		if t := heap.Pop(&it.due).(tick); !slices.Contains(taken, t) {
			taken = append(taken, t)
		}
	}
	for _, t := range taken {
		heap.Push(&it.due, t)
	}
	return s
}
