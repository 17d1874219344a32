package group

import (
	"context"
	"errors"
	"slices"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file stores the rest of a batch after the store has refused a statement. The result is that of two batches, of which the
// second one has failed: it has the refused transaction, and those that depend on it. To cut a transaction is to remove it from its batch.

// step is the staging of one transaction. Those before the first statement of their group need no step, because no refusal
// undoes them.
type step struct {
	// transaction is the number of its statements, or 0.
	transaction uint64
	// seen has the actors whose unstored turns it may have seen. changed has those that it has added turns to, with the root first.
	seen    []*Participant
	changed []change
	// end is the mark of the root after the staging.
	end mark
	// isCut is true if the transaction is not stored.
	isCut bool
}

// change describes an actor before a step.
type change struct {
	of     *Participant
	before *journal.Checkpoint
	mark
}

// mark is a position in what waits for a commit. All that is before it has seen only the turns that were staged at that time.
type mark struct{ after, replies int }

// mark returns the end of w, which may be nil.
func (w *waiting) mark() mark {
	if w == nil {
		return mark{}
	}
	return mark{len(w.after), len(w.replies)}
}

// takeFrom removes what is behind a mark, and returns it. w may be nil.
func (w *waiting) takeFrom(at mark) *waiting {
	if w == nil {
		return nil
	}
	rest := &waiting{after: w.after[at.after:], replies: w.replies[at.replies:]}
	w.after = w.after[:at.after]
	w.replies = w.replies[:at.replies]
	return rest
}

// hasSteps reports whether the group of the actor has statements. The caller holds the lock.
func (m *Participant) hasSteps() bool {
	m.AssertLocked()
	b := m.in.Load().next
	return b != nil && len(b.steps) > 0
}

// newStep describes the actors of a transaction before its staging. The first one of joined is the root.
func newStep(transaction uint64, joined []*Participant, called []Called) step {
	s := step{transaction: transaction, seen: slices.Clone(joined)}
	add := func(m *Participant) {
		s.changed = append(s.changed, change{m, m.Journal.Checkpoint(), m.waiting.mark()})
	}
	add(joined[0])
	for _, p := range called {
		if p.Commit != nil && p.Participant != joined[0] {
			add(p.Participant)
		}
	}
	return s
}

// errCut is the error of a transaction that runs again because of a refused statement.
var errCut = &journal.Error{Outcome: guarantee.NotCommitted, Outdated: true,
	Err: errors.New("the database has refused a statement in the same commit")}

// IsCut reports whether an actor must be loaded again because the store has refused a statement.
func IsCut(err error) bool { return err == error(errCut) }

// cuts is what a batch has lost.
type cuts struct {
	// back has the checkpoints of the participants that have lost turns, by their numbers.
	back     map[int]*journal.Checkpoint
	refusals []refusal
}

// refusal is a transaction whose statement was refused, with what waits for it.
type refusal struct {
	step    int
	waiting *waiting
	err     error
}

// has reports whether the participant with this number has lost turns. c may be nil.
func (c *cuts) has(i int) bool {
	if c == nil {
		return false
	}
	_, isCut := c.back[i]
	return isCut
}

// tellRefusals answers the refused transactions when the result of the rest is known. A refusal counts only if the rest is stored,
// because the statement may have a value from it. c may be nil.
func (c *cuts) tellRefusals(rest error) {
	if c == nil {
		return
	}
	for _, r := range c.refusals {
		if rest != nil {
			r.err = errCut
		}
		r.waiting.tell(CommitResult{Err: r.err})
	}
}

// writeRest writes the batch again without each transaction whose statement the store refuses, and sets b.err to the result.
func (b *batch) writeRest(contexts []context.Context) *cuts {
	c := &cuts{back: make(map[int]*journal.Checkpoint)}
	for {
		refused, ok := errors.AsType[*state.StatementError](b.err)
		if !ok {
			return c
		}
		at := b.stepOf(refused)
		if at < 0 {
			return c
		}

		b.cut(c, at, refused)
		var hasTurns bool
		hasTurns, b.err = b.commit.Cut(c.back)
		if b.err == nil && hasTurns {
			b.err = b.commit.Write(contexts)
		}
	}
}

// stepOf returns the step with a refused statement, or -1. A store that shares no statements need not name the transaction.
func (b *batch) stepOf(refused *state.StatementError) int {
	return slices.IndexFunc(b.steps, func(s step) bool {
		return !s.isCut && s.transaction != 0 && (s.transaction == refused.Transaction || refused.Transaction == 0)
	})
}

// cut removes a refused step, and the later ones that depend on it. These are told at once, so that their calls wait in the
// mailboxes again when the rest is stored.
func (b *batch) cut(c *cuts, at int, refused *state.StatementError) {
	var lost []*waiting
	first := b.cutSteps(c, at)
	root := b.steps[at].changed[0].of
	for i, m := range b.participants {
		ch, has := first[m]
		if !has {
			continue
		}
		if m == root && !refused.Shared {
			lost = append(lost, b.waiting[i].takeFrom(b.steps[at].end))
			err := &journal.Error{Outcome: guarantee.NotCommitted, Err: refused}
			own := b.waiting[i].takeFrom(ch.mark)
			c.refusals = append(c.refusals, refusal{at, own, err})
		}

		later, _ := b.abandon(m, errCut)
		c.back[i] = ch.before
		lost = append(lost, b.waiting[i].takeFrom(ch.mark))
		lost = append(lost, later...)
	}

	for _, w := range lost {
		w.tell(CommitResult{Err: errCut})
	}
}

// cutSteps marks a step and those that depend on it. It returns the first change of each actor that loses further turns.
func (b *batch) cutSteps(c *cuts, at int) (first map[*Participant]change) {
	first = make(map[*Participant]change)
	isAffected := make(map[*Participant]bool)
	for n := at; n < len(b.steps); n++ {
		s := &b.steps[n]
		if n > at && !slices.ContainsFunc(s.seen, func(m *Participant) bool { return isAffected[m] }) {
			continue
		}
		if i := slices.IndexFunc(c.refusals, func(r refusal) bool { return r.step == n }); i >= 0 {
			c.refusals[i].err = errCut // it has seen a change that is not stored
		}
		for _, ch := range s.changed {
			if !isAffected[ch.of] && !s.isCut {
				first[ch.of] = ch
			}
			isAffected[ch.of] = true
		}
		s.isCut = true
	}
	return first
}
