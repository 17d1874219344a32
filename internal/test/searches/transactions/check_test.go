package transactions

import (
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
)

// A flaw is a sort of finding.
type flaw string

const (
	flawOrder     flaw = "no serial order"
	flawUndecided flaw = "undecided" // Porcupine has run out of time.
	flawTwice     flaw = "stored twice"
	flawLost      flaw = "lost"
	flawUndone    flaw = "undone but stored"
	flawDirty     flaw = "read of unstored values"
	flawOwn       flaw = "read without own appends"
	flawMirror    flaw = "wrong mirror"
	flawAnswers   flaw = "wrong answer"
	flawError     flaw = "error without a fault"
	flawLocked    flaw = "locked after the load"
	flawRows      flaw = "wrong rows"
	flawStored    flaw = "wrong stored rows"
	flawHang      flaw = "hang"
	flawLivelock  flaw = "livelock"
)

// A finding is a reason why a history is not acceptable.
type finding struct {
	flaw flaw
	text string
}

func (f finding) String() string { return string(f.flaw) + ": " + f.text }

// A checker collects the findings of a history.
type checker struct {
	*history
	stored   map[int64]bool
	findings []finding
}

// check returns everything that is wrong with a history.
func check(h *history) []finding {
	c := &checker{history: h, stored: map[int64]bool{}}
	for _, text := range h.Mismatches {
		c.report(flawRows, "%s", text)
	}
	for _, text := range h.WronglyStored {
		c.report(flawStored, "%s", text)
	}
	c.checkLists()
	var transactions []*transaction
	for _, e := range h.Entries {
		c.checkAttempts(e)
		if t := c.transactionOf(e); t != nil {
			transactions = append(transactions, t)
		}
	}
	return append(c.findings, checkOrder(transactions, h.Lists)...)
}

func (c *checker) report(f flaw, format string, args ...any) {
	c.findings = append(c.findings, finding{f, fmt.Sprintf(format, args...)})
}

// checkLists checks the stored states, and notes their values.
func (c *checker) checkLists() {
	for _, key := range slices.Sorted(maps.Keys(c.Lists)) {
		for _, value := range c.Lists[key] {
			if c.stored[value] {
				c.report(flawTwice, "%d in %s", value, key)
			}
			c.stored[value] = true
		}
	}
	both := map[string][]int64{}
	maps.Copy(both, c.Lists)
	maps.Copy(both, c.Mirrors)
	for _, key := range slices.Sorted(maps.Keys(both)) {
		if isMirrored(key) && !slices.Equal(c.Lists[key], c.Mirrors[key]) {
			c.report(flawMirror, "%s is %v, and its mirror is %v", key, c.Lists[key], c.Mirrors[key])
		}
	}
}

// checkAttempts checks the times and the errors of an operation.
func (c *checker) checkAttempts(e *entry) {
	decisive := e.decisive()
	for i, a := range e.Attempts {
		isPlanned := a.Status == statusOK || len(a.Views) > 0 || (e.Root.Time > 0 && (i == 0 || a.Status == statusAnswered))
		isPlanned = isPlanned || (c.Settings.Rows != nil && a.IsAboveLimit)
		switch calm := longestCalm(c.Faults, a.Began, a.Ended); {
		case e.Way == wayProbe && (a.Status != statusOK || calm > hangBound):
			c.report(flawLocked, "%v", e)
		case calm > hangBound:
			c.report(flawHang, "%v without a fault: %v", calm, e)
		case !isPlanned && len(c.Faults) == 0:
			c.report(flawError, "%v", e)
		}
		if a.Status == statusOK && len(a.Views) == 0 && !e.Way.isOneWay() {
			c.report(flawAnswers, "the reply names no run of %v", e)
		}
		if a.isFinal() && (a.Status != decisive.Status || !reflect.DeepEqual(a.Views, decisive.Views)) {
			c.report(flawAnswers, "%v", e)
		}
	}
}

