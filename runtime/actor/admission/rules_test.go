package admission

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// A rule is a part of the limit's computation. Without it, a result of its scenario is beyond the bound. The bound is the least value for
// good calls, and the most for other results. It lies between the results with and without the rule.
type rule struct {
	name, scenario string
	cores          int
	result         string
	bound          float64
}

// rules has all rules. A new one needs a scenario that fails without it.
func rules() []rule {
	return []rule{
		{"A long wait lowers the limit", "queries", 2, "query late", 10},
		{"A pause between falls", "very slow service before commits", 2, "calls good", 36},
		{"A fall follows the size of the wait", "service before commits", 2, "calls good", 29},
		{"A fall is at most a half", "service before processors", 2, "calls good", 32},
		{"A fall aims below the target", "common actor", 2, "calls median", 150},
		{"Handlers that wait do not count for a fall", "very slow service before commits", 2, "calls good", 47},
		{"A pause between rises", "queries beside loads", 2, "query late", 5},
		{"A rise is at most the waiting work", "very slow service before commits", 64, "calls good", 46},
		{"A full lane may rise by half", "one busy actor", 2, "calls good", 92},
		{"Ended work counts up to the queued work", "service before commits", 2, "calls good", 33},
		{"An eighth of the waiting handlers counts as queued", "patient calls with a very slow service", 64, "commit time", 13256},
		{"A slow rise above half of the target", "queries beside commits", 2, "calls good", 92},
		{"A slower rise above a quarter of the target", "queries beside commits", 2, "query late", 1},
		{"Only ended work counts above an eighth of the target", "heavy after light", 64, "heavy good", 22},
		{"Only ended work counts in a careful lane", "patient calls with a very slow service", 64, "commit time", 3400},
		{"Handlers that wait raise the limit", "slow service", 2, "calls good", 60},
		{"So do handlers that call actors", "slow service behind an actor", 2, "calls good", 60},
		{"But these count only now and then", "burst to busy actors", 2, "calls late", 26},
		{"The limit rises although nothing ends", "stuck outside of handlers", 2, "calls good", 50},
		{"A rise is at most a doubling", "burst during steady load", 64, "commit time", 442},
		{"A lane is careful after a fall", "service before commits", 2, "calls good", 29},
		{"It stays so for four of its calls", "patient calls with a very slow service", 64, "commit time", 15496},
		{"It stays so while it refuses", "service before commits", 2, "calls good", 33},
		{"A careful lane pauses for a whole call", "service before commits", 2, "calls good", 30},
		{"It pauses longer for handlers that wait", "service before commits", 2, "calls good", 30},
		{"Pauses include the wait for actors", "burst to busy actors", 64, "calls good", 41},
		{"A careful lane holds the store's own time", "batches of four nodes", 2, "commit time", 464},
		{"Falls without effect renew the store's own time", "store gets slow", 2, "calls good", 56},
		{"Not while the store gets faster", "mixed timeouts", 64, "following good", 53},
		{"Not before two requests have passed", "mixed timeouts", 64, "following late", 36},
		{"Not before the limit is halved", "loads", 2, "calls median", 551},
		{"These falls are taken back", "store gets slow", 64, "calls good", 43},
		{"A calm lane forgets its limit", "heavy after light", 2, "heavy late", 50},
		{"It keeps twice its running work", "others beside a full store", 64, "readers good", 92},
		{"It forgets only half per second", "bursts to a slow actor", 64, "calls good", 75},
		{"Waits add up", "queries beside commits", 2, "calls good", 86},
		{"The wait for processors counts", "processors x2", 2, "processor wait", 474},
		{"It is smoothed", "queries that compute", 64, "processor wait", 152},
		{"Not for handlers that wait", "service beside full processors", 2, "waiting good", 90},
		{"Nor for many handlers that call actors", "slow actor beside full processors", 2, "waiting good", 85},
		{"Unless it is much too long", "service before processors", 2, "calls late", 14},
		{"Not for a lane with little work", "other goroutines", 2, "calls good", 57},
		{"Little is more for cheap handlers", "other goroutines", 2, "calls median", 455},
		{"Little is more beside many goroutines", "long calls beside other goroutines", 64, "calls good", 57},
		{"Not the wait behind refusals", "refusals beside transactions", 2, "calls good", 9.3},
		{"Nor as a part of the wait for the store", "refusals", 2, "calls good", 9},
		{"The calls of a handler are no computation", "refusals beside transactions", 2, "calls good", 5},
		{"Refusals do not excuse handlers that compute", "refusals beside long handlers", 2, "processor wait", 210},
		{"Nor turns that compute outside of handlers", "refusals beside large states", 2, "processor wait", 200},
		{"Nor a wait that is much too long", "refusals beside huge states", 2, "processor wait", 1050},
		{"Unless most goroutines are no running work", "refusals on many connections", 2, "calls good", 6},
		{"Refusals outside of the lane count", "refusals of the gateway beside calls", 2, "calls good", 95},
		{"Also for queries", "refusals of the gateway beside query", 2, "query good", 95},
		{"Calls with far too little time take no places", "refusals beside stale calls", 2, "calls good", 45},
		{"Its target follows the timeout", "short timeout beside full processors", 2, "users median", 88},
		{"Full processors explain a wait for the store", "short timeout beside full processors", 2, "users good", 83},
		{"The wait for the store counts only for heavy lanes", "light method beside a full store", 2, "light good", 66},
		{"Each load of a call counts", "loads", 2, "calls median", 597},
		{"The wait outside of the store counts", "common actor", 2, "calls median", 165},
		{"A few stuck requests are no queue", "stuck commits", 2, "calls good", 87},
		{"The expected time bounds the lower estimate", "stuck commits", 64, "calls good", 41},
		{"The expected time raises the higher estimate", "bursts", 2, "commit time", 289},
		{"Targets follow the shortest timeout", "batch beside users", 2, "users good", 68},
		{"That timeout falls slowly", "several calls with one deadline", 2, "calls good", 28},
		{"A slow store gets a longer target", "slow and narrow store", 2, "calls good", 22},
		{"That stays below the timeout", "twelve nodes on one store", 2, "calls late", 5},
		{"Slow handlers get a shorter target", "service before commits", 2, "calls good", 30},
		{"Patient calls get a longer target as they wait", "unequal bursts on two nodes", 2, "urgent good", 97},
		{"Not beside hasty calls", "batch beside users", 2, "commit time", 128},
		{"The calls of an outage are not usual", "outage", 2, "patient good", 86},
		{"The wait for called actors counts", "busy actors", 2, "calls late", 28},
		{"Slow actors get a longer target", "slow actors", 2, "calls good", 28},
		{"Not the wait for one busy actor", "one busy actor", 2, "calls good", 76},
		{"Unless that one waits for the store", "one actor waits for the store", 2, "common good", 21},
		{"The waits of other nodes count", "full processors of another node", 2, "calls late", 48},
		{"Queries give way for processors", "queries that compute", 2, "processor wait", 292},
		{"Queries give way to commits", "queries beside commits", 2, "calls good", 52},
		{"Queries give way to loads", "queries beside loads", 2, "calls good", 53},
		{"Their own time counts", "queries", 2, "query late", 30},
		{"Not at a small limit", "slow queries", 2, "query good", 62},
		{"A proven overload has short queues", "lasting overload", 2, "calls steady median", 100},
		{"They cost no throughput", "lasting overload", 2, "calls goodput", 49.5},
		{"Also on nodes that share a store", "lasting overload of three nodes", 2, "calls steady median", 150},
		{"Nor there", "lasting overload of three nodes", 2, "calls goodput", 49.5},
		{"A short queue keeps most throughput of a slower store", "store gets slower in an overload", 2, "calls goodput", 43},
		{"Slow handlers get their limit back", "service gets slow in an overload", 2, "calls goodput", 44},
		{"Only a proof shortens the queue in the store", "batch after a refused burst", 64, "batch steady median", 1900},
		{"So a short flood costs slow handlers nothing", "service gets slow", 64, "calls goodput", 55},
		{"Nor calls beside queries", "queries beside commits", 64, "calls goodput", 92},
		{"Calls that are overtaken may wait", "mixed timeouts", 64, "calls good", 6.1},
		{"One burst proves nothing", "bursts after a refused one", 2, "calls last refusal", 0},
		{"A proof ends with its refusals", "burst after an overload", 2, "burst last refusal", 0},
		{"A proof does not last", "workers after a flood", 2, "workers last refusal", 19000},
		{"A probe waits until refused callers are back", "workers with long pauses after a flood", 2, "workers last refusal", 20000},
		{"A growing queue renews the proof", "untimed calls", 2, "calls steady median", 130},
		{"A full gateway proves an overload", "untimed calls in a full gateway", 2, "calls steady median", 130},
		{"Untimed calls have their own queue", "untimed calls beside a flood", 2, "untimed median", 200},
	}
}

