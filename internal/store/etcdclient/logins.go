package etcdclient

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// logins lets a client use its login until etcd refuses it. A login costs etcd about 70 ms of processor time, because
// etcd compares the password with a slow hash.
//
// By itself, etcd's client logs in for each new stream, and for each request that etcd refuses. So after the restart of
// a member or a network failure, all nodes log in several times at once, and their leases may expire meanwhile.
//
// The client also keeps a stream of watches whose login has ended. etcd then refuses all new watches on this stream. So
// logins ends the stream, and the client opens it again and continues all its watches.
type logins struct {
	turn chan struct{} // contains an element while the client logs in

	mu    sync.Mutex
	token string    // of the latest login, or "" if etcd has refused it
	since time.Time // when that login succeeded
}

func newLogins() *logins { return &logins{turn: make(chan struct{}, 1)} }

// options returns the options for the client's connection.
func (l *logins) options() []grpc.DialOption {
	return []grpc.DialOption{grpc.WithChainUnaryInterceptor(l.call), grpc.WithChainStreamInterceptor(l.stream)}
}

// call answers a login with the token of the latest one, and notices refused tokens.
func (l *logins) call(ctx context.Context, method string, req, reply any, conn *grpc.ClientConn, send grpc.UnaryInvoker,
	opts ...grpc.CallOption) error {
	login, ok := reply.(*etcdserverpb.AuthenticateResponse)
	if !ok {
		began := time.Now()
		err := send(ctx, method, req, reply, conn, opts...)
		if err != nil && refused(rpctypes.ErrorDesc(err)) {
			l.forget(began)
		}
		return err
	}
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
		return status.FromContextError(ctx.Err()).Err()
	}
	login.Token = l.latest()
	if login.Token != "" {
		return nil
	}
	err := send(ctx, method, req, reply, conn, opts...)
	if err == nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.token, l.since = login.Token, time.Now()
	}
	return err
}

// latest returns the token of the latest login, or "".
func (l *logins) latest() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.token
}

// forget forgets the token, because etcd has refused a request or a stream that began at the given time. It does
// nothing if the client has logged in since.
func (l *logins) forget(began time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.since.Before(began) {
		l.token = ""
	}
}

// stream opens a stream that notices refused tokens.
func (l *logins) stream(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string,
	open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	began := time.Now()
	s, err := open(ctx, desc, conn, method, opts...)
	if err != nil {
		return nil, err
	}
	return &loginStream{s, l, began}, nil
}

// loginStream is a stream that began with a login.
type loginStream struct {
	grpc.ClientStream
	logins *logins
	began  time.Time
}

// RecvMsg receives a message. If etcd refuses a watch because of an old login, RecvMsg returns an error after which the
// client opens the stream again.
func (s *loginStream) RecvMsg(m any) error {
	err := s.ClientStream.RecvMsg(m)
	if err != nil {
		if refused(rpctypes.ErrorDesc(err)) {
			s.logins.forget(s.began)
		}
		return err
	}
	if answer, ok := m.(*etcdserverpb.WatchResponse); ok && answer.GetCanceled() && refused(answer.GetCancelReason()) {
		s.logins.forget(s.began)
		return status.Error(codes.Unavailable, answer.GetCancelReason())
	}
	return nil
}

// refused reports whether etcd has not accepted the token of a request. It checks the text of the error.
func refused(text string) bool {
	return slices.ContainsFunc([]error{rpctypes.ErrGRPCInvalidAuthToken, rpctypes.ErrGRPCAuthOldRevision, rpctypes.ErrGRPCUserEmpty},
		func(e error) bool { return strings.HasSuffix(text, rpctypes.ErrorDesc(e)) })
}
