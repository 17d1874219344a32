package allfeatures

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

var (
	seeds    = flag.Int("seeds", 0, "the number of seeds, instead of the default")
	duration = flag.Duration("for", 0, "start further seeds for this real time, instead of a fixed number")
	with     = flag.String("with", "", "the features that each history has, with commas")
	without  = flag.String("without", "", "the features that no history has, with commas")
	folder   = flag.String("save", cmp.Or(os.Getenv("CAJUN_HISTORIES"), filepath.Join(os.TempDir(), "cajun-histories")),
		"the folder for the timelines of histories that break a promise")
)

const (
	// longSearch is the number of histories that must check each promise.
	longSearch = 200
	// mostShown is the number of histories that are printed and saved for each broken promise.
	mostShown = 5
)

func TestMain(m *testing.M) {
	declareVersions()
	os.Exit(thorough.Run(m))
}

// TestPromises plays and checks one history for each seed, and goes on after failures. A seed fixes the features, the plans and the
// faults, but not the order of goroutines. To repeat a failure, use CAJUN_SEED, -seeds 1 and -count.
func TestPromises(t *testing.T) {
	count := cmp.Or(*seeds, thorough.Rounds(8, 400))
	began := time.Now()
	sum := newSummary()
	first := cmp.Or(seed.First(t), 1)
	wanted := featuresOf(t, *with)
	unwanted := featuresOf(t, *without)
	defer func() { t.Log(sum) }()
	choose := func(name string, isDrawn bool) bool {
		return (isDrawn || slices.Contains(wanted, name)) && !slices.Contains(unwanted, name)
	}
	next := first
	goesOn := func() bool { return (*duration == 0 && next-first < uint64(count)) || time.Since(began) < *duration }
	// cajuntest ends its test if a node cannot start. The search then goes on in another subtest.
	for isSelected := true; isSelected && goesOn(); {
		isSelected = false
		t.Run(fmt.Sprint("from ", next), func(t *testing.T) {
			for isSelected = true; goesOn(); {
				next++
				playSeed(t, next-1, choose, sum)
			}
		})
	}
	for p, n := range sum.checked {
		if n == 0 && sum.numbers["histories"] >= longSearch && len(unwanted) == 0 {
			t.Errorf("no history has checked %q", p)
		}
	}
}

func playSeed(t *testing.T, number uint64, choose func(string, bool) bool, sum *summary) {
	var w *history
	defer func() {
		if w == nil {
			sum.numbers["histories that cajuntest has ended"]++
			t.Logf("seed %d has ended early", number)
		}
	}()
	w = playWatched(t, sum, func() *history { return newHistory(number, choose) })
	sum.add(w)
	for p, v := range w.broken {
		if len(sum.seeds[p]) <= mostShown {
			t.Errorf("BROKEN: %s\n%v\n%sThe whole timeline is in %s", p, w, w.describe(v), w.save(""))
		}
	}
}

func featuresOf(t *testing.T, list string) []string {
	names := strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
	all := maps.Collect(features())
	for _, name := range names {
		if _, ok := all[name]; !ok {
			t.Fatalf("%q is no feature: use one of %v", name, slices.Sorted(maps.Keys(all)))
		}
	}
	return names
}

// playWatched plays a history in fake time. If that stands still, the process ends, because nothing can stop the goroutines of a bubble.
func playWatched(t *testing.T, sum *summary, create func() *history) *history {
	var playing atomic.Pointer[history]
	ticker := time.NewTicker(time.Second)
	dog := new(faults.Watchdog)
	defer ticker.Stop()
	defer dog.Start(ticker.C, func(stacks string, isStuck bool) {
		if w := playing.Load(); isStuck {
			panic(fmt.Sprintf("the fake time stands still in %v\nThe timeline and the stacks are in %s%v", w, w.save(stacks), sum))
		}
	})()
	bubble.Test(t, func(t *testing.T) {
		playing.Store(create())
		var beating sync.WaitGroup
		t.Cleanup(beating.Wait)
		beating.Go(func() {
			for sleep.For(t.Context(), 50*time.Millisecond) {
				dog.Beats.Add(1)
			}
		})
		playing.Load().play(t)
	})
	return playing.Load()
}

// save writes the whole timeline and an appendix into a file, and returns its name.
func (w *history) save(appendix string) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	text := w.String() + "\n"
	for p, v := range w.broken {
		text += fmt.Sprintf("BROKEN: %s\n%s\n", p, fmt.Sprintf(v.format, v.arguments...))
	}
	if w.ledger != nil {
		text += w.ledger.String()
	}
	text += w.timeline(func(moment, event) bool { return true }) + appendix
	name := filepath.Join(*folder, fmt.Sprintf("promises-%d-%d.txt", w.seed, len(w.events)))
	if err := errors.Join(os.MkdirAll(*folder, 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
		return fmt.Sprintf("no file (%v)", err)
	}
	return name
}
