package transactions

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// A database is the store behind the faults. It counts what the checks of collections need.
type database struct {
	inner state.Store
	rows  *rowSettings
	// stalled is set by the watchdog. Loads then take time, which ends most loops that have stopped the fake time.
	stalled *atomic.Bool
	// rowReads counts the reads of rows, and gaps the commits that leave a gap.
	rowReads, gaps atomic.Int64

	mu sync.Mutex
	// written has the collections that any commit has named.
	written map[collection]bool
}

// store returns the store that reports to d.
func (d *database) store() state.Store {
	return statetest.Wrap(d.inner, statetest.Hooks{Limits: d.limits, Before: d.before})
}

// limits allows few rows, so that small ranges become gaps.
func (d *database) limits(limits state.Limits) state.Limits {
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

func (d *database) before(_ context.Context, call statetest.Call) error {
	switch call.Method {
	case statetest.Load:
		if d.stalled.Load() {
			time.Sleep(time.Millisecond)
		}
	case statetest.Rows:
		d.rowReads.Add(1)
	case statetest.Commit:
		d.note(call.Commits)
	}
	return nil
}
