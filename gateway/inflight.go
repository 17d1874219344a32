package gateway

import (
	"context"
	"net"
	"net/http"
	"sync"
	"time"
)

// inFlight counts requests or connections. The zero value is ready to use.
type inFlight struct {
	mu    sync.Mutex
	count int
	idle  chan struct{} // created by wait
}

func (g *inFlight) enter() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.count++
}

func (g *inFlight) leave() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.count--
	if g.count == 0 && g.idle != nil {
		close(g.idle)
		g.idle = nil
	}
}

// wait waits until the count is zero. It returns false if ctx ends first.
func (g *inFlight) wait(ctx context.Context) bool {
	g.mu.Lock()
	if g.count == 0 {
		g.mu.Unlock()
		return true
	}
	if g.idle == nil {
		g.idle = make(chan struct{})
	}
	idle := g.idle
	g.mu.Unlock()
	select {
	case <-idle:
		return true
	case <-ctx.Done():
		return false
	}
}

// connections counts open connections, and knows which of them have no request.
type connections struct {
	inFlight
	quiet sync.Map // from net.Conn to the time.Time since when it has had no request
}

// observe is the ConnState function of an http.Server.
func (c *connections) observe(conn net.Conn, s http.ConnState) {
	switch s {
	case http.StateNew:
		c.enter()
		c.quiet.Store(conn, time.Now())
	case http.StateIdle:
		c.quiet.Store(conn, time.Now())
	case http.StateActive:
		c.quiet.Delete(conn)
	case http.StateClosed, http.StateHijacked:
		c.quiet.Delete(conn)
		c.leave()
	}
}

// closeQuiet closes the connections that have had no request for some time.
func (c *connections) closeQuiet(after time.Duration) {
	for conn, since := range c.quiet.Range {
		if time.Since(since.(time.Time)) >= after {
			_ = conn.(net.Conn).Close()
		}
	}
}
