package placement

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// simulation makes the plans of a leader for homes with known calls.
type simulation struct {
	*rand.Rand
	convoy  *Convoy
	planner Planner
	traffic Traffic
	owners  []string
	// shards and rates contain the shard of each home, and its calls per second.
	shards []uint32
	rates  []float64
	// noise is the standard deviation of the calls of a home in a sample, as a part of their mean.
	noise float64
	full  []string
	// plans counts the plans with moves, and moves their numbers.
	plans, moves int
}

// simulate returns a cluster whose homes are divided by their counts. With apart, no two homes have the same shard.
//
// Its seeds do not follow CAJUN_SEED, because the tests have limits that noise passes with a small probability.
func simulate(seed, nodes int, rates []float64, apart bool) *simulation {
	s := &simulation{Rand: rand.New(rand.NewPCG(uint64(seed), 1)), convoy: homeConvoy(seed, nodes), owners: make([]string, 1024), rates: rates}
	for home := range rates {
		shard := ShardOf(fmt.Sprint(seed, "h", home), len(s.owners))
		if apart {
			shard = uint32(home)
		}
		s.shards, s.owners[shard] = append(s.shards, shard), Orphan
	}
	s.owners = s.planner.PlanConvoy(s.convoy, s.owners)
	return s
}

// byRank returns calls per second of first/rank.
func byRank(homes int, first float64) (rates []float64) {
	for rank := range homes {
		rates = append(rates, first/float64(rank+1))
	}
	return rates
}

// run adds the samples of some minutes, and makes the moves that follow.
func (s *simulation) run(t *testing.T, minutes float64) {
	t.Helper()
	for range int(minutes * float64(samplesPerMinute)) {
		sample := Sample{Calls: make([]float32, len(s.owners)), Full: s.full}
		for home, rate := range s.rates {
			calls := rate * TrafficInterval.Seconds()
			if s.noise > 0 { // calls also arrive at random times
				calls = calls*(1+s.noise*s.NormFloat64()) + math.Sqrt(calls)*s.NormFloat64()
			}
			sample.Calls[s.shards[home]] += float32(max(0, calls))
		}
		targets := s.traffic.Plan(s.convoy.Candidates, s.owners, sample)
		if len(targets) == 0 {
			continue
		}
		s.plans, s.moves = s.plans+1, s.moves+len(targets)
		for shard, target := range targets {
			s.owners[shard] = target
		}
		for i := range s.convoy.Candidates {
			s.convoy.Candidates[i].Settled = true
		}
		if !slices.Equal(s.planner.PlanConvoy(s.convoy, s.owners), s.owners) {
			t.Fatal("the plan by counts undoes moves")
		}
	}
}

// calls returns the calls per second of a node.
func (s *simulation) calls(node int) (sum float64) {
	for home, rate := range s.rates {
		if s.owners[s.shards[home]] == s.convoy.Candidates[node].Session {
			sum += rate
		}
	}
	return sum
}

// ratio returns the calls of the busiest node, as a multiple of the larger of the mean and the largest home. Homes that have one shard
// never separate. So if that alone is most of the allowed difference, they count as one home.
func (s *simulation) ratio() float64 {
	var sum, busiest float64
	for node := range s.convoy.Candidates {
		calls := s.calls(node)
		sum, busiest = sum+calls, max(busiest, calls)
	}
	shards := make([]float64, len(s.owners))
	for home, rate := range s.rates {
		shards[s.shards[home]] += rate
	}
	ideal := max(sum/float64(len(s.convoy.Candidates)), slices.Max(s.rates))
	if largest := slices.Max(shards); largest > 1.1*ideal {
		ideal = largest
	}
	return busiest / ideal
}

// TestUnevenHomes checks that 1,000 homes with calls of 1/rank become even, and then stay where they are.
func TestUnevenHomes(t *testing.T) {
	for _, nodes := range []int{3, 8, 12} {
		for _, noise := range []float64{0, 0.1} {
			seeds := thorough.Rounds(2, 10)
			var before, after, worst, moves float64
			for seed := range seeds {
				s := simulate(seed, nodes, byRank(1000, 100), false)
				s.noise = noise
				before += s.ratio()
				s.run(t, 15)
				after, worst, moves = after+s.ratio(), max(worst, s.ratio()), moves+float64(s.moves)
				// A second plan corrects the first one if the noise has misled that.
				s.run(t, 15)
				if s.plans > 2 || (s.plans > 1 && noise == 0) {
					t.Errorf("%d nodes, noise %v, seed %d: %d plans", nodes, noise, seed, s.plans)
				}
			}
			n := float64(seeds)
			t.Logf("%d nodes, noise %v: %.2f before, %.2f after %.0f moves, at worst %.3f", nodes, noise, before/n, after/n, moves/n, worst)
			if worst > 1.15 {
				t.Error("the busiest node has too many calls")
			}
		}
	}
}

// TestEvenHomesStay checks that noise moves nothing, also if the homes cannot be divided equally.
func TestEvenHomesStay(t *testing.T) {
	for _, tc := range []struct{ homes, nodes int }{{8, 3}, {8, 6}, {3, 6}, {12, 12}, {13, 12}, {24, 12}, {600, 12}} {
		for _, noise := range []float64{0, 0.1, 0.5} {
			for seed := range thorough.Rounds(1, 3) {
				s := simulate(seed, tc.nodes, slices.Repeat([]float64{5}, tc.homes), true)
				for home := 0; noise > 0 && home < tc.homes; home++ { // with noise, a difference of Slack may be corrected once
					s.owners[home] = s.convoy.Candidates[home%tc.nodes].Session
				}
				s.noise = noise
				s.run(t, 120)
				if s.moves > 0 {
					t.Errorf("%+v, noise %v, seed %d: %d moves in %d plans", tc, noise, seed, s.moves, s.plans)
				}
			}
		}
	}
}

