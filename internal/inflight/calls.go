// Package inflight lets the method Close of a store or a link cancel the running calls, and wait for them.
package inflight

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/cajun-go/cajun/internal/ended"
)

// ErrEnding is the error of a call that Close has cancelled. Unlike the error of calls after Close, it does not
// guarantee that nothing was written.
var ErrEnding = errors.New("the store was closed during the call")

// Group contains the running calls and goroutines of a store.
type Group struct {
	// Life is cancelled by End.
	Life   context.Context
	cancel context.CancelFunc
	// closed is the error of calls after End.
	closed error

	mu      sync.Mutex // ensures that nothing starts while End waits
	running sync.WaitGroup
}

// NewGroup returns an empty group. closed is the error of calls after End.
func NewGroup(closed error) *Group {
	g := &Group{closed: closed}
	g.Life, g.cancel = context.WithCancel(context.Background())
	return g
}

// Enter begins a call, unless the store is closed. The returned context ends when ctx ends or the store is closed.
// leave ends the call.
func (g *Group) Enter(ctx context.Context) (_ context.Context, leave func(), err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.Life.Err() != nil {
		return nil, nil, g.closed
	}
	g.running.Add(1)
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(g.Life, func() { cancel(ErrEnding) })
	return ctx, func() {
		stop()
		cancel(nil)
		g.running.Done()
	}, nil
}

// EnterSlot is like Enter, but also waits until there is room in slots. If the call ends first, its error begins with the
// text busy.
func (g *Group) EnterSlot(ctx context.Context, slots chan struct{}, busy string) (_ context.Context, leave func(), err error) {
	ctx, done, err := g.Enter(ctx)
	if err != nil {
		return nil, nil, err
	}
	select {
	case slots <- struct{}{}:
		return ctx, func() { <-slots; done() }, nil
	case <-ctx.Done():
		defer done()
		return nil, nil, fmt.Errorf("%s: %w", busy, ended.Why(ctx))
	}
}

// Go calls f with Life in a new goroutine. It returns false instead if the store is closed.
func (g *Group) Go(f func(life context.Context)) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.Life.Err() != nil {
		return false
	}
	g.running.Go(func() { f(g.Life) })
	return true
}

// End cancels all running calls and goroutines, and waits for them. It refuses later ones. Only the first call of End
// returns true.
func (g *Group) End() (first bool) {
	g.mu.Lock()
	first = g.Life.Err() == nil
	g.cancel()
	g.mu.Unlock()
	g.running.Wait()
	return first
}
