package pgclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// This file keeps answers from resting on a transaction that the synchronous standbys lack.
//
// PostgreSQL hides a transaction while its commit waits for the standbys. But the transaction becomes visible without them if that wait is
// cancelled, if its connection is terminated, or if the primary restarts. pgx cancels each request whose context ends.
//
// Only a transaction that has written WAL waits for the standbys. They store the WAL in order, so that wait also covers all that the
// transaction has seen. A request that has written nothing proves nothing, and needs AwaitStandbys.

// ErrUnreplicated is the error of a write that is committed on this server, but was not confirmed by the required standbys.
var ErrUnreplicated = errors.New("the wait for synchronous replication was cancelled")

// ErrOtherPrimary is the error of AwaitStandbys after a failover or a restart.
var ErrOtherPrimary = errors.New("another server has become the primary, or the server has restarted")

// A Primary identifies one start of a server whose commits wait for standbys. It is 0 if they wait for none.
type Primary int64

const (
	// ReadStartTime is an expression in SQL that identifies one start of one server. Every role may ask, and a pooler passes the question
	// on. The timeline is not enough, because a server that starts on an old copy of the disk keeps it.
	ReadStartTime = `(date_part('epoch', pg_catalog.pg_postmaster_start_time()) * 1e6)::bigint`
	// ReadPrimary is the Primary as an expression in SQL. It belongs into the statement whose result needs AwaitStandbys.
	ReadPrimary = `case current_setting('synchronous_standby_names') when '' then 0 else ` + ReadStartTime + ` end`
)

// lockVersion writes WAL without changing data, because the server logs the locks of rows. This lock conflicts with no other request.
const lockVersion = `select from {meta} where name = 'version' and ` + ReadStartTime + ` = $1::bigint for key share`

// AwaitStandbys returns when the synchronous standbys have each transaction that was visible on a primary before the call. It fails if it
// reaches another server, which may lack some of them.
func (cs *Connections) AwaitStandbys(ctx context.Context, t Tables, of Primary) error {
	if of == 0 {
		return nil
	}
	ctx, leave, err := cs.Enter(ctx)
	if err != nil {
		return err
	}
	defer leave()

	err = cs.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		locked, err := c.Exec(ctx, t.sql(lockVersion), int64(of))
		if err == nil && locked.RowsAffected() == 0 {
			return ErrOtherPrimary
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("the synchronous standbys have not confirmed the result: %w", err)
	}
	return nil
}

// unreplicatedNote is a key in a connection's custom data.
const unreplicatedNote = "cajun: not replicated"

// noteUnreplicated records the warning that a commit's wait for its synchronous standbys was cancelled. The server then
// reports success, but a failover may undo the commit. The warning has no code, and its text is localised. So the name
// of the server's routine identifies it.
func noteUnreplicated(c *pgconn.PgConn, n *pgconn.Notice) {
	if n.Routine == "SyncRepWaitForLSN" {
		c.CustomData()[unreplicatedNote] = true
	}
}
