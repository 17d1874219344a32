//go:build slow && unix

package nodes

import (
	"context"
	"fmt"
	"net"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/test/support/linkbench"
)

// BenchmarkGRPCEcho measures one grpc-go request per call, for a comparison with BenchmarkEcho of package connectlink.
func BenchmarkGRPCEcho(b *testing.B) {
	for _, callers := range []int{1, 64, 256, 1024} {
		b.Run(fmt.Sprintf("callers=%d/grpc", callers), func(b *testing.B) { linkbench.Measure(b, callers, startGRPC(b, callers)) })
	}
}

// startGRPC sends each call as a unary request with generated messages.
func startGRPC(b *testing.B, callers int) func(int) error {
	const method = "/bench.Echo/Echo"
	server := grpc.NewServer()
	server.RegisterService(&grpc.ServiceDesc{
		ServiceName: "bench.Echo",
		HandlerType: (*any)(nil),
		Methods: []grpc.MethodDesc{{
			MethodName: "Echo",
			Handler: func(_ any, _ context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
				var in linkv1.Request
				if err := decode(&in); err != nil {
					return nil, err
				}
				return &linkv1.Response{Id: in.Id, Payload: in.Payload}, nil
			},
		}},
	}, struct{}{})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	var wg sync.WaitGroup
	wg.Go(func() { _ = server.Serve(listener) })
	conn, err := grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		_ = conn.Close()
		server.Stop()
		wg.Wait()
	})
	rs := make([]*linkv1.Request, callers)
	for i, r := range linkbench.Requests(callers) {
		rs[i] = &linkv1.Request{
			Id: r.ID, Kind: r.Kind, Key: r.Key, Method: r.Method, Shard: r.Shard, Epoch: r.Epoch, Payload: r.Payload,
		}
	}
	return func(c int) error {
		var reply linkv1.Response
		return conn.Invoke(context.Background(), method, rs[c], &reply)
	}
}
