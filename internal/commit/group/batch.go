package group

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// CallerSwitches is the number of goroutine switches between the reply to a call and the next call of the same caller.
const CallerSwitches = 3

// batch is the staged turns of a group: first while they gather, and then on their way to the store.
type batch struct {
	participants []*Participant
	// size is that of the turns. timer launches them after maxGathering.
	size  journal.Size
	timer *time.Timer
	// waiting has what waits for the commit, in the order of participants.
	waiting []*waiting
	// steps has the stagings since the first one with statements, see refusal.go.
	steps  []step
	commit *journal.Flush
	err    error
	alone  bool
	// done is closed when no participant needs the flight any more.
	done chan struct{}
}

// flush begins to store the staged turns of the group. If a participant is still on board of an earlier flight, it returns
// that one, which launches the group after its end. The caller holds the lock.
func (g *group) flush() *batch {
	f, isNew := g.beginFlush()
	if isNew {
		go f.run()
	}
	return f
}

// beginFlush is launch for a caller that runs a new flight itself.
func (g *group) beginFlush() (_ *batch, isNew bool) {
	f := g.next
	for _, m := range f.participants {
		if m.flushing != nil {
			return m.flushing, false
		}
	}
	f.waiting = make([]*waiting, len(f.participants))
	f.alone = len(f.participants) == 1 && f.size.Turns == 1 && f.participants[0].waiting.countReplies() <= 1
	actors := make([]*journal.Actor, len(f.participants))
	for i, m := range f.participants {
		m.owner.FlushStarted()
		actors[i], f.waiting[i] = m.Journal.Actor(), m.take()
		m.flushing = f
		m.isOpen.Store(false)
	}
	f.commit, f.err = journal.BeginFlush(actors)
	f.participants[0].owner.BeginFlush()
	g.split()
	return f, true
}

// run stores the commit, and launches what the participants have staged meanwhile.
func (f *batch) run() {
	defer f.participants[0].owner.EndFlush()
	var cut *cuts
	if f.err == nil {
		contexts := make([]context.Context, len(f.participants))
		for i, m := range f.participants {
			contexts[i] = m.owner.Context()
		}
		if f.err = f.commit.Write(contexts); f.err != nil && len(f.steps) > 0 {
			cut = f.writeRest(contexts)
		}
	}
	for i, m := range f.participants {
		switch {
		case f.err != nil:
			f.abort(i, m)
		case cut.has(i):
			f.waiting[i].tell(CommitResult{})
			m.leaveBatch()
		default:
			f.complete(i, m)
		}
	}
	cut.tellRefusals(f.err)
	close(f.done)
	if slices.ContainsFunc(f.participants, (*Participant).IsPending) {
		for range CallerSwitches {
			runtime.Gosched() // callers that were just answered may call again, and share the next commit
		}
	}
	for _, m := range f.participants {
		g := m.lock()
		if g.next != nil {
			g.next.timer.Reset(maxGathering)
			if g.isClosed() {
				g.flush()
			}
		}
		g.mu.Unlock()
	}
}

// complete answers what has waited for the commit of a participant.
func (f *batch) complete(i int, m *Participant) {
	for w := f.waiting[i]; ; {
		w.tell(CommitResult{})
		g := m.lock()
		m.isContended.Store(w.countReplies()+m.waiting.countReplies() > 1)
		if m.Journal.Waiting() > 0 || m.waiting == nil {
			f.commit.Complete(i)
			m.flushing = nil
			m.isPending.Store(m.failed != nil || m.Journal.Waiting() > 0)
			g.mu.Unlock()
			return
		}
		w = m.take() // replies that depend only on this flight
		g.mu.Unlock()
	}
}

// errLost is the error of turns that have seen a change which the store has refused.
var errLost = &journal.Error{Outcome: guarantee.NotCommitted, Outdated: true,
	Err: errors.New("an earlier change could not be stored")}

// abort undoes the turns of a participant, and those of its present group, which have seen them.
func (f *batch) abort(i int, m *Participant) {
	lost, reason := f.abandon(m, f.err)
	f.waiting[i].tell(CommitResult{Err: reason, Alone: f.alone || f.commit.IsAlone(i)})
	for _, w := range lost {
		w.tell(CommitResult{Err: errLost})
	}
	m.leaveBatch()
}

// abandon makes a participant load again because of err, and the others in its present group. It returns what has waited
// for that group, and the error of the participant.
func (f *batch) abandon(m *Participant, err error) (lost []*waiting, reason error) {
	g := m.lock()
	defer g.mu.Unlock()
	reason = m.Journal.Failure(err)
	m.fail(reason, f)
	ofOthers := errLost
	if IsCut(err) {
		ofOthers = errCut
	}
	for _, x := range m.members() {
		lost = append(lost, x.take())
		x.fail(ofOthers, f)
	}
	g.split()
	return lost, reason
}

// leaveBatch ends the flight of a participant that has failed.
func (m *Participant) leaveBatch() {
	m.Lock()
	defer m.Unlock()
	m.flushing = nil
}