// prices bounds what short queues cost, and what they gain for that. The comments have the results without them. docs/limits.md has these figures.
func prices() []rule {
	return []rule{
		{"Smaller commits of a common actor", "common actor", 64, "calls goodput", 29},                                 // 31.9
		{"Their gain", "common actor", 64, "calls steady median", 110},                                                 // 437
		{"Several calls with one deadline", "several calls with one deadline", 64, "calls goodput", 22},                // 25.3
		{"Their gain, too", "several calls with one deadline", 64, "calls steady median", 350},                         // 808
		{"A store that gets slower", "store gets slower in an overload", 64, "calls goodput", 43.5},                    // 49.8
		{"The gain there", "store gets slower in an overload", 64, "calls steady median", 250},                         // 420
		{"A store that loses capacity", "store loses and gains capacity", 64, "calls goodput", 37.5},                   // 39.7
		{"The share beside another node's batch", "overload beside a batch of another node", 2, "calls goodput", 12.5}, // 20.3
		{"That batch gets the rest", "overload beside a batch of another node", 2, "total goodput", 9900},              // 10053
		{"The share beside queries", "queries beside a flood of commits", 2, "calls goodput", 36},                      // 44.9
		{"These queries get the rest", "queries beside a flood of commits", 2, "total goodput", 3150},                  // 3205
		{"The share beside a small node", "small node beside a large one", 64, "large goodput", 30},                    // 41.9
		{"That node gets the rest", "small node beside a large one", 64, "total goodput", 26700},                       // 27119
		{"The share beside shorter timeouts", "mixed timeouts", 2, "calls goodput", 5.5},                               // 14.2
		{"These get more than the rest", "mixed timeouts", 2, "total goodput", 2000},                                   // 1345
		{"Refused workers still keep the store busy", "workers after a flood", 2, "total goodput", 15600},              // 15861
	}
}

