package pgclient

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// readOnlyPatience is how long a primary must be read-only before it counts as full. A switchover uses the same setting for a few
// seconds, and calls have to be retried during that time.
const readOnlyPatience = 10 * time.Second

var (
	errReadOnly = errors.New("the database is read-only, as managed services make it when its disk is nearly full: give it more disk space, " +
		"or find out who has set default_transaction_read_only")
	errStaysReadOnly = errors.New("the primary has refused writes for " + readOnlyPatience.String())
)

// IsFull reports whether a write has failed without an effect because the disk is full, or because the primary stays read-only. Managed
// services switch to that before the disk is full.
//
// The SQLSTATE 25006 does not count, because a standby or a former primary sends it too. The connection is replaced after that error, and
// the check of the new one finds the reason.
func IsFull(err error) bool {
	return Code(err) == diskFull || errors.Is(err, errStaysReadOnly)
}

// readOnlyPhase measures how long new connections have found a read-only primary, and no server that accepts writes.
type readOnlyPhase struct {
	now func() time.Time

	mu sync.Mutex
	// first and latest are the times of the refusals in this phase. They are zero outside of one.
	first, latest time.Time
}

// note takes the error of a request that got no connection, and adds errStaysReadOnly if the phase is long enough.
func (p *readOnlyPhase) note(err error) error {
	if !errors.Is(err, errReadOnly) {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()

	// Open connections can write again without a check. So after a long gap, the refusal may belong to another phase.
	now := p.now()
	if p.first.IsZero() || now.Sub(p.latest) > readOnlyPatience {
		p.first = now
	}
	p.latest = now

	if now.Sub(p.first) < readOnlyPatience {
		return err
	}
	return fmt.Errorf("%w: %w", errStaysReadOnly, err)
}

// endedBy extends a check of new connections, which may be nil. A connection that passes it ends the phase.
func (p *readOnlyPhase) endedBy(check pgconn.ValidateConnectFunc) pgconn.ValidateConnectFunc {
	if check == nil {
		return nil
	}
	return func(ctx context.Context, c *pgconn.PgConn) error {
		if err := check(ctx, c); err != nil {
			return err
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		p.first = time.Time{}
		p.latest = time.Time{}
		return nil
	}
}
