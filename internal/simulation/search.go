package simulation

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// The cost of a run is in proportion to its CPU time. A budget in real time would let a slow machine try other plans.
const (
	costOfNode, costOfEvent, costOfSecond = 1500, 150, 200
	// budget is the cost of a search with defaultRuns. Single faults may take three fifths of it, and random runs one fifth. Pairs get the rest.
	budget = 3_500_000
	// The first round of single faults has no budget. A scenario is refused if that round costs more than maxBudgets of them.
	maxBudgets = 10
	// Polls without news take nothing from the budget, until they make a search maxStretch times as long.
	maxStretch = 3
	// maxFaults bounds the faults of a run, because a fourth crash may make a dead letter of healthy work.
	maxFaults = 3
	// maxOutages bounds the runs of tryOutages, which have no budget.
	maxOutages = 32
	// maxServicePoints bounds the points of outside services in round 1, which has no budget either.
	maxServicePoints = 32
	// maxPairs bounds the pairs that a search remembers.
	maxPairs = 100_000
)

// A search tries plans for one scenario.
type search struct {
	t        *testing.T
	options  Options
	scenario Scenario
	random   *rand.Rand
	memory   sync.Map
	// isVarying has the shapes of the points whose names differ between runs, and the outlines of those whose shapes do.
	isVarying map[string]bool
	// spent is the cost of the runs so far, and outages counts those of tryOutages.
	spent, outages int
	summary
	finder
}

// A summary tells what a search has tried.
type summary struct {
	runs int
	// Of each of these, the search has tried some.
	singles, pairs tally
	randoms        int
	// refusal says why the search has not begun, or is empty.
	refusal string
	// pointsLeft counts the points at which no fault was tried, and missed the single faults that did not happen.
	pointsLeft, missed int
}

type tally struct{ tried, all int }

// A pair is a plan whose second fault was possible in a run with the first one. Low ranks come first.
type pair struct {
	faults [2]fault
	rank   int
}

func newSearch(t *testing.T, o Options, scenario Scenario) *search {
	return &search{t: t, options: o, scenario: scenario, random: rand.New(rand.NewPCG(o.Seed, 0)), isVarying: make(map[string]bool)}
}

// explore tries plans until one fails, or until the budget is used up. It returns the first run.
func (s *search) explore() *result {
	calm := s.try(plan{seed: s.options.Seed})
	if s.isDone() || calm.skip != nil {
		return calm
	}
	singles := s.listSingles(calm, s.try(plan{seed: s.options.Seed}))
	all := budget / defaultRuns * max(s.options.Runs, defaultRuns)
	if n := len(slices.DeleteFunc(slices.Clone(singles), func(c chance) bool { return roundOf(c) > 1 })); calm.netCost()/maxBudgets > all/max(n, 1) {
		s.refusal = fmt.Sprintf("the scenario is too long for a search: each of its %d most important faults needs a run with %d events and %v of "+
			"Go's time. Let less time pass, give timers and polls longer periods, use Sleep of the Sim instead of time.Sleep, or raise -%s",
			n, len(calm.timeline), calm.lasted.Round(time.Second), runsFlag)
		return calm
	}
	systematic := all - min(all/5, s.options.Runs*calm.cost*2)
	pairs := s.trySingles(calm, singles, all/5*3)
	s.tryOutages(singles)
	s.random.Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
	slices.SortStableFunc(pairs, func(a, b pair) int { return a.rank - b.rank })
	for ; s.pairs.tried < len(pairs) && s.spent < systematic && !s.isDone(); s.pairs.tried++ {
		s.try(plan{s.options.Seed, pairs[s.pairs.tried].faults[:]})
	}
	s.tryRandom(singles, pairs[s.pairs.tried:], s.spent+all/5)
	return calm
}

// netCost returns what a run takes from the budget.
func (r *result) netCost() int { return max(r.cost-r.costOfPolls, r.cost/maxStretch) }

func (s *search) try(p plan) *result {
	s.runs++
	r := s.run(p)
	s.spent += r.netCost()
	if r.failure != nil {
		s.examine(r)
	}
	return r
}

func (s *search) run(p plan) *result {
	if s.options.PrintsPlans {
		printPlan(s.t, p)
	}
	return run(s.t, p, s.scenario, &s.memory)
}

// faultOf returns the fault of a chance with the name that another run has, too.
func (s *search) faultOf(c chance) fault {
	if s.isVarying[c.outlined.point] {
		return c.outlined
	} else if s.isVarying[c.shaped.point] {
		return c.shaped
	}
	return c.named
}

