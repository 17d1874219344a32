package placement

import (
	"cmp"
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
	// small changes from causing moves.
	uneven, even = 1.10, 1.04
	// goalStep is the factor by which a goal rises if the shards do not fit below it.
	goalStep = 1.02
	// gain is the factor by which a plan must lower the highest level in each sample.
	gain = 0.97
	// quiet is the part of the mean sample below which a sample says nothing, such as the time between two bursts.
	quiet = 0.1
)

// Sample is what the candidates of a convoy have measured in one TrafficInterval.
type Sample struct {
	// Calls contains the calls of all shards with a number, by that number.
	Calls []float32
	// Full contains the sessions whose processors or memory are used up.
	Full []string
}

// Traffic plans moves from the measured calls of one convoy. The zero Traffic has no samples. Begin with a new one when the
// candidates change. It is not safe for concurrent use.
//
// The level of a candidate is its calls divided by its weight. No plan can get the highest level below the ideal one, which is that of
// an equal division, or that of the busiest number alone.
type Traffic struct {
	samples []Sample // the oldest one first
}

// Plan adds a sample, and returns the new owner of each number that should move. owners is as for the function Plan, and no candidate
// is draining.
//
// The result is empty unless the highest level of the last three minutes is 10 % above the ideal one, and the moves would have lowered
// it in each of these samples. Noise and short peaks do not meet the second condition. After moves, Plan needs three minutes of new
// samples.
func (t *Traffic) Plan(candidates []Candidate, owners []string, s Sample) map[uint32]string {
	t.samples = slices.DeleteFunc(t.samples, func(old Sample) bool { return len(old.Calls) != len(s.Calls) })
	if t.samples = append(t.samples, s); len(t.samples) > samplesPerPlan {
		t.samples = slices.Delete(t.samples, 0, 1)
	}
	if len(t.samples) < samplesPerPlan || len(candidates) == 0 {
		return nil
	}
	p := t.newPacking(candidates, owners)
	wanted := p.lowest()
	if wanted == nil || !t.confirms(p, wanted) {
		return nil
	}
	t.samples = nil
	targets := make(map[uint32]string)
	for _, number := range p.busy {
		if wanted[number] != p.owners[number] {
			targets[number] = candidates[wanted[number]].Session
		}
	}
	return targets
}

// confirms reports whether the wanted owners are better in each sample that is not quiet, and each minute has such a sample.
func (t *Traffic) confirms(p *packing, wanted []int32) bool {
	mean := sumOf(p.calls) / float64(len(t.samples))
	for minute := range slices.Chunk(t.samples, samplesPerMinute) {
		isQuiet := true
		for _, s := range minute {
			if sumOf(s.Calls) < quiet*mean {
				continue
			}
			if isQuiet = false; p.highest(wanted, s.Calls) > gain*p.highest(p.owners, s.Calls) {
				return false
			}
		}
		if isQuiet {
			return false
		}
	}
	return true
}

func sumOf(calls []float32) (sum float64) {
	for _, c := range calls {
		sum += float64(c)
	}
	return sum
}

// packing is the task to divide numbers with known calls among nodes. A node is an index of the candidates.
type packing struct {
	weights []float64
	// isFull marks the nodes that get no further numbers. Such a node may have few calls only because it is slow.
	isFull []bool
	// calls and owners are indexed by number. A number that no candidate holds has the owner none, and no calls.
	calls  []float32
	owners []int32
	// busy contains the numbers with calls, the busiest one first.
	busy []uint32
}

// newPacking returns the task for the sum of the samples.
func (t *Traffic) newPacking(candidates []Candidate, owners []string) *packing {
	p := &packing{calls: make([]float32, len(owners)), owners: slices.Repeat([]int32{none}, len(owners))}
	full := make(map[string]int)
	for _, s := range t.samples {
		for _, session := range s.Full {
			full[session]++
		}
	}
	nodes := make(map[string]int32, len(candidates))
	for i, c := range candidates {
		nodes[c.Session] = int32(i)
		p.weights, p.isFull = append(p.weights, c.effectiveWeight()), append(p.isFull, full[c.Session] >= samplesPerMinute)
	}
	for number, owner := range owners {
		node, isHeld := nodes[owner]
		if !isHeld {
			continue
		}
		p.owners[number] = node
		for _, s := range t.samples {
			p.calls[number] += s.Calls[number]
		}
		if p.calls[number] > 0 {
			p.busy = append(p.busy, uint32(number))
		}
	}
	slices.SortStableFunc(p.busy, func(a, b uint32) int { return cmp.Compare(p.calls[b], p.calls[a]) })
	return p
}

// totals returns the calls of each node.
func (p *packing) totals(owners []int32, calls []float32) []float64 {
	totals := make([]float64, len(p.weights))
	for _, number := range p.busy {
		totals[owners[number]] += float64(calls[number])
	}
	return totals
}

// highest returns the highest level of all nodes.
func (p *packing) highest(owners []int32, calls []float32) (level float64) {
	for node, total := range p.totals(owners, calls) {
		level = max(level, total/p.weights[node])
	}
	return level
}

// lowest returns the owners for the lowest goal that pack reaches. It returns nil if the present owners are good enough.
func (p *packing) lowest() []int32 {
	if slices.Max(p.totals(p.owners, p.calls)) < minCalls {
		return nil
	}
	weight := 0.0
	for _, w := range p.weights {
		weight += w
	}
	ideal := max(sumOf(p.calls)/weight, float64(p.calls[p.busy[0]])/slices.Max(p.weights))
	present := p.highest(p.owners, p.calls)
	for goal := even * ideal; present > uneven*ideal && goal < gain*present; goal *= goalStep {
		if wanted := p.pack(goal); wanted != nil {
			return wanted
		}
	}
	return nil
}

// pack returns owners with which no level is above the goal, or nil if it finds none.
//
// It decides about the busiest number first, so that few numbers move. A number stays if its node is below the goal. It moves if
// it does not fit beside the busier numbers of its node, and may then displace less busy numbers of another node. It also moves if
// its node has that much too many calls, and another node has room for it.
func (p *packing) pack(goal float64) []int32 {
	wanted, totals := slices.Clone(p.owners), p.totals(p.owners, p.calls)
	decided := make([]float64, len(p.weights)) // the part of totals that will not move any more
	limit := func(node int32) float64 { return goal * p.weights[node] }
	for _, number := range p.busy {
		calls, from := float64(p.calls[number]), p.owners[number]
		mustMove := decided[from]+calls > limit(from)
		if mustMove || totals[from]-calls >= limit(from) {
			to := none
			for node := range int32(len(p.weights)) {
				fits := totals[node]+calls <= limit(node) || mustMove && decided[node]+calls <= limit(node)
				if fits && !p.isFull[node] && (to == none || (totals[node]+calls)/p.weights[node] < (totals[to]+calls)/p.weights[to]) {
					to = node
				}
			}
			if to != none {
				wanted[number], totals[from], totals[to] = to, totals[from]-calls, totals[to]+calls
			} else if mustMove {
				return nil
			}
		}
		decided[wanted[number]] += calls
	}
	return wanted
}
