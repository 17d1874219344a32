package gateway_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file tests what happens to watches over time.

func TestHeartbeatsUntilNodeCloses(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 1, board.Host())
		n := c.Node(c.Add())
		down := gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
			return "", connect.NewError(connect.CodeUnavailable, "the directory is down")
		})
		p := openPage(t, gateway.NewHandler(n), "/keys/a/board.v1.Board/Count")
		waiting := openPage(t, gateway.NewHandler(n, down), "/keys/a/board.v1.Board/Count")
		p.after(time.Second)
		if got := p.after(time.Minute); got != strings.Repeat(":\n\n", 4) {
			t.Errorf("a quiet minute has %q", got)
		}
		if got := waiting.after(0); strings.Count(got, "the directory is down") != 1 {
			t.Errorf("a watch that cannot begin has %q", got)
		}
		n.Close()
		p.after(time.Minute)
		if !p.isOver.Load() || !waiting.isOver.Load() {
			t.Error("a closed node keeps its clients from other gateways")
		}
	})
}

func TestReadersShareEncodedReplies(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o := &office{t: t, Cluster: cajuntest.Start(t, 1, board.Host())}
		h := gateway.NewHandler(o.Node(0))
		first := openPage(t, h, "/keys/a/board.v1.Board/Count")
		second := openPage(t, h, "/keys/a/board.v1.Board/Count")
		first.after(time.Second)
		o.post("a", "1")
		if got := first.after(time.Second); !strings.Contains(got, `"count":1`) || first.last != second.last {
			t.Errorf("each reader has its own bytes for %q", got)
		}
	})
}

