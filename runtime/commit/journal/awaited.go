package journal

import (
	"context"
	"maps"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file tells operators when an actor has stored something. Unlike a watch, that needs no turn, so the actor need not be in memory,
// and may be stuck.

const (
	// maxTickets bounds the actors whose commits are awaited. ticketTime is how long a ticket lasts after the begin of a wait.
	maxTickets = 1024
	ticketTime = 10 * time.Second
)

// ticket stands for the time until the next commit of an actor.
type ticket struct {
	number uint64
	stored chan struct{}
	until  time.Time
}

// tickets has the tickets of a node. The zero value is ready to use.
type tickets struct {
	// isUsed is false if all is empty. So commits pay one load while nobody looks.
	isUsed atomic.Bool
	mu     sync.Mutex
	all    map[state.Actor]*ticket
	swept  time.Time
}

// AwaitCommit returns the number of an actor's ticket, which changes with each commit. If that is known, it first waits for a commit or
// for the end of ctx. It returns false if the commits of too many actors are awaited.
func (j *Journal) AwaitCommit(ctx context.Context, id state.Actor, known uint64) (number uint64, ok bool) {
	t := j.tickets.take(id)
	if t != nil && t.number == known {
		select {
		case <-t.stored:
			t = j.tickets.take(id)
		case <-ctx.Done():
		}
	}
	if t == nil {
		return 0, false
	}
	return t.number, true
}

// NoteCommit ends the ticket of an actor. The journal does that for its own commits, but not for those that another node has written.
func (j *Journal) NoteCommit(id state.Actor) {
	ts := &j.tickets
	if !ts.isUsed.Load() {
		return
	}
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if t := ts.all[id]; t != nil {
		close(t.stored)
		delete(ts.all, id)
	}
	ts.sweep()
}

// take returns the ticket of an actor, or nil if there are too many.
func (ts *tickets) take(id state.Actor) *ticket {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	ts.sweep()
	t := ts.all[id]
	if t == nil {
		if len(ts.all) >= maxTickets {
			return nil
		}
		t = (&ticket{number: rand.Uint64() | 1, stored: make(chan struct{})})
		if ts.all == nil {
			ts.all = make(map[state.Actor]*ticket)
		}
		ts.all[id] = t
	}
	t.until = time.Now().Add(ticketTime)
	ts.isUsed.Store(true)
	return t
}

// sweep drops the tickets that nobody has asked for. The caller holds ts.mu.
func (ts *tickets) sweep() {
	invariant.Held(&ts.mu)
	if now := time.Now(); now.Sub(ts.swept) >= time.Second {
		maps.DeleteFunc(ts.all, func(_ state.Actor, t *ticket) bool { return now.After(t.until) })
		ts.swept = now
	}
	ts.isUsed.Store(len(ts.all) > 0)
}