// TestRules checks the mean of three seeds for each rule and each price.
func TestRules(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	prepareSimulation(t)
	known := make(map[string]map[string]float64)
	for _, r := range slices.Concat(rules(), prices()) {
		t.Run(r.name, func(t *testing.T) {
			const seeds = 3
			where := fmt.Sprintf("%s, %d cores", r.scenario, r.cores)
			if known[where] == nil {
				known[where] = make(map[string]float64)
				for seed := range uint64(seeds) {
					for name, value := range simulate(t, scenarios()[r.scenario], r.cores, 1+seed) {
						known[where][name] += value / seeds
					}
				}
			}
			got, exists := known[where][r.result]
			if isLeast := strings.Contains(r.result, " good"); !exists || (isLeast && got < r.bound) || (!isLeast && got > r.bound) {
				t.Errorf("%s: %q is %.1f, and the bound is %v", where, r.result, got, r.bound)
			}
		})
	}
}

// TestScenarios runs each scenario on a small and a large node. With -v, it prints the results, to compare two versions of the rules.
func TestScenarios(t *testing.T) {
	thorough.Slow(t, "it simulates many nodes")
	prepareSimulation(t)
	all := scenarios()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		for _, cores := range []int{2, 64} {
			t.Run(fmt.Sprint(name, "/", cores), func(t *testing.T) {
				results := simulate(t, all[name], cores, 1)
				t.Log(results)
				for result, least := range wanted(name) {
					if results[result] < least {
						t.Errorf("%q is %.1f, want at least %v", result, results[result], least)
					}
				}
			})
		}
	}
}

