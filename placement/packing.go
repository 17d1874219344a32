package placement

import (
	"cmp"
	"slices"
)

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
		p.weights, p.isFull = append(p.weights, c.effectiveWeight()), append(p.isFull, full[c.Session] >= samplesPerMinute*t.stride())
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

// lowest returns the moves for the lowest goal that pack reaches. It returns nil if the present owners are good enough. There
// must be calls.
func (p *packing) lowest() map[uint32]int32 {
	weight := 0.0
	for _, w := range p.weights {
		weight += w
	}
	ideal := max(sumOf(p.calls)/weight, float64(p.calls[p.busy[0]])/slices.Max(p.weights))
	present := p.highest(p.owners, p.calls)
	for goal := even * ideal; present > uneven*ideal && goal < (1-minGain)*present; goal *= goalStep {
		if moves := p.pack(goal); moves != nil {
			return moves
		}
	}
	return nil
}

// pack returns the new node of each number that moves, so that no level is above the goal. It returns nil if it finds no such moves.
//
// It decides about the busiest number first, so that few numbers move. A number stays if its node is below the goal. It moves if
// it does not fit beside the busier numbers of its node, and may then displace less busy numbers of another node. It also moves if
// its node has that much too many calls, and another node has room for it.
func (p *packing) pack(goal float64) map[uint32]int32 {
	moves := make(map[uint32]int32)
	totals := p.totals(p.owners, p.calls)
	decided := make([]float64, len(p.weights)) // the part of totals that will not move any more
	limit := func(node int32) float64 { return goal * p.weights[node] }
	for _, number := range p.busy {
		calls := float64(p.calls[number])
		from := p.owners[number]
		mustMove := decided[from]+calls > limit(from)
		if mustMove || totals[from]-calls >= limit(from) {
			to := none
			for node := range int32(len(p.weights)) {
				fits := totals[node]+calls <= limit(node) || (mustMove && decided[node]+calls <= limit(node))
				if fits && !p.isFull[node] && (to == none || (totals[node]+calls)/p.weights[node] < (totals[to]+calls)/p.weights[to]) {
					to = node
				}
			}
			if to != none {
				moves[number], totals[from], totals[to] = to, totals[from]-calls, totals[to]+calls
				decided[to] += calls
				continue
			}
			if mustMove {
				return nil
			}
		}
		decided[from] += calls
	}
	return moves
}
