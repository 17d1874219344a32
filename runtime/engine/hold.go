package engine

import "sync"

// holds is the work that a stopping node waits for, besides its services.
type holds struct {
	mu       sync.Mutex
	isClosed bool
	finishes map[*func()]struct{}
	open     sync.WaitGroup
}

// Hold keeps a stopping node at work until release is called, for work that has begun after the node's start. When the node begins to stop,
// it calls finish, which must not block. The caller must then call release within a bounded time. If the node is stopping already, Hold
// calls finish at once, and holds nothing.
func (n *Parts) Hold(finish func()) (release func()) {
	h := &n.holds
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.isClosed {
		finish()
		return func() {}
	}

	if h.finishes == nil {
		h.finishes = make(map[*func()]struct{})
	}
	h.finishes[&finish] = struct{}{}
	h.open.Add(1)
	return sync.OnceFunc(func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.finishes, &finish)
		h.open.Done()
	})
}

// close tells all holders to finish.
func (h *holds) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isClosed = true
	for finish := range h.finishes {
		(*finish)()
	}
}
