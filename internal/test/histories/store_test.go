package histories

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// A database is a store in memory whose commits take time, so that actors are busy.
type database struct {
	*memstate.Store
	commit, load time.Duration
	// stalled is set by the watchdog. Loads then take time, which ends most loops that have stopped the fake time.
	stalled *atomic.Bool
	// faulty makes some commits fail, and failed counts them.
	faulty atomic.Bool
	failed atomic.Int64
	// late waits for the commits that are stored after their error.
	late sync.WaitGroup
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
	return c.Store.Load(ctx, a, fence)
}

// Commit takes time before and after the change. A few commits take much longer than the others.
func (c *connection) Commit(ctx context.Context, commits []state.Commit) error {
	if time.Sleep(rand.N(c.commit)); rand.IntN(20) == 0 {
		time.Sleep(rand.N(10 * c.commit))
	}
	if err := c.pass(ctx); err != nil {
		return err
	}
	defer time.Sleep(rand.N(c.commit))
	if !c.faulty.Load() || rand.IntN(15) > 0 {
		return c.Store.Commit(ctx, commits)
	}
	c.failed.Add(1)
	switch rand.IntN(3) {
	case 0: // The answer is lost.
		_ = c.Store.Commit(ctx, commits)
	case 1: // The commit arrives after the error.
		commits = slices.Clone(commits)
		c.late.Go(func() {
			time.Sleep(rand.N(10 * c.commit))
			_ = c.Store.Commit(context.Background(), commits)
		})
	}
	return errors.New("the connection to the store is lost")
}
