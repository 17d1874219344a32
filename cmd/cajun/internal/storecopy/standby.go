package storecopy

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// Replayed reports whether a store of OpenState has connected to a standby, and up to which time that had replayed the commits.
func (s *Stores) Replayed() (until time.Time, isStandby bool) {
	s.replay.mu.Lock()
	defer s.replay.mu.Unlock()
	return s.replay.until, !s.replay.until.IsZero()
}

// replay has the oldest state of the standbys that a store has connected to. Each connection may reach another host of a list.
type replay struct {
	mu    sync.Mutex
	until time.Time
}

// note checks a new connection.
func (r *replay) note(ctx context.Context, c *pgx.Conn) error {
	var isStandby bool
	var until *time.Time
	err := c.QueryRow(ctx, "select pg_is_in_recovery(), pg_last_xact_replay_timestamp()", pgx.QueryExecModeExec).Scan(&isStandby, &until)
	if err != nil || !isStandby {
		return err
	}

	if until == nil { // it has replayed no commit since its start, so it has those before its checkpoint
		err = c.QueryRow(ctx, "select checkpoint_time from pg_control_checkpoint()", pgx.QueryExecModeExec).Scan(&until)
		if err != nil {
			return fmt.Errorf("the age of this standby's data is unknown: let it replay a commit, or use the primary: %w", err)
		}
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.until.IsZero() || until.Before(r.until) {
		r.until = *until
	}
	return nil
}