// TestLuckyMovesNeedTrial checks that a gain that could be noise causes moves only if the next minutes have it, too.
func TestLuckyMovesNeedTrial(t *testing.T) {
	for _, lasts := range []bool{false, true} {
		s := twoNodes([]float64{0, 0}, []float64{0, 0})
		for i := range 2 * samplesPerPlan {
			s.rates = []float64{50, 50, 40, 40}
			if i%2 == 0 {
				s.rates = []float64{50, 50, 5, 5}
			}
			if i >= samplesPerPlan && !lasts {
				s.rates = []float64{50, 50, 50, 50}
			}
			s.run(t, 0.25)
		}
		if s.moves > 0 != lasts {
			t.Errorf("the gain lasts: %v; %d moves", lasts, s.moves)
		}
	}
}

// TestHomeThatIsTooLarge checks that such a home gets a node of its own, and is not passed around.
func TestHomeThatIsTooLarge(t *testing.T) {
	for seed := range thorough.Rounds(3, 10) {
		s := simulate(seed, 3, append([]float64{200}, slices.Repeat([]float64{20}, 11)...), true)
		s.noise = 0.1
		owner := s.owners[0]
		s.run(t, 120)
		if s.plans != 1 || s.ratio() > 1 || s.owners[0] != owner {
			t.Errorf("seed %d: %d plans, ratio %.2f, and the home went from %s to %s", seed, s.plans, s.ratio(), owner, s.owners[0])
		}
	}
}

// twoNodes returns two nodes with these calls per second in their homes.
func twoNodes(first, second []float64) *simulation {
	s := simulate(0, 2, slices.Concat(first, second), true)
	for home := range s.rates {
		s.owners[home] = s.convoy.Candidates[min(1, home/len(first))].Session
	}
	return s
}

// TestLargeHomesDisplaceSmallOnes checks a division that no single move improves.
func TestLargeHomesDisplaceSmallOnes(t *testing.T) {
	s := twoNodes([]float64{60, 60}, slices.Repeat([]float64{2}, 40))
	s.run(t, 3)
	if s.ratio() > 1.05 {
		t.Errorf("the nodes have %v and %v calls", s.calls(0), s.calls(1))
	}
}

// TestOnlyLastingTrafficMovesHomes checks the conditions for moves.
func TestOnlyLastingTrafficMovesHomes(t *testing.T) {
	with := func(s *simulation, minutes float64, rates ...float64) {
		s.rates = rates
		s.run(t, minutes)
	}
	for name, tc := range map[string]struct {
		run   func(*simulation)
		moves bool
	}{
		"three minutes": {func(s *simulation) { with(s, 3, 50, 50, 1, 1) }, true},
		"a burst in each minute": {func(s *simulation) {
			for range 3 {
				with(s, 0.25, 50, 50, 1, 1)
				with(s, 0.75, 0, 0, 0.1, 0.1)
			}
		}, true},
		"less than three minutes": {func(s *simulation) { with(s, 2.75, 50, 50, 1, 1) }, false},
		"a peak":                  {func(s *simulation) { with(s, 5, 30, 30, 30, 30); with(s, 2, 99, 99, 9, 9); with(s, 5, 30, 30, 30, 30) }, false},
		"a peak in an idle time":  {func(s *simulation) { with(s, 5, 0, 0, 0, 0); with(s, 1, 99, 99, 0, 0); with(s, 5, 0, 0, 0, 0) }, false},
		"few calls":               {func(s *simulation) { with(s, 10, 0.4, 0.4, 0, 0) }, false},
		"a small difference":      {func(s *simulation) { with(s, 10, 100, 9, 90, 1) }, false},
		"the other node is full": {func(s *simulation) {
			s.full = []string{s.convoy.Candidates[1].Session}
			with(s, 10, 50, 50, 1, 1)
		}, false},
	} {
		s := twoNodes([]float64{0, 0}, []float64{0, 0})
		tc.run(s)
		if s.moves > 0 != tc.moves {
			t.Errorf("%s: %d moves", name, s.moves)
		}
	}
}

// TestTrafficFollowsWeights checks that a node with three times the weight gets three times the calls.
func TestTrafficFollowsWeights(t *testing.T) {
	s := twoNodes(slices.Repeat([]float64{10}, 20), slices.Repeat([]float64{10}, 20))
	s.convoy.Candidates[1].Weight = 3
	s.run(t, 30)
	if s.plans != 1 || s.calls(0) != 100 {
		t.Errorf("after %d plans, the nodes have %v and %v calls", s.plans, s.calls(0), s.calls(1))
	}
}

// TestCallsThatGoBackAndForth checks that the moves nearly end if the homes of each node in turn are busy for four minutes. After some
// calm hours, three minutes are enough again.
func TestCallsThatGoBackAndForth(t *testing.T) {
	s := twoNodes(make([]float64, 50), make([]float64, 50))
	beBusy := func(node int) {
		for home := range s.rates {
			s.rates[home] = 1
			if s.owners[home] == s.convoy.Candidates[node].Session {
				s.rates[home] = 10
			}
		}
		s.run(t, 4)
	}
	for turn := range 45 {
		beBusy(turn % 2)
	}
	if s.plans > 6 {
		t.Errorf("%d plans in three hours", s.plans)
	}
	clear(s.rates)
	s.run(t, 5*60)
	before := s.plans
	beBusy(0)
	if s.plans != before+1 {
		t.Error("the homes do not move after some calm hours")
	}
}
