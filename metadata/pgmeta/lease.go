package pgmeta

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/metadata"
)

const (
	// upkeepInterval is the time between two calls of the upkeep. It is also the longest delay of a watch if a
	// notification is lost. Behind a pooler there are no notifications, so pooledInterval replaces it.
	upkeepInterval = 400 * time.Millisecond
	pooledInterval = 200 * time.Millisecond
	// backgroundTimeout limits a request that no caller has made.
	backgroundTimeout = 3 * time.Second
)

// Grant implements metadata.Store. The granted TTL is ttl, rounded up to whole milliseconds. A lease ends up to two
// seconds after its TTL. After an outage of the server, or a step of its clock, its time starts again.
func (s *Store) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	if ttl <= 0 {
		return metadata.Lease{}, fmt.Errorf("pgmeta: the lease TTL %v is invalid: it must be above zero", ttl)
	}
	ctx, leave, err := s.enter(ctx)
	if err != nil {
		return metadata.Lease{}, err
	}
	defer leave()
	ms := int64((ttl-1)/time.Millisecond) + 1
	lease := metadata.Lease{TTL: time.Duration(ms) * time.Millisecond}
	err = s.write(ctx, "the new lease", func(ctx context.Context, c *pgxpool.Conn) error {
		return c.QueryRow(ctx, s.sql.grant, ms).Scan(&lease.ID)
	})
	if err != nil {
		return metadata.Lease{}, err
	}
	return lease, nil
}

// KeepAlive implements metadata.Store. A renewal changes one row, and never waits for commits. It is as durable as a
// commit. So an old primary that has lost its synchronous standbys confirms no renewals.
func (s *Store) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	ctx, leave, err := s.connections.Enter(ctx) // a renewal needs no slot
	if err != nil {
		return err
	}
	defer leave()
	exists, err := s.changeLease(ctx, "the renewal of a lease", s.sql.renew, id)
	if err != nil {
		return err
	}
	if !exists {
		return metadata.ErrLeaseGone
	}
	return nil
}

// Revoke implements metadata.Store.
func (s *Store) Revoke(ctx context.Context, id metadata.LeaseID) error {
	ctx, leave, err := s.enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	_, err = s.changeLease(ctx, "the end of a lease", s.connections.Guard.Of(s.sql.revoke), id)
	return err
}

// changeLease runs a statement that writes only if the lease exists.
func (s *Store) changeLease(ctx context.Context, what, sql string, id metadata.LeaseID) (exists bool, err error) {
	var primary pgclient.Primary
	err = s.write(ctx, what, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgclient.ExplainGuard(c.QueryRow(ctx, sql, int64(id)).Scan(&exists, &primary))
	})
	if err == nil && !exists {
		err = s.confirm(ctx, what, primary)
	}
	return exists, err
}

// upkeep lets the time of leases pass, ends leases that were not renewed, and reports new revisions to the watches. All
// stores do this, so that it works as long as one node reaches the database.
func (s *Store) upkeep(ctx context.Context, every time.Duration) {
	tick := time.NewTicker(every)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		// An error needs no report, because the calls of the node fail for the same reason.
		_ = s.upkeepOnce(ctx)
	}
}

func (s *Store) upkeepOnce(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, backgroundTimeout)
	defer cancel()
	var revision int64
	err := s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		return c.QueryRow(ctx, s.sql.upkeep).Scan(&revision)
	})
	if err == nil {
		s.watches.changed(revision)
	}
	return err
}
