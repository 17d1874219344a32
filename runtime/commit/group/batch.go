package group

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// CallerSwitches is the number of goroutine switches between the reply to a call and the next call of the same caller.
const CallerSwitches = 3

// batch is the staged turns of a group: first while they gather, and then on their way to the store.
type batch struct {
	participants []*Participant
	// size is that of the turns. timer flushes them after maxGathering.
	size  journal.Size
	timer *time.Timer
	// waiting has what waits for the commit, in the order of participants.
	waiting []*waiting
	// steps has the stagings since the first one with statements, see refusal.go.
	steps []step
	// commit is set when the flush begins, and err is its result. alone is true if it has only one turn and one reply.
	commit *journal.Flush
	err    error
	alone  bool
	// behind is nil unless the turns are write-behind turns.
	behind *writeBehind
	// done is closed when the batch is completed or aborted for all participants.
	done chan struct{}
	// few saves the allocations of participants and waiting for a small batch.
	few struct {
		participants [fewActors]*Participant
		waiting      [fewActors]*waiting
	}
}

// fewActors is the number of actors up to which a batch allocates no lists.
const fewActors = 2

// flush begins to store the staged turns of the group. If a participant is still in an earlier flush, it returns
// the batch of that one, which flushes the group after its end. The caller holds the lock.
func (g *group) flush() *batch {
	b, isNew := g.beginFlush()
	if isNew {
		go b.run()
	}
	return b
}

// beginFlush is flush for a caller that runs a new batch itself. The caller holds the lock.
func (g *group) beginFlush() (_ *batch, isNew bool) {
	invariant.Held(&g.mu)
	b := g.next
	for _, m := range b.participants {
		if m.flushing != nil {
			return m.flushing, false
		}
	}

	b.waiting = slices.Grow(b.few.waiting[:0], len(b.participants))
	b.alone = len(b.participants) == 1 && b.size.Turns == 1 && b.participants[0].waiting.countReplies() <= 1
	actors := make([]*journal.Actor, len(b.participants))
	for i, m := range b.participants {
		m.owner.FlushStarted()
		actors[i] = m.Journal.Actor()
		b.waiting = append(b.waiting, m.take())
		m.flushing = b
		m.isOpen.Store(false)
	}

	b.commit, b.err = journal.BeginFlush(actors)
	if b.behind != nil && b.err == nil {
		invariant.Check(!b.commit.HasClaims(), "a write-behind flush neither takes nor releases a unique value")
	}
	b.participants[0].owner.BeginFlush()
	g.split()
	return b, true
}

// run stores the commit, and flushes what the participants have staged meanwhile.
func (b *batch) run() {
	defer b.participants[0].owner.EndFlush()

	var cut *cuts
	if b.err == nil {
		contexts := make([]context.Context, len(b.participants))
		for i, m := range b.participants {
			contexts[i] = m.owner.Context()
		}
		b.err = b.commit.Write(contexts)
		if b.err != nil && len(b.steps) > 0 {
			cut = b.writeRest(contexts)
		}
		if b.behind != nil {
			b.writeAgain(contexts)
		}
	}

	for i, m := range b.participants {
		switch {
		case b.err != nil:
			b.abort(i, m)
		case cut.has(i):
			b.waiting[i].tell(CommitResult{}) // what is left has waited only for the turns that are stored
			m.leaveBatch()
		default:
			b.complete(i, m)
		}
	}
	cut.tellRefusals(b.err)
	b.end()

	if slices.ContainsFunc(b.participants, (*Participant).IsPending) {
		for range CallerSwitches {
			runtime.Gosched() // callers that were just answered may call again, and share the next commit
		}
	}
	for _, m := range b.participants {
		g := m.lock()
		if g.next != nil && !g.next.isEarly() {
			g.next.timer.Reset(maxGathering)
			if g.isClosed() {
				g.flush()
			}
		}
		g.mu.Unlock()
	}
}

// complete answers what has waited for the commit of a participant.
func (b *batch) complete(i int, m *Participant) {
	for w := b.waiting[i]; ; {
		w.tell(CommitResult{})

		g := m.lock()
		m.isContended.Store(w.countReplies()+m.waiting.countReplies() > 1)
		if m.Journal.Waiting() > 0 || m.waiting == nil {
			b.commit.Complete(i)
			m.flushing = nil
			if m.failed == nil && m.Journal.Waiting() == 0 {
				m.pending.Store(nothingPending)
			}
			g.mu.Unlock()
			return
		}
		w = m.take() // replies that were deferred meanwhile, and depend only on this batch
		g.mu.Unlock()
	}
}

// errLost is the error of turns that have seen a change which the store has refused.
var errLost = &journal.Error{Outcome: guarantee.NotCommitted, Outdated: true,
	Err: errors.New("an earlier change could not be stored")}

// abort undoes the turns of a participant, and those of its present group, which have seen them.
func (b *batch) abort(i int, m *Participant) {
	lost, reason := b.abandon(m, b.err)
	b.waiting[i].tell(CommitResult{Err: reason, Alone: b.alone || b.commit.IsAlone(i)})
	for _, w := range lost {
		w.tell(CommitResult{Err: errLost})
	}
	m.leaveBatch()
}

// abandon is the cascading abort. It makes a participant load again because of err, and the others in its present group.
// It returns what has waited for that group, and the error of the participant.
func (b *batch) abandon(m *Participant, err error) (lost []*waiting, reason error) {
	g := m.lock()
	defer g.mu.Unlock()

	reason = m.Journal.Failure(err)
	m.fail(reason, b)

	ofOthers := errLost
	if IsCut(err) {
		ofOthers = errCut
	}
	for _, x := range m.members() {
		lost = append(lost, x.take())
		x.fail(ofOthers, b)
	}
	if g.next != nil && g.next.behind != nil {
		g.next.end() // it is never flushed
	}
	g.split()
	return lost, reason
}

// leaveBatch ends the flush of a participant that has failed.
func (m *Participant) leaveBatch() {
	m.Lock()
	defer m.Unlock()
	m.flushing = nil
}
