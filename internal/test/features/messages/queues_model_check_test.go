package messages

import (
	"slices"
)

// This file compares the record of TestQueueModel with the rules of queues. The first broken rule ends the test.

// check checks all rules. done has the jobs in the stored state.
func (m *queueModel) check(done []int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.checkEffects(done)
	for queue, r := range m.rules {
		runs := slices.DeleteFunc(slices.Clone(m.runs), func(r *modelRun) bool { return r.queue != queue })
		m.checkLimits(r, runs)
		m.checkPauses(queue, runs)
		if r.queue.AtOnce <= 1 {
			m.checkOrder(r, runs)
		}
		if r.queue.StrictOrder {
			m.checkNothingPasses(r, runs, done)
		}
	}
	m.Logf("%d elements, %d runs, %d done, %d requests", len(m.elements)-1, len(m.runs), len(done), len(m.requests))
}

// hasRequest reports whether an operator's request with one of these names may have taken effect between two moments.
func (m *queueModel) hasRequest(queue, from, to int, names ...string) bool {
	return slices.ContainsFunc(m.requests, func(r *operatorRequest) bool {
		return r.queue == queue && r.ended > from && r.began < to && slices.Contains(names, r.name)
	})
}

// checkEffects checks that each element which was added is done once, unless an operator has deleted it, and that no other has run.
func (m *queueModel) checkEffects(done []int64) {
	times := make(map[int64]int)
	for _, n := range done {
		times[n]++
		if times[n] > 1 {
			m.Fatalf("%d is done twice", n)
		}
	}
	for _, r := range m.runs {
		if r.isUndone {
			m.Fatalf("%d has run, although it was not added", r.number)
		}
	}
	for _, e := range m.elements[1:] {
		if e.ended != never && !e.isUndone && times[e.number] == 0 && !e.isDiscarded && !m.hasRequest(e.queue, e.began, never, "clear") {
			m.Fatalf("%d is lost", e.number)
		}
	}
}

// checkLimits checks at_once and the rate.
func (m *queueModel) checkLimits(rules rules, runs []*modelRun) {
	o := rules.queue
	for i, r := range runs {
		if r.beside >= max(o.AtOnce, 1) {
			m.Fatalf("at moment %d, %d begins beside %d other runs", r.moment, r.number, r.beside)
		}
		if o.Rate > 0 && i >= o.Rate && r.at.Sub(runs[i-o.Rate].at) < o.Per {
			m.Fatalf("between the moments %d and %d, %d runs begin in %v", runs[i-o.Rate].moment, r.moment, o.Rate+1, r.at.Sub(runs[i-o.Rate].at))
		}
	}
}

// checkPauses checks that no run begins in a pause.
func (m *queueModel) checkPauses(queue int, runs []*modelRun) {
	for _, p := range m.requests {
		if p.queue != queue || p.name != "pause" {
			continue
		}
		for _, r := range runs {
			if r.moment > p.ended && r.at.After(p.endedAt) && !m.hasRequest(queue, p.began, r.moment, "resume") {
				m.Fatalf("at moment %d, %d runs in a pause", r.moment, r.number)
			}
		}
	}
}

// isBefore reports whether the actor has certainly received an element before another one.
func (e *element) isBefore(other *element) bool {
	isDirect := func(e *element) bool { return e.sender == "client" || e.sender == "w" }
	switch {
	case e.batch == other.batch:
		return e.number < other.number
	case e.sender == other.sender:
		return e.ended < other.began && e.sender != "timer"
	}
	return isDirect(e) && e.ended < other.began
}

// firstRuns returns the first run of each element.
func firstRuns(runs []*modelRun) (first []*modelRun) {
	seen := make(map[int64]bool)
	for _, r := range runs {
		if !seen[r.number] {
			seen[r.number], first = true, append(first, r)
		}
	}
	return first
}

// checkOrder checks the order in which elements begin. Without strict_order, a failing message only holds back those of its sender.
func (m *queueModel) checkOrder(rules rules, runs []*modelRun) {
	first := firstRuns(runs)
	for i, late := range first {
		for _, early := range first[:i] {
			if late.isBefore(early.element) && !late.isResent && (late.sender == early.sender || rules.queue.StrictOrder || rules.isProcess) {
				m.Fatalf("at moment %d, %d begins before %d", early.moment, early.number, late.number)
			}
		}
	}
}

// checkNothingPasses checks that an element begins only after the success of the one before, unless an operator has taken that away.
func (m *queueModel) checkNothingPasses(rules rules, runs []*modelRun, done []int64) {
	first := slices.DeleteFunc(firstRuns(runs), func(r *modelRun) bool { return r.isResent })
	var stayed []int64 // those that no operator has taken out of the order
	for i, a := range first {
		hasStayed := slices.Contains(done, a.number)
		if hasStayed {
			stayed = append(stayed, a.number)
		}
		if i+1 == len(first) {
			break
		}
		b := first[i+1]
		if !hasStayed && m.hasRequest(a.queue, a.moment, b.moment, "skip", "discard", "clear") {
			continue
		}
		if !slices.ContainsFunc(runs, func(r *modelRun) bool { return r.element == a.element && !r.hasFailed && r.moment < b.moment }) {
			m.Fatalf("at moment %d, %d passes %d", b.moment, b.number, a.number)
		}
		if rules.isProcess && slices.ContainsFunc(runs, func(r *modelRun) bool { return r.element == a.element && r.moment > b.moment }) {
			m.Fatalf("at moment %d, %d begins before the end of %d is stored", b.moment, b.number, a.number)
		}
	}
	stored := slices.DeleteFunc(slices.Clone(done), func(n int64) bool { return !slices.Contains(stayed, n) })
	for i, late := range stored {
		for _, early := range stored[:i] {
			if m.elements[late].isBefore(m.elements[early]) {
				m.Fatalf("%d is done before %d", early, late)
			}
		}
	}
}
