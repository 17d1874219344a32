package randomprocess

import (
	"fmt"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
)

// The promises of the manual.
const (
	RunsOnce       = "processes: one that is awaited runs once, each step has one key, and each turn is stored once"
	EndIsAnswered  = "processes: the caller or the parent gets exactly the end of the process"
	CancelStops    = "processes: no attempt begins after Cancel has returned"
	Compensated    = "processes: each effect of cancelled or failed code is compensated"
	NotCompensated = "processes: code that has succeeded is not compensated"
	UndoIsLater    = "processes: a compensation follows the effect of its step or child, and later compensations"
	RunsAgree      = "processes: all runs have the same results and variables"
	NothingStuck   = "processes: each one ends, also after its cancellation"
)

// Promises returns all of them.
func Promises() []string {
	return []string{RunsOnce, EndIsAnswered, CancelStops, Compensated, NotCompensated, UndoIsLater, RunsAgree, NothingStuck}
}

// Judge is what the checks need from the test.
type Judge struct {
	// Expect gets each check of a promise.
	Expect func(promise string, holds bool, format string, arguments ...any)
	// IsDeleted reports whether an actor was deleted at any time.
	IsDeleted func(key string) bool
}

// Check checks what the processes have done. They must have ended.
func (l *Ledger) Check(j Judge) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isFirst := map[*process]bool{}
	for _, g := range l.programs {
		if j.isRepeated(g.process) {
			continue
		}
		if !isFirst[g.process] {
			isFirst[g.process] = true
			l.checkProcess(j, g)
		}
		j.Expect(NothingStuck, g.runs <= mostRuns, "%v has run %d times", g, g.runs)
		for _, n := range g.nodes {
			j.checkAttempts(n)
			j.checkVariables(n)
			j.checkOrder(n)
		}
	}
}

// isRepeated reports whether a caller may have started a process or its ancestor again, because a deletion has removed the idempotency key.
func (j Judge) isRepeated(p *process) bool {
	for p.parent != nil {
		p = p.parent.of.process
	}
	return len(p.starts) > 1 && j.IsDeleted(p.Key)
}

// checkProcess checks the process that begins with a program.
func (l *Ledger) checkProcess(j Judge, g *Program) {
	if g.parent == nil && g.Method == Tree {
		j.Expect(NothingStuck, len(g.answers) > 0, "no caller has got the end of %v", g)
	}
	if g.Method == Saga && g.isStarted && !j.IsDeleted(g.Key) {
		j.Expect(Compensated, g.runs > 0, "%v has never come to its first compensation", g)
	}
	for ; g.next != nil && g.next.runs > 0; g = g.next {
		j.checkCompensations(g, g.latest)
	}
	mayBeCancelled := g.isCancelled || l.cancelled[g.Line]
	isDeleted := j.IsDeleted(g.Key)
	j.Expect(RunsOnce, len(g.storedStarts) <= 1, "%v has the starts %v", g, g.storedStarts)
	final := g.latest
	for _, a := range g.answers {
		final = l.endOf(a)
		isRight := (final != nil && final.of == g && (final.err != nil || g.next == nil) && (final.err == nil) == (a.err == nil)) ||
			(connect.CodeOf(a.err) == connect.CodeCanceled && mayBeCancelled) || (connect.CodeOf(a.err) == connect.CodeNotFound && isDeleted)
		j.Expect(EndIsAnswered, isRight, "%v has answered %v", g, a)
		j.Expect(EndIsAnswered, a.String() == g.answers[0].String() || isDeleted, "%v has answered %v and %v", g, g.answers[0], a)
	}
	switch {
	case isDeleted && (len(g.answers) == 0 || final == nil): // it may have ended at any place
		return
	case len(g.answers) > 0:
	case g.parent == nil && !mayBeCancelled:
		j.Expect(NothingStuck, final != nil && (final.err != nil || g.next == nil), "%v has never returned", g)
	case final != nil && slices.ContainsFunc(final.pending, (*node).isUndone): // a crash has lost this end, and a cancellation has followed
		final = nil
	}
	j.checkCompensations(g, final)
}

