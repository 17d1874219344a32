package etcdmeta

import (
	"context"
	"errors"
	"io"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/cajun-go/cajun/metadata"
)

// renewals renews the leases of a store over one common stream. With a user name, etcd's client logs in again for each
// new stream, and a login costs etcd far more than a renewal.
//
// A renewal that hangs must not end other leases. So a renewal waits for the common stream for at most half of its time,
// and then opens a stream of its own.
type renewals struct {
	ctx    context.Context // ends all streams
	leases etcdserverpb.LeaseClient
	common chan *renewalStream // contains the common stream or nil, and is empty while a renewal uses it
}

// renewalStream is an open stream.
type renewalStream struct {
	etcdserverpb.Lease_LeaseKeepAliveClient
	cancel context.CancelFunc
}

func newRenewals(ctx context.Context, leases etcdserverpb.LeaseClient) *renewals {
	r := &renewals{ctx: ctx, leases: leases, common: make(chan *renewalStream, 1)}
	r.common <- nil
	return r
}

// renew sends one renewal and waits for the answer. It opens a new stream only if there is none, or if the stream has
// ended since its last use.
func (r *renewals) renew(ctx context.Context, id metadata.LeaseID) (*etcdserverpb.LeaseKeepAliveResponse, error) {
	var stream *renewalStream
	var impatient <-chan time.Time
	if deadline, ok := ctx.Deadline(); ok {
		timer := time.NewTimer(time.Until(deadline) / 2)
		defer timer.Stop()
		impatient = timer.C
	}
	select {
	case stream = <-r.common:
		defer func() { r.common <- stream }()
	case <-impatient:
		defer func() { stream.close() }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	for {
		used := stream != nil
		if !used {
			var err error
			stream, err = r.open(ctx)
			if err != nil {
				return nil, err
			}
		}
		resp, done, err := stream.renew(ctx, id)
		if err == nil {
			return resp, nil
		}
		stream.close()
		stream = nil
		if !used || done || ctx.Err() != nil {
			return nil, err
		}
	}
}

// open opens a stream that outlives ctx. If ctx ends first, open fails.
func (r *renewals) open(ctx context.Context) (*renewalStream, error) {
	streamCtx, cancel := context.WithCancel(r.ctx)
	defer context.AfterFunc(ctx, cancel)()
	stream, err := r.leases.LeaseKeepAlive(streamCtx, waitForReady())
	if err != nil {
		cancel()
		return nil, err
	}
	return &renewalStream{stream, cancel}, nil
}

// renew renews one lease. After an error, done is true if the error concerns this renewal. Otherwise the stream had
// ended before, or it needs a new login. If ctx ends first, renew ends the stream, because the etcd member may hang.
func (s *renewalStream) renew(ctx context.Context, id metadata.LeaseID) (resp *etcdserverpb.LeaseKeepAliveResponse,
	done bool, err error) {
	defer context.AfterFunc(ctx, s.cancel)()
	sendErr := s.Send(&etcdserverpb.LeaseKeepAliveRequest{ID: int64(id)}) // it is only io.EOF, and Recv returns the reason
	resp, err = s.Recv()
	if err == nil {
		err = sendErr
	}
	done = sendErr == nil && !errors.Is(err, io.EOF) && status.Code(err) != codes.Canceled && !needsLogin(err)
	return resp, done, err
}

// close ends the stream. It does nothing if s is nil.
func (s *renewalStream) close() {
	if s != nil {
		s.cancel()
	}
}

// needsLogin reports whether etcd does not accept the login of a stream any more. Tokens expire, and an operator can
// enable authentication or change roles at any time.
func needsLogin(err error) bool {
	err = rpctypes.Error(err)
	return errors.Is(err, rpctypes.ErrInvalidAuthToken) || errors.Is(err, rpctypes.ErrAuthOldRevision) ||
		errors.Is(err, rpctypes.ErrUserEmpty)
}
