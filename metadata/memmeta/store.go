// Package memmeta implements metadata.Store in the memory of one process, for tests and simulations. It implements the
// whole contract, except that the data does not survive the process.
//
//	node, err := cajun.Start(ctx, cajun.WithMetadata(memmeta.New()))
//
// All nodes of a test cluster share one Store. The store uses package time, so leases use fake time inside a
// testing/synctest bubble.
package memmeta

import (
	"context"
	"sync"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/contents"
)

// Store implements metadata.Store. It runs no goroutines while it is idle, because leases are timers, and watches are
// buffers.
type Store struct {
	mu       sync.Mutex
	closed   bool
	contents *contents.Contents

	leases    map[metadata.LeaseID]*lease
	lastLease metadata.LeaseID

	// callbacks counts timers and contexts that may still call the store.
	callbacks sync.WaitGroup
}

var _ metadata.Store = (*Store)(nil)

// New returns an empty store at revision 1. Without Close, the timers of its leases run until they expire.
func New() *Store {
	s := &Store{leases: make(map[metadata.LeaseID]*lease)}
	s.contents = contents.New(&s.mu)
	return s
}

// enter locks the store for one call. If it returns nil, the caller must unlock the store.
func (s *Store) enter(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return metadata.ErrClosed
	}
	return nil
}

// Get implements metadata.Store.
func (s *Store) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if err := s.enter(ctx); err != nil {
		return metadata.Entry{}, false, err
	}
	defer s.mu.Unlock()
	e, ok := s.contents.Get(key)
	return e, ok, nil
}

// List implements metadata.Store.
func (s *Store) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	if err := s.enter(ctx); err != nil {
		return metadata.Snapshot{}, err
	}
	defer s.mu.Unlock()
	return s.contents.List(prefix), nil
}

// Commit implements metadata.Store.
func (s *Store) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := t.Validate(); err != nil {
		return metadata.Result{}, err
	}
	if err := s.enter(ctx); err != nil {
		return metadata.Result{}, err
	}
	defer s.mu.Unlock()
	if !s.contents.Holds(t.If) {
		return metadata.Result{Revision: s.contents.Revision()}, nil
	}
	for _, op := range t.Then {
		if !op.Delete && op.Lease != 0 && s.liveLease(op.Lease) == nil {
			return metadata.Result{}, metadata.ErrLeaseGone
		}
	}
	s.apply(t.Then)
	return metadata.Result{Applied: true, Revision: s.contents.Revision()}, nil
}

// apply executes ops at one new revision if they change anything.
func (s *Store) apply(ops []metadata.Op) {
	revision := s.contents.Revision() + 1
	if events := s.contents.Plan(revision, ops); len(events) > 0 {
		s.contents.Apply(revision, events)
	}
}

// Watch implements metadata.Store. The store keeps the latest few megabytes of changes. A watch ends with ErrCompacted
// if it needs older changes, or if its reader falls that far behind.
func (s *Store) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.contents.Watch(ctx, prefix, after)
}

// Compact removes the changes below revision from the change log. A watch that needs them gets ErrCompacted. Tests use it
// to make readers list again.
func (s *Store) Compact(ctx context.Context, revision int64) error {
	if err := s.enter(ctx); err != nil {
		return err
	}
	defer s.mu.Unlock()
	s.contents.Compact(revision)
	return nil
}

// Close ends every watch with ErrClosed, and stops the timers of all leases. After Close has returned, the store runs
// no code. Further calls of Close have no effect.
func (s *Store) Close() error {
	s.mu.Lock()
	if !s.closed {
		s.closed = true
		for _, l := range s.leases {
			s.dropLease(l)
		}
		s.contents.Watches.End(metadata.ErrClosed)
	}
	s.mu.Unlock()
	s.contents.Watches.Wait()
	s.callbacks.Wait()
	return nil
}
