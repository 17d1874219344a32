package simulation

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// A timeline of up to wholeLines events is shown whole. Of a longer one, a report has the events around each fault, the last ones, and
// the last errors of the program's code. Repeated polls do not count, and are left out, except right after a fault.
const wholeLines, linesBefore, linesAfter, lastLines, lastErrors = 40, 10, 12, 10, 3

// report returns the failure, its timeline, and the command that repeats it.
func (f *finding) report(test string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "run %d", f.run)
	if len(f.done.faults) == 0 {
		b.WriteString(", without faults")
	}
	fmt.Fprintf(&b, ": %s\n%s", f.failure.text, f.describeTimeline(false))
	if !f.isFinal && f.repeated < f.tried {
		fmt.Fprintf(&b, "The failure came back in %d of %d runs with this plan, because it also needs a certain order of goroutines or of a map, or chance.\n",
			f.repeated, f.tried)
	}
	fmt.Fprintf(&b, "replay: %s -%s=%s", goTest(test), replayFlag, seed.Quote(f.done.String()))
	if !f.isReliable() {
		fmt.Fprintf(&b, " -count=%d -failfast", 2*repeats)
	}
	return b.String()
}

func (r *result) describeTimeline(isWhole bool) string {
	lines := r.timeline
	if !isWhole {
		lines = withoutRepeats(lines)
	}
	isShown := chooseLines(lines, isWhole || len(lines) <= wholeLines)
	var b strings.Builder
	names := strings.NewReplacer(r.sessions...)
	for i := 0; i < len(isShown); {
		if l := lines[i]; isShown[i] {
			l.text = names.Replace(l.text)
			fmt.Fprintln(&b, l)
			i++
			continue
		}
		hidden := slices.Index(isShown[i:], true) // the last line is shown
		fmt.Fprintf(&b, "%10s (%d more, which a replay shows)\n", "…", hidden)
		i += hidden
	}
	return b.String()
}

// chooseLines returns for each line whether a report has it.
func chooseLines(lines []line, isWhole bool) (isShown []bool) {
	var events []int
	keptUntil := -1 // a retry after a fault looks like a repeated poll
	for i, l := range lines {
		if l.isFault {
			keptUntil = i + linesAfter
		}
		if isWhole || !l.isPoll || i <= keptUntil || i == len(lines)-1 || lines[i+1].isFault {
			events = append(events, i)
		}
	}
	isShown = make([]bool, len(lines))
	for i, at := range events {
		isShown[at] = isShown[at] || isWhole || len(events) <= wholeLines || i >= len(events)-lastLines
		for j := max(0, i-linesBefore); lines[at].isFault && j <= min(i+linesAfter, len(events)-1); j++ {
			isShown[events[j]] = true
		}
	}
	for i, shown := len(lines)-1, 0; i >= 0 && shown < lastErrors; i-- {
		if lines[i].essence == failsEssence {
			isShown[i] = true
			shown++
		}
	}
	return isShown
}

// withoutRepeats joins the events that follow each other with the same text, as those of retries do.
func withoutRepeats(all []line) (lines []line) {
	for i := 0; i < len(all); {
		l := all[i]
		n := 1
		for i+n < len(all) && all[i+n].text == l.text && all[i+n].who == l.who {
			n++
		}
		if n > 2 {
			l.text = fmt.Sprintf("%d times: %s", n, l.text)
		} else {
			n = 1
		}
		lines = append(lines, l)
		i = i + n
	}
	return lines
}

func (s summary) String() string {
	text := fmt.Sprintf("%d runs passed, covering %d of %d single faults, %d of %d fault pairs and %d random fault plans", s.runs,
		s.singles.tried, s.singles.all, s.pairs.tried, s.pairs.all, s.randoms)
	if s.singles.tried < s.singles.all {
		text += fmt.Sprintf(". The run budget was too small for %d of the fault injection points: shorten the scenario, or raise -%s",
			s.pointsLeft, runsFlag)
	}
	if s.missed > 0 {
		text += fmt.Sprintf(". %d of the single faults were not injected, because their runs took a different path from the first run", s.missed)
	}
	return text
}

// goTest returns the command that runs one test of the present program from each folder of its module.
func goTest(test string) string {
	words := append([]string{"go test"}, seed.BuildFlags()...)
	if build, ok := debug.ReadBuildInfo(); ok {
		// The path of a main package has no suffix.
		if path := strings.TrimSuffix(build.Path, ".test"); path != "" && path != "command-line-arguments" {
			words = append(words, path)
		}
	}
	return strings.Join(append(words, "-run", seed.Quote(seed.Pattern(test))), " ")
}
