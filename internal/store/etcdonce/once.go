// Package etcdonce makes an etcd client send each transaction only once.
package etcdonce

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/cajun-go/cajun/internal/sleep"
)

// KV returns the key-value API of client. It does not retry a transaction that may have been
// applied. Otherwise the second attempt of a conditional write would fail because of the first one,
// and the caller would get a false result.
//
// By default, the client (v3.7) sends a transaction up to 100 times:
//
//   - It retries errors that mean that the attempt did not reach the key-value store: the member
//     is a learner, the auth token has expired, or there was no connection. gRPC also retries
//     requests that the server has not started. These retries are safe.
//   - It retries Canceled and DeadlineExceeded if the caller's context has not ended. These
//     retries are not safe. Servers that stop, proxies, and servers where the deadline passes
//     first return these errors for transactions that may be applied.
//
// So KV gives each call a context that ends with such an error, because the client does not retry
// after its context has ended. The client never retries other errors, such as lost connections,
// timeouts and lost leaders.
//
// There is one exception. A member without a leader refuses a transaction before it does anything
// else. KV then retries the transaction until there is a leader or the context ends.
//
// KV also ends a transaction that a former leader has probably lost; see watchLeader.
func KV(client *clientv3.Client) *Client {
	remote := &kv{KVClient: clientv3.RetryKVClient(client)}
	return &Client{clientv3.NewKVFromKVClient(remote, client), remote}
}

// Client sends each transaction only once; see KV.
type Client struct {
	clientv3.KV
	remote *kv
}

// Send sends a transaction like Do, but without the copies that clientv3.Op makes.
func (c *Client) Send(ctx context.Context, in *pb.TxnRequest) (*pb.TxnResponse, error) {
	resp, err := c.remote.Txn(ctx, in)
	return resp, clientv3.ContextError(ctx, err)
}

// NoRoomError is the refusal of a write before it has reached etcd. It matches rpctypes.ErrNoSpace, and has its own advice.
type NoRoomError struct{ Reason error }

func (e NoRoomError) Error() string { return e.Reason.Error() }
func (e NoRoomError) Unwrap() error { return rpctypes.ErrNoSpace }

// Explain adds the endpoints of client to an error, and instructions for the operator.
func Explain(client *clientv3.Client, err error) error {
	switch known := rpctypes.Error(err); {
	case errors.As(err, new(NoRoomError)):
		return err
	case errors.Is(known, rpctypes.ErrNoSpace):
		err = fmt.Errorf("%w (alarm NOSPACE): compact etcd, defragment its members, and run etcdctl alarm disarm", err)
	case errors.Is(known, rpctypes.ErrPermissionDenied):
		err = fmt.Errorf("%w: grant the role of the etcd user the permission readwrite for the prefix /cajun/<cluster>/", err)
	}
	return fmt.Errorf("etcd at %q: %w", client.Endpoints(), err)
}

type kv struct {
	pb.KVClient
	term atomic.Uint64 // the highest term in an answer, or 0
}

// leaderBackoff gives the pauses between attempts while etcd has no leader.
var leaderBackoff = sleep.Backoff{First: 20 * time.Millisecond, Longest: 160 * time.Millisecond}

// Txn implements pb.KVClient.
func (k *kv) Txn(ctx context.Context, in *pb.TxnRequest, opts ...grpc.CallOption) (*pb.TxnResponse, error) {
	ctx = clientv3.WithRequireLeader(ctx)
	for attempt := 1; ; attempt++ {
		resp, err := k.send(ctx, in, opts)
		if rpctypes.ErrorDesc(err) != rpctypes.ErrorDesc(rpctypes.ErrGRPCNoLeader) || !leaderBackoff.Wait(ctx, attempt) {
			return resp, err
		}
	}
}

// send sends a transaction once.
func (k *kv) send(ctx context.Context, in *pb.TxnRequest, opts []grpc.CallOption) (*pb.TxnResponse, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stop := k.watchLeader(ctx, in, func() { cancel(errLost) })
	defer stop()
	// OnFinish runs at the end of every attempt, before the client checks the error.
	end := grpc.OnFinish(func(err error) {
		if c := status.Code(err); c == codes.Canceled || c == codes.DeadlineExceeded {
			cancel(nil)
		}
	})
	resp, err := k.KVClient.Txn(ctx, in, append(opts[:len(opts):len(opts)], end)...)
	if err == nil {
		k.learn(resp.GetHeader().GetRaftTerm())
	} else if context.Cause(ctx) == errLost {
		err = errLost
	} else if reason := rpctypes.ErrorDesc(err); strings.HasPrefix(reason, "latest balancer error") {
		// The deadline passed before there was a connection. clientv3 would replace an error with
		// the code DeadlineExceeded, and the reason would be lost.
		err = status.Error(codes.Unavailable, reason)
	}
	return resp, err
}
