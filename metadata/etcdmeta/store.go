// Package etcdmeta stores the metadata of a cluster in etcd.
//
// Most programs use package cajunetcd instead. Use this package to share a client that the program has already:
//
//	node, err := cajun.Start(ctx, cajun.WithMetadata(etcdmeta.New(client)))
package etcdmeta

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/internal/store/etcdclient"
	"github.com/cajun-go/cajun/internal/store/etcdonce"
	"github.com/cajun-go/cajun/metadata"
)

// Store implements metadata.Store with an etcd cluster.
//
// While etcd is unreachable, calls wait until their context ends, because the client keeps trying to connect. So every
// call needs a deadline.
type Store struct {
	client   *clientv3.Client
	reads    etcdserverpb.KVClient // retries reads, and keeps the reason when a deadline passes
	once     clientv3.KV           // for requests that must not be sent twice
	owned    *etcdclient.Client    // nil if the caller owns the client
	renewals *renewals
	calls    *inflight.Group
}

var _ metadata.Store = (*Store)(nil)

// New returns a store that uses client. Close does not close the client, which must outlive the store.
//
// Prefer cajunetcd.Metadata or Open. Their clients reconnect within a second after etcd is available again, detect dead
// connections, and avoid etcd members that do not answer. A client of clientv3.New does none of this without additional
// configuration.
func New(client *clientv3.Client) *Store {
	running := inflight.NewGroup(metadata.ErrClosed)
	return &Store{
		client:   client,
		reads:    clientv3.RetryKVClient(client),
		once:     etcdonce.KV(client),
		renewals: newRenewals(running.Life, etcdserverpb.NewLeaseClient(client.ActiveConnection())),
		calls:    running,
	}
}

// Open returns a store with its own client, which Close closes. It does not wait for a connection, unless cfg contains
// a user name, because then the client must log in.
//
// The client avoids etcd members that do not answer, and logs that with slog.Default. Open sets the timeouts and pauses
// that are missing in cfg.
func Open(cfg clientv3.Config) (*Store, error) {
	client, err := etcdclient.New(cfg, slog.Default())
	if err != nil {
		return nil, fmt.Errorf("etcdmeta: open a client for %q: %w", cfg.Endpoints, err)
	}
	s := New(client.Client)
	s.owned = client
	return s, nil
}

// Close ends every watch with ErrClosed, and every running call with an error. It closes the client if Open has created
// it. Further calls of Close have no effect.
func (s *Store) Close() error {
	if !s.calls.End() || s.owned == nil {
		return nil
	}
	if err := s.owned.Close(); err != nil {
		return fmt.Errorf("etcdmeta: close the client: %w", err)
	}
	return nil
}

// Get implements metadata.Store.
func (s *Store) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return metadata.Entry{}, false, err
	}
	defer done()
	if key == "" { // etcd refuses requests with an empty key
		return metadata.Entry{}, false, nil
	}
	resp, err := s.reads.Range(ctx, &etcdserverpb.RangeRequest{Key: []byte(key)}, waitForReady())
	if err != nil {
		return metadata.Entry{}, false, s.failed(ctx, "get "+key, err)
	}
	if len(resp.Kvs) == 0 {
		return metadata.Entry{}, false, nil
	}
	return entry(resp.Kvs[0]), true, nil
}

// List implements metadata.Store.
func (s *Store) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return metadata.Snapshot{}, err
	}
	defer done()
	from, end := prefixRange(prefix)
	resp, err := s.reads.Range(ctx, &etcdserverpb.RangeRequest{Key: from, RangeEnd: end}, waitForReady())
	if err != nil {
		return metadata.Snapshot{}, s.failed(ctx, "list "+prefix, err)
	}
	snapshot := metadata.Snapshot{Revision: resp.Header.GetRevision()}
	for _, kv := range resp.Kvs {
		snapshot.Entries = append(snapshot.Entries, entry(kv))
	}
	return snapshot, nil
}

// Commit implements metadata.Store. It sends a transaction once. It retries only if the first request has certainly not
// left this process.
func (s *Store) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := t.Validate(); err != nil {
		return metadata.Result{}, err
	}
	ctx, done, err := s.enter(ctx)
	if err != nil {
		return metadata.Result{}, err
	}
	defer done()
	resp, err := s.once.Txn(ctx).If(compares(t.If)...).Then(operations(t)...).Commit()
	if err != nil {
		return metadata.Result{}, s.failed(ctx, "commit", err)
	}
	return metadata.Result{Applied: resp.Succeeded, Revision: resp.Header.GetRevision()}, nil
}

// enter starts a call. The returned context ends when the caller's context ends or the store is closed.
func (s *Store) enter(ctx context.Context) (context.Context, func(), error) {
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	return s.calls.Enter(ctx)
}

// prefixRange returns the range of all keys that begin with prefix.
func prefixRange(prefix string) (from, end []byte) {
	if prefix == "" {
		return []byte{0}, []byte{0}
	}
	return []byte(prefix), []byte(clientv3.GetPrefixRangeEnd(prefix))
}

// failed converts the error of a call. If the call's context has ended, the result wraps the context's error, and
// contains the reason for which gRPC was waiting.
func (s *Store) failed(ctx context.Context, what string, err error) error {
	err = rpctypes.Error(err)
	switch {
	case ctx.Err() != nil:
		cause := context.Cause(ctx)
		if !errors.Is(cause, inflight.ErrEnding) {
			cause = ended.Why(ctx)
		}
		if errors.Is(err, cause) {
			err = cause
		} else {
			err = fmt.Errorf("%w: %s", cause, rpctypes.ErrorDesc(err))
		}
	case errors.Is(err, rpctypes.ErrLeaseNotFound):
		return metadata.ErrLeaseGone
	case errors.Is(err, rpctypes.ErrNoSpace):
		err = fmt.Errorf("%w: %w", metadata.ErrFull, err)
	}
	return fmt.Errorf("etcdmeta: %s: %w", what, etcdonce.Explain(s.client, err))
}

// entry converts an etcd entry.
func entry(kv *mvccpb.KeyValue) metadata.Entry {
	return metadata.Entry{
		Key:      string(kv.GetKey()),
		Value:    kv.GetValue(),
		Created:  kv.GetCreateRevision(),
		Modified: kv.GetModRevision(),
		Lease:    metadata.LeaseID(kv.GetLease()),
	}
}

// waitForReady returns an option with which a call waits for a connection instead of failing immediately, like calls of
// the etcd client.
func waitForReady() grpc.CallOption { return grpc.WaitForReady(true) }
