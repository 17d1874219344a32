package etcdmeta

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/metadata"
)

// Grant implements metadata.Store. The Lease contains the granted TTL. etcd counts whole seconds, and raises short TTLs
// to at least one and a half times its election timeout. With the default timeout of one second, the shortest lease
// lasts two seconds.
//
// etcd checks for expired leases twice a second, so leases end up to about a second late. A new etcd leader restarts
// the time of all leases.
func (s *Store) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	if ttl <= 0 {
		return metadata.Lease{}, fmt.Errorf("etcdmeta: the lease TTL %v is invalid: it must be above zero", ttl)
	}
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return metadata.Lease{}, err
	}
	defer done()
	resp, err := s.client.Grant(ctx, seconds(ttl))
	if err != nil {
		return metadata.Lease{}, s.failed(ctx, "grant a lease", err)
	}
	return metadata.Lease{
		ID:  metadata.LeaseID(resp.ID),
		TTL: time.Duration(resp.TTL) * time.Second,
	}, nil
}

// seconds rounds up to whole seconds, and limits the result to etcd's maximum.
func seconds(ttl time.Duration) int64 {
	n := int64(ttl / time.Second)
	if ttl%time.Second > 0 {
		n++
	}
	return min(n, clientv3.MaxLeaseTTL)
}

// KeepAlive implements metadata.Store with one round trip. All renewals use the same stream.
//
// It does not use the client's KeepAliveOnce. That method retries without a pause as long as etcd is unavailable, which
// uses a whole CPU core. KeepAlive returns the error instead, and its caller decides about retries.
func (s *Store) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return err
	}
	defer done()
	resp, err := s.renewals.renew(ctx, id)
	if err != nil {
		return s.failed(ctx, "renew a lease", err)
	}
	if resp.GetTTL() <= 0 {
		return metadata.ErrLeaseGone
	}
	return nil
}

// Revoke implements metadata.Store.
func (s *Store) Revoke(ctx context.Context, id metadata.LeaseID) error {
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return err
	}
	defer done()
	if _, err := s.client.Revoke(ctx, clientv3.LeaseID(id)); err != nil {
		err = s.failed(ctx, "revoke a lease", err)
		if !errors.Is(err, metadata.ErrLeaseGone) {
			return err
		}
	}
	return nil
}
