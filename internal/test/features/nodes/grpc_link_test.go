//go:build slow

package nodes

import (
	"context"
	"errors"
	"io"
	"net"
	"testing"
	"time"

	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/connectlink"
)

// patience is the maximum time that a test waits for an expected event.
const patience = 20 * time.Second

// linkNode is an endpoint of the session "node", with the IDs of the requests that it has received.
type linkNode struct {
	link.Endpoint
	requests chan uint64
}

func openLinkNode(t *testing.T, opts ...connectlink.Option) *linkNode {
	t.Helper()
	n := &linkNode{requests: make(chan uint64, 10)}
	var err error
	if n.Endpoint, err = connectlink.New(opts...).Open(neutral.Context(t), link.Config{Cluster: "c", Session: "node", Receiver: n}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = n.Close()
		if len(n.requests) > 0 {
			t.Errorf("the node has received %d requests too many", len(n.requests))
		}
	})
	return n
}

func (n *linkNode) Receive(_ string, f link.Frame) {
	if f.Request != nil {
		n.requests <- f.Request.ID
	}
}

func (*linkNode) PeerDown(string, error) {}

func (n *linkNode) send(t *testing.T, to link.Peer, id uint64) error {
	ctx, cancel := context.WithTimeout(neutral.Context(t), patience)
	defer cancel()
	return n.Send(ctx, to, link.Frame{Request: &link.Request{ID: id}})
}

func (n *linkNode) wantOneRequest(t *testing.T) {
	t.Helper()
	select {
	case <-n.requests:
	case <-time.After(patience):
		t.Fatalf("the node has received no request within %v", patience)
	}
}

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
			Version: link.Version, Protocol: uint32(protocol.Own),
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

	node := openLinkNode(t, connectlink.WithGRPC())
	if err := node.send(t, link.Peer{Session: "server", Address: listener.Addr().String()}, 7); err != nil {
		t.Fatal(err)
	}
	node.wantOneRequest(t)
	if err := node.Close(); err != nil {
		t.Error(err)
	}
	for range frames { // ends when Send ends
	}
}

// TestGRPCClient connects a gRPC client.
func TestGRPCClient(t *testing.T) {
	node := openLinkNode(t)
	conn, err := grpc.NewClient(node.Address(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	hello := &linkv1.Hello{Version: link.Version, Protocol: uint32(protocol.Own), Cluster: "c", From: "other", To: "node"}
	receive, err := conn.NewStream(neutral.Context(t), &grpc.StreamDesc{ServerStreams: true}, "/cajun.link.v1.LinkService/Receive")
	if err != nil {
		t.Fatal(err)
	}
	var batch linkv1.Batch
	err = errors.Join(receive.SendMsg(&linkv1.ReceiveRequest{Hello: hello}), receive.CloseSend(), receive.RecvMsg(&batch))
	if err != nil {
		t.Fatal(err)
	}
	hello.Token = batch.GetHello().GetToken()
	send, err := conn.NewStream(neutral.Context(t), &grpc.StreamDesc{ClientStreams: true}, "/cajun.link.v1.LinkService/Send")
	if err != nil {
		t.Fatal(err)
	}
	if err := send.SendMsg(&linkv1.Batch{Hello: hello, Requests: []*linkv1.Request{{Id: 8}}}); err != nil {
		t.Fatal(err)
	}
	node.wantOneRequest(t)
	if err := node.send(t, link.Peer{Session: "other"}, 9); err != nil {
		t.Fatal(err)
	}
	if err := receive.RecvMsg(&batch); err != nil || batch.GetRequests()[0].GetId() != 9 {
		t.Fatalf("the node sends %v, %v", &batch, err)
	}
	if err := errors.Join(send.CloseSend(), send.RecvMsg(&linkv1.SendResponse{})); err != nil {
		t.Errorf("the end of Send: %v", err)
	}
	if err := receive.RecvMsg(&batch); err != io.EOF {
		t.Errorf("the end of Receive: %v", err)
	}
}

// TestSmallFrames checks that the node asks HTTP/2 clients for small frames. The client of Go keeps a buffer for the
// largest frame per stream, even if the stream is idle.
func TestSmallFrames(t *testing.T) {
	node := openLinkNode(t)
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
	if size, _ := frame.(*http2.SettingsFrame).Value(http2.SettingMaxFrameSize); size != 32<<10 {
		t.Errorf("frames may have %d bytes", size)
	}
}
