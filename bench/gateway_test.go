package bench

import (
	"context"
	"net"
	"net/http"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
)

// BenchmarkGateway calls actors through a gateway, with a Connect client over HTTP/2 without TLS. It compares this with
// a Connect server that returns the same response. All servers run in separate processes.
func BenchmarkGateway(b *testing.B) {
	etcd := mustSpawn(b, "etcd", "")
	plain := mustSpawn(b, "connect", "")
	near := mustSpawn(b, "gateway", etcd)
	far := mustSpawn(b, "gateway-only", etcd) // all actors are on the node of the other gateway
	for _, n := range callers() {
		for _, c := range []struct {
			name string
			url  func(caller int) string
		}{
			{"connect", func(int) string { return "http://" + plain }},
			{"same-node", func(caller int) string { return "http://" + near + "/actors/echo-" + name(caller) }},
			{"other-node", func(caller int) string { return "http://" + far + "/actors/echo-" + name(caller) }},
		} {
			b.Run(name(n)+"/"+c.name, func(b *testing.B) { run(b, n, dialConnect(b, n, c.url)) })
		}
	}
}

// dialConnect returns a call that uses up to sixteen connections. With a single connection, contention for its lock
// would limit the calls.
func dialConnect(b *testing.B, callers int, url func(caller int) string) func(int) error {
	transports := http2Transports(b, min(callers, 16))
	clients := make([]*connect.Client, callers)
	for i := range clients {
		clients[i] = connect.NewClient(connecthttp.NewTransport(&http.Client{Transport: transports[i%len(transports)]}, url(i)))
	}
	req := &benchv1.EchoRequest{Payload: make([]byte, 32)}
	return func(caller int) error {
		return clients[caller].CallUnary(context.Background(), echoSpec(), req, new(benchv1.EchoReply))
	}
}

// http2Transports returns transports for HTTP/2 without TLS. Each has its own connections.
func http2Transports(b *testing.B, count int) []*http.Transport {
	transports := make([]*http.Transport, count)
	for i := range transports {
		transports[i] = &http.Transport{Protocols: new(http.Protocols)}
		transports[i].Protocols.SetUnencryptedHTTP2(true)
		b.Cleanup(transports[i].CloseIdleConnections)
	}
	return transports
}

func echoSpec() connect.Spec {
	method := benchv1.File_bench_v1_bench_proto.Services().ByName("Echo").Methods().ByName("Echo")
	return connect.Spec{Procedure: "/bench.v1.Echo/Echo", Schema: method}
}

// serveConnect serves a unary echo method with Connect only.
func serveConnect(string) (address string, stop func(), err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	server := connect.NewServer()
	server.Register(connect.Method{
		Spec: echoSpec(),
		Handler: func(_ context.Context, _ connect.Spec, stream connect.ServerStream) error {
			req := new(benchv1.EchoRequest)
			if err := stream.Receive(req); err != nil {
				return err
			}
			return stream.Send(&benchv1.EchoReply{Payload: req.GetPayload()})
		},
	})
	mux := http.NewServeMux()
	connecthttp.Mount(mux, server)
	hs := &http.Server{Handler: mux, Protocols: new(http.Protocols)}
	hs.Protocols.SetUnencryptedHTTP2(true)
	served := make(chan error, 1)
	go func() { served <- hs.Serve(listener) }()
	return listener.Addr().String(), func() { hs.Close(); <-served }, nil
}
