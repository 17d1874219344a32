package transactions

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/state"
)

// A backend is a store with collections and queries.
type backend interface {
	state.Store
	state.RowStore
	state.Reader
}

// A database is the store behind the faults. It counts what the checks of collections need.
type database struct {
	backend
	rows *rowSettings
	// stalled is set by the watchdog. Loads then take time, which ends most loops that have stopped the fake time.
	stalled *atomic.Bool
	// rowReads counts the reads of rows, and gaps the commits that leave a gap.
	rowReads, gaps atomic.Int64

	mu sync.Mutex
	// written has the collections that any commit has named.
	written map[collection]bool
}

// Limits allows few rows, so that small ranges become gaps.
func (d *database) Limits() state.Limits {
	limits := d.backend.Limits()
	if d.rows != nil {
		limits.CollectionRows = d.rows.Limit
	}
	return limits
}

// note records the collections of commits.
func (d *database) note(commits []state.Commit) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, c := range commits {
		for _, change := range c.Collections {
			d.written[collection{c.Actor, change.Collection}] = true
			d.gaps.Add(int64(min(1, len(change.Gaps))))
		}
	}
}

func (d *database) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	if d.stalled.Load() {
		time.Sleep(time.Millisecond)
	}
	return d.backend.Load(ctx, a, fence)
}

func (d *database) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	d.rowReads.Add(1)
	return d.backend.Rows(ctx, q)
}

func (d *database) Commit(ctx context.Context, commits []state.Commit) error {
	d.note(commits)
	return d.backend.Commit(ctx, commits)
}
