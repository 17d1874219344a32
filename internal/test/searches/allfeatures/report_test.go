package allfeatures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A report has the results of one history.
type report struct {
	numbers map[string]int
	checked map[promise]int
	// broken has the first violation of each promise.
	broken map[promise]violation
}

// A violation is described at the end of its history, when the results of the runs and requests among its arguments are known.
type violation struct {
	format    string
	arguments []any
}

func newReport() *report {
	return &report{numbers: map[string]int{}, checked: map[promise]int{}, broken: map[promise]violation{}}
}

// expect counts a check of a promise, and records a violation unless it holds. The caller holds trace.mu.
func (r *report) expect(p promise, holds bool, format string, arguments ...any) bool {
	r.checked[p]++
	if _, isKnown := r.broken[p]; !holds && !isKnown {
		r.broken[p] = violation{format, arguments}
	}
	return holds
}

// describe returns the text of a violation, and the events of its runs and requests with their causes, and all faults.
func (w *history) describe(v violation) string {
	const mostRuns = 6
	var shown []moment
	var show func(any)
	show = func(subject any) {
		if q, _ := subject.(*request); q != nil {
			shown = append(shown, q.began, q.ended)
			for _, r := range q.runs[:min(len(q.runs), mostRuns)] {
				shown = append(shown, r.id)
			}
			show(q.from)
		} else if r, _ := subject.(*run); r != nil {
			shown = append(shown, r.id, r.stored)
			show(r.request)
		} else if m, ok := subject.(moment); ok {
			shown = append(shown, m)
		}
	}
	for _, a := range v.arguments {
		show(a)
	}
	return fmt.Sprintf(v.format, v.arguments...) + "\n" + w.timeline(func(m moment, e event) bool {
		_, isFault := e.subject.(faults.Fault)
		return isFault || slices.Contains(shown, m)
	})
}

// timeline returns a line for each wanted event.
func (t *trace) timeline(wants func(moment, event) bool) string {
	var lines strings.Builder
	for i, e := range t.events {
		if wants(moment(i+1), e) {
			fmt.Fprintf(&lines, "%6d %11.6fs %s\n", i+1, e.at.Seconds(), strings.TrimSpace(fmt.Sprint(e.text, " ", e.subject)))
		}
	}
	return lines.String()
}

// A summary adds up reports.
type summary struct {
	numbers map[string]int
	checked map[promise]int
	// seeds has the histories that have broken each promise.
	seeds map[promise][]uint64
}

func newSummary() *summary {
	s := &summary{numbers: map[string]int{}, checked: map[promise]int{}, seeds: map[promise][]uint64{}}
	for _, f := range features() {
		for _, p := range f.promises {
			s.checked[p] = 0
		}
	}
	return s
}

func (s *summary) add(w *history) {
	s.numbers["histories"]++
	s.numbers["histories that break a promise"] += min(1, len(w.broken))
	for name, n := range w.numbers {
		s.numbers[name] += n
	}
	for p, n := range w.checked {
		s.checked[p] += n
	}
	for p := range w.broken {
		s.seeds[p] = append(s.seeds[p], w.seed)
	}
}

func (s *summary) String() string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s.numbers)) {
		fmt.Fprintf(&text, "\n%10d %s", s.numbers[name], name)
	}
	text.WriteString("\n    checks promise")
	for _, p := range slices.Sorted(maps.Keys(s.checked)) {
		fmt.Fprintf(&text, "\n%10d %s", s.checked[p], p)
		if seeds := s.seeds[p]; len(seeds) > 0 {
			fmt.Fprintf(&text, ": BROKEN in %d histories, first %v", len(seeds), seeds[:min(len(seeds), 8)])
		}
	}
	return text.String()
}
