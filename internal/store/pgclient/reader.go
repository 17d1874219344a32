package pgclient

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/readonly"
)

// AsReader returns a context that opens a store only for reading. Such a store migrates nothing, needs no right to write, and
// accepts a standby.
func AsReader(ctx context.Context) context.Context { return readonly.With(ctx) }

// IsReader reports whether a context is from AsReader.
func IsReader(ctx context.Context) bool { return readonly.Is(ctx) }

// chooseServer sets which hosts of a list the pool accepts, and then calls fitSupportedServer.
//
// A reader follows target_session_attrs. Without that, it prefers the primary, because a standby may lack the latest commits.
func chooseServer(ctx context.Context, pool *pgxpool.Config) (pooled bool, err error) {
	conn := pool.ConnConfig
	if !IsReader(ctx) {
		conn.ValidateConnect = writable(conn.ValidateConnect)
	}
	if conn.ValidateConnect != nil {
		return fitSupportedServer(ctx, pool)
	}

	conn.ValidateConnect = isPrimary
	pooled, err = fitSupportedServer(ctx, pool)
	if !errors.Is(err, ErrStandby) {
		return pooled, err
	}

	conn.ValidateConnect = nil
	return fitServer(ctx, pool) // the first attempt has checked the engine
}

// isPrimary returns ErrStandby for a standby. Unlike writable, it accepts a role whose transactions are read-only.
func isPrimary(ctx context.Context, c *pgconn.PgConn) error {
	err := acceptsWrites(ctx, c)
	if errors.Is(err, errReadOnly) {
		return nil
	}
	return err
}