// stall opens a watch that does not read, and posts until the gateway's write has to wait.
func stall(t *testing.T, o *office, key string) {
	t.Helper()
	conn := dial(t, o.elsewhere)
	if err := conn.(*net.TCPConn).SetReadBuffer(4 << 10); err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(conn, "GET /keys/"+key+"/board.v1.Board/Count HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	readLine(t, conn)
	other := eventsAt(t, o.elsewhere+"/keys/"+key+"/board.v1.Board/Count")
	other.want("", "{}")
	for i, text := range []string{strings.Repeat("\x01", 200<<10), 5: ""} { // each reply has the first text, which has 1.2 MB in JSON
		o.post(key, text)
		other.want("", fmt.Sprintf(`"count":%d`, i+1))
	}
	other.Body.Close()
}

func TestSlowClientLosesItsWatch(t *testing.T) {
	thorough.Only(t, "its prompt clients need an idle machine to stay within the timeouts")
	t.Parallel()
	o := openBoards(t, gateway.WithTransferTimeout(time.Second))
	stall(t, o, "a")
	o.awaitFeeds(1, 0)
}

// TestCloseEndsWatches has a grace period that is longer than the test may take.
func TestCloseEndsWatches(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	o := openBoards(t, gateway.WithGrace(time.Hour), gateway.WithTransferTimeout(time.Hour))
	stall(t, o, "a")
	w := watchAt(t, o.elsewhere, watchOf("Count", "b", ""))
	w.want(0, `{}`)
	closed := make(chan error, 1)
	go func() { closed <- o.Node(1).Close() }()
	if err := w.end(); connect.CodeOf(err) != connect.CodeUnavailable || !strings.Contains(err.Error(), "another gateway") {
		t.Errorf("got %v", err)
	}
	select {
	case err := <-closed:
		if err != nil {
			t.Error(err)
		}
	case <-testContext(t).Done():
		t.Error("a client that does not read holds the gateway")
	}
}

func TestConnectionsRiseWithStreams(t *testing.T) {
	for _, c := range []struct {
		option               gateway.Option
		streams, connections int
	}{
		{nil, 65536, 69632},
		{gateway.WithMaxStreams(10), 10, 4106},
		{gateway.WithMaxConnections(7), 65536, 7},
		{gateway.WithMaxRequests(100000), 100000, 104096}, // a program for v0.3.0 that has made room for streams
	} {
		if streams, connections := gateway.Limits(c.option); streams != c.streams || connections != c.connections {
			t.Errorf("got %d streams and %d connections, want %+v", streams, connections, c)
		}
	}
}

// hostSign hosts a version of a service. From version 2, its schema has the field that the handler has always set. In version 3, the
// method Read is internal.
func hostSign(t *testing.T, version int, count *atomic.Int32) cajun.Option {
	t.Helper()
	text := &descriptorpb.DescriptorProto{Name: proto.String("Text"), Field: []*descriptorpb.FieldDescriptorProto{
		{Name: proto.String("count"), Number: proto.Int32(1), Type: descriptorpb.FieldDescriptorProto_TYPE_INT32.Enum()},
		{Name: proto.String("who"), Number: proto.Int32(2), Type: descriptorpb.FieldDescriptorProto_TYPE_STRING.Enum()}}[:min(version, 2)]}
	actor := new(descriptorpb.ServiceOptions)
	reads := &descriptorpb.MethodOptions{IdempotencyLevel: descriptorpb.MethodOptions_NO_SIDE_EFFECTS.Enum()}
	proto.SetExtension(actor, cajunv1.E_Actor, &cajunv1.Actor{Shards: 8})
	proto.SetExtension(reads, cajunv1.E_Method, &cajunv1.Method{Internal: version == 3})
	file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{
		Name: proto.String("sign.proto"), Package: proto.String("sign.v1"), Syntax: proto.String("proto3"), Dependency: []string{"cajun/v1/options.proto"},
		MessageType: []*descriptorpb.DescriptorProto{text},
		Service: []*descriptorpb.ServiceDescriptorProto{{Name: proto.String("Sign"), Options: actor, Method: []*descriptorpb.MethodDescriptorProto{
			{Name: proto.String("Read"), InputType: proto.String(".sign.v1.Text"), OutputType: proto.String(".sign.v1.Text"), Options: reads},
			{Name: proto.String("Write"), InputType: proto.String(".sign.v1.Text"), OutputType: proto.String(".sign.v1.Text")}}}},
	}, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	type message = *boardv1.CountResponse
	kind := &cajun.Kind{Name: "sign.v1.Sign", Shards: 8, Schema: &file}
	answer := func(struct{}, context.Context, message) (message, error) {
		return &boardv1.CountResponse{Count: count.Load(), Who: "ann"}, nil
	}
	return cajun.Host(kind, func(*cajun.Self) (struct{}, error) { return struct{}{}, nil },
		cajun.Handle(cajun.NewMethod[message, message](kind, "Read", cajun.MethodOptions{NoSideEffects: true}), answer),
		cajun.Handle(cajun.NewMethod[message, message](kind, "Write", cajun.MethodOptions{}), answer))
}

// TestWatchFollowsSchema checks that the next result has a new field, and that a quiet watch notices a change at its next heartbeat.
func TestWatchFollowsSchema(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		count := new(atomic.Int32)
		c := cajuntest.Start(t, 0)
		c.Add(hostSign(t, 1, count))
		n := c.Node(c.Add())
		p := openPage(t, gateway.NewHandler(n), "/keys/a/sign.v1.Sign/Read")
		if got := p.after(time.Second); !strings.Contains(got, "data: {}") {
			t.Fatalf("got %q", got)
		}
		// Like the calls of other clients, this makes the node read the schema again.
		kind := func() *schema.Kind {
			k, err := extend.Engine(n).Kind(t.Context(), "sign.v1.Sign")
			if err != nil {
				t.Fatal(err)
			}
			return k
		}
		c.Add(hostSign(t, 2, count))
		kind()
		p.after(time.Second)
		count.Store(1)
		write, _ := kind().Method("Write")
		if _, err := write.Call(t.Context(), extend.Engine(n), "a", write.NewRequest(false)); err != nil {
			t.Fatal(err)
		}
		if got := p.after(time.Second); !strings.Contains(got, `{"count":1,"who":"ann"}`) || strings.Count(got, "count") != 1 {
			t.Fatalf("got %q", got)
		}
		c.Add(hostSign(t, 3, count))
		if got := p.after(time.Minute); !strings.Contains(got, "has no method Read") || !p.isOver.Load() {
			t.Errorf("a method that has become internal has %q", got)
		}
	})
}
