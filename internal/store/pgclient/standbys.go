package pgclient

import (
	"context"
	"errors"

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

// HasStandbys is a condition in SQL. It is true if commits wait for standbys.
const HasStandbys = `current_setting('synchronous_standby_names') <> ''`

// lockVersion writes WAL without changing data, because the server logs the locks of rows. This lock conflicts with no other request.
const lockVersion = `select from {meta} where name = 'version' and ` + HasStandbys + ` for key share`

// AwaitStandbys returns when the synchronous standbys have each transaction that was visible before the call. Call it within Send, which
// notices a cancelled wait.
func (t Tables) AwaitStandbys(ctx context.Context, c *pgxpool.Conn) error {
	_, err := c.Exec(ctx, t.sql(lockVersion))
	return err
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
