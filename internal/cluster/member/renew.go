package member

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/cajun-go/cajun/metadata"
)

// keepAlive renews the lease until ctx ends or the session is lost.
func (s *Session) keepAlive(ctx context.Context) {
	every := s.lease.TTL / renewShare
	retry := s.lease.TTL / retryShare
	defer s.revokeLost(ctx)
	pause := every // the grant of Join counts as the first renewal
	for s.wake.Sleep(ctx, pause) {
		sent := time.Now()
		err := s.renew(ctx, every)
		switch {
		case err == nil:
			s.unrenewed.Store(nil)
			pause = every - time.Since(sent)
		case errors.Is(err, metadata.ErrLeaseGone):
			s.lose("its lease is gone", err)
		case errors.Is(err, metadata.ErrClosed):
			s.lose("its metadata store was closed", err)
		default:
			if ctx.Err() == nil {
				level := slog.LevelWarn
				if s.unrenewed.Swap(&err) != nil {
					level = slog.LevelDebug // an outage may last for hours
				}
				s.log.Log(ctx, level, "the lease was not renewed; retrying", "error", err)
			}
			pause = retry
		}
	}
}

// FullStore returns the error of the latest renewal of the lease if the store has refused that as full, and otherwise nil.
func (s *Session) FullStore() error {
	failure := s.unrenewed.Load()
	if failure == nil || !errors.Is(*failure, metadata.ErrFull) {
		return nil
	}
	return *failure
}

// renew tries once to renew the lease, for at most the time limit. If the session is suspended, it also tries to end
// the suspension.
func (s *Session) renew(ctx context.Context, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	g := newGrant(s.clock, s.lease.TTL-s.lease.TTL/marginShare)
	if err := s.store.KeepAlive(ctx, s.lease.ID); err != nil {
		return err
	}
	if s.renewed(g) {
		return nil
	}
	// The previous grant had ended, and a renewed lease alone is not enough. Another node may have deleted the member
	// key, and it revokes the lease only after that.
	if _, err := s.readOwnKey(ctx); err != nil {
		return err
	}
	if !s.resumed(g) {
		return errors.New("member: the renewal of the lease took so long that the lease may have expired again")
	}
	return nil
}

// guard suspends the session when its grant ends, even if nothing calls Check.
func (s *Session) guard(ctx context.Context) {
	for {
		// Call Check first, so that guard does not wait for a grant that has already ended.
		_ = s.Check()
		st := s.status.Load()
		var expiry <-chan time.Time
		if st.err == nil {
			expiry = time.After(max(st.grant.left(s.clock, time.Now()), time.Millisecond))
		}
		select {
		case <-ctx.Done():
			return
		case <-expiry:
		case <-st.changed:
		}
	}
}

// revokeLost revokes the lease of a lost session. So other keys that are bound to the lease, such as the leader's key,
// disappear before it expires.
func (s *Session) revokeLost(ctx context.Context) {
	if s.status.Load().state.Phase != Lost {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.lease.TTL/renewShare)
	defer cancel()
	if err := s.store.Revoke(ctx, s.lease.ID); err != nil && !errors.Is(err, metadata.ErrClosed) {
		s.log.Debug("lease of the lost session not revoked; it will expire", "error", err)
	}
}

// observeOwnKey ends the session if its member key was deleted or replaced.
func (s *Session) observeOwnKey(e metadata.Entry, _ int64) {
	if e.Created != s.created {
		s.lose(s.whyKeyDeleted(), nil)
	}
}
