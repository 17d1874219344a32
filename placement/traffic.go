package placement

import (
	"math"
	"slices"
	"time"
)

// TrafficInterval is the time that one Sample covers.
const TrafficInterval = 15 * time.Second

const (
	// samplesPerMinute and samplesPerPlan make a plan depend on the last three minutes.
	samplesPerMinute = int(time.Minute / TrafficInterval)
	samplesPerPlan   = 3 * samplesPerMinute
	// minCalls is the number of calls in these minutes below which the busiest node needs no help: one per second.
	minCalls = float64(samplesPerPlan) * float64(TrafficInterval/time.Second)

	// The next two are multiples of the ideal level. A plan is made above uneven, and aims at even. The distance between them keeps
	// small changes from causing moves. uneven is above Slack, so that equal homes stay where the plan by counts has put them.
	uneven, even = 1.12, 1.03
	// goalStep is the factor by which a goal rises if the shards do not fit below it.
	goalStep = 1.02
	// minGain is the part by which a plan must lower the highest level.
	minGain = 0.03
	// The next two are multiples of the standard error by which the mean gain exceeds minGain. A plan fits the noise of the samples from
	// which it was made, so it must be sure with these. With later samples, likely is enough.
	sure, likely = 10, 3
	// quiet is the part of the mean sample below which a sample says nothing, such as the time between two bursts.
	quiet = 0.1

	// maxDoublings bounds how often the three minutes double. One doubling is undone after calmSamples without moves.
	maxDoublings = 4
	calmSamples  = int(time.Hour / TrafficInterval)
)

// Sample is what the candidates of a convoy have measured in one TrafficInterval.
type Sample struct {
	// Calls contains the calls of all shards with a number, by that number.
	Calls []float32
	// Full contains the sessions whose CPU or memory are used up.
	Full []string
}

// Traffic plans moves from the measured calls of one convoy. The zero Traffic has no samples. Begin with a new one when the
// candidates change. It is not safe for concurrent use.
//
// The level of a candidate is its calls divided by its weight. No plan can get the highest level below the ideal one, which is that of
// an equal division, or that of the busiest number alone.
type Traffic struct {
	// samples has the oldest one first. Each is the sum of stride intervals, and the last one still lacks missing of them.
	samples []Sample
	missing int
	// plans counts the recent plans with moves, and calm the intervals since it has changed.
	plans, calm int
	// trial contains moves whose gain was not sure, or is nil. They are judged again after trialLeft further samples.
	trial     map[uint32]int32
	trialLeft int
}

// stride returns the number of intervals in each of the samples. It doubles with each recent plan after the first one.
func (t *Traffic) stride() int { return 1 << max(0, t.plans-1) }

// add adds the sample of an interval, and reports whether there are enough samples for a plan.
func (t *Traffic) add(s Sample) bool {
	t.calm++
	if t.calm > calmSamples && t.plans > 0 {
		*t = Traffic{plans: t.plans - 1}
	}
	if len(t.samples) > 0 && len(t.samples[0].Calls) != len(s.Calls) { // the kinds were deleted and registered again
		*t = Traffic{}
	}
	if t.missing == 0 {
		t.samples = append(t.samples[max(0, len(t.samples)+1-samplesPerPlan):], Sample{Calls: make([]float32, len(s.Calls))})
		t.missing = t.stride()
	}
	last := &t.samples[len(t.samples)-1]
	for number, calls := range s.Calls {
		last.Calls[number] += calls
	}
	last.Full = append(last.Full, s.Full...)
	t.missing--
	return t.missing == 0 && len(t.samples) == samplesPerPlan
}

// Plan adds a sample, and returns the new owner of each number that should move. owners is as for the function Plan, and no candidate
// is draining.
//
// The result is empty unless the highest level of the last three minutes is 12 % above the ideal one, and the moves would have lowered
// it in each of these samples. A short peak does not meet the second condition. If the gain varies so much that it could be noise, the
// next three minutes must confirm it. After moves, Plan needs new samples.
//
// Calls that go back and forth between homes would cause moves without end. So the third plan looks at six minutes, and each further one
// at twice the time, up to 48 minutes. Each hour without moves undoes one of these steps.
func (t *Traffic) Plan(candidates []Candidate, owners []string, s Sample) map[uint32]string {
	if !t.add(s) || len(candidates) == 0 {
		return nil
	}
	p := t.newPacking(candidates, owners)
	if slices.Max(p.totals(p.owners, p.calls)) < minCalls*float64(t.stride()) {
		return nil
	}
	moves := t.choose(p)
	if moves == nil {
		return nil
	}
	*t = Traffic{plans: min(t.plans, maxDoublings) + 1}
	targets := make(map[uint32]string, len(moves))
	for number, node := range moves {
		targets[number] = candidates[node].Session
	}
	return targets
}

// choose returns the moves that the samples justify, or nil.
func (t *Traffic) choose(p *packing) map[uint32]int32 {
	t.trialLeft--
	if t.trial != nil && t.trialLeft == 0 {
		if certainty(t.gains(p, t.trial)) >= likely {
			return t.trial
		}
		t.trial = nil
	}
	moves := p.lowest()
	if moves == nil {
		return nil
	}
	switch gains := t.gains(p, moves); {
	case gains == nil || slices.Min(gains) < minGain:
	case certainty(gains) >= sure:
		return moves
	case t.trial == nil:
		t.trial = moves
		t.trialLeft = samplesPerPlan
	}
	return nil
}

// gains returns the part by which moves would have lowered the highest level, for each sample that is not quiet. It returns nil if a third
// of the samples has only quiet ones.
func (t *Traffic) gains(p *packing, moves map[uint32]int32) (gains []float64) {
	wanted := slices.Clone(p.owners)
	for number, node := range moves {
		wanted[number] = node
	}
	mean := sumOf(p.calls) / float64(len(t.samples))
	for third := range slices.Chunk(t.samples, samplesPerMinute) {
		before := len(gains)
		for _, s := range third {
			if sumOf(p.totals(p.owners, s.Calls)) >= quiet*mean {
				gains = append(gains, 1-p.highest(wanted, s.Calls)/p.highest(p.owners, s.Calls))
			}
		}
		if len(gains) == before {
			return nil
		}
	}
	return gains
}

// certainty returns how far the mean of gains is above minGain, as a multiple of its standard error.
func certainty(gains []float64) float64 {
	if len(gains) < 2 {
		return 0
	}
	n := float64(len(gains))
	mean := sumOf(gains) / n
	squares := 0.0
	for _, g := range gains {
		squares += (g - mean) * (g - mean)
	}
	return (mean - minGain) / math.Sqrt(squares/(n-1)/n)
}

func sumOf[T float32 | float64](all []T) (sum float64) {
	for _, x := range all {
		sum += float64(x)
	}
	return sum
}
