package state

import "context"

// LossWatcher reports that a store may have lost commits that it had acknowledged, for example in a failover. A node then drops the actors
// of this partition from its memory, and loads them again.
type LossWatcher interface {
	// Watch calls lost each time that a partition may have lost commits since the store was opened. It returns when ctx ends or the
	// store is closed. lost must not block, and may be called concurrently.
	Watch(ctx context.Context, lost func(partition int))
}
