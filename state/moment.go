package state

import (
	"context"
	"errors"
)

// ErrNoMoments is returned by OpenMoment if a moment would block all commits, as in PostgreSQL with a pool of one connection.
var ErrNoMoments = errors.New("state: this store cannot keep a moment for several reads")

// A Moment reads a store as it was at one moment, which has every commit that was applied before it was opened. It blocks no commit.
// Its methods are like those of Store, and are safe for concurrent use. They fail if the store has lost the moment.
type Moment interface {
	Load(ctx context.Context, actor Actor, fence Fence) (Snapshot, error)
	Scan(ctx context.Context, shard Shard, after string, limit int) ([]Stored, error)
	Rows(ctx context.Context, q RowQuery) (RowPage, error)
	// Close releases the moment. Call it once, after all reads, and soon, because the store keeps old data until then.
	Close() error
}
