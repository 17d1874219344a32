package connectlink

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
)

// callGRPC is the rest of dial in the gRPC protocol. It calls Receive and Send on one HTTP/2 connection.
func (d *dialer) callGRPC(ctx context.Context, conn net.Conn, session, address string) (*connection, error) {
	life, cancel := context.WithCancel(d.life)
	abort := func() {
		cancel()
		closeNow(conn)
	}
	stop := context.AfterFunc(ctx, abort)
	client, err := newGRPCClient(ctx, conn)
	service := d.service(client, address, connecthttp.WithGRPC())
	var c *connection
	if err == nil {
		c, err = d.introduce(life, service, session, address)
	}
	var send connect.ClientStream
	if err == nil {
		send, err = service.NewClientStream(life, sendSpec())
	}
	if !stop() {
		err = fmt.Errorf("connectlink: no answer from %q at %q within %v: %w", session, address, d.timeout, ctx.Err())
	}
	if err != nil {
		abort()
		return nil, err
	}
	c.sender = send
	c.heard = client.heard
	c.abort = abort
	c.endSend = func() { _ = send.CloseSend() }
	return c, nil
}

// grpcClient is an HTTP/2 client with one connection.
type grpcClient struct {
	http  *http.ClientConn
	heard *atomic.Bool
}

// newGRPCClient returns a client for a connection that is already encrypted, if TLS is used. All calls need the same
// connection. RoundTrip of the transport would not ensure that, because it may dial for a second call although the
// first connection has just become available.
func newGRPCClient(ctx context.Context, conn net.Conn) (grpcClient, error) {
	protocols := new(http.Protocols)
	protocols.SetUnencryptedHTTP2(true)
	transport := &http.Transport{
		Protocols: protocols, DisableCompression: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
	}
	client, err := transport.NewClientConn(ctx, "http", "node:80") // DialContext ignores the address
	if err != nil {
		return grpcClient{}, fmt.Errorf("connectlink: %w", err)
	}
	return grpcClient{http: client, heard: new(atomic.Bool)}, nil
}

// Do implements connecthttp.HTTPClient.
func (c grpcClient) Do(r *http.Request) (*http.Response, error) {
	response, err := c.http.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	response.Body = &heardBody{response.Body, c.heard}
	return response, nil
}
