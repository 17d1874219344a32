package pgstate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// mayBeHidden reports whether an error says that a table, function, type or schema is missing or forbidden. An earlier statement
// of the commit can change that: it may set the search path or the role, or create the table.
func mayBeHidden(code string) bool {
	return slices.Contains([]string{"42P01", "42883", "42704", "3F000", "42501"}, code)
}

// encoder converts the values of the program's statements as pgx does: it asks the server for the types of the parameters. It
// keeps no answer, because a table can change at any time.
type encoder struct {
	connections *pgclient.Connections
	tables      pgclient.Tables
	// asking has a token for each request. A request waits if its table is locked, and must leave connections for commits.
	asking chan struct{}
	// reading has a further token for each query of the program, so that these leave room for the requests about types.
	reading chan struct{}
}

func newEncoder(cs *pgclient.Connections, tables pgclient.Tables, maxConns int32) *encoder {
	return &encoder{connections: cs, tables: tables, asking: make(chan struct{}, max(1, maxConns/2)),
		reading: make(chan struct{}, max(1, maxConns/3))}
}

// EncodeArgs implements state.ArgEncoder.
func (e *encoder) EncodeArgs(ctx context.Context, _ state.Shard, earlier []state.Statement, sql string, args []any) (texts [][]byte, err error) {
	if texts, ok := pgclient.PlainArgs(args); ok {
		return texts, nil
	}
	ctx, leave, err := e.connections.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	select {
	case e.asking <- struct{}{}:
		defer func() { <-e.asking }()
	case <-ctx.Done():
		return nil, fmt.Errorf("state: other statements wait for the types of their parameters: %w", ctx.Err())
	}
	var unfit error
	err = e.connections.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		types, err := typesAfter(ctx, c.Conn().PgConn(), earlier, sql)
		if err == nil {
			texts, unfit = pgclient.TypedArgs(c.Conn().TypeMap(), types, args)
		}
		return err
	})
	switch code := pgclient.Code(err); {
	case mayBeHidden(code):
		texts, unfit = pgclient.UnambiguousArgs(args)
		if unfit != nil {
			err = fmt.Errorf("%w; %v, so the table must be visible without earlier statements: write its schema before its name", err, unfit)
			return nil, &state.StatementError{Code: code, Err: err}
		}
	case code != "" && !strings.HasPrefix(code, "08"): // a pooler reports with 08 that it has no server
		return nil, &state.StatementError{Code: code, Err: err}
	case err != nil:
		return nil, fmt.Errorf("state: the types of the parameters could not be read: %w", err)
	case unfit != nil:
		return nil, &state.ArgError{Reason: unfit.Error(), Err: errors.Unwrap(unfit)}
	}
	return texts, nil
}

// setsPath reports whether a statement may be a call of set_config that decides which table a name means.
func setsPath(s state.Statement) bool {
	sql := strings.ToLower(s.SQL)
	if !strings.Contains(sql, "set_config") {
		return false
	}
	all := sql + strings.ToLower(string(slices.Concat(s.Args...)))
	return strings.Contains(all, "search_path") || strings.Contains(all, "role")
}

// typesAfter is parameterTypes with the search path and the role that earlier statements set. These run in a transaction that
// cannot write, and is rolled back. They are left out if they need more, such as the rows of other statements.
func typesAfter(ctx context.Context, c *pgconn.PgConn, earlier []state.Statement, sql string) (types []uint32, err error) {
	if !slices.ContainsFunc(earlier, setsPath) {
		return parameterTypes(ctx, c, sql)
	}
	var b statementBatch
	b.add("begin read only")
	for _, s := range earlier {
		if setsPath(s) {
			b.add(limitStatement)
			b.add(s.SQL, s.Args...)
		}
	}
	err = c.ExecBatch(ctx, &b.parts).Close()
	code := pgclient.Code(err)
	if err == nil {
		types, err = parameterTypes(ctx, c, sql)
	}
	if failure := c.Exec(ctx, "rollback;"+releaseSession).Close(); failure != nil {
		_ = c.Close(ctx) // the pool opens another one
		return nil, cmp.Or(err, failure)
	}
	if code != "" && !mayPass(code) {
		return parameterTypes(ctx, c, sql)
	}
	return types, err
}

// mayPass reports whether an error is about a lock, a conflict or the server, and not about the statement.
func mayPass(code string) bool {
	return code == lockNotAvailable || slices.Contains([]string{"08", "40", "53", "57", "58"}, code[:min(2, len(code))])
}

// parameterTypes returns the OIDs of the parameters of a statement, which does not run. The request is one transaction, and
// leaves no prepared statement, so it works behind a pooler.
func parameterTypes(ctx context.Context, c *pgconn.PgConn, sql string) ([]uint32, error) {
	p := c.StartPipeline(ctx)
	defer p.Close() // reads the rest of the answer, or closes the connection
	p.SendQueryParams("select "+limitLocks, nil, nil, nil, nil)
	p.SendPrepare("", sql, nil)
	if err := p.Sync(); err != nil {
		return nil, err
	}
	for {
		result, err := p.GetResults()
		if err != nil {
			return nil, err
		}
		switch r := result.(type) {
		case *pgconn.StatementDescription:
			return r.ParamOIDs, nil
		case *pgconn.ResultReader:
			if _, err := r.Close(); err != nil {
				return nil, err
			}
		default:
			return nil, errors.New("PostgreSQL has not described the statement")
		}
	}
}
