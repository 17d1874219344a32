package cajunpg

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
)

const (
	// MaxQueryRows is the maximum number of rows that [Query] returns.
	MaxQueryRows = 10_000
	// MaxQueryBytes is the maximum size of the values that a query returns, in bytes.
	MaxQueryBytes = 4 << 20
)

// Query reads your own tables in a handler or a hook, through the connections of the node. ctx is the context of the handler. It converts
// each row with the function row:
//
//	invoices, err := cajunpg.Query(ctx, pgx.RowToStructByName[Invoice], "select * from invoices where customer = $1", key)
//
// The query sees the statements of all earlier turns of the handler's actor, because it first waits for their commit. It does not see those
// of its own transaction, which run later. It only gets the settings of the handler's statements that begin with "select set_config(". It
// locks nothing, so other actors can change the rows before the turn commits.
//
// The query begins with select, with, values or table, and cannot write. It waits at most half a second for a lock, and runs for at most 2
// s. Results that exceed [MaxQueryRows] or [MaxQueryBytes] are rejected with the code resource_exhausted. If the database does not answer,
// the turn is rolled back, and its call is retried if its delivery level allows.
//
// row runs while the query holds its connection, so it should only convert the row. The parameters are those of [pgx.Conn.Query].
func Query[T any](ctx context.Context, row pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	var all []T
	err := read(ctx, sql, args, func(rows pgx.Rows) (err error) {
		all, err = pgx.CollectRows(rows, row)
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// QueryRow is [Query] for the first row. The query runs in Scan, which returns [pgx.ErrNoRows] if there is no row.
func QueryRow(ctx context.Context, sql string, args ...any) pgx.Row {
	return scanner(func(into ...any) error {
		return read(ctx, sql, args, func(rows pgx.Rows) error {
			_, err := pgx.CollectOneRow(rows, func(row pgx.CollectableRow) (struct{}, error) { return struct{}{}, row.Scan(into...) })
			return err
		})
	})
}

// scanner is a function as a pgx.Row.
type scanner func(into ...any) error

func (s scanner) Scan(into ...any) error { return s(into...) }

// tableReader reads the program's tables. The state.ArgEncoder of pgstate implements it, because stores that wrap another one pass
// that on with their limits.
type tableReader interface {
	// ReadTables runs a query that cannot write, with the settings among the earlier statements, and calls scan. It returns a
	// *state.StatementError if the database refuses the query, and a *state.ArgError with the error of scan or of an argument. After
	// other errors, a retry may succeed.
	ReadTables(ctx context.Context, earlier []state.Statement, sql string, args []any, scan func(pgx.Rows) error) error
}

// read runs a query for a handler.
func read(ctx context.Context, sql string, args []any, scan func(pgx.Rows) error) error {
	if word := firstWord(sql); !slices.Contains([]string{"select", "with", "values", "table"}, word) {
		return connect.Errorf(connect.CodeInvalidArgument, "cajunpg: the query begins with %.20q: only select, with, values and table "+
			"are possible, and Exec writes", word)
	}
	if slices.ContainsFunc(args, func(arg any) bool { _, is := arg.(pgx.QueryExecMode); return is }) {
		return connect.Errorf(connect.CodeInvalidArgument, "cajunpg: the query was not run, because it has a pgx.QueryExecMode: omit it")
	}
	r, err := actor.BeginTableRead(ctx)
	if err != nil {
		return fmt.Errorf("cajunpg: %w", err)
	}
	tables, ok := r.Encoder.(tableReader)
	if !ok {
		return connect.Errorf(connect.CodeFailedPrecondition, "cajunpg: the query was not run, because the state of the actors is not in "+
			"one PostgreSQL database: start the nodes with cajunpg.With or cajunpg.State")
	}
	err = tables.ReadTables(ctx, r.Earlier, sql, args, func(rows pgx.Rows) error { return scan(&limitedRows{Rows: rows}) })
	switch own, isOwn := errors.AsType[*state.ArgError](err); {
	case err == nil:
		return nil
	case isOwn:
		return own.Err // as pgx returns it, so that programs can compare it with pgx.ErrNoRows
	case ctx.Err() != nil:
		return fmt.Errorf("cajunpg: the query has no result: %w", ctx.Err())
	}
	return fmt.Errorf("cajunpg: %w", r.Failed(err))
}

// limitedRows ends with an error behind the limits of a result.
type limitedRows struct {
	pgx.Rows
	rows, bytes int
}

func (r *limitedRows) isOver() bool { return r.rows > MaxQueryRows || r.bytes > MaxQueryBytes }

func (r *limitedRows) Next() bool {
	if !r.Rows.Next() {
		return false
	}
	r.rows++
	for _, value := range r.RawValues() {
		r.bytes += len(value)
	}
	return !r.isOver()
}

func (r *limitedRows) Err() error {
	if r.isOver() {
		return connect.Errorf(connect.CodeResourceExhausted, "cajunpg: the query returns more than %d rows or %d bytes: add a limit, and "+
			"read the rows in pages", MaxQueryRows, MaxQueryBytes)
	}
	return r.Rows.Err()
}
