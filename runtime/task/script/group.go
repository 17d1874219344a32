package script

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strconv"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file has First and All, the cancellation of branches, and compensations.

// group is a call of First or All.
type group struct {
	name    string
	row     *statev1.Step
	isFirst bool
	// outer is the branch that waits for the group.
	outer *branch
	// waiting has the code of the branches that have not begun, and begun the others. running counts those that have not left.
	waiting []Code
	begun   []*branch
	running int
	// decider is the first branch that has returned, or with All the first one that has failed. It may be nil.
	decider *branch
	// compensations has those of the branches that have succeeded, in the order of their ends.
	compensations []Code
}

func (x *Script) beginGroup(outer *branch, r request, row *statev1.Step) {
	g := &group{name: r.name, row: row, isFirst: r.kind == statev1.Step_KIND_FIRST, outer: outer, waiting: r.branches}
	outer.inner = g
	x.gap.open = &g.row
	if row.GetIsConverted() {
		if x.converted == nil {
			x.converted = make(map[string]*group)
		}
		x.converted[g.name] = g
	}
	if r.limit == 0 {
		x.fill(g, len(r.branches))
	} else {
		x.fill(g, r.limit)
	}
}

// fill begins up to n further branches of a group. If none is left, the branch around it goes on.
func (x *Script) fill(g *group, n int) {
	isOpen := g.decider == nil && g.outer.lostBy == nil
	if !isOpen {
		g.waiting = nil
	}

	n = min(n, len(g.waiting))
	for _, code := range g.waiting[:n] {
		g.begun = append(g.begun, &branch{code: code, group: g, index: uint32(len(g.begun)), isUndo: g.outer.isUndo})
	}
	for _, b := range slices.Backward(g.begun[len(g.begun)-n:]) {
		x.ready = append(x.ready, b)
	}
	g.waiting = g.waiting[n:]
	g.running += n
	if g.running > 0 {
		return
	}

	if isOpen {
		x.decide(g, nil)
	}
	outer := g.outer
	outer.inner = nil
	outer.compensations = append(outer.compensations, g.compensations...)
	outer.answer = answer{index: -1, exits: outer.lostBy != nil}
	if g.decider != nil {
		outer.answer.index, outer.answer.err = int(g.decider.index), g.decider.result
	}
	x.ready = append(x.ready, outer)
}

// decide is the end of a group in the log. It cancels the other branches. by is nil if all branches of an All have succeeded.
func (x *Script) decide(g *group, by *branch) {
	var result []byte
	if by != nil {
		g.decider = by
		result = strconv.AppendUint(nil, uint64(by.index), 10)
		for _, b := range g.begun {
			if b != by {
				x.lose(b, g)
			}
		}
	}

	if !x.isBehind() {
		x.recordCalls()
		row := proto.CloneOf(g.row)
		row.Value, row.EndedNanos, row.Ends = result, x.host.Now(), x.at+1
		if c := x.conversion; c != nil {
			row.EndedNanos = cmp.Or(c.Steps[g.name].GetEndedNanos(), row.GetEndedNanos())
		}
		x.write(Entry{Number: row.GetEnds(), Sort: End, Name: g.name, Row: row})
		return
	}
	next := x.log[x.at]
	if next.Sort == End && next.Name == g.name && bytes.Equal(next.Row.GetValue(), result) {
		x.next()
		return
	}
	own := Entry{Sort: End, Name: g.name, Row: &statev1.Step{Kind: g.row.GetKind(), Value: result}}
	x.differ("comes to " + own.String())
}

// lose cancels a branch with its inner ones.
func (x *Script) lose(b *branch, by *group) {
	b.lostBy = by
	b.hasLostFirst = b.hasLostFirst || by.isFirst
	x.release(b)
	if b.step != nil {
		x.changed = append(x.changed, b.step)
	}
	if b.inner != nil {
		for _, inner := range b.inner.begun {
			x.lose(inner, by)
		}
	}
}

// ended is called after the code of a branch has returned, or its cancellation has ended it.
func (x *Script) ended(b *branch) {
	if b.undoes != nil {
		if b.result != nil {
			x.failInCode(&CompensationError{b.result})
			return
		}
		x.undo(b.undoes)
		return
	}

	g := b.group
	isLost := b.lostBy != nil
	decides := g != nil && g.decider == nil && !isLost && (g.isFirst || b.result != nil)
	if decides && x.holds(g) {
		b.isHeld = true
		x.held = append(x.held, b)
		return
	}
	if decides {
		x.decide(g, b)
	}

	hasFailed := b.result != nil && x.host.NeedsUndo(b.result)
	if !isLost && !hasFailed {
		x.leave(b)
		return
	}
	if g != nil && len(b.compensations) > 0 {
		x.noteUndone(b)
	}
	x.undo(b)
}

// noteUndone notes the error because of which the compensations of an inner branch run. A loser of First has none, because it is undone
// whatever the winner returns.
func (x *Script) noteUndone(b *branch) {
	cause := b.group
	if b.lostBy != nil {
		cause = b.lostBy
	}
	isLoser := b.lostBy != nil && cause.isFirst
	if !isLoser && cause.decider != nil && cause.decider.result != nil {
		x.undone = append(x.undone, cause.decider.result)
	}
}

// undo runs the latest compensation of a branch that has ended, or lets the branch leave. The end of that compensation calls it again.
func (x *Script) undo(b *branch) {
	isMethod := b == x.root
	isEnding := x.isCancelled || x.isUndoing
	if isMethod && isEnding && len(b.compensations) == 0 && !x.hasAskedForLast {
		x.hasAskedForLast = true
		if last := x.host.LastCompensation(); last != nil {
			b.compensations = append(b.compensations, last)
		}
	}

	n := len(b.compensations)
	if n == 0 {
		x.leave(b)
		return
	}
	x.isUndoing = x.isUndoing || isMethod
	b.undoing = &branch{code: b.compensations[n-1], undoes: b, isUndo: true}
	x.ready = append(x.ready, b.undoing)
	b.compensations = b.compensations[:n-1]
}

// leave is the end of a branch and its compensations.
func (x *Script) leave(b *branch) {
	if b == x.root {
		x.isDone = true
		return
	}
	g := b.group
	g.compensations = append(g.compensations, b.compensations...)
	g.running--
	x.fill(g, 1)
}

// Outcome is how the method of a script has ended.
type Outcome struct {
	// Err is what it has returned. It does not count after a cancellation.
	Err error
	// IsCompensated is true if compensations have followed Err, in the method or in a branch.
	IsCompensated bool
	// HasCompensations is true if the method has compensations that have not run.
	HasCompensations bool
}

// Outcome describes the end of a script that is done.
func (x *Script) Outcome() Outcome {
	err := x.root.result
	isUndone := slices.ContainsFunc(x.undone, func(undone error) bool { return errors.Is(err, undone) })
	return Outcome{Err: err, IsCompensated: x.isUndoing || isUndone, HasCompensations: len(x.root.compensations) > 0}
}
