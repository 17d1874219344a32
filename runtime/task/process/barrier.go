package process

import (
	"context"
	"slices"
	"sync"
	"time"
)

// A Barrier finds a moment in which no function of a step runs. The shards of a home share one, so that they move together. The zero
// value is ready for use.
type Barrier struct {
	mu sync.Mutex
	// begun counts all functions that have entered. running has the timeouts of those that have not left, by their numbers.
	begun    uint64
	running  map[uint64]time.Duration
	closings []*closing
}

// closing is the wait of one shard for an empty barrier.
type closing struct {
	// empty is closed when no function runs. All new steps then wait until the closing ends.
	empty chan struct{}
	// hold is nil between the attempts to get there. released is closed at the end of each one, and at the end of the closing.
	hold     *hold
	released chan struct{}
}

// hold is one attempt to empty a barrier. It lets new steps pass as long as an older one runs, because it has to wait anyway.
type hold struct {
	// old is the number of the running functions among the first so many that have begun. holds is closed when it is 0.
	old, first uint64
	holds      chan struct{}
}

// entrant is the function of a step before a barrier.
type entrant struct {
	timeout time.Duration
	// mayBeAwaited is true if the function of another step may wait for it.
	mayBeAwaited bool
}

// stops reports whether a function has to wait. b.mu is held.
func (c *closing) stops(e entrant) bool {
	return isClosed(c.empty) || (c.hold != nil && c.hold.old == 0 && !e.mayBeAwaited)
}

// enter waits until a function may run, and returns its number for leave. The number is 0 if ctx ends first.
func (b *Barrier) enter(ctx context.Context, e entrant) (number uint64, wasHeld bool) {
	for ; ; wasHeld = true {
		b.mu.Lock()
		i := slices.IndexFunc(b.closings, func(c *closing) bool { return c.stops(e) })
		if i < 0 {
			defer b.mu.Unlock()
			b.begun++
			if b.running == nil {
				b.running = make(map[uint64]time.Duration)
			}
			b.running[b.begun] = e.timeout
			return b.begun, wasHeld
		}
		released := b.closings[i].released
		b.mu.Unlock()
		select {
		case <-released:
		case <-ctx.Done():
			return 0, true
		}
	}
}

// leave notes the end of a function.
func (b *Barrier) leave(number uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.running, number)
	for _, c := range b.closings {
		if c.hold != nil && number <= c.hold.first {
			c.hold.old--
		}
		b.notify(c)
	}
}

// notify closes the channels of c whose time has come. b.mu is held.
func (b *Barrier) notify(c *closing) {
	if h := c.hold; h != nil && h.old == 0 && !isClosed(h.holds) {
		close(h.holds)
	}
	if len(b.running) == 0 && !isClosed(c.empty) {
		close(c.empty)
	}
}

// close begins a closing. The caller must end it with open.
func (b *Barrier) close() *closing {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := &closing{empty: make(chan struct{}), released: make(chan struct{})}
	b.closings = append(b.closings, c)
	b.notify(c)
	return c
}

// hold begins an attempt. The result is closed when new steps begin to wait.
func (b *Barrier) hold(c *closing) <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	c.hold = &hold{old: uint64(len(b.running)), first: b.begun, holds: make(chan struct{})}
	b.notify(c)
	return c.hold.holds
}

// shortened returns the length of a hold that delays no running function by much of its timeout, and is at most d.
func (b *Barrier) shortened(d time.Duration) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, timeout := range b.running {
		d = min(d, timeout/holdsPerTimeout)
	}
	return d
}

// release ends an attempt.
func (b *Barrier) release(c *closing) {
	b.mu.Lock()
	defer b.mu.Unlock()
	close(c.released)
	c.hold, c.released = nil, make(chan struct{})
}

// open ends a closing.
func (b *Barrier) open(c *closing) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closings = slices.DeleteFunc(b.closings, func(other *closing) bool { return other == c })
	close(c.released)
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
