package actor

import (
	"math"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// This file decides whether the next turn of an actor waits for a commit with statements.

// noteStatements is called when a transaction that has changed the actor was staged. own has the statements that the actor has
// added, also by its calls.
func (a *activation) noteStatements(own []state.Statement) {
	isFar := a.pace.step()
	a.awaitsCommit = a.awaitsCommit || isFar || slices.ContainsFunc(own, func(s state.Statement) bool { return !s.NoWait })
}

// awaitStatements stores the earlier turns if the next one has to wait for them. That turn may read the rows of its statements with a
// connection of its own. After an error, the actor must be loaded again.
func (a *activation) awaitStatements() error {
	if !a.awaitsCommit || a.lock != nil {
		return nil
	}
	a.awaitsCommit = false
	if a.durable == nil || !a.durable.participant.IsPending() {
		return nil
	}
	return a.durable.settle()
}

// statements returns those of the write that is staged, and of the writes that it is based on.
func (l *actorLock) statements() (all []state.Statement) {
	for _, n := range l.chain(l.stored) {
		all = append(all, l.writes[n-1].effect.statements...)
	}
	return all
}

// pace limits how far a busy actor runs ahead of its commits while the store refuses statements. A refusal undoes all later turns
// of the actor, so it should have about as many unstored turns as there are between two refusals.
type pace struct {
	// gap is the usual number of turns between two refusals, or 0 if there are none. since counts the turns after the latest one.
	gap, since uint8
	// ahead counts the turns after the latest wait.
	ahead uint8
}

// minAhead is the number of turns that share a commit however many statements are refused.
const minAhead = 4

// step counts a turn, and reports whether the next one has to wait for the commit.
func (p *pace) step() (isFar bool) {
	if p.since == math.MaxUint8 {
		*p = pace{since: p.since}
		return false
	}

	p.since++
	if p.gap == 0 {
		return false
	}
	p.ahead++
	if p.ahead < max(minAhead, p.gap-p.gap/3, p.since/2) {
		return false
	}
	p.ahead = 0
	return true
}

// refused notes that the actor has lost turns because of a refused statement.
func (p *pace) refused() {
	gap := int(p.since)
	if p.gap > 0 {
		gap = (3*int(p.gap) + gap) / 4
	}
	*p = pace{gap: uint8(max(gap, 1))}
}
