package pgclient

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// This file refuses servers that speak PostgreSQL's protocol, but cannot run the stores' SQL. It asks with statements, because a pooler
// may drop or invent the startup parameters.

// oldestVersion is the first major version of PostgreSQL that the stores support.
const oldestVersion = 13

// errUnsupported is a part of the error for such a server.
var errUnsupported = errors.New("which Cajun does not support")

// An engine is a database that only resembles PostgreSQL. It has either a mark or a probe.
type engine struct {
	name string
	// mark is a part of the result of version().
	mark string
	// probe is a statement that only this engine accepts.
	probe string
	// instead is what to use in its place.
	instead string
}

// engines returns the known engines. The comments show their results of version().
func engines() []engine {
	return []engine{
		// CockroachDB CCL v25.4.0 (x86_64-pc-linux-gnu, built …)
		{name: "CockroachDB", mark: "CockroachDB", instead: "self-hosted or managed"},
		// PostgreSQL 15.2-YB-2.25.1.0-b0 on x86_64-pc-linux-gnu, compiled by …
		{name: "YugabyteDB", mark: "-YB-", instead: "self-hosted or managed"},
		// PostgreSQL 14.1
		{name: "Spanner", probe: "show spanner.readonly", instead: "such as Cloud SQL for PostgreSQL"},
		// PostgreSQL 16
		{name: "Aurora DSQL", probe: "select * from sys.dsql_major_version()", instead: "such as RDS for PostgreSQL"},
	}
}

// fitSupportedServer is fitServer with checkEngine before all other statements. The connections of the pool do not repeat the check.
// pool must have a ValidateConnect.
//
// A refusal ends the search through a list of hosts, because the pool would connect to the refused host later. It is returned without
// the errors of other addresses, because callers would retry for those.
func fitSupportedServer(ctx context.Context, pool *pgxpool.Config) (pooled bool, err error) {
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)

	validate := pool.ConnConfig.ValidateConnect
	defer func() { pool.ConnConfig.ValidateConnect = validate }()
	pool.ConnConfig.ValidateConnect = func(ctx context.Context, c *pgconn.PgConn) error {
		err := checkEngine(ctx, c)
		if errors.Is(err, errUnsupported) {
			refuse(err)
		}
		if err != nil {
			return err
		}
		return validate(ctx, c)
	}

	pooled, err = fitServer(ctx, pool)
	if refusal := context.Cause(ctx); errors.Is(refusal, errUnsupported) {
		return false, refusal
	}
	return pooled, err
}

// checkEngine returns an error with errUnsupported for a known engine, and for a PostgreSQL that is too old. It accepts a server that it
// cannot identify.
func checkEngine(ctx context.Context, c *pgconn.PgConn) error {
	version, err := readVersion(ctx, c)
	if err != nil {
		return fmt.Errorf("cannot read the server's version: %w", err)
	}

	for _, e := range engines() {
		isFound, err := e.runs(ctx, c, version)
		if err != nil {
			return fmt.Errorf("cannot identify the server: %w", err)
		}
		if isFound {
			return fmt.Errorf("the server is %s, %w: use PostgreSQL %d or later, %s", e.name, errUnsupported, oldestVersion, e.instead)
		}
	}

	var major int
	_, err = fmt.Sscanf(version, "PostgreSQL %d", &major)
	isTooOld := err == nil && major < oldestVersion
	if isTooOld {
		return fmt.Errorf("the server is PostgreSQL %d, %w: upgrade it to version %d or later", major, errUnsupported, oldestVersion)
	}
	return nil
}

// readVersion returns the result of version(), or "" if an administrator has revoked the function.
func readVersion(ctx context.Context, c *pgconn.PgConn) (string, error) {
	// Spanner's PGAdapter recognizes this statement by its text, so it cannot have further columns.
	results, err := c.Exec(ctx, "select version()").ReadAll()
	if Code(err) == insufficientPrivilege {
		return "", nil
	}
	if err != nil {
		return "", err
	}

	hasValue := len(results) > 0 && len(results[0].Rows) > 0 && len(results[0].Rows[0]) > 0
	if !hasValue {
		return "", nil
	}
	return string(results[0].Rows[0][0]), nil
}

// runs reports whether the server with this result of version() is the engine.
func (e engine) runs(ctx context.Context, c *pgconn.PgConn, version string) (bool, error) {
	if e.mark != "" {
		return strings.Contains(version, e.mark), nil
	}

	// PostgreSQL names its compiler, and the engines with a probe do not. So no failed probes appear in PostgreSQL's log.
	if strings.Contains(version, "compiled by") {
		return false, nil
	}
	_, err := c.Exec(ctx, e.probe).ReadAll()
	if Code(err) != "" {
		return false, nil
	}
	return err == nil, err
}
