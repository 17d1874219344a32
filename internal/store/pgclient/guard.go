package pgclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/pgxpool"
)

// This file keeps reads from missing commits without an error. The check of a new connection is not enough for that, because a pooler can
// send each statement to another server, or to a session with other settings.

// ErrOutdated is the error of a statement whose Guard has not held.
var ErrOutdated = errors.New("this request could miss commits, because it has reached a standby, or because its isolation level is not " +
	"read committed: let the pooler send all statements to the primary, and set default_transaction_isolation to 'read committed' for this role")

const (
	// onPrimary calls a volatile function, so Pgpool-II sends its statement to the primary.
	onPrimary = `not pg_is_in_recovery()`
	// seesCommits excludes the levels at which a statement takes its snapshot before its locks. If it then waits for an administrator
	// who replaces a table, it sees the new table without rows.
	seesCommits = `current_setting('transaction_isolation') = 'read committed'`
)

// noBuckets is the SQLSTATE of width_bucket with a count of 0. A plain query can raise an error only through a function. Unlike a division
// by zero, this error is not one that a trigger makes by accident.
const noBuckets = "2201G"

// A Guard is a condition in SQL that holds where a read sees each earlier commit.
type Guard string

// Of returns a query with the same result as sql, which fails unless the condition holds. The server checks that before it runs sql.
func (g Guard) Of(sql string) string {
	return "select * from (" + sql + "\n) guarded where (select width_bucket(0, 0, 1, (" + string(g) + ")::int)) = 1"
}

// setGuards sets Guard and SnapshotGuard. They allow a standby only for a reader whose address leads to one.
func (cs *Connections) setGuards(ctx context.Context) error {
	cs.Guard = onPrimary + " and " + seesCommits
	cs.SnapshotGuard = onPrimary
	if !IsReader(ctx) {
		return nil
	}

	var isPrimary bool
	err := cs.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		return c.QueryRow(ctx, "select "+onPrimary).Scan(&isPrimary)
	})
	if err != nil {
		return fmt.Errorf("PostgreSQL does not answer: %w", err)
	}
	if !isPrimary {
		cs.Guard = seesCommits
		cs.SnapshotGuard = "true"
	}
	return nil
}

// ExplainGuard adds the reason to the error of a statement whose Guard has not held, and returns other errors as they are.
func ExplainGuard(err error) error {
	if Code(err) == noBuckets {
		return fmt.Errorf("%w: %w", ErrOutdated, err)
	}
	return err
}
