// Package slots bounds how many things run at the same time.
package slots

import "context"

// Slots has a token for each thing that runs. Its capacity is the bound.
type Slots chan struct{}

// Try takes a slot. It returns false if all are in use.
func (s Slots) Try() bool {
	select {
	case s <- struct{}{}:
		return true
	default:
		return false
	}
}

// Take waits for a slot. It returns false if ctx ends first.
func (s Slots) Take(ctx context.Context) bool {
	select {
	case s <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// Release frees a slot.
func (s Slots) Release() { <-s }
