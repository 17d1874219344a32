// Package goroutines runs the goroutines of an owner that waits for them.
package goroutines

import "sync"

// Group runs goroutines and waits for them. After the first call of Wait it starts no more. The zero value is ready
// for use.
type Group struct {
	mu     sync.Mutex
	closed bool
	wg     sync.WaitGroup
}

// Go runs f in a new goroutine, unless Wait was called.
func (g *Group) Go(f func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.closed {
		g.wg.Go(f)
	}
}

// Wait waits for all goroutines.
func (g *Group) Wait() {
	g.mu.Lock()
	g.closed = true
	g.mu.Unlock()
	g.wg.Wait()
}
