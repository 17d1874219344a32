package dispatch

import "sync/atomic"

// WatchCounts returns the counters that the bounds of watches apply to. Tests raise them, because as many real questions would take
// more than a gigabyte.
func (d *Dispatcher) WatchCounts() (readers, questions *atomic.Int64) {
	return &d.watches.readers, &d.watches.questions
}
