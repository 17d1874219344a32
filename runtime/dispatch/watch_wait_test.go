package dispatch

import (
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// withoutGoroutines returns a dispatcher that sends no questions, so that a test can take the part of their goroutines.
func withoutGoroutines(t *testing.T) *Dispatcher {
	d := new(Dispatcher)
	d.Context, d.Tasks = t.Context(), new(goroutines.Group)
	d.Tasks.Wait()
	d.watches.init()
	return d
}

func TestRunsShareOnlyLaterChecks(t *testing.T) {
	d := withoutGoroutines(t)
	first := d.joinCheck("node", []uint64{1})
	if d.joinCheck("other", []uint64{2}) == first || d.joinCheck("node", []uint64{3}) != first ||
		!slices.Equal(first.numbers, []uint64{1, 3}) {
		t.Errorf("the check of a node asks about %v", first.numbers)
	}
	first.isSent = true
	second := d.joinCheck("node", []uint64{1})
	if second == first {
		t.Error("a run has joined a check that was sent before its end")
	}
	if d.joinCheck("node", make([]uint64, maxSharedCheck)) == second {
		t.Error("a run has joined a full check")
	}
}

func TestWaitsShareQuestions(t *testing.T) {
	d := withoutGoroutines(t)
	all := &d.watches.awaited
	await := func(numbers ...uint64) *stampWait {
		var stamps []transaction.Stamp
		for _, n := range numbers {
			stamps = append(stamps, transaction.Stamp{Session: "node", Number: n})
		}
		return d.awaitStamps(stamps)
	}
	asks := func(q *stampQuestion, want ...uint64) {
		t.Helper()
		if got := all.numbersOf(q); !slices.Equal(got, want) {
			t.Errorf("the question is about %v, want %v", got, want)
		}
	}
	a := await(1, 2, 3)
	b := await(3, 4)
	c := await(3, 3)
	ofA := a.stamps[0].question
	ofB := b.stamps[1].question
	asks(ofA, 1, 2, 3)
	asks(ofB, 4)

	all.answer(ofA, []uint64{1}, false)
	if len(a.over) != 1 || len(b.over) != 0 {
		t.Errorf("the end of a stamp has rung its wait %d times, and another one %d times", len(a.over), len(b.over))
	}
	asks(ofA, 3)
	next := await(5, 2, 3)
	a.end()
	asks(next.stamps[0].question, 5, 2)
	asks(ofA, 3)

	all.answer(ofA, nil, true)
	for _, w := range []*stampWait{b, c, next} {
		if len(w.over) != 1 || w.reuse().Reuses {
			t.Error("a wait has missed the failure of its question")
		}
		w.end()
	}
	asks(ofB)
	if len(all.byStamp) != 0 {
		t.Errorf("%d stamps are left without waits", len(all.byStamp))
	}
}
