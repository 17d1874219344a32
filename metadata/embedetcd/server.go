// Package embedetcd runs an etcd server inside the process.
//
//	server, err := embedetcd.Start(ctx, "data")
//	node, err := cajun.Start(ctx, cajunetcd.With(server.Config()))
//
// It runs a single server. Use it for development, for tests, and for small deployments in which one process may store
// the metadata of the cluster. Acknowledged writes are on disk and survive a crash. But while the process is down, the
// metadata is unavailable, and there is no replica. Any client that can connect may read and write everything. In all
// other cases, run an etcd cluster. The server speaks only gRPC, and serves no HTTP.
//
// To back up the server, stop the process and copy its directory. While the process runs, use the option WithClientAddress,
// and take a snapshot. Restore it into the subdirectory etcd of a new directory for Start, with exactly these names and addresses:
//
//	etcdctl --endpoints=127.0.0.1:2379 snapshot save cajun.db
//	etcdutl snapshot restore cajun.db --data-dir=data/etcd --name=cajun \
//	  --initial-advertise-peer-urls=http://127.0.0.1:0 --initial-cluster=cajun=http://127.0.0.1:0
package embedetcd

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/cajun-go/cajun/internal/store/etcdembed"
)

// tick lets the shortest lease last one second.
const tick = 100 * time.Millisecond

// ErrInUse is returned by Start if another server uses the directory.
var ErrInUse = etcdembed.ErrInUse

// Server is a running etcd server. Use Start to create one.
type Server struct {
	server *etcdembed.Server
	url    string
}

// Start starts a server with its data in the directory dir, and returns when the server is ready. Start creates the directory
// if necessary, and keeps existing data. The server gets a new address on each start, unless WithClientAddress sets it.
// If dir is empty, the server uses a temporary directory, which Close removes, and does not wait for the disk. ctx limits
// only Start itself. Start fails if another server uses the directory, or if the directory lacks a part.
//
// If the server cannot write to its directory any more, it ends the process. The last line on standard error contains the
// reason and the directory.
func Start(ctx context.Context, dir string, opts ...Option) (*Server, error) {
	o := defaults()
	for _, opt := range opts {
		opt(&o)
	}
	if err := o.check(); err != nil {
		return nil, err
	}
	s := new(Server)
	listen := func() (net.Listener, error) {
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", o.clientAddress)
		if err == nil {
			s.url = "http://" + dialAddress(o.clientAddress, listener.Addr())
		}
		return listener, err
	}
	var err error
	s.server, err = etcdembed.Start(ctx, etcdembed.Config{
		Dir: dir, Listen: listen, Address: o.clientAddress, Retention: o.retention, Quota: o.quota, Tick: tick, Logger: o.logger,
	})
	if err != nil {
		return nil, fmt.Errorf("embedetcd: start: %w", err)
	}
	return s, nil
}

// dialAddress returns the address for clients on this host. The port is the port of the bound listener. The host is the
// requested host, except that an unspecified address is replaced with the loopback address.
func dialAddress(asked string, bound net.Addr) string {
	host, _, _ := net.SplitHostPort(asked) // options.check has already validated the address
	if ip, err := netip.ParseAddr(host); err == nil && ip.IsUnspecified() {
		host = "127.0.0.1"
		if ip.Is6() {
			host = "::1"
		}
	}
	_, port, _ := net.SplitHostPort(bound.String())
	return net.JoinHostPort(host, port)
}

// Config returns the configuration of a client for this server. The client logs nothing.
func (s *Server) Config() clientv3.Config {
	return clientv3.Config{
		Endpoints: []string{s.url},
		Logger:    zap.NewNop(),
	}
}

// Close stops the server, closes all its connections, and returns when its files are closed. Further calls of Close
// have no effect.
func (s *Server) Close() error {
	if err := s.server.Close(); err != nil {
		return fmt.Errorf("embedetcd: close: %w", err)
	}
	return nil
}
