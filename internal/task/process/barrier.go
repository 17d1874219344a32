package process

import (
	"context"
	"slices"
	"sync"
)

// A Barrier finds a moment in which no function of a step runs. The shards of a home share one, so that they move together. The zero
// value is ready for use.
type Barrier struct {
	mu sync.Mutex
	// begun counts all functions that have entered, and running those that have not left.
	begun, running uint64
	closings       []*closing
}

// closing is one attempt to empty a barrier. It lets new steps pass as long as an older one runs, because it has to wait anyway.
type closing struct {
	// old is the number of the running functions among the first so many that have begun.
	old, first uint64
	// holds is closed when old is 0. New steps then wait until ended is closed. empty is closed when no function runs.
	holds, empty, ended chan struct{}
}

// enter waits until a function may run, and returns its number for leave. It returns 0 if ctx ends first. An inner step never waits,
// because a running function waits for it.
func (b *Barrier) enter(ctx context.Context, isInner bool) uint64 {
	for {
		b.mu.Lock()
		i := slices.IndexFunc(b.closings, func(c *closing) bool { return c.old == 0 })
		if i < 0 || isInner {
			defer b.mu.Unlock()
			b.begun, b.running = b.begun+1, b.running+1
			return b.begun
		}
		ended := b.closings[i].ended
		b.mu.Unlock()
		select {
		case <-ended:
		case <-ctx.Done():
			return 0
		}
	}
}

// leave notes the end of a function.
func (b *Barrier) leave(number uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.running--
	for _, c := range b.closings {
		if number <= c.first {
			c.old--
		}
		b.notify(c)
	}
}

// notify closes the channels of c whose time has come. b.mu is held.
func (b *Barrier) notify(c *closing) {
	if c.old == 0 && !isClosed(c.holds) {
		close(c.holds)
	}
	if b.running == 0 && !isClosed(c.empty) {
		close(c.empty)
	}
}

// close begins a closing. The caller must end it with open.
func (b *Barrier) close() *closing {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := &closing{old: b.running, first: b.begun, holds: make(chan struct{}), empty: make(chan struct{}), ended: make(chan struct{})}
	b.closings = append(b.closings, c)
	b.notify(c)
	return c
}

// open ends a closing.
func (b *Barrier) open(c *closing) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closings = slices.DeleteFunc(b.closings, func(other *closing) bool { return other == c })
	close(c.ended)
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
