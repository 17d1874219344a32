// Package metadata defines the store for the shared metadata of a cluster: its members, its leader and its shard
// records. The store is a small linearizable key-value store with leases, watches and transactions.
//
//	node, err := cajun.Start(ctx, cajun.WithMetadata(myStore))
//
// The package defines the interface Store. Package etcdmeta implements it with etcd, pgmeta with PostgreSQL, and
// memmeta in the memory of one process. Package logmeta implements it with any database that can store a list. Package
// metatest is the test suite that every implementation must pass.
//
// # Write an adapter
//
//   - For a database that can append a record to a list, implement the five methods of logmeta.Log, and test them with
//     logtest and metatest. The example is examples/adapters/filelog.
//   - For a database with transactions, leases and watches, implement [Store], and test it with metatest. The example
//     is pgmeta.
//
// Pass your store to cajun.WithMetadata, and close it after the node. The suites do not detect a slow adapter, which can
// make a node lose its lease. So also run the greeter example with your adapter: see examples/adapters/adapters.go.
package metadata

import (
	"context"
	"errors"
	"time"
)

// MaxTxn is the number of conditions, and of operations, that every store supports in one transaction.
const MaxTxn = 120

var (
	// ErrLeaseGone is returned if a lease has expired or was revoked.
	ErrLeaseGone = errors.New("metadata: the lease is gone: it expired or was revoked")
	// ErrCompacted is returned if a watch needs changes that the store no longer has. List again, and watch from the
	// revision of the list.
	ErrCompacted = errors.New("metadata: the watch fell behind the changes that the store keeps: list again")
	// ErrFull is returned by writes if the store has no space left. Reads and renewals of leases still work, unless the
	// store has become read-only.
	ErrFull = errors.New("metadata: the store is full")
	// ErrClosed is returned after Close.
	ErrClosed = errors.New("metadata: the store is closed")
)

// A Store is shared by all nodes of a cluster. Its methods are safe for concurrent use, and every read is linearizable.
//
// If a write (Commit, Grant, Revoke) returns an error other than ErrClosed and ErrLeaseGone, it may or may not have
// been applied. Every method returns soon after its context ends, with an error that wraps the context's error. Without
// a deadline, a call may wait forever for an unreachable store.
type Store interface {
	// Get returns the entry under key, and whether it exists.
	Get(ctx context.Context, key string) (Entry, bool, error)
	// List returns all entries at one revision whose keys start with prefix, ordered by key.
	List(ctx context.Context, prefix string) (Snapshot, error)
	// Commit applies all operations of t at one revision if all its conditions hold, and otherwise none. If a put is
	// bound to a lease that is gone, Commit returns ErrLeaseGone and applies nothing. It does not check leases if the
	// conditions do not hold. Commit returns the error of Txn.Validate for invalid transactions.
	Commit(ctx context.Context, t Txn) (Result, error)
	// Watch reports the changes under prefix with revisions above after, in order and without gaps. All changes of one
	// revision arrive in one Batch. The channel is closed after a Batch with an error, and when ctx ends.
	//
	// The reader must read continuously. A slow reader does not block the store, but gets ErrCompacted if it falls far
	// behind. Do not modify the events, because readers may share them.
	Watch(ctx context.Context, prefix string, after int64) <-chan Batch
	// Grant creates a lease that expires ttl after its last renewal. Stores may round ttl up to whole seconds. The
	// Lease contains the granted TTL.
	Grant(ctx context.Context, ttl time.Duration) (Lease, error)
	// KeepAlive renews a lease once. It returns ErrLeaseGone if the lease is gone.
	KeepAlive(ctx context.Context, id LeaseID) error
	// Revoke ends a lease and deletes the entries that are bound to it. It returns nil if the lease is already gone.
	Revoke(ctx context.Context, id LeaseID) error
	// Close releases the resources of the store, and ends watches with ErrClosed. It does not revoke leases, so they
	// expire. Further calls of Close have no effect.
	Close() error
}

// LeaseID identifies a lease. 0 means no lease.
type LeaseID int64

// Lease is a granted lease.
type Lease struct {
	ID  LeaseID
	TTL time.Duration
}

// Entry is one key with its value.
type Entry struct {
	Key   string
	Value []byte
	// Created is the revision at which the key was created, and Modified is the revision of its latest put. Revisions
	// increase over the whole store.
	Created, Modified int64
	// Lease is the lease to which the entry is bound, or 0.
	Lease LeaseID
}

// Snapshot is the result of a List.
type Snapshot struct {
	Entries  []Entry
	Revision int64
}

// Txn is a conditional write of at most MaxTxn conditions and operations.
type Txn struct {
	If   []Cond
	Then []Op
}

// Cond is a condition on one key. Use Absent, Present, CreatedAt or ModifiedAt to create one.
type Cond struct {
	Kind     CondKind
	Key      string
	Revision int64
}

// CondKind is the type of a Cond.
type CondKind uint8

// The types of conditions.
const (
	CondAbsent CondKind = iota + 1
	CondPresent
	CondCreatedAt
	CondModifiedAt
)

// Absent holds if the key does not exist.
func Absent(key string) Cond { return Cond{Kind: CondAbsent, Key: key} }

// Present holds if the key exists.
func Present(key string) Cond { return Cond{Kind: CondPresent, Key: key} }

// CreatedAt holds if the key exists and was created at exactly this revision. It does not hold after the key was
// deleted and created again. No key was created at revision 0.
func CreatedAt(key string, revision int64) Cond {
	return Cond{Kind: CondCreatedAt, Key: key, Revision: revision}
}

// ModifiedAt holds if the key's latest put has this revision.
func ModifiedAt(key string, revision int64) Cond {
	return Cond{Kind: CondModifiedAt, Key: key, Revision: revision}
}

// Unchanged holds if key has not changed since it was read. e and found are the results of the read.
func Unchanged(key string, e Entry, found bool) Cond {
	if !found {
		return Absent(key)
	}
	return ModifiedAt(key, e.Modified)
}

// Op is one write. Use Put or Delete to create one.
type Op struct {
	Key    string
	Value  []byte
	Lease  LeaseID
	Delete bool
}

// Put writes value under key. The entry is bound to lease, unless lease is 0.
func Put(key string, value []byte, lease LeaseID) Op {
	return Op{Key: key, Value: value, Lease: lease}
}

// Delete deletes key if it exists.
func Delete(key string) Op { return Op{Key: key, Delete: true} }

// Result is the result of a Commit.
type Result struct {
	// Applied is set if the conditions held.
	Applied bool
	// Revision is the store's revision after the transaction.
	Revision int64
}

// Batch is one message of a watch. It contains the changes of one or more revisions, or an error, after which the
// channel is closed. A batch without changes and error means that there were no changes up to Revision.
type Batch struct {
	Events []Event
	// Revision is the revision up to which the watch is complete after this batch. It is at least the revision of the
	// last event. The store's revision may be higher, because changes under other prefixes are not reported.
	Revision int64
	Err      error
}

// Event is one change of one key.
type Event struct {
	// Entry is the new entry. For a deletion, only Key and Modified are set, and Modified is the revision of the
	// deletion.
	Entry   Entry
	Deleted bool
}
