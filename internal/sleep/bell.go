package sleep

import (
	"context"
	"time"
)

// A Bell wakes one goroutine that receives from it. It remembers a call of Ring until then. Several calls may wake the
// goroutine only once.
type Bell chan struct{}

// NewBell returns a Bell that has not rung.
func NewBell() Bell { return make(Bell, 1) }

// Ring wakes the goroutine. It does not block.
func (b Bell) Ring() {
	select {
	case b <- struct{}{}:
	default:
	}
}

// Wait waits until the bell rings. It returns false if ctx ends first.
func (b Bell) Wait(ctx context.Context) bool {
	select {
	case <-b:
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}

// Sleep is like For, but also returns true as soon as the bell rings.
func (b Bell) Sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-b:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}
