package guarantee

import (
	"cmp"
	"slices"
)

// MaxOutstanding limits the EXACTLY_ONCE calls of one caller to one actor. The limit counts the lowest call without an
// answer and all calls after it, including answered ones. This is because an actor deletes an answer only after the
// watermark has passed it. The sender delays any further call.
const MaxOutstanding = 64

// MaxOpen limits the calls that a caller excepts from its watermark. A shard excepts the messages to one actor that
// have failed and are retried, and those that wait for them.
const MaxOpen = 1024

// Verdict is the result of looking up a call in a Window.
type Verdict uint8

const (
	// New means that the window has never seen the call.
	New Verdict = iota
	// Known means that the call was answered, and that the window remembers the answer.
	Known
	// Forgotten means that the caller has acknowledged the answer or abandoned the call, so the window has dropped the answer.
	Forgotten
	// Full means that the call may be new, but the window has no room for its answer, because it already remembers
	// MaxOutstanding answers to earlier calls.
	Full
)

// Window deduplicates retries. It remembers the answers that one caller got from one actor and has not acknowledged yet. Each call carries
// a watermark and a list of exceptions: the caller never retries a call below the watermark that is not in the list. The window forgets the
// answers of these calls, which limits its size. The zero value is empty and ready to use.
type Window[A any] struct {
	watermark uint64
	open      []uint64   // below the watermark and not forgotten, ascending
	answers   []entry[A] // ascending by sequence
}

type entry[A any] struct {
	sequence uint64
	answer   A
}

// Watermark returns the sequence below which the window has forgotten all calls except those in Open.
func (w *Window[A]) Watermark() uint64 { return w.watermark }

// Open returns the sequences below the watermark that the caller may still retry, ascending.
func (w *Window[A]) Open() []uint64 { return w.open }

// Len returns the number of remembered answers.
func (w *Window[A]) Len() int { return len(w.answers) }

// Advance forgets every call below watermark, except the sequences in open, which must be ascending. A forgotten call
// stays forgotten, so a reordered frame with an older watermark changes nothing.
func (w *Window[A]) Advance(watermark uint64, open ...uint64) {
	if len(open) == 0 && len(w.open) == 0 {
		if watermark > w.watermark {
			w.watermark = watermark
			i, _ := w.find(watermark)
			w.answers = slices.Delete(w.answers, 0, i)
		}
		return
	}
	before := w.watermark
	wasOpen := w.open
	forgotten := func(s, below uint64, open []uint64) bool {
		_, excepted := slices.BinarySearch(open, s)
		return s < below && !excepted
	}
	w.watermark = max(before, watermark)
	w.open = nil
	for _, s := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(wasOpen, open)))) {
		if s < w.watermark && !forgotten(s, before, wasOpen) && !forgotten(s, watermark, open) {
			w.open = append(w.open, s)
		}
	}
	w.answers = slices.DeleteFunc(w.answers, func(e entry[A]) bool { return forgotten(e.sequence, w.watermark, w.open) })
}

// Look returns the verdict about the call with this sequence, and its answer if the verdict is Known.
func (w *Window[A]) Look(sequence uint64) (A, Verdict) {
	var none A
	i, found := w.find(sequence)
	switch {
	case found:
		return w.answers[i].answer, Known
	case sequence < w.watermark && !slices.Contains(w.open, sequence):
		return none, Forgotten
	case i >= MaxOutstanding:
		return none, Full
	}
	return none, New
}

// Remember stores the answer of a call for which Look returned New.
func (w *Window[A]) Remember(sequence uint64, answer A) {
	i, found := w.find(sequence)
	if found {
		w.answers[i].answer = answer
		return
	}
	w.answers = slices.Insert(w.answers, i, entry[A]{sequence, answer})
}

// Drop reverts Remember, because the call was rolled back.
func (w *Window[A]) Drop(sequence uint64) {
	if i, found := w.find(sequence); found {
		w.answers = slices.Delete(w.answers, i, i+1)
	}
}

// Answers calls yield for each remembered answer, in ascending order of sequence.
func (w *Window[A]) Answers(yield func(answer A) bool) {
	for _, e := range w.answers {
		if !yield(e.answer) {
			return
		}
	}
}

func (w *Window[A]) find(sequence uint64) (int, bool) {
	return slices.BinarySearchFunc(w.answers, sequence,
		func(e entry[A], s uint64) int { return cmp.Compare(e.sequence, s) })
}
