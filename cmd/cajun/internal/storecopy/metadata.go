package storecopy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// ErrRunning is returned if a node of the cluster runs.
var ErrRunning = errors.New("the cluster is running")

const (
	// leaseTimeout is how long AwaitStopped waits for the leases of nodes that were killed. It is longer than leases are.
	leaseTimeout = 30 * time.Second
	leasePause   = 250 * time.Millisecond
)

// AwaitStopped waits until the metadata store has no member of the cluster. The record of a node that was killed
// disappears after the node's lease. If a node runs, AwaitStopped returns an error that wraps ErrRunning.
func AwaitStopped(ctx context.Context, s metadata.Store, space metadata.Space) error {
	for began := time.Now(); ; {
		members, err := s.List(ctx, space.Members())
		isVersion := func(e metadata.Entry) bool { return e.Key == space.ClusterVersion() }
		ofNodes := slices.DeleteFunc(members.Entries, isVersion)
		switch n := len(ofNodes); {
		case err != nil:
			return err
		case n == 0:
			return nil
		case time.Since(began) > leaseTimeout:
			return fmt.Errorf("%w: the metadata store has %d records of nodes: stop all nodes", ErrRunning, n)
		case !sleep.For(ctx, leasePause):
			return ctx.Err()
		}
	}
}

// Metadata copies the lasting metadata of a cluster to a store that has none of it, and returns the number of keys.
func Metadata(ctx context.Context, from, to metadata.Store, space metadata.Space) (int, error) {
	return copyMetadata(ctx, from, to, space, nil)
}

// copyMetadata is Metadata with kinds that get homes.
func copyMetadata(ctx context.Context, from, to metadata.Store, space metadata.Space, homes adoption) (int, error) {
	lasting, err := lastingEntries(ctx, from, space)
	if err != nil {
		return 0, err
	}
	lasting = homes.metadata(space, lasting)
	if existing, err := lastingEntries(ctx, to, space); err != nil || len(existing) > 0 {
		return 0, errors.Join(err, ErrNotEmpty)
	}
	for group := range slices.Chunk(lasting, metadata.MaxTxn) {
		var t metadata.Txn
		for _, e := range group {
			t.If = append(t.If, metadata.Absent(e.Key))
			t.Then = append(t.Then, metadata.Put(e.Key, e.Value, 0))
		}
		switch r, err := to.Commit(ctx, t); {
		case err != nil:
			return 0, err
		case !r.Applied:
			return 0, ErrNotEmpty
		}
	}
	return len(lasting), nil
}

func lastingEntries(ctx context.Context, s metadata.Store, space metadata.Space) (all []metadata.Entry, err error) {
	for _, prefix := range space.Lasting() {
		list, err := s.List(ctx, prefix)
		if err != nil {
			return nil, err
		}
		all = append(all, list.Entries...)
	}
	return all, nil
}
