package pgclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	serializationFailure  = "40001"
	deadlockDetected      = "40P01"
	readOnlyTransaction   = "25006"
	diskFull              = "53100"
	undefinedTable        = "42P01"
	lockNotAvailable      = "55P03"
	insufficientPrivilege = "42501"
	duplicateStatement    = "42P05"
	unknownStatement      = "26000"
)

// errUnsent is the error of a request that got no connection.
var errUnsent = errors.New("got no connection to PostgreSQL")

// MaxAttempts limits the attempts of Send. The server detects a deadlock after one second (deadlock_timeout), so few
// attempts are enough.
const MaxAttempts = 10

// undoneBackoff gives the pauses after errors that undid the whole transaction.
var undoneBackoff = sleep.Backoff{First: 2 * time.Millisecond, Longest: 100 * time.Millisecond, Jitter: sleep.BelowStep}

// Send runs do with a connection of the pool. It retries, with a limit, after errors which guarantee that nothing was
// written. It never retries after other errors.
func (cs *Connections) Send(ctx context.Context, do func(context.Context, *pgxpool.Conn) error) error {
	for n := 1; ; n++ {
		err := cs.sendOnce(ctx, do)
		if err == nil {
			return nil
		}
		if !undone(err) || n == MaxAttempts || !undoneBackoff.Wait(ctx, n) {
			return explain(ctx, err)
		}
	}
}

// Ask is like Send, but for requests that only read. It also retries if the connection was dead.
func (cs *Connections) Ask(ctx context.Context, do func(context.Context, *pgxpool.Conn) error) error {
	err := cs.Send(ctx, do)
	if errors.Is(err, ErrSilent) {
		err = cs.Send(ctx, do)
	}
	return err
}

// Query sends a query with Ask and the Guard, and returns what scan makes of its rows.
func Query[T any](ctx context.Context, cs *Connections, scan func(pgx.Rows) (T, error), sql string,
	args ...any) (result T, err error) {
	err = cs.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		rows, err := c.Query(ctx, cs.Guard.Of(sql), args...)
		if err == nil {
			result, err = scan(rows)
		}
		return ExplainGuard(err)
	})
	return result, err
}

// All returns a function for Query that collects all rows.
func All[T any](scan pgx.RowToFunc[T]) func(pgx.Rows) ([]T, error) {
	return func(rows pgx.Rows) ([]T, error) { return pgx.CollectRows(rows, scan) }
}

// One is a function for Query that returns the only value of a result.
func One[T any](rows pgx.Rows) (T, error) { return pgx.CollectOneRow(rows, pgx.RowTo[T]) }

func (cs *Connections) sendOnce(ctx context.Context, do func(context.Context, *pgxpool.Conn) error) error {
	c, err := cs.Pool.Acquire(ctx)
	if err != nil {
		return fmt.Errorf("%w: %w", errUnsent, cs.readOnly.note(err))
	}
	defer c.Release()
	ctx, stop := cs.watch(ctx)
	defer stop()
	notes := c.Conn().PgConn().CustomData()
	delete(notes, unreplicatedNote)
	err = do(ctx, c)
	if err != nil && context.Cause(ctx) == ErrSilent {
		err = fmt.Errorf("%w: %v", ErrSilent,
			err) // hides the context's error, because the caller has not cancelled the request
		abort(c.Conn())
	}
	if _, noted := notes[unreplicatedNote]; noted && err == nil {
		err = ErrUnreplicated
	}
	if Code(err) == readOnlyTransaction {
		// The server was a primary when the connection was opened. The next connection searches for the current
		// primary.
		discard(ctx, c.Conn())
	}
	return err
}

// undone reports whether err guarantees that the transaction had no effect, so that it can be retried. That is the case
// if no byte was sent, or if the server has rolled the transaction back. A server that shuts down (57P01, 57P02)
// guarantees nothing: it may send the error after the commit, while it waits for its standbys. The severity of such
// errors is FATAL, not ERROR.
func undone(err error) bool {
	if errors.Is(err, errUnsent) {
		return false // the pool has already waited for a connection
	}
	if pgconn.SafeToRetry(err) {
		return true
	}
	switch Code(err) {
	case serializationFailure, deadlockDetected, readOnlyTransaction:
		return true
	}
	return false
}

// Code returns the SQLSTATE of an error that has ended only a statement, and "" for other errors.
func Code(err error) string {
	refusal, ok := errors.AsType[*pgconn.PgError](err)
	if !ok || cmp.Or(refusal.SeverityUnlocalized, refusal.Severity) != "ERROR" {
		return ""
	}
	return refusal.Code
}

// Outcome describes for error messages whether a write was applied that has failed with err. Callers must treat every
// such error as an unknown outcome.
func Outcome(err error) string {
	if errors.Is(err, errUnsent) || Code(err) != "" {
		return "was not applied"
	}
	return "may or may not have been applied"
}

// explain adds advice to err, and the reason why ctx has ended if err does not contain it. If the server notices the
// end first, its answer does not match the context's error.
func explain(ctx context.Context, err error) error {
	if c := Code(err); c == duplicateStatement || c == unknownStatement {
		return fmt.Errorf("a pooler between this program and PostgreSQL does not keep prepared statements: "+
			"add default_query_exec_mode=exec to the connection string: %w", err)
	}
	ended := ctx.Err()
	if ended == nil {
		return err
	}
	if context.Cause(ctx) == inflight.ErrEnding {
		return fmt.Errorf("%w: %w", inflight.ErrEnding, err)
	}
	if !errors.Is(err, ended) {
		return fmt.Errorf("%w: %w", ended, err)
	}
	return err
}
