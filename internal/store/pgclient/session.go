package pgclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// ErrStandby is the reason why a standby is not used.
var ErrStandby = errors.New("this server is a standby, which accepts no writes")

// writable extends a check of new connections. It refuses servers that accept no writes, so that the next host of a list
// is tried.
func writable(check pgconn.ValidateConnectFunc) pgconn.ValidateConnectFunc {
	return func(ctx context.Context, c *pgconn.PgConn) error {
		refusal := acceptsWrites(ctx, c)
		if check == nil || errors.Is(refusal, errReadOnly) { // the error of target_session_attrs would hide this reason
			return refusal
		}
		if err := check(ctx, c); err != nil {
			return err
		}
		return refusal
	}
}

// acceptsWrites returns ErrStandby for a standby, and errReadOnly for a primary whose transactions are read-only.
func acceptsWrites(ctx context.Context, c *pgconn.PgConn) error {
	results, err := c.Exec(ctx, "select pg_is_in_recovery(), current_setting('transaction_read_only')").ReadAll()
	if err != nil {
		return err
	}
	switch row := results[0].Rows[0]; {
	case string(row[0]) == "t":
		return ErrStandby
	case string(row[1]) == "on":
		return errReadOnly
	}
	return nil
}

// readUnfit returns the settings that differ from what the requests of the stores expect, with the right value. A role or
// a database can have its own values. Only those with a reason make requests go wrong.
const readUnfit = `
select s.name, s.setting, w.value, w.reason from pg_catalog.pg_settings s join (values
  ('array_nulls', 'on', 'null in arrays would become text'),
  ('bytea_output', 'hex', 'rows could not be read'),
  ('client_encoding', 'UTF8', ''),
  ('default_transaction_isolation', 'read committed', 'reads could miss rows while a table is partitioned'),
  ('lock_timeout', '0', ''),
  ('statement_timeout', '0', ''),
  ('transaction_timeout', '0', '')
) as w (name, value, reason) on s.name = w.name where s.setting <> w.value`

// fitSession corrects these settings for new connections. It keeps those without a reason if the program has chosen them. Behind a pooler,
// it refuses those with a reason.
func fitSession(ctx context.Context, c *pgx.Conn, pooled bool, params map[string]string) error {
	rows, err := c.Query(ctx, readUnfit, pgx.QueryExecModeExec)
	if err != nil {
		return err
	}
	var name, now, value, reason string
	_, err = pgx.ForEachRow(rows, []any{&name, &now, &value, &reason}, func() error {
		if pooled && reason != "" {
			return fmt.Errorf("%s is %s, so %s: set it to '%s' for the role that logs in, and let the pooler reconnect", name, now, reason, value)
		}
		if _, chosen := params[name]; !pooled && (!chosen || reason != "") {
			params[name] = value
		}
		return nil
	})
	return err
}
