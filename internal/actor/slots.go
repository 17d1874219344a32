package actor

import "context"

// slots bounds how many things run at the same time. It has a token for each of them.
type slots chan struct{}

// try takes a slot. It returns false if all are in use.
func (s slots) try() bool {
	select {
	case s <- struct{}{}:
		return true
	default:
		return false
	}
}

// take waits for a slot. It returns false if ctx ends first.
func (s slots) take(ctx context.Context) bool {
	select {
	case s <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// release frees a slot.
func (s slots) release() { <-s }
