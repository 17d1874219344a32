package waitgraph

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// This file chooses the process that fails, and describes its cycle.

// maxNamed bounds the processes that the description of a cycle names.
const maxNamed = 32

// edge is the wait of one process for another one.
type edge struct {
	from, to *node
	wait     *linkv1.ProcessWait
}

// mayFail reports whether a process can be the victim. None of its code has run, so nothing has to be compensated.
func mayFail(p *linkv1.BlockedProcess) bool { return p.GetIsQueued() && !p.GetHasBegun() }

// chooseVictim returns the request that breaks a deadlock which the process of root waits for, and its cycle. The victim is the process
// whose awaiter has begun to wait last. The request is nil if all processes of the deadlock have begun.
func chooseVictim(root *node) (victim *linkv1.DeadlockVictim, cycle []*node) {
	knot := knotOf(root)
	var candidates []edge
	for _, n := range knot {
		for i, next := range n.next {
			if mayFail(next.seen) {
				candidates = append(candidates, edge{n, next, n.seen.GetWaits()[i]})
			}
		}
	}
	if len(candidates) == 0 {
		return nil, shortestPath(knot[0].next[0], knot[0])
	}

	last := slices.MaxFunc(candidates, compareEdges)
	cycle = shortestPath(last.to, last.from)
	victim = &linkv1.DeadlockVictim{
		Wait:   last.wait,
		Seen:   last.to.seen,
		Cycle:  describeCycle(cycle, (*node).name),
		Name:   last.to.name(),
		Parent: last.from.name(),
	}
	return victim, cycle
}

// compareEdges orders waits by their begin. The order does not depend on where the search has started.
func compareEdges(a, b edge) int {
	return cmp.Or(
		cmp.Compare(a.wait.GetBeganNanos(), b.wait.GetBeganNanos()),
		cmp.Compare(a.from.id.kind, b.from.id.kind),
		cmp.Compare(a.from.id.key, b.from.id.key),
		cmp.Compare(a.from.id.number, b.from.id.number),
		cmp.Compare(a.wait.GetAwaiter().GetStep(), b.wait.GetAwaiter().GetStep()),
	)
}

// knotOf returns a knot that root reaches. It is the first strongly connected component that Tarjan's algorithm completes. No node has left
// the stack until then, so the index of a node is its place there.
func knotOf(root *node) (knot []*node) {
	var stack []*node
	index := make(map[*node]int)

	var visit func(*node) (lowest int)
	visit = func(n *node) int {
		if i, isKnown := index[n]; isKnown {
			return i
		}
		own := len(stack)
		index[n] = own
		stack = append(stack, n)

		lowest := own
		for _, next := range n.next {
			lowest = min(lowest, visit(next))
			if knot != nil {
				return lowest
			}
		}
		if lowest == own {
			knot = stack[own:]
		}
		return lowest
	}
	visit(root)
	return knot
}

// shortestPath returns the nodes from one member of a knot to another one, with both.
func shortestPath(from, to *node) []*node {
	previous := map[*node]*node{from: from}
	for queue := []*node{from}; previous[to] == nil; queue = queue[1:] {
		for _, next := range queue[0].next {
			if previous[next] == nil {
				previous[next] = queue[0]
				queue = append(queue, next)
			}
		}
	}

	path := []*node{to}
	for n := to; n != from; n = previous[n] {
		path = append(path, previous[n])
	}
	slices.Reverse(path)
	return path
}

// describeCycle names the processes of a cycle. Each one waits for the next, and the last one for the first.
func describeCycle(cycle []*node, nameOf func(*node) string) string {
	var names []string
	for _, n := range cycle[:min(len(cycle), maxNamed)] {
		name := nameOf(n)
		if n.seen.GetIsQueued() {
			name += " (queued)"
		}
		names = append(names, name)
	}
	if len(cycle) > maxNamed {
		names = append(names, fmt.Sprintf("%d more", len(cycle)-maxNamed))
	}
	return strings.Join(append(names, names[0]), " → ")
}

// name returns the actor and the method of a process.
func (n *node) name() string { return fmt.Sprintf("%s/%s %s", n.id.kind, n.id.key, n.id.method) }

// nameWithoutKey returns the kind and the method of a process.
func (n *node) nameWithoutKey() string { return n.id.kind + " " + n.id.method }
