package cajunpg

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// awaitPause is the time between two attempts to open a store.
const awaitPause = 250 * time.Millisecond

// await opens a store. It repeats open until ctx ends, if the server cannot be reached or accepts no connections yet.
func await[S any](ctx context.Context, open func() (S, error)) (S, error) {
	var reason error
	for {
		s, err := open()
		if err == nil {
			return s, nil
		}
		if reason == nil || !sleep.IsOver(ctx) {
			reason = err // the end of ctx would hide why earlier attempts have failed
		}
		if !isAway(err) || !sleep.For(ctx, awaitPause) {
			return s, fmt.Errorf("cajunpg: %w", reason)
		}
	}
}

// isAway reports whether err can end without a change of the settings. During a failover, all servers may be standbys.
func isAway(err error) bool {
	if refusal := new(pgconn.PgError); errors.As(err, &refusal) {
		return slices.Contains([]string{
			"57P03", // cannot_connect_now, while the server starts
			"57P01", // admin_shutdown
			"57P02", // crash_shutdown
			"53300", // too_many_connections
		}, refusal.Code)
	}
	var network *net.OpError
	var name *net.DNSError
	return errors.As(err, &network) || errors.As(err, &name) || errors.Is(err, pgclient.ErrStandby)
}