// listSingles returns the chances of a run without faults. Each fault comes once for each shape of a point before any comes again, so
// that a long scenario spends its budget on different code. A second run shows which names are random.
func (s *search) listSingles(calm, again *result) []chance {
	names := make(map[string]bool)
	for _, c := range again.chances {
		names[c.named.point], names[c.shaped.point] = true, true
	}
	for _, c := range calm.chances {
		if !names[c.named.point] {
			s.isVarying[c.shaped.point] = true
		}
		if !names[c.shaped.point] && c.outlined.point != "" {
			s.isVarying[c.outlined.point] = true
		}
	}
	order := kinds()
	return slices.SortedStableFunc(slices.Values(calm.chances), func(a, b chance) int {
		return cmp.Or(roundOf(a)-roundOf(b), slices.Index(order, a.named.kind)-slices.Index(order, b.named.kind))
	})
}

// roundOf returns how late a single fault is tried. The round 1 has the main faults at the first point of each shape.
func roundOf(c chance) int {
	switch {
	case c.visits > 0:
		return min(c.visits, c.shaped.count)
	case c.isMain:
		return c.shaped.count
	}
	return 4 * c.shaped.count * c.shaped.count
}

// tryOutages lets each outside service lose all that a run may lose, so that a step with few attempts gives up.
func (s *search) tryOutages(singles []chance) {
	for _, c := range singles {
		f := s.faultOf(c)
		isLoss := f.kind == faults.LoseReply || f.kind == faults.LoseRequest
		if !isLoss || f.count > 1 || !strings.HasPrefix(f.point, outsidePrefix) || s.isDone() || s.outages == maxOutages {
			continue
		}
		p := plan{seed: s.options.Seed}
		for ; f.count <= maxFaults; f.count++ {
			p.faults = append(p.faults, f)
		}
		s.outages++
		s.try(p)
	}
}

// trySingles tries each single fault within a budget, and returns the pairs that these runs show.
func (s *search) trySingles(calm *result, singles []chance, budget int) (pairs []pair) {
	hashes := maphash.MakeSeed()
	isKnown := map[uint64]bool{essenceOf(hashes, calm): true}
	isSingle := make(map[fault]bool)
	isTried := make(map[fault]bool)
	for _, c := range singles {
		isSingle[s.faultOf(c)] = true
		isTried[pointIn(c)] = false
	}
	for _, first := range singles {
		if (s.spent >= budget && roundOf(first) > 1) || s.isDone() {
			break
		}
		r := s.try(plan{s.options.Seed, []fault{s.faultOf(first)}})
		s.singles.tried++
		if len(r.done.faults) == 0 {
			s.missed++
			continue
		}
		essence := essenceOf(hashes, r)
		for _, second := range r.chances {
			if second.after == 0 {
				continue
			}
			s.pairs.all++
			if len(pairs) < maxPairs {
				f := s.faultOf(second)
				pairs = append(pairs, pair{[2]fault{s.faultOf(first), f}, rankOf(first, second, !isKnown[essence], !isSingle[f])})
			}
		}
		isKnown[essence], isTried[pointIn(first)] = true, true
	}
	s.singles.all = len(singles)
	for _, is := range isTried {
		if !is {
			s.pointsLeft++
		}
	}
	return pairs
}

// pointIn returns a value that all chances at one point have in common.
func pointIn(c chance) fault { return fault{point: c.named.point, count: c.named.count} }

// rankOf returns how late a pair is tried. changes is true if the first fault has led the program along a way that no earlier run has taken.
// hitsRecovery is true if only this fault leads to the point of the second one.
func rankOf(first, second chance, changes, hitsRecovery bool) (rank int) {
	if !second.isMain {
		rank += 4
	}
	if !changes {
		rank += 3
	}
	if !first.isMain {
		rank++
	}
	if !hitsRecovery {
		rank++
	}
	if second.named.kind == faults.Clock || first.named.kind == faults.Clock { // programs cannot see the clock of a node
		rank += 10
	}
	return rank
}

// essenceOf returns a number that is the same for two runs in which the program has seen the same.
func essenceOf(seed maphash.Seed, r *result) uint64 {
	var h maphash.Hash
	h.SetSeed(seed)
	for _, l := range r.timeline {
		h.WriteString(l.essence)
	}
	return h.Sum64()
}

// tryRandom tries plans with other seeds and up to maxFaults faults. Half of them have a pair that was left.
func (s *search) tryRandom(singles []chance, left []pair, budget int) {
	for i := 0; i < s.options.Runs && len(singles) > 0 && s.spent < budget && !s.isDone(); i++ {
		p := plan{seed: s.random.Uint64N(1e6)}
		if i%2 == 0 && len(left) > 0 {
			p.faults = slices.Clone(left[0].faults[:])
			left = left[1:]
		}
		for len(p.faults) < maxFaults {
			p.faults = append(p.faults, s.faultOf(faults.Pick(s.random, singles...)))
		}
		s.randoms++
		s.try(p)
	}
}
