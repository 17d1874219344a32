// Package deadline has a context with a deadline that costs little if no goroutine waits for it.
package deadline

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
)

// Context is a context with a deadline. It creates a timer only when a goroutine waits for
// it, because most calls never wait. Call Release when the context is no longer needed.
type Context struct {
	context.Context // the parent
	// At ends the context. Zero means no deadline.
	At mono.Time
	// MaxWait ends the context that long after the first call of Done. Zero means no limit.
	MaxWait time.Duration
	// IsUnlimited disables MaxWait if it returns true at the first call of Done. It may be nil.
	IsUnlimited func() bool

	inner atomic.Pointer[timed] // nil until Done needs a timer
}

// timed is a context with a timer.
type timed struct {
	context.Context
	cancel context.CancelFunc
}

// Deadline implements context.Context. It ignores MaxWait, which begins only with the first call of
// Done.
func (c *Context) Deadline() (time.Time, bool) {
	if c.At.IsZero() {
		return c.Context.Deadline()
	}
	return c.At.Std(), true
}

// Value implements context.Context. It uses the inner context, so that contexts derived from c need
// no goroutine and keep no reference to c after their end.
func (c *Context) Value(key any) any {
	if inner := c.inner.Load(); inner != nil {
		return inner.Value(key)
	}
	return c.Context.Value(key)
}

// Done implements context.Context.
func (c *Context) Done() <-chan struct{} {
	if c.inner.Load() == nil {
		end := c.At
		if c.MaxWait > 0 && (c.IsUnlimited == nil || !c.IsUnlimited()) {
			if soon := mono.Now().Add(c.MaxWait); end.IsZero() || soon.Before(end) {
				end = soon
			}
		}
		if end.IsZero() {
			return c.Context.Done()
		}
		if ctx, cancel := context.WithDeadline(c.Context, end.Std()); !c.inner.CompareAndSwap(nil, &timed{ctx, cancel}) {
			cancel() // another goroutine was first
		}
	}
	return c.inner.Load().Done()
}

// Err implements context.Context. It does not read the clock, so it returns nil after the deadline
// if Done was never called.
func (c *Context) Err() error {
	if inner := c.inner.Load(); inner != nil {
		return inner.Err()
	}
	return c.Context.Err()
}

// Release frees the timer.
func (c *Context) Release() {
	if inner := c.inner.Load(); inner != nil {
		inner.cancel()
	}
}
