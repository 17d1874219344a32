// Package logmeta implements metadata.Store with any database that can store a list of records. An adapter for a
// database implements the interface Log.
//
// # How it works
//
// Every change is one record. A node appends it at the next position, which fails if another node was faster. Then the
// node reads the new record, and decides again. So all nodes apply the same changes in the same order, and each has all
// entries in its memory. A read asks the database only for new records.
//
// # Leases
//
// A renewal is a record, too. All nodes measure the time since the last renewal of each lease with their own clocks.
// The first node that sees its TTL exceeded appends the end of the lease, which also deletes its entries. That fails if
// the holder has renewed the lease in the meantime. After 1.5 seconds without a successful read or append, a node
// starts all leases again with their whole TTL. So an outage of the database ends no lease.
//
// # Size
//
// Each record has a position of its own, so nodes of one cluster take turns. Use these stores for up to about 50 nodes.
// The database must answer all of them within about 20 ms. A node with slower answers is rarely the first to append a
// record, and can lose its lease.
//
// After every few thousand records, a node appends copies of all entries, and deletes the older records.
package logmeta

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

const (
	// readPause is the minimum time between two reads for the watches. So one read returns changes that follow each other
	// quickly. retryPause is the time after a failed read.
	readPause  = 5 * time.Millisecond
	retryPause = 250 * time.Millisecond
)

// Store is a metadata.Store in a Log.
type Store struct {
	appender *appender
	cleaner  *cleaner
}

var _ metadata.Store = (*Store)(nil)

// Open reads all records of a log, and returns the store. The store closes the log. So does Open if it fails.
func Open(ctx context.Context, log Log) (*Store, error) {
	a := newAppender(log)
	s := &Store{a, &cleaner{appender: a, needed: sleep.NewBell()}}
	if err := a.read(ctx, func(*replica) {}); err != nil {
		_ = a.close()
		return nil, err
	}
	a.calls.Go(s.follow)
	a.calls.Go(s.cleaner.run)
	return s, nil
}

// Close implements metadata.Store. It cancels running calls, whose errors then leave open whether they were applied.
func (s *Store) Close() error { return s.appender.close() }

// Get implements metadata.Store.
func (s *Store) Get(ctx context.Context, key string) (e metadata.Entry, found bool, err error) {
	err = s.appender.read(ctx, func(r *replica) { e, found = r.contents.Get(key) })
	return e, found, err
}

// List implements metadata.Store.
func (s *Store) List(ctx context.Context, prefix string) (list metadata.Snapshot, err error) {
	err = s.appender.read(ctx, func(r *replica) { list = r.contents.List(prefix) })
	return list, err
}

// Watch implements metadata.Store. The store keeps the latest 8 MB of changes that it has read. A watch ends with
// ErrCompacted if it needs older changes, or if its reader falls that far behind.
func (s *Store) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	return s.appender.replica.watch(ctx, prefix, after)
}

// Commit implements metadata.Store.
func (s *Store) Commit(ctx context.Context, t metadata.Txn) (result metadata.Result, err error) {
	if err := t.Validate(); err != nil {
		return result, err
	}
	err = s.appender.change(ctx, func(r *replica, revision int64) (*statev1.LogRecord, error) {
		result = metadata.Result{Revision: r.contents.Revision()}
		if !r.contents.Holds(t.If) {
			return nil, nil
		}
		for _, op := range t.Then {
			if !op.Delete && op.Lease != 0 && r.leases[op.Lease] == nil {
				return nil, metadata.ErrLeaseGone
			}
		}
		result.Applied = true
		events := r.contents.Plan(revision, t.Then)
		if len(events) == 0 {
			return nil, nil
		}
		result.Revision = revision
		return &statev1.LogRecord{Changes: changesOf(events)}, nil
	})
	if err != nil {
		return metadata.Result{}, err
	}
	return result, nil
}

// Grant implements metadata.Store. It rounds ttl up to whole milliseconds.
func (s *Store) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	if ttl <= 0 {
		return metadata.Lease{}, fmt.Errorf("logmeta: the lease TTL %v is invalid: it must be above zero", ttl)
	}
	millis := int64((ttl + time.Millisecond - 1) / time.Millisecond)
	granted := metadata.Lease{ID: metadata.LeaseID(rand.Int64() | 1), TTL: time.Duration(millis) * time.Millisecond}
	err := s.appender.change(ctx, func(*replica, int64) (*statev1.LogRecord, error) {
		return leaseRecord(&statev1.LogLease{Id: int64(granted.ID), TtlMillis: millis}), nil
	})
	if err != nil {
		return metadata.Lease{}, err
	}
	return granted, nil
}

// KeepAlive implements metadata.Store.
func (s *Store) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	return s.appender.change(ctx, func(r *replica, _ int64) (*statev1.LogRecord, error) {
		l := r.leases[id]
		if l == nil {
			return nil, metadata.ErrLeaseGone
		}
		return leaseRecord(&statev1.LogLease{Id: int64(id), TtlMillis: l.ttl.Milliseconds()}), nil
	})
}

func leaseRecord(l *statev1.LogLease) *statev1.LogRecord {
	return &statev1.LogRecord{Leases: []*statev1.LogLease{l}}
}

// Revoke implements metadata.Store.
func (s *Store) Revoke(ctx context.Context, id metadata.LeaseID) error {
	return s.end(ctx, id, false)
}

// end ends a lease and deletes its entries, if the lease exists. With onlyExpired, it must also have expired.
func (s *Store) end(ctx context.Context, id metadata.LeaseID, onlyExpired bool) error {
	return s.appender.change(ctx, func(r *replica, revision int64) (*statev1.LogRecord, error) {
		l := r.leases[id]
		if l == nil || (onlyExpired && !l.expired()) {
			return nil, nil
		}
		if onlyExpired && !r.trying.IsZero() {
			return new(statev1.LogRecord), nil // changes nothing, but shows whether the holder could renew the lease
		}
		events := r.contents.Plan(revision, r.contents.Bound(id))
		return &statev1.LogRecord{Ended: []int64{int64(id)}, Changes: changesOf(events)}, nil
	})
}

// follow applies new records for the watches, and ends leases, until ctx ends.
func (s *Store) follow(ctx context.Context) {
	a := s.appender
	for ctx.Err() == nil {
		a.replica.Lock()
		next := a.replica.position + 1
		a.replica.Unlock()
		a.log.Wait(ctx, next)
		pause := readPause
		if s.upkeep(ctx) != nil {
			pause = retryPause // the calls of the node fail for the same reason and report it
		}
		sleep.For(ctx, pause)
	}
}

// upkeep applies new records. Then it ends expired leases, and wakes the cleaner if the log is too large.
func (s *Store) upkeep(ctx context.Context) error {
	var expired []metadata.LeaseID
	err := s.appender.read(ctx, func(r *replica) {
		for id, l := range r.leases {
			if l.expired() {
				expired = append(expired, id)
			}
		}
		if r.size > r.limit {
			s.cleaner.needed.Ring()
		}
	})
	for _, id := range expired {
		if err == nil {
			err = s.end(ctx, id, true)
		}
	}
	return err
}