// transactionOf returns the reads and the appends of an operation that must fit into the serial order, or nil if there are none.
func (c *checker) transactionOf(e *entry) *transaction {
	a := e.decisive()
	t := &transaction{entry: e, call: e.Attempts[0].Call, ret: a.Return}
	isKept := a.Status == statusOK
	if a.Status == statusUnknown {
		isKept = e.Root.End == "" && c.hasStored(e.Root)
	}
	if len(a.Views) == 0 { // The transaction may have run after the call has ended.
		t.ret = math.MaxInt64
	}
	// The caller of a panic cannot tell the runs apart. So one run must be right, and the findings are those of the last run.
	var findings []finding
	for i := range max(1, len(a.Views)) {
		w := &walk{checker: &checker{history: c.history, stored: c.stored}, entry: e, pending: map[string][]pendingValue{}}
		if len(a.Views) > 0 {
			w.view = a.Views[i]
		}
		w.handler(e.Root, isKept, false)
		if w.view == nil {
			c.sortAppends(e.Root, w.effects)
		}
		if findings = w.findings; len(findings) == 0 {
			t.runs = append(t.runs, w.effects)
		}
	}
	if len(t.runs) == 0 {
		c.findings = append(c.findings, findings...)
		return c.appendsOnly(t)
	}
	if len(t.runs[0]) == 0 {
		return nil
	}
	return t
}

// appendsOnly reduces a transaction with findings to its stored appends. So Porcupine can still check the other transactions.
func (c *checker) appendsOnly(t *transaction) *transaction {
	t.runs = [][]effect{nil}
	t.ret = math.MaxInt64
	for s := range t.entry.Root.all() {
		if s.Do == doAppend && c.stored[s.ID] {
			t.runs[0] = append(t.runs[0], effect{key: s.Key, value: s.ID})
		}
	}
	c.sortAppends(t.entry.Root, t.runs[0])
	return t
}

// hasStored reports whether an append of a plan is stored.
func (c *checker) hasStored(plan *step) bool {
	for s := range plan.all() {
		if s.Do == doAppend && c.stored[s.ID] {
			return true
		}
	}
	return false
}

// A walk follows the plan of an operation with the view of one run.
type walk struct {
	*checker
	entry *entry
	view  view
	// pending has the appends that later reads must see, although they are undone in the end.
	pending map[string][]pendingValue
	effects []effect
}

type pendingValue struct {
	value int64
	// isOptional says that the append belongs to an abandoned call, which may not have taken place.
	isOptional bool
}

// handler follows the steps of one handler. isKept says that its appends must be stored. Otherwise they must not be stored.
func (w *walk) handler(plan *step, isKept, isOptional bool) {
	for _, s := range w.view.inOrder(plan) {
		switch s.Do {
		case doRun, doLook:
			w.call(s, isKept, isOptional)
		case doAppend:
			w.append(s, isKept, isOptional)
		case doRead:
			if seen, ok := w.view[s.ID]; ok {
				w.read(s, seen.List)
			}
		}
	}
}

func (w *walk) call(s *step, isKept, isOptional bool) {
	seen, isKnown := w.view[s.ID]
	switch {
	case seen.Failed != "" || s.End != "":
		before := maps.Clone(w.pending)
		w.handler(s, false, isOptional)
		w.pending = before
	case !isKnown && (s.Swallow || s.Abandon): // Only the stored values show whether the call has counted.
		if isKept && !w.hasStored(s) {
			return
		}
		w.handler(s, isKept, true)
	default:
		w.handler(s, isKept, isOptional)
	}
}

func (w *walk) append(s *step, isKept, isOptional bool) {
	switch {
	case isKept && !w.stored[s.ID]:
		w.report(flawLost, "%d of %v", s.ID, w.entry)
	case isKept:
		w.effects = append(w.effects, effect{key: s.Key, value: s.ID})
	case w.stored[s.ID]:
		w.report(flawUndone, "%d of %v", s.ID, w.entry)
	default:
		w.pending[s.Key] = append(slices.Clone(w.pending[s.Key]), pendingValue{s.ID, isOptional})
	}
}

// read removes the pending appends from the end of a list. The rest must be a beginning of the stored list.
func (w *walk) read(s *step, list []int64) {
	for _, p := range slices.Backward(w.pending[s.Key]) {
		if n := len(list); n > 0 && list[n-1] == p.value {
			list = list[:n-1]
		} else if !p.isOptional {
			w.report(flawOwn, "%s lacks %d in %v", s.Key, p.value, w.entry)
			return
		}
	}
	if final := w.Lists[s.Key]; len(list) > len(final) || !slices.Equal(list, final[:len(list)]) {
		w.report(flawDirty, "%s ends as %v, but %v", s.Key, final, w.entry)
		return
	}
	w.effects = append(w.effects, effect{key: s.Key, length: len(list)})
}
