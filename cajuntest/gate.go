package cajuntest

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// errKilled is the error of all stores for a killed node.
var errKilled = errors.New("cajuntest: the node was killed")

// gate controls the access of a node to its stores. Calls of a paused node wait, and calls of a
// killed node fail.
type gate struct {
	mu     sync.Mutex
	paused chan struct{} // closed by resume; nil while open
	// life ends with kill.
	life context.Context
	kill context.CancelFunc
	// lease is the latest lease of the node.
	lease metadata.Lease
}

func newGate() *gate {
	life, kill := context.WithCancel(context.Background())
	return &gate{life: life, kill: kill}
}

func (g *gate) pause() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.paused == nil {
		g.paused = make(chan struct{})
	}
}

func (g *gate) resume() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.paused != nil {
		close(g.paused)
		g.paused = nil
	}
}

// isKilled reports whether the node was killed.
func (g *gate) isKilled() bool { return g.life.Err() != nil }

// isOpen reports whether the node is neither paused nor killed.
func (g *gate) isOpen() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.paused == nil && !g.isKilled()
}

// pass waits while the node is paused, and returns errKilled if it was killed.
func (g *gate) pass(ctx context.Context) error {
	for {
		g.mu.Lock()
		paused := g.paused
		g.mu.Unlock()
		if g.isKilled() {
			return errKilled
		}
		if paused == nil {
			return nil
		}
		select {
		case <-paused:
		case <-g.life.Done():
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// gatedMetadata is the metadata store behind the gate of a node.
type gatedMetadata struct {
	metadata.Store
	gate *gate
}

func (s gatedMetadata) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if err := s.gate.pass(ctx); err != nil {
		return metadata.Entry{}, false, err
	}
	return s.Store.Get(ctx, key)
}

func (s gatedMetadata) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	if err := s.gate.pass(ctx); err != nil {
		return metadata.Snapshot{}, err
	}
	return s.Store.List(ctx, prefix)
}

func (s gatedMetadata) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := s.gate.pass(ctx); err != nil {
		return metadata.Result{}, err
	}
	return s.Store.Commit(ctx, t)
}

// Watch holds batches back while the node is paused. The watch of a killed node ends.
func (s gatedMetadata) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	out := make(chan metadata.Batch)
	ctx, cancel := context.WithCancel(ctx)
	in := s.Store.Watch(ctx, prefix, after)
	go func() {
		defer close(out)
		defer func() {
			cancel()
			for range in { // the store closes it
			}
		}()
		for batch := range in {
			if err := s.gate.pass(ctx); err != nil {
				return
			}
			select {
			case out <- batch:
			case <-ctx.Done():
				return
			}
		}
	}()
	return out
}

func (s gatedMetadata) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	if err := s.gate.pass(ctx); err != nil {
		return metadata.Lease{}, err
	}
	lease, err := s.Store.Grant(ctx, ttl)
	s.gate.mu.Lock()
	defer s.gate.mu.Unlock()
	s.gate.lease = lease
	return lease, err
}

func (s gatedMetadata) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	if err := s.gate.pass(ctx); err != nil {
		return err
	}
	return s.Store.KeepAlive(ctx, id)
}

func (s gatedMetadata) Revoke(ctx context.Context, id metadata.LeaseID) error {
	if err := s.gate.pass(ctx); err != nil {
		return err
	}
	return s.Store.Revoke(ctx, id)
}

// gatedState is the state store behind the gate of a node.
type gatedState struct {
	state.Store
	gate *gate
}

func (s gatedState) Bind(ctx context.Context, clusterID string) error {
	if err := s.gate.pass(ctx); err != nil {
		return err
	}
	return s.Store.Bind(ctx, clusterID)
}

func (s gatedState) Seal(ctx context.Context, seals []state.Seal) []error {
	if err := s.gate.pass(ctx); err != nil {
		return slices.Repeat([]error{err}, len(seals))
	}
	return s.Store.Seal(ctx, seals)
}

func (s gatedState) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	if err := s.gate.pass(ctx); err != nil {
		return state.Snapshot{}, err
	}
	return s.Store.Load(ctx, a, fence)
}

func (s gatedState) Commit(ctx context.Context, commits []state.Commit) error {
	if err := s.gate.pass(ctx); err != nil {
		return err
	}
	return s.Store.Commit(ctx, commits)
}

func (s gatedState) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	if err := s.gate.pass(ctx); err != nil {
		return err
	}
	return state.ReaderOf(s.Store).Read(ctx, r, row, yield)
}

func (s gatedState) Count(ctx context.Context, r state.Range) (int, error) {
	if err := s.gate.pass(ctx); err != nil {
		return 0, err
	}
	return state.ReaderOf(s.Store).Count(ctx, r)
}

func (s gatedState) View(ctx context.Context, tables []state.Table, log *slog.Logger) {
	if v, ok := s.Store.(state.Viewer); ok {
		v.View(ctx, tables, log)
	}
}
