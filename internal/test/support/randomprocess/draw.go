// Package randomprocess draws random programs for processes, runs them, and checks the promises about their ends, cancellations and
// compensations. A test gives it the actors, and causes the faults.
package randomprocess

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// Method is one of the processes that the actors have. A process only awaits later ones, so there is no deadlock.
type Method int

// Saga has no reply. Twig has a queue.
const (
	Saga Method = iota
	Tree
	Twig
	Leaf
)

func (m Method) String() string { return [...]string{"Saga", "Tree", "Twig", "Leaf"}[m] }

// Line is a method of one actor.
type Line struct {
	Key    string
	Method Method
}

// Program is the code of a process, up to its end or its Continue.
type Program struct {
	*process
	// ID is the request of the process.
	ID   int64
	body *block
	// next is nil unless the process continues.
	next *Program
	// nodes has those of all its blocks.
	nodes []*node
	runs  int
	// latest is the latest end that its code has returned, or nil.
	latest *end
}

// A block is the code of a program, a branch or a compensation.
type block struct {
	nodes []*node
	outer *block
	// undoesBranch is true for a compensation that a branch has added.
	undoesBranch bool
}

type sort string

const (
	sortStep  sort = "Step"
	sortTurn  sort = "Turn"
	sortWait  sort = "Wait"
	sortSleep sort = "Sleep"
	sortFirst sort = "First"
	sortAll   sort = "All"
	sortAwait sort = "Await"
	sortFail  sort = "Fail"
)

// A node is one statement of a block.
type node struct {
	sort sort
	name string
	in   *block
	of   *Program
	// takes is the time of a step, or the limit of a wait. number is the limit of All, or what a wait is for.
	takes  time.Duration
	number int
	// failures is the number of the attempts that fail. With hasOptions, the step has fewer attempts and a timeout.
	failures                        int
	isFinal, hasOptions, isStubborn bool
	// goesOn is true if the block ignores the error. isShielded is true in compensations.
	goesOn, isShielded bool
	branches           []*block
	child              *Program
	// undo is nil, or the compensation that is added before the node. It ends with a step. earlier is the latest node with one before it.
	undo    *block
	earlier *node

	attempts []*attempt
	// passedAfter has the variables of each run in which a Turn has returned its result.
	passedAfter []string
}

// forever is the time of waits that only a cancellation ends.
const forever = 1000 * time.Hour

// A draft says what a block can have.
type draft struct {
	*rand.Rand
	*Ledger
	of      *Program
	in      *block
	earlier *node
	depth   int
	// isDoomed is true if the block gets cancelled unless it returns.
	isDoomed, isShielded, compensates bool
}

// Draw returns a new program for Saga or Tree.
func (l *Ledger) Draw(r *rand.Rand, m Method) *Program {
	l.mu.Lock()
	defer l.mu.Unlock()
	d := draft{Rand: r, Ledger: l, depth: faults.Pick(r, 1, 2, 2, 3), isDoomed: r.IntN(4) == 0}
	return d.program(&process{Line: Line{faults.Pick(r, l.Keys...), m}, isDoomed: d.isDoomed})
}

func (d draft) program(p *process) *Program {
	g := &Program{process: p, ID: int64(len(d.programs))}
	d.programs = append(d.programs, g)
	d.of, d.in, d.earlier, d.isShielded, d.compensates = g, nil, nil, false, d.IntN(5) > 0
	g.body = d.block()
	if d.IntN(8) == 0 {
		g.next = d.program(p)
	}
	return g
}

func (d draft) block() *block {
	b := &block{outer: d.in}
	d.in = b
	for range 1 + d.IntN(3) {
		n := d.node()
		b.nodes = append(b.nodes, n)
		if n.undo != nil {
			d.earlier = n
		}
	}
	if d.isDoomed && d.IntN(2) == 0 {
		n := d.newNode(faults.Pick(d.Rand, sortWait, sortSleep))
		n.takes, n.number, b.nodes = forever, -1, append(b.nodes, n)
	} else if d.IntN(8) == 0 {
		n := d.newNode(sortFail)
		n.goesOn, b.nodes = false, append(b.nodes, n)
	}
	return b
}

