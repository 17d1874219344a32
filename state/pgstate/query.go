package pgstate

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// This file reads the program's tables for handlers.

// queryTimeout ends a query if the server does not answer. The server itself ends it after 2 s.
const queryTimeout = 5 * time.Second

// limitIdle makes the server release the locks of a query whose node does not go on.
const limitIdle = `, set_config('idle_in_transaction_session_timeout', '5s', true)`

// keepOnPrimary tells Pgpool-II not to send a query to a standby. Other poolers send a whole transaction to one server.
const keepOnPrimary = "/*NO LOAD BALANCE*/ "

// ReadTables implements the interface tableReader of package cajunpg. Like Find, it waits until the standbys have what it has read.
func (e *encoder) ReadTables(ctx context.Context, earlier []state.Statement, sql string, args []any, scan func(pgx.Rows) error) error {
	for _, slots := range []chan struct{}{e.reading, e.asking} {
		_, leave, err := e.connections.EnterSlot(ctx, slots, "other queries of handlers still read")
		if err != nil {
			return fmt.Errorf("state: %w", err)
		}
		defer leave()
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), queryTimeout) // pgx closes the connection of a cancelled request
	defer cancel()
	ctx, leave, err := e.connections.Enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	var primary pgclient.Primary
	var result error
	err = e.connections.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		primary, result = e.readOnly(ctx, c.Conn(), earlier, sql, args, scan)
		isLost := c.Conn().IsClosed() && pgclient.Code(result) == ""
		if isLost || errors.Is(result, pgclient.ErrOutdated) {
			return result
		}
		return nil // the query itself has failed, and is not sent again
	})
	if err == nil {
		err = e.connections.AwaitStandbys(ctx, e.tables, primary)
	}
	switch code := pgclient.Code(result); {
	case err != nil:
		return fmt.Errorf("state: the query has no answer: %w", err)
	case code != "":
		return &state.StatementError{Code: code, Err: result}
	case result != nil:
		return &state.ArgError{Reason: result.Error(), Err: result}
	}
	return nil
}

// readOnly runs a query in a transaction that cannot write, and is rolled back.
func (e *encoder) readOnly(ctx context.Context, c *pgx.Conn, earlier []state.Statement, sql string, args []any,
	scan func(pgx.Rows) error) (_ pgclient.Primary, err error) {
	var b statementBatch
	b.add("begin read only")
	b.add(countPrepared)
	b.add(e.connections.Guard.Of("select " + pgclient.ReadPrimary))
	b.add(limitStatement + limitIdle)
	for _, s := range earlier {
		if isSetting(s.SQL) {
			b.add(s.SQL, s.Args...)
			b.add(limitStatement + limitIdle)
		}
	}
	begun, err := c.PgConn().ExecBatch(ctx, &b.parts).ReadAll()
	if hasPassedGuard := len(begun) > 2 && len(begun[2].Rows) > 0; !hasPassedGuard {
		err = pgclient.ExplainGuard(err)
	}
	var primary int64
	if err == nil {
		primary, err = strconv.ParseInt(string(begun[2].Rows[0][0]), 10, 64)
	}
	if err == nil {
		rows, _ := c.Query(ctx, keepOnPrimary+sql, append([]any{pgx.QueryExecModeDescribeExec}, args...)...) // rows has the error
		err = scan(rows)
		rows.Close()
	}
	ended, failure := c.PgConn().Exec(ctx, "rollback;"+releaseSession+";"+countPrepared).ReadAll()
	if failure != nil || len(begun) < 2 || len(begun[1].Rows) == 0 || string(begun[1].Rows[0][0]) != string(ended[len(ended)-1].Rows[0][0]) {
		_ = c.Close(ctx) // the pool opens another one
	}
	return pgclient.Primary(primary), err
}

// isSetting reports whether a statement begins with a call of set_config.
func isSetting(sql string) bool {
	sql = strings.ToLower(sql)
	return strings.Contains(sql, "set_config") &&
		regexp.MustCompile(`(?s)^(\s|--[^\n]*\n|/\*.*?\*/)*select\s+(pg_catalog\.)?set_config\s*\(`).MatchString(sql)
}
