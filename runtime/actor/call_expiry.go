package actor

import (
	"context"
	"math"
	"sync"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file removes the calls whose callers have left from their mailboxes, because a busy actor may not reach them for minutes. One
// goroutine looks at the mailboxes in which callers wait, so a call needs no timer.

// expiryPause is the time between two looks.
const expiryPause = 100 * time.Millisecond

// callExpiry lists the actors with mailbox.isListed. Its mutex comes after that of an activation.
type callExpiry struct {
	mu        sync.Mutex
	actors    []*activation
	isRunning bool
}

// listForExpiry makes the node look at the mailbox soon. The caller holds a.mu.
func (a *activation) listForExpiry() {
	invariant.Held(&a.mu)

	if a.isListed {
		return
	}
	a.isListed = true

	n := a.shard.node
	e := &n.expiry
	e.mu.Lock()
	defer e.mu.Unlock()
	e.actors = append(e.actors, a)
	if !e.isRunning {
		e.isRunning = true
		n.Tasks.Go(n.expireCalls)
	}
}

// expireCalls looks at the listed mailboxes until there are none.
func (n *node) expireCalls() {
	e := &n.expiry
	for sleep.For(n.Context, expiryPause) {
		e.mu.Lock()
		actors := e.actors
		e.actors = nil
		e.isRunning = len(actors) > 0
		e.mu.Unlock()
		if len(actors) == 0 {
			return
		}

		for _, a := range actors {
			if expired := a.takeExpired(); len(expired) > 0 {
				rejectAll(expired, rpc.Interrupted(context.DeadlineExceeded, guarantee.NotExecuted, "before the handler ran"))
			}
		}
	}
}

// takeExpired removes and returns the calls whose callers have left. It lists the actor again if other callers wait.
func (a *activation) takeExpired() []*call {
	a.mu.Lock()
	defer a.mu.Unlock()

	now := mono.Now()
	expired := a.removeQueued(math.MaxInt, func(c *call) bool { return c.hasExpired(now) })
	if len(expired) > 0 {
		a.wake(false) // other calls may have waited for these
	}

	a.isListed = false
	mayReturn := a.current != nil && a.current.state.Load() == callQueued // see putBack
	if mayReturn || a.hasQueuedLocked(func(c *call) bool { return !c.isOneWay() }) {
		a.listForExpiry()
	}
	return expired
}

// hasExpired reports whether the caller of a call in the mailbox has left. A stored message from another node stays, because its sender
// repeats it. The caller holds the mutex of the activation.
func (c *call) hasExpired(now mono.Time) bool {
	switch {
	case c.isWithdrawn():
		return true
	case !c.hasCaller():
		return false
	case c.expires():
		return c.deadline.Before(now)
	}
	return c.attempt > 0 && c.interruptionAt(now) != nil // a local caller withdraws only the first attempt
}

// maxDropped bounds how many calls dropWithdrawn checks.
const maxDropped = 64

// dropWithdrawn removes at once those of the oldest calls that are withdrawn, and need no answer. The caller holds a.mu.
func (a *activation) dropWithdrawn() {
	invariant.Held(&a.mu)

	dropped := a.removeQueued(maxDropped, func(c *call) bool {
		return c.isWithdrawn() && c.repeats() == nil && c.entry == nil // a repeat may have a caller
	})
	for _, c := range dropped {
		a.shard.node.discharge(c)
	}
}