func (d draft) newNode(s sort) *node {
	n := &node{sort: s, name: fmt.Sprint(d.of.ID, ".", len(d.of.nodes)), in: d.in, of: d.of, earlier: d.earlier, isShielded: d.isShielded,
		goesOn: d.IntN(2) == 0, number: d.IntN(3), takes: faults.Pick[time.Duration](d.Rand, 0, 0, 1, 1, 2, 3, 5, 10, 40) * d.Unit}
	d.of.nodes = append(d.of.nodes, n)
	return n
}

// sureStep returns a step that succeeds at last, also after a cancellation.
func (d draft) sureStep() *node {
	n := d.newNode(sortStep)
	n.isShielded, n.failures = true, faults.Pick(d.Rand, 0, 0, 0, 0, 1)
	return n
}

func (d draft) node() *node {
	sorts := []sort{sortStep, sortStep, sortStep, sortTurn, sortWait, sortSleep}
	d.depth--
	if d.depth >= 0 {
		sorts = append(sorts, sortFirst, sortFirst, sortAll, sortAll)
		if d.of.Method < Leaf {
			sorts = append(sorts, sortAwait, sortAwait)
		}
	}
	n := d.newNode(faults.Pick(d.Rand, sorts...))
	if d.compensates && !d.isShielded && d.IntN(4) > 0 && (n.sort == sortStep || n.sort == sortTurn || n.sort == sortAwait) {
		n.undo = d.compensation()
	}
	switch n.sort {
	case sortStep, sortTurn:
		n.failures, n.isFinal = faults.Pick(d.Rand, 0, 0, 0, 0, 1, 2), d.IntN(8) == 0
		n.hasOptions = d.IntN(6) == 0
		n.isStubborn = d.SeesFaults && n.sort == sortStep && !n.hasOptions && d.IntN(4) == 0
	case sortFirst, sortAll:
		for i := range 2 + d.IntN(2) {
			inner := d
			inner.isDoomed = d.isDoomed || (n.sort == sortFirst && i > 0)
			n.branches = append(n.branches, inner.block())
		}
	case sortAwait:
		p := &process{Line: Line{faults.Pick(d.Rand, d.Keys...), max(d.of.Method+1, faults.Pick(d.Rand, Twig, Twig, Leaf))}, parent: n}
		// An endless child needs an actor of its own, or others would wait behind it.
		d.isDoomed = d.isDoomed && d.HasMoreKeys
		if d.isDoomed {
			p.Key = "child " + n.name
		}
		n.child = d.program(p)
	}
	return n
}

func (d draft) compensation() *block {
	b := &block{undoesBranch: d.in.outer != nil}
	d.in = b
	d.isShielded = true
	d.isDoomed = false
	if d.IntN(5) == 0 {
		d.depth = d.IntN(2)
		n := d.node()
		n.goesOn, b.nodes = true, append(b.nodes, n)
	}
	b.nodes = append(b.nodes, d.sureStep())
	return b
}

func (g *Program) String() string {
	text := fmt.Sprintf("program %d in %s %v: %v", g.ID, g.Key, g.Method, g.body)
	if g.next != nil {
		text += fmt.Sprint(" Continue ", g.next.ID)
	}
	return text
}

func (b *block) String() string {
	var texts []string
	for _, n := range b.nodes {
		texts = append(texts, n.String())
	}
	return "{" + strings.Join(texts, "; ") + "}"
}

func (n *node) String() string {
	text := fmt.Sprint(n.sort, " ", n.name)
	add := func(has bool, more ...any) {
		if has {
			text += " " + fmt.Sprint(more...)
		}
	}
	add(n.takes > 0 && (n.sort == sortStep || n.sort == sortWait || n.sort == sortSleep), n.takes)
	add(n.failures > 0, "failures=", n.failures)
	add(n.isFinal, "final")
	add(n.hasOptions, "options")
	add(n.isStubborn, "stubborn")
	add(n.goesOn && n.sort != sortWait && n.sort != sortSleep, "goes-on")
	add(n.sort == sortAll, "limit=", n.number)
	add(n.branches != nil, n.branches)
	if n.child != nil {
		add(true, "program ", n.child.ID)
	}
	add(n.undo != nil, "undo", n.undo)
	return text
}

// undoesBranch reports whether the node is within a compensation that a branch has added.
func (n *node) undoesBranch() bool {
	b := n.in
	for b.outer != nil {
		b = b.outer
	}
	return b.undoesBranch
}