// wanted returns the least results of a scenario that hold for any number of cores.
func wanted(scenario string) map[string]float64 {
	switch scenario {
	case "processors x0.5", "commits x0.5", "bursts", "slow service", "other goroutines":
		return map[string]float64{"calls good": 99}
	case "processors x2", "commits x2":
		return map[string]float64{"calls good": 95 / 2.0}
	case "processors x10", "commits x10":
		return map[string]float64{"calls good": 95 / 10.0}
	case "service beside full processors":
		return map[string]float64{"waiting good": 99}
	}
	return nil
}

func prepareSimulation(t *testing.T) {
	if bubble.RaceDetector {
		t.Skip("the simulation has only one goroutine")
	}
	thorough.SpareCollector()
}

// simulate runs a scenario. Times are in milliseconds. Counts are percent of the calls with that name, but the total is a number of calls.
func simulate(t *testing.T, s scenario, cores int, seed uint64) map[string]float64 {
	w := &simulation{cores: cores, scale: math.Sqrt(float64(cores) / 2), random: rand.New(rand.NewPCG(seed, 0))}
	bubble.Test(t, func(t *testing.T) {
		s(w)
		w.run(t.Context())
		for _, n := range w.nodes {
			for _, s := range n.gate.Statuses() {
				if s.Running+s.Waiting != 0 {
					t.Errorf("work is left: %+v", s)
				}
			}
		}
	})
	results := map[string]float64{"processor wait": float64(w.processorWait / ms), "commit time": float64(w.commitTime / ms)}
	offered := make(map[string]int)
	took := make(map[string][]time.Duration)
	steady := make(map[string][]time.Duration)
	for _, f := range w.flows {
		steady[f.name] = append(steady[f.name], f.steady...)
		offered[f.name] += f.offered
		took[f.name] = append(took[f.name], f.took...)
	}
	for _, f := range w.flows {
		results["total goodput"] += float64(f.during)
		percent := 100 / float64(offered[f.name])
		results[f.name+" good"] += float64(f.good) * percent
		results[f.name+" goodput"] += float64(f.during) * percent
		results[f.name+" late"] += float64(f.late) * percent
		results[f.name+" last refusal"] = max(results[f.name+" last refusal"], float64(f.lastRefusal/ms))
		for result, all := range map[string][]time.Duration{" median": took[f.name], " steady median": steady[f.name]} {
			if len(all) > 0 {
				slices.Sort(all)
				results[f.name+result] = float64(all[len(all)/2] / ms)
			}
		}
	}
	return results
}

// TestFixedLimitNamesFullProcessors guards what the leader reads to find nodes that cannot take further shards.
func TestFixedLimitNamesFullProcessors(t *testing.T) {
	for wait, want := range map[time.Duration]Bottleneck{0: Fixed, time.Second: Processor} {
		s := next(state{}, sample{fixed: 7, running: 7, waiting: 1, pressure: pressure{processor: wait, timeout: time.Second}})
		if s.limit != 7 || s.bottleneck != want {
			t.Errorf("after a wait of %v for a processor, the limit is %d because of %q, want 7 and %q", wait, s.limit, s.bottleneck, want)
		}
	}
}