// endOf returns the end that an answer names, or nil.
func (l *Ledger) endOf(a answer) *end {
	number := a.reply
	if a.err != nil {
		_, rest, _ := strings.Cut(a.err.Error(), failurePrefix)
		if _, err := fmt.Sscan(rest, &number); err != nil || connect.CodeOf(a.err) != connect.CodeOutOfRange {
			return nil
		}
	}
	return l.ends[number]
}

// checkCompensations checks a program with this end, which is nil after a cancellation.
func (j Judge) checkCompensations(g *Program, final *end) {
	for _, n := range g.nodes {
		switch {
		case n.undo == nil:
		case final != nil && final.err == nil && slices.Contains(final.pending, n):
			j.Expect(NotCompensated, len(n.undoStep().attempts) == 0, "%s is compensated in %v", n.name, g)
		case n.hasEffect():
			j.Expect(Compensated, n.isUndone(), "%s is not compensated in %v", n.name, g)
		}
	}
}

func (j Judge) checkAttempts(n *node) {
	stored := 0
	for _, a := range n.attempts {
		first := n.attempts[0]
		stopped := n.of.stopped
		if a.isStored != nil && a.isStored() {
			stored++
		}
		j.Expect(RunsOnce, a.key == first.key && stored <= 1, "%s has the keys %q and %q, and %d stored turns", n.name, first.key, a.key, stored)
		if !n.isShielded && !stopped.IsZero() {
			j.Expect(CancelStops, !a.at.After(stopped), "attempt %d of %s is %v late in %v", a.began, n.name, a.at.Sub(stopped), n.of)
		}
	}
}

// checkVariables checks that the attempts of a node, and the runs that have passed a Turn, all came after the same results.
//
// The commit of a Turn also stores the results before it. An attempt that is rolled back has had no effect, and a crash may
// have lost these results with it. So only the stored attempt counts.
func (j Judge) checkVariables(n *node) {
	var all []string
	for _, a := range n.attempts {
		isRolledBack := n.sort == sortTurn && (a.isStored == nil || !a.isStored())
		if !isRolledBack {
			all = append(all, a.seen)
		}
	}
	all = append(all, n.passedAfter...)

	for _, seen := range all {
		j.Expect(RunsAgree, seen == all[0], "%s has come after\n%s, and after\n%s\nin %v", n.name, all[0], seen, n.of)
	}
}

// checkOrder checks that the compensation of a node has begun after its effects, and has ended before that of the node before it.
func (j Judge) checkOrder(n *node) {
	if n.undo == nil || len(n.undoStep().attempts) == 0 {
		return
	}
	began := n.undoStep().attempts[0].began
	j.Expect(UndoIsLater, n.lastEffect(j.IsDeleted) < began, "%s has an effect after attempt %d of its compensation in %v", n.name, began, n.of)
	if e := n.earlier; e != nil && len(e.undoStep().attempts) > 0 {
		j.Expect(UndoIsLater, began < e.undoStep().attempts[0].began, "%s is compensated before %s in %v", e.name, n.name, n.of)
	}
}

func (n *node) undoStep() *node { return n.undo.nodes[len(n.undo.nodes)-1] }
func (n *node) isUndone() bool  { return n.undoStep().hasEffect() }
func (n *node) hasEffect() bool { return n.lastEffect(func(string) bool { return false }) > 0 }

// lastEffect returns the latest event at which a node or its descendants have had an effect, or 0. It leaves out some actors.
func (n *node) lastEffect(skips func(key string) bool) (last int) {
	for _, a := range n.attempts {
		if a.isStored == nil || a.isStored() {
			last = max(last, a.effect)
		}
	}
	for g := n.child; g != nil && !skips(g.Key); g = g.next {
		for _, inner := range g.nodes {
			if !inner.isStubborn || inner.undo != nil { // only a compensation waits for a step that ignores its context
				last = max(last, inner.lastEffect(skips))
			}
		}
	}
	return last
}
