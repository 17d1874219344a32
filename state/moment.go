package state

import (
	"context"
	"errors"
)

// ErrNoMoments is returned by OpenMoment if a store is no MomentStore.
var ErrNoMoments = errors.New("state: this store cannot keep a moment for several reads")

// A Moment reads a store as it was at one moment, which has every commit that was applied before it was opened. It blocks no commit.
// Its methods are like those of Store and RowStore, and are safe for concurrent use. They fail if the store has lost the moment.
type Moment interface {
	Load(ctx context.Context, actor Actor, fence Fence) (Snapshot, error)
	Scan(ctx context.Context, shard Shard, after string, limit int) ([]Stored, error)
	Rows(ctx context.Context, q RowQuery) (RowPage, error)
	// Close releases the moment. Call it once, after all reads, and soon, because the store keeps old data until then.
	Close() error
}

// A MomentStore is a Store that can open moments. An export needs one for a large actor that changes while it is read.
type MomentStore interface {
	// OpenMoment returns the present moment, which lasts at most as long as ctx. With several partitions, each has a moment of its own.
	//
	// outer is the store that the caller has. The stores of this module return ErrNoMoments unless that is themselves, because the
	// moment would bypass what a store that embeds them does in its reads, such as decryption.
	OpenMoment(ctx context.Context, outer Store) (Moment, error)
}

// OpenMoment calls the method of a MomentStore. It returns ErrNoMoments for other stores.
func OpenMoment(ctx context.Context, s Store) (Moment, error) {
	if m, ok := s.(MomentStore); ok {
		return m.OpenMoment(ctx, s)
	}
	return nil, ErrNoMoments
}
