package journal

import (
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps lists of an actor's items up to date, so that a turn does not search or sort all of them.

// sequences is a set of numbers in ascending order. It is fast if new numbers are high, and if low ones leave first.
type sequences []uint64

// set adds or removes a number.
func (s *sequences) set(n uint64, isMember bool) {
	switch i, found := slices.BinarySearch(*s, n); {
	case isMember && !found:
		*s = slices.Insert(*s, i, n)
	case isMember || !found:
	case len(*s) == 1:
		*s = nil
	case i == 0:
		*s = (*s)[1:]
	default:
		*s = slices.Delete(*s, i, i+1)
	}
}

// startOrder has the processes of one method, which take turns.
type startOrder struct {
	sequences
	// ofTimer counts the processes for each result of timerOf.
	ofTimer map[string]int
}

// timerOf returns the timer that has started a process, or "". A cancelled process has none, because it cannot do the work of a later tick.
func timerOf(m *statev1.Message) string {
	if m.GetCancelledNanos() != 0 {
		return ""
	}
	return m.GetTimer()
}

// replaceInOrder replaces a process in the start order of its method. Both rows can be nil.
func (p *processes) replaceInOrder(sequence uint64, old, row *statev1.StoredTask) {
	if m := old.GetMessage(); old != nil {
		l := p.orders[m.GetMethod()]
		l.ofTimer[timerOf(m)]--
		if l.ofTimer[timerOf(m)] == 0 {
			delete(l.ofTimer, timerOf(m))
		}
		l.set(sequence, row != nil && row.GetMessage().GetMethod() == m.GetMethod())
		if len(l.sequences) == 0 {
			delete(p.orders, m.GetMethod())
		}
	}
	if m := row.GetMessage(); row != nil {
		l := p.orders[m.GetMethod()]
		if l == nil {
			if p.orders == nil {
				p.orders = make(map[string]*startOrder)
			}
			l = &startOrder{ofTimer: make(map[string]int)}
			p.orders[m.GetMethod()] = l
		}
		l.set(sequence, true)
		l.ofTimer[timerOf(m)]++
	}
}

// InStartOrder returns the numbers of the processes of a method, ordered by start. The caller must not modify the list.
func (p *processes) InStartOrder(method string) []uint64 {
	if l := p.orders[method]; l != nil {
		return l.sequences
	}
	return nil
}

// NextProcesses calls yield for the processes whose turn it is, ordered by start: the first one of each method, or as many as its
// queue has at once.
func (it *items) NextProcesses(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	if len(it.orders) == 0 {
		return
	}
	firsts := make([]uint64, 0, 8)
	for method, l := range it.orders {
		firsts = append(firsts, l.sequences[:min(len(l.sequences), it.Queue(method).AtOnce())]...)
	}
	if len(it.orders) > 1 {
		slices.Sort(firsts)
	}
	for _, sequence := range firsts {
		if !yield(sequence, it.bySequence[sequence]) {
			return
		}
	}
}

// WaitsForTurn reports whether a timer has started a process that waits for an earlier one of the same method, and is not cancelled.
func (p *processes) WaitsForTurn(method, timer string) bool {
	l := p.orders[method]
	if l == nil {
		return false
	}
	started := l.ofTimer[timer]
	return started > 1 || (started == 1 && timerOf(p.bySequence[l.sequences[0]].GetMessage()) != timer)
}

// reorder updates the lists before a change is applied.
func (it *items) reorder(c Change) {
	switch prefix, rest := c.name[:2], c.name[2:]; prefix {
	case inboxRow:
		it.received.set(numberInName(rest), c.row != nil)
	case processRow:
		it.replaceInOrder(numberInName(rest), it.bySequence[numberInName(rest)], c.row)
	case frontRow:
		it.replaceFront(numberInName(rest), it.front[numberInName(rest)], c.row)
	case timerRow:
	case outboxRow:
		it.countHeld(it.outbox[numberInName(rest)], c.row)
		return
	case deadRow:
		it.replaceBlocking(numberInName(rest), it.dead[numberInName(rest)], c.row)
		it.deadLetters.replace(numberInName(rest), it.dead[numberInName(rest)], c.row)
		return
	default:
		return
	}
	isRetried := c.row.GetRetry().GetAttempts() > 0 || c.row.GetRetry().GetDiffers()
	if !isRetried || c.row.GetIsPaused() {
		delete(it.failing, c.name)
		return
	}
	if it.failing == nil {
		it.failing = make(map[string]*statev1.StoredTask)
	}
	it.failing[c.name] = c.row
}

// Failing calls yield for each accepted message, process, timer and element of a queue that has failed and is retried, in this order.
// That includes processes that have stopped, because their code differs from their log.
func (it *items) Failing(yield func(*statev1.StoredTask) bool) {
	for _, name := range slices.Sorted(maps.Keys(it.failing)) {
		if !yield(it.failing[name]) {
			return
		}
	}
}
