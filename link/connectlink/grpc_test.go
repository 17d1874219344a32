package connectlink

import (
	"errors"
	"io"
	"net"
	"testing"

	"golang.org/x/net/http2"
	"google.golang.org/grpc"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/link"
)

// TestGRPCServer connects a node to a server of grpc-go, which sends each request back.
func TestGRPCServer(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	frames := make(chan *linkv1.Batch, 10)
	receive := func(_ any, stream grpc.ServerStream) error {
		var call linkv1.ReceiveRequest
		if err := stream.RecvMsg(&call); err != nil {
			return err
		}
		hello := &linkv1.Hello{
			Version: link.Version, Protocol: ownProtocol,
			Cluster: call.GetHello().GetCluster(), From: "server", To: call.GetHello().GetFrom(), Token: "t",
		}
		if err := stream.SendMsg(&linkv1.Batch{Hello: hello}); err != nil {
			return err
		}
		for batch := range frames {
			if err := stream.SendMsg(&linkv1.Batch{Requests: batch.GetRequests()}); err != nil {
				return err
			}
		}
		return nil
	}
	send := func(_ any, stream grpc.ServerStream) error {
		defer close(frames)
		for {
			batch := new(linkv1.Batch)
			if err := stream.RecvMsg(batch); errors.Is(err, io.EOF) {
				return stream.SendMsg(&linkv1.SendResponse{})
			} else if err != nil {
				return err
			}
			frames <- batch
		}
	}
	server := grpc.NewServer()
	server.RegisterService(&grpc.ServiceDesc{
		ServiceName: "cajun.link.v1.LinkService", HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{
			{StreamName: "Receive", Handler: receive, ServerStreams: true},
			{StreamName: "Send", Handler: send, ClientStreams: true},
		},
	}, nil)
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()

	node := openNode(t, "node", nil, WithGRPC())
	if err := node.send(link.Peer{Session: "server", Address: listener.Addr().String()}, 7); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the request", func() bool { return len(node.received()) == 1 })
	if err := node.Close(); err != nil {
		t.Error(err)
	}
	for range frames { // ends when Send ends
	}
}

// TestSmallFrames checks that the node asks HTTP/2 clients for small frames. The client of Go keeps a buffer for the
// largest frame per stream, even if the stream is idle.
func TestSmallFrames(t *testing.T) {
	node := openNode(t, "node", nil)
	conn, err := net.Dial("tcp", node.Address())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	framer := http2.NewFramer(conn, conn)
	_, err = io.WriteString(conn, http2.ClientPreface)
	if err := errors.Join(err, framer.WriteSettings()); err != nil {
		t.Fatal(err)
	}
	frame, err := framer.ReadFrame()
	if err != nil {
		t.Fatal(err)
	}
	if size, _ := frame.(*http2.SettingsFrame).Value(http2.SettingMaxFrameSize); size != writeBuffer {
		t.Errorf("frames may have %d bytes", size)
	}
}
