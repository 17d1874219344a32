package pgclient

import (
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// byKey makes the server use indexes until the end of the transaction. It would compile statements that need a forbidden step.
const byKey = `
select pg_catalog.set_config('enable_seqscan', 'off', true), pg_catalog.set_config('enable_bitmapscan', 'off', true),
  pg_catalog.set_config('enable_sort', 'off', true), pg_catalog.set_config('jit', 'off', true)`

// ReadByKey runs a query with the Guard, and passes its rows to read. The server finds the rows through indexes. Otherwise a
// connection could keep a plan from the time of small tables, which reads all rows. It takes one round trip, also behind a pooler.
func (cs *Connections) ReadByKey(ctx context.Context, c *pgxpool.Conn, read func(pgx.Rows) error, sql string, args ...any) error {
	return ExplainGuard(SendAfter(ctx, c, byKey, read, cs.Guard.Of(sql), args...))
}

// SendAfter runs the statement settings and another one as one transaction in one round trip. It passes the rows of the second one
// to read. The commit of the transaction can still fail after that.
func SendAfter(ctx context.Context, c *pgxpool.Conn, settings string, read func(pgx.Rows) error, sql string, args ...any) error {
	var batch pgx.Batch
	batch.Queue(settings)
	batch.Queue(sql, args...).Query(read)
	return c.SendBatch(ctx, &batch).Close()
}

// QueryByKey is Query with the plans of ReadByKey.
func QueryByKey[T any](ctx context.Context, cs *Connections, scan func(pgx.Rows) (T, error), sql string, args ...any) (result T, err error) {
	read := func(rows pgx.Rows) (err error) {
		result, err = scan(rows)
		return err
	}
	err = cs.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error { return cs.ReadByKey(ctx, c, read, sql, args...) })
	return result, err
}

// WriteByKey runs a statement that writes, with the plans of ReadByKey.
func WriteByKey(ctx context.Context, c *pgxpool.Conn, sql string, args ...any) error {
	return SendAfter(ctx, c, byKey, func(pgx.Rows) error { return nil }, sql, args...)
}
