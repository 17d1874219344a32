package transactions

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

var (
	seeds    = flag.Int("seeds", 0, "the number of seeds, instead of the default")
	duration = flag.Duration("for", 0, "start further seeds for this real time, instead of a fixed number")
	folder   = flag.String("save", cmp.Or(os.Getenv("CAJUN_HISTORIES"), filepath.Join(os.TempDir(), "cajun-histories")),
		"the folder for the histories with findings")
	saved = flag.String("check", "", "the file of a saved history for TestSavedHistory")
)

func TestMain(m *testing.M) { os.Exit(thorough.Run(m)) }

// TestRandomHistories records and checks one history for each seed. A seed fixes the settings and the operations, but not the order
// of goroutines. To repeat a failure, use CAJUN_SEED, -seeds 1 and -count.
func TestRandomHistories(t *testing.T) {
	runSeeds(t, thorough.Rounds(24, 160), func(seed uint64, sum *summary) { runSeed(t, drawSettings(seed), nil, sum) })
}

// TestRandomRows is TestRandomHistories with collections.
func TestRandomRows(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	runSeeds(t, thorough.Rounds(8, 48), func(seed uint64, sum *summary) { runSeed(t, drawRowSettings(seed), nil, sum) })
}

// runSeeds calls run for count seeds, or for those of the flags. The first one is CAJUN_SEED, or 1.
func runSeeds(t *testing.T, count int, run func(seed uint64, sum *summary)) {
	count, began := cmp.Or(*seeds, count), time.Now()
	sum := &summary{first: cmp.Or(seed.First(t), 1), flaws: map[flaw]int{}}
	defer func() { t.Log(sum) }()
	for seed := sum.first; (*duration == 0 && sum.seeds < count) || time.Since(began) < *duration; seed++ {
		sum.seeds++
		run(seed, sum) // The lines of subtests would follow the summary.
	}
}

func runSeed(t *testing.T, s settings, on state.Store, sum *summary) {
	h, hang, findings := recordWatched(t, s, on, sum)
	findings = append(findings, check(h)...)
	sum.add(h, findings)
	if len(findings) == 0 {
		return
	}
	path, err := save(*folder, h, findings, hang)
	if err != nil {
		t.Errorf("the history cannot be saved: %v", err)
	}
	t.Errorf("seed %d has findings, which are saved in %s", s.Seed, path)
	reported := map[flaw]bool{}
	for _, f := range findings {
		if !reported[f.flaw] {
			reported[f.flaw] = true
			t.Logf("%.600s", f)
		}
	}
}

// recordWatched records a history, and reports if the fake time stands still. If it stays so, the process ends with a panic, because
// nothing can stop the goroutines of a bubble.
func recordWatched(t *testing.T, s settings, on state.Store, sum *summary) (h *history, hang string, findings []finding) {
	ticker := time.NewTicker(time.Second)
	dog := new(faults.Watchdog)
	defer ticker.Stop()
	stop := dog.Start(ticker.C, func(stacks string, isStuck bool) {
		path, err := saveText(*folder, s, "The fake time stood still.\n\n"+stacks)
		if err != nil {
			path = fmt.Sprintf("no file (%v):\n%s", err, stacks)
		}
		text := fmt.Sprintf("the fake time of seed %d has stood still for %d s; the stacks are in %s", s.Seed, faults.Patience, path)
		if isStuck {
			panic(fmt.Sprintf("%s: %s\n%v", flawLivelock, text, sum))
		}
		findings = append(findings, finding{flawLivelock, text})
	})
	defer stop()
	load, probes := generate(s)
	h, hang = record(t, s, on, load, probes, dog)
	stop()
	return h, hang, findings
}

// TestSavedHistory checks the history that -check names.
func TestSavedHistory(t *testing.T) {
	if *saved == "" {
		t.Skip("this test needs the flag -check")
	}
	h, err := load(*saved)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range check(h) {
		t.Error(f)
	}
}

// A summary adds up the histories of a test.
type summary struct {
	first                                 uint64
	seeds, operations, succeeded, unknown int
	faults, failedCommits, givenUp        int
	kills, compared, rowReads, gaps       int
	stopped, withHomes                    int
	// slowest is the longest time for which a call was open without a fault.
	slowest time.Duration
	// refused counts the histories with findings, and flaws counts those with each flaw.
	refused int
	flaws   map[flaw]int
}

func (s *summary) add(h *history, findings []finding) {
	s.operations += len(h.Entries)
	s.faults += len(h.Faults)
	s.failedCommits += h.FailedCommits
	s.givenUp += h.GivenUp
	s.stopped += h.Stopped
	s.withHomes += min(h.Settings.Homes, 1)
	s.compared = s.compared + h.Compared
	s.rowReads = s.rowReads + h.RowReads
	s.gaps = s.gaps + h.Gaps
	for _, f := range h.Faults {
		if f.Kind == faults.Kill || f.Kind == faultKillAtReturn {
			s.kills++
		}
	}
	for _, e := range h.Entries {
		switch e.decisive().Status {
		case statusOK:
			s.succeeded++
		case statusUnknown:
			s.unknown++
		}
		for _, a := range e.Attempts {
			s.slowest = max(s.slowest, longestCalm(h.Faults, a.Began, a.Ended))
		}
	}
	if len(findings) > 0 {
		s.refused++
	}
	counted := map[flaw]bool{}
	for _, f := range findings {
		if !counted[f.flaw] {
			counted[f.flaw] = true
			s.flaws[f.flaw]++
		}
	}
}

func (s *summary) String() string {
	text := fmt.Sprintf("%d seeds (%d to %d), %d operations (%d succeeded, %d with an unknown outcome), %d faults, %d failed requests of the store, "+
		"%d inner timeouts, slowest call %v, %d undecided, %d histories with findings", s.seeds, s.first, s.first+uint64(s.seeds)-1,
		s.operations, s.succeeded, s.unknown, s.faults, s.failedCommits, s.givenUp, s.slowest.Round(time.Millisecond),
		s.flaws[flawUndecided], s.refused)
	if s.refused > 0 {
		text += fmt.Sprint(": ", s.flaws)
	}
	text += fmt.Sprintf("; %d histories with homes, %d stopped parallel calls", s.withHomes, s.stopped)
	if s.compared > 0 {
		text += fmt.Sprintf("; %d compared reads of rows, %d reads of the store, %d commits with gaps, %d kills", s.compared, s.rowReads,
			s.gaps, s.kills)
	}
	return text
}
