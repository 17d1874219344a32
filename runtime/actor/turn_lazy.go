package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// This file creates the Turn of a call on first use. It has all that a handler or another goroutine can do to a call, and many calls
// need none of that. The engine reads a Turn through the methods here, so that it creates none itself.

// unusedTurn is in call.used if the handler has returned before anything has needed the Turn. It is immutable.
var unusedTurn = &Turn{}

// turn returns the Turn of the call, which it creates if necessary. Any goroutine may call it at any time.
func (c *call) turn() *Turn {
	for {
		t := c.used.Load()
		if t != nil && t != unusedTurn {
			return t
		}

		created := &Turn{call: c, ended: t == unusedTurn}
		isFirst := c.used.CompareAndSwap(t, created)
		if isFirst {
			return created
		}
	}
}

// usedTurn returns the Turn of the call if it exists, and otherwise nil.
func (c *call) usedTurn() *Turn {
	if t := c.used.Load(); t != unusedTurn {
		return t
	}
	return nil
}

// endIfUnused ends the turn if nothing has needed its Turn, and reports whether it has ended so. It has no effects then.
func (c *call) endIfUnused() bool {
	t := c.used.Load()
	if t != nil {
		return t == unusedTurn
	}
	return c.used.CompareAndSwap(nil, unusedTurn)
}

// endTurn is Turn.end.
func (c *call) endTurn() (e *effects, retry *rpc.Failure) {
	isUnused := c.endIfUnused()
	if isUnused {
		return nil, nil
	}
	return c.turn().end()
}

// closeTurn is Turn.close. The call is done, so a Turn that is created later has ended, too.
func (c *call) closeTurn() {
	if t := c.usedTurn(); t != nil {
		t.close()
	}
}

// scope is Turn.scope.
func (c *call) scope() *Scope {
	if t := c.usedTurn(); t != nil {
		return t.scope()
	}
	return nil
}

// span is Turn.span.
func (c *call) span() *telemetry.Span {
	if t := c.usedTurn(); t != nil {
		return t.span
	}
	return nil
}

// repeats is Turn.joined.
func (c *call) repeats() *call {
	if t := c.usedTurn(); t != nil {
		return t.joined
	}
	return nil
}

// hasAfterCommit reports whether an ended turn has functions of AfterCommit.
func (c *call) hasAfterCommit() bool {
	t := c.usedTurn()
	return t != nil && len(t.afterCommit) > 0
}

// interruption returns the reason why the caller has stopped waiting, or nil.
func (c *call) interruption() error { return c.interruptionAt(mono.Now()) }

// interruptionAt is interruption for a caller that has just read the clock.
func (c *call) interruptionAt(now mono.Time) error {
	if t := c.usedTurn(); t != nil {
		if cause := t.cancellation(); cause != nil {
			return cause
		}
	}

	switch {
	case c.caller != nil && c.caller.Err() != nil:
		return c.caller.Err()
	case !c.deadline.IsZero() && !now.Before(c.deadline):
		return context.DeadlineExceeded
	}
	return nil
}

// handlerContext is a call as the context of its handler. It has the caller's deadline and cancellation, but not its values, so that local
// and remote callers look the same to a handler.
type handlerContext call

// Deadline implements context.Context.
func (h *handlerContext) Deadline() (time.Time, bool) { return (*call)(h).turn().Deadline() }

// Done implements context.Context.
func (h *handlerContext) Done() <-chan struct{} { return (*call)(h).turn().Done() }

// Err implements context.Context.
func (h *handlerContext) Err() error {
	c := (*call)(h)
	goesOn := c.used.Load() == nil && c.state.Load() != callDone && c.interruption() == nil
	if goesOn {
		return nil
	}
	return c.turn().Err()
}

// Value implements context.Context.
func (h *handlerContext) Value(key any) any {
	switch key.(type) {
	case insideKey:
		return (*call)(h).turn()
	case ctxowner.Key:
		return h
	case clustertime.Key:
		return h.activation.shard.node.Time
	case rpc.PrincipalKey:
		if principal := h.Headers[rpc.PrincipalHeader]; principal != "" {
			return principal
		}
	}
	return nil
}
