package member

import (
	"context"
	"sync/atomic"
	"time"
)

// Current is the session that a node has now. A node that can host actors keeps its first one. A client node gets a new one after
// each loss, so parts that outlive a session must not keep its ID. The methods are safe for concurrent use.
type Current struct {
	session atomic.Pointer[Session]
	// suspensions counts those of the earlier sessions.
	suspensions atomic.Uint64
}

// NewCurrent returns the Current of a node that has just joined.
func NewCurrent(first *Session) *Current {
	c := new(Current)
	c.session.Store(first)
	return c
}

// Get returns the session. It may be lost, while the node has no new one yet.
func (c *Current) Get() *Session { return c.session.Load() }

// Replace makes next the session of a client node whose session is lost.
func (c *Current) Replace(next *Session) {
	lost := c.session.Swap(next)
	state, _ := lost.State()
	if state.Phase != Lost || !lost.Member().ClientOnly {
		panic("member: only the lost session of a client can be replaced")
	}
	c.suspensions.Add(state.Suspensions)
}

// Suspensions returns how often the sessions of the node were suspended.
func (c *Current) Suspensions() uint64 {
	state, _ := c.State()
	return c.suspensions.Load() + state.Suspensions
}

// ID returns [Session.ID] of the session.
func (c *Current) ID() string { return c.Get().ID() }

// Member returns [Session.Member] of the session.
func (c *Current) Member() Member { return c.Get().Member() }

// Check returns [Session.Check] of the session.
func (c *Current) Check() error { return c.Get().Check() }

// CheckAt returns [Session.CheckAt] of the session.
func (c *Current) CheckAt(now time.Time) error { return c.Get().CheckAt(now) }

// State returns [Session.State] of the session.
func (c *Current) State() (State, <-chan struct{}) { return c.Get().State() }

// UntilActive calls [Session.UntilActive] of the session.
func (c *Current) UntilActive(ctx context.Context) bool { return c.Get().UntilActive(ctx) }

// LeaseLeft returns [Session.LeaseLeft] of the session.
func (c *Current) LeaseLeft() time.Duration { return c.Get().LeaseLeft() }

// Update calls [Session.Update] of the session.
func (c *Current) Update(ctx context.Context, change func(*Member)) error {
	return c.Get().Update(ctx, change)
}
