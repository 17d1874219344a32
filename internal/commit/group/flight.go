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

// flight is the staged turns of a group: first while they gather, and then on their way to the store.
type flight struct {
	participants []*Participant
	// size is that of the turns. timer launches them after maxGathering.
	size  journal.Size
	timer *time.Timer
	// waiting has what waits for the commit, in the order of participants.
	waiting []*waiting
	// steps has the stagings since the first one with statements, see refusal.go.
	steps    []step
	launched *journal.Launched
	err      error
	alone    bool
	// done is closed when no participant needs the flight any more.
	done chan struct{}
}

// launch begins to store the staged turns of the group. If a participant is still on board of an earlier flight, it returns
// that one, which launches the group after its end. The caller holds the lock.
func (g *group) launch() *flight {
	f, isNew := g.board()
	if isNew {
		go f.run()
	}
	return f
}

// board is launch for a caller that runs a new flight itself.
func (g *group) board() (_ *flight, isNew bool) {
	f := g.next
	for _, m := range f.participants {
		if m.flight != nil {
			return m.flight, false
		}
	}
	f.waiting = make([]*waiting, len(f.participants))
	f.alone = len(f.participants) == 1 && f.size.Turns == 1 && f.participants[0].waiting.countReplies() <= 1
	actors := make([]*journal.Actor, len(f.participants))
	for i, m := range f.participants {
		m.owner.Launched()
		actors[i], f.waiting[i] = m.Journal.Actor(), m.take()
		m.flight = f
		m.isOpen.Store(false)
	}
	f.launched, f.err = journal.Launch(actors)
	f.participants[0].owner.BeginFlight()
	g.sendHome()
	return f, true
}

// run stores the commit, and launches what the participants have staged meanwhile.
func (f *flight) run() {
	defer f.participants[0].owner.EndFlight()
	var cut *cuts
	if f.err == nil {
		contexts := make([]context.Context, len(f.participants))
		for i, m := range f.participants {
			contexts[i] = m.owner.Context()
		}
		if f.err = f.launched.Write(contexts); f.err != nil && len(f.steps) > 0 {
			cut = f.writeRest(contexts)
		}
	}
	for i, m := range f.participants {
		switch {
		case f.err != nil:
			f.crash(i, m)
		case cut.has(i):
			f.waiting[i].tell(CommitResult{})
			m.disembark()
		default:
			f.land(i, m)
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
				g.launch()
			}
		}
		g.mu.Unlock()
	}
}

// land answers what has waited for the commit of a participant.
func (f *flight) land(i int, m *Participant) {
	for w := f.waiting[i]; ; {
		w.tell(CommitResult{})
		g := m.lock()
		m.isContended.Store(w.countReplies()+m.waiting.countReplies() > 1)
		if m.Journal.Waiting() > 0 || m.waiting == nil {
			f.launched.Land(i)
			m.flight = nil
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

// crash undoes the turns of a participant, and those of its present group, which have seen them.
func (f *flight) crash(i int, m *Participant) {
	lost, reason := f.abandon(m, f.err)
	f.waiting[i].tell(CommitResult{Err: reason, Alone: f.alone || f.launched.IsAlone(i)})
	for _, w := range lost {
		w.tell(CommitResult{Err: errLost})
	}
	m.disembark()
}

// abandon makes a participant load again because of err, and the others in its present group. It returns what has waited
// for that group, and the error of the participant.
func (f *flight) abandon(m *Participant, err error) (lost []*waiting, reason error) {
	g := m.lock()
	defer g.mu.Unlock()
	reason = m.Journal.Failure(err)
	m.fail(reason, f)
	ofOthers := errLost
	if IsCut(err) {
		ofOthers = errCut
	}
	for _, x := range m.companions() {
		lost = append(lost, x.take())
		x.fail(ofOthers, f)
	}
	g.sendHome()
	return lost, reason
}

// disembark ends the flight of a participant that has failed.
func (m *Participant) disembark() {
	m.Lock()
	defer m.Unlock()
	m.flight = nil
}
