package etcdclient

import (
	"context"
	"time"

	"google.golang.org/grpc"
)

// options returns the options for the client's connection. With them, an answer that does not come
// is a reason to check all members.
func (m *members) options() []grpc.DialOption {
	return []grpc.DialOption{grpc.WithContextDialer(m.dial), grpc.WithChainUnaryInterceptor(m.call),
		grpc.WithChainStreamInterceptor(m.stream)}
}

// expect runs a request. If it takes long, all members are checked.
func (m *members) expect(request func() error) error {
	defer time.AfterFunc(suspectAfter, m.suspect).Stop()
	return request()
}

func (m *members) call(ctx context.Context, method string, req, reply any, conn *grpc.ClientConn, send grpc.UnaryInvoker,
	opts ...grpc.CallOption) error {
	return m.expect(func() error { return send(ctx, method, req, reply, conn, opts...) })
}

func (m *members) stream(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string,
	open grpc.Streamer, opts ...grpc.CallOption) (stream grpc.ClientStream, err error) {
	err = m.expect(func() error {
		stream, err = open(ctx, desc, conn, method, opts...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return &expectingStream{stream, time.AfterFunc(suspectAfter, m.suspect)}, nil
}

// expectingStream is a stream on which etcd answers each message. This applies to renewals and to
// watches, but watches have other messages as well.
type expectingStream struct {
	grpc.ClientStream
	suspicion *time.Timer // runs while an answer is missing
}

// SendMsg sends a message, and expects an answer.
func (s *expectingStream) SendMsg(m any) error {
	s.suspicion.Reset(suspectAfter)
	return s.ClientStream.SendMsg(m)
}

// RecvMsg waits for a message.
func (s *expectingStream) RecvMsg(m any) error {
	defer s.suspicion.Stop()
	return s.ClientStream.RecvMsg(m)
}
