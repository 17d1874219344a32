package placement

// offer is a possible move of a shard to a receiver.
type offer struct {
	// rank is the receiver's score for the shard, divided by the best score of all nodes. It is 1 if the receiver comes
	// first in the shard's order.
	rank  float64
	shard uint32
	to    int32
}

// offer returns the best move of a shard to one of the open receivers.
func (p *Planner) offer(shard uint32, open []int32) offer {
	first := p.first(shard)
	if p.nodes[first].open {
		return offer{rank: 1, shard: shard, to: first}
	}
	to := p.best(shard, open)
	return offer{rank: p.score(shard, to) / p.score(shard, first), shard: shard, to: to}
}

// before sorts offers by rank, best first, and then by the shard's number.
func (o offer) before(other offer) bool {
	if o.rank != other.rank {
		return o.rank > other.rank
	}
	return o.shard < other.shard
}

// offerHeap is a binary heap with the best offer at index 0. It does not use container/heap, because calls through that
// interface would dominate the cost of Plan.
type offerHeap []offer

func (h offerHeap) init() {
	for i := len(h)/2 - 1; i >= 0; i-- {
		h.down(i)
	}
}

// down restores the order after the offer at i has become worse.
func (h offerHeap) down(i int) {
	for {
		child := 2*i + 1
		if child >= len(h) {
			return
		}
		if child+1 < len(h) && h[child+1].before(h[child]) {
			child++
		}
		if !h[child].before(h[i]) {
			return
		}
		h[i], h[child] = h[child], h[i]
		i = child
	}
}

func (h *offerHeap) pop() {
	last := len(*h) - 1
	(*h)[0] = (*h)[last]
	*h = (*h)[:last]
	h.down(0)
}
