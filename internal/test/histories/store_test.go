package histories

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	collections "github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/seed"
	"github.com/cajun-go/cajun/state"
)

var errLost = errors.New("the connection to the store is lost")

// A backend is a store with collections and queries.
type backend interface {
	state.Store
	state.RowStore
	state.Reader
}

// A database is a store whose commits take time, so that actors are busy.
type database struct {
	backend
	rows         *rowSettings
	commit, load time.Duration
	random       seed.Random
	// stalled is set by the watchdog. Loads then take time, which ends most loops that have stopped the fake time.
	stalled *atomic.Bool
	// faulty makes some commits fail, and failed counts them.
	faulty atomic.Bool
	failed atomic.Int64
	// late waits for the commits that are stored after their error.
	late sync.WaitGroup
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

// A connection leads from one machine to the database. It replaces the store of cajuntest, so it must obey kills and pauses itself.
type connection struct {
	*database
	killed, paused atomic.Bool
}

// Close leaves the database open for the other nodes.
func (c *connection) Close() error { return nil }

// pass waits while the machine is paused, and fails if it is killed.
func (c *connection) pass(ctx context.Context) error {
	for c.paused.Load() {
		if !sleep.For(ctx, 10*time.Millisecond) {
			return context.Cause(ctx)
		}
	}
	if c.killed.Load() {
		return errors.New("the node was killed")
	}
	return nil
}

func (c *connection) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	time.Sleep(c.load)
	if c.stalled.Load() {
		time.Sleep(time.Millisecond)
	}
	if err := c.pass(ctx); err != nil {
		return state.Snapshot{}, err
	}
	return c.backend.Load(ctx, a, fence)
}

// Rows takes time before and after the read, so that commits end meanwhile. Some pages end early, as those of large rows do.
func (c *connection) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	c.rowReads.Add(1)
	time.Sleep(c.random.Below(c.commit / 2))
	if err := c.pass(ctx); err != nil {
		return state.RowPage{}, err
	}
	defer time.Sleep(c.random.Below(c.commit / 2))
	if c.faulty.Load() && c.random.IntN(15) == 0 {
		return state.RowPage{}, errLost
	}
	page, err := c.backend.Rows(ctx, q)
	if n := len(page.Rows); n > 0 && c.random.IntN(4) == 0 {
		page.Rows, page.More = page.Rows[:1+c.random.IntN(n)], true
	}
	return page, err
}

// Commit takes time before and after the change. A few commits take much longer than the others.
func (c *connection) Commit(ctx context.Context, commits []state.Commit) error {
	if time.Sleep(c.random.Below(c.commit)); c.random.IntN(20) == 0 {
		time.Sleep(c.random.Below(10 * c.commit))
	}
	if err := c.pass(ctx); err != nil {
		return err
	}
	defer time.Sleep(c.random.Below(c.commit))
	c.note(commits)
	isStart := commits[0].Actor.Shard.Kind == collections.GuardKind // cajuntest ends the test if a node cannot start
	if !c.faulty.Load() || isStart || c.random.IntN(15) > 0 {
		return c.backend.Commit(ctx, commits)
	}
	c.failed.Add(1)
	switch c.random.IntN(3) {
	case 0: // The answer is lost.
		_ = c.backend.Commit(ctx, commits)
	case 1: // The commit arrives after the error.
		commits = slices.Clone(commits)
		c.late.Go(func() {
			time.Sleep(c.random.Below(10 * c.commit))
			_ = c.backend.Commit(context.Background(), commits)
		})
	}
	return errLost
}
