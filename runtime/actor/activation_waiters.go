package actor

import (
	"context"
	"errors"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file gives up the load of an actor for which nobody waits any more.

// errUnwanted is the cause of a load that was given up.
var errUnwanted = errors.New("no caller waits for the actor any more")

// loadWatch watches the callers of an actor during its load. It watches one call at a time, and looks for another one when that
// caller has left.
type loadWatch struct {
	activation *activation
	ctx        context.Context
	giveUp     context.CancelCauseFunc
	// timer fires at the deadline of the watched call, or is nil. The activation's mutex guards it.
	timer *time.Timer
}

// loadForCallers is load for the current call, which has not started. So its caller can still withdraw it, and knows that it was
// not executed. The load ends early only if this call and all others in the mailbox will be skipped.
func (a *activation) loadForCallers() *rpc.Failure {
	w := &loadWatch{activation: a}
	w.ctx, w.giveUp = context.WithCancelCause(a.shard.ctx)
	defer w.stop()
	w.review()
	return a.loadUntil(w.ctx)
}

func (w *loadWatch) stop() {
	w.giveUp(nil)
	w.review() // stops the timer
}

// review gives the load up if nobody waits for it.
func (w *loadWatch) review() {
	a := w.activation
	a.mu.Lock()
	defer a.mu.Unlock()
	if w.timer != nil {
		w.timer.Stop()
	}

	for w.ctx.Err() == nil && !a.background.isWanted {
		c := a.lastAwaited(mono.Now())
		if c == nil {
			w.giveUp(errUnwanted)
			return
		}
		if c.isAlwaysAwaited() {
			return
		}

		c.turn().load.Store(w)
		if c.isWithdrawn() {
			continue // withdraw may not have seen w
		}
		if c.expires() {
			w.timer = time.AfterFunc(mono.Until(c.deadline), w.review)
		}
		return
	}
}

// lastAwaited returns the latest call that still needs the actor, or nil. The caller holds a.mu, and a.current is set.
func (a *activation) lastAwaited(now mono.Time) (last *call) {
	invariant.Held(&a.mu)

	note := func(c *call) {
		hasExpired := c.expires() && !now.Before(c.deadline)
		hasCaller := !c.isWithdrawn() && !hasExpired
		if hasCaller || c.isAlwaysAwaited() {
			last = c
		}
	}
	note(a.current)
	for c := a.head; c != nil; c = c.next {
		note(c)
	}
	return last
}

// isAlwaysAwaited reports whether the actor is needed also after the caller has left: a stored message comes again, and a repeat
// has a caller of its own. The caller holds the activation's mutex.
func (c *call) isAlwaysAwaited() bool {
	invariant.Held(&c.activation.mu)
	return c.isMessage || c.repeats() != nil
}

// expires reports whether this node must watch the deadline of the call. A local caller withdraws its call itself.
func (c *call) expires() bool { return c.peer != nil && !c.deadline.IsZero() }
