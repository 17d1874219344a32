package edits

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

var seeds = flag.Int("seeds", 0, "the number of seeds for each way, instead of the default")

// A way is how an edit is deployed.
type way string

const (
	// versioned puts the edit behind version 2.
	versioned way = "version"
	// moved also moves the workflows to the version of each release.
	moved way = "move"
	// forgotten changes the code of version 1.
	forgotten way = "forgotten"
)

// counts has what has happened in the scenarios of a way.
type counts map[string]int

// These counts show that workflows have met the edit.
const (
	stopped          = "workflows that have stopped"
	onBothReleases   = "workflows with attempts on both releases"
	withBothPrograms = "workflows with calls of both programs"
	moves            = "moves"
	refusedMoves     = "moves refused at a difference"
)

func (c counts) add(name string, hasHappened bool) {
	one := 0
	if hasHappened {
		one = 1
	}
	c[name] += one
}

func (c counts) String() (text string) {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		text += fmt.Sprintf("\n%7d %s", c[name], name)
	}
	return text
}

// fewSeeds is the number of scenarios in which workflows must meet an edit.
const fewSeeds = 4

func TestMain(m *testing.M) { os.Exit(thorough.Run(m)) }

// TestEdits checks that each workflow ends with the effects of one of two programs, each under one key. A seed fixes the programs and
// the faults, but not the order of goroutines. To repeat a failure, use CAJUN_SEED, -seeds 1 and -count.
func TestEdits(t *testing.T) {
	for _, c := range []struct {
		way   way
		needs []string
	}{
		{versioned, []string{stopped, onBothReleases}},
		{moved, []string{moves, refusedMoves, withBothPrograms}},
		{forgotten, []string{stopped, withBothPrograms}},
	} {
		t.Run(string(c.way), func(t *testing.T) {
			sum := make(counts)
			for number := range seed.Range(t, cmp.Or(*seeds, thorough.Rounds(fewSeeds, 400))) {
				t.Run(fmt.Sprint("seed ", number), func(t *testing.T) {
					bubble.Test(t, func(t *testing.T) { play(t, number, c.way, sum) })
				})
			}

			t.Log(sum)
			for _, name := range c.needs {
				if sum[name] == 0 && sum["workflows"] >= fewSeeds*ordersPerScenario {
					t.Errorf("the test shows nothing, because it has no %s", name)
				}
			}
		})
	}
}
