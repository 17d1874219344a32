package engine

import "sync"

// stopDelays is the work that a stopping node waits for, besides its services.
type stopDelays struct {
	mu       sync.Mutex
	isClosed bool
	finishes map[*func()]struct{}
	open     sync.WaitGroup
}

// DelayStop keeps a stopping node at work until release is called, for work that has begun after the node's start. When the node begins to stop,
// it calls finish, which must not block. The caller must then call release within a bounded time. If the node is stopping already, DelayStop
// calls finish at once, and delays nothing.
func (n *Parts) DelayStop(finish func()) (release func()) {
	d := &n.stopDelays
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.isClosed {
		finish()
		return func() {}
	}

	if d.finishes == nil {
		d.finishes = make(map[*func()]struct{})
	}
	d.finishes[&finish] = struct{}{}
	d.open.Add(1)
	return sync.OnceFunc(func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.finishes, &finish)
		d.open.Done()
	})
}

// close tells all this work to finish.
func (d *stopDelays) close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isClosed = true
	for finish := range d.finishes {
		(*finish)()
	}
}
