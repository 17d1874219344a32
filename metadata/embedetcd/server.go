// Package embedetcd runs an etcd server inside the process.
//
//	server, err := embedetcd.Start(ctx, "data")
//	node, err := cajun.Start(ctx, cajunetcd.With(server.Config()))
//
// It runs a single server. Use it for development, for tests, and for small deployments in which one process may store
// the metadata of the cluster. Acknowledged writes are on disk and survive a crash. But while the process is down, the
// metadata is unavailable, and there is no replica. Any client that can connect may read and write everything. In all
// other cases, run an etcd cluster.
//
// To back up the server, stop the process and copy its folder. While the process runs, use the option WithClientAddress,
// and take a snapshot. Restore it into the subfolder etcd of a new folder for Start, with exactly these names and addresses:
//
//	etcdctl --endpoints=127.0.0.1:2379 snapshot save cajun.db
//	etcdutl snapshot restore cajun.db --data-dir=data/etcd --name=cajun \
//	  --initial-advertise-peer-urls=http://127.0.0.1:0 --initial-cluster=cajun=http://127.0.0.1:0
package embedetcd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// Timing of the server's elections. A single server does not wait for others, so it is ready in a tenth of etcd's
// default time.
const (
	tickMs     = 10
	electionMs = 100
)

// ErrInUse is returned by Start if another server uses the folder.
var ErrInUse = errors.New("another server uses the folder")

// Server is a running etcd server. Use Start to create one.
type Server struct {
	etcd    *embed.Etcd
	clients *grpc.Server // nil until the server is ready
	url     string
	unlock  func() error
	scratch string // a temporary folder, which Close removes

	closing sync.Once
	err     error
}

// Start starts a server with its data in the folder dir, and returns when the server is ready. Start creates the folder
// if necessary, and keeps existing data. The server gets a new address on each start, unless WithClientAddress sets it.
// If dir is empty, the server uses a temporary folder, which Close removes, and does not wait for the disk. ctx limits
// only Start itself. Start fails immediately if another server uses the folder.
//
// If the server cannot write to its folder any more, it ends the process. The last line on standard error contains the
// reason and the folder.
func Start(ctx context.Context, dir string, opts ...Option) (*Server, error) {
	o := defaults()
	for _, opt := range opts {
		opt(&o)
	}
	if err := o.check(); err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("embedetcd: start: %w", err)
	}
	s := &Server{unlock: func() error { return nil }}
	if err := s.start(ctx, dir, o); err != nil {
		return nil, fmt.Errorf("embedetcd: start: %w", errors.Join(err, s.Close()))
	}
	return s, nil
}

// start starts the server. After an error, the caller must call Close to release the resources.
func (s *Server) start(ctx context.Context, dir string, o options) error {
	if dir == "" {
		scratch, err := os.MkdirTemp("", "cajun-etcd-")
		if err != nil {
			return err
		}
		s.scratch, dir = scratch, scratch
	}
	if err := s.lock(dir); err != nil {
		return err
	}
	if s.scratch == "" { // a temporary folder has no next start
		if err := ensureData(ctx, dir, o); err != nil {
			return err
		}
		if err := syncNames(dir); err != nil {
			return err
		}
	}
	logs := newLogCore(o.logger)
	cfg, err := config(filepath.Join(dir, dataFolder), o, zap.New(logs, endProcess(dir)...))
	if err != nil {
		return err
	}
	cfg.UnsafeNoFsync = s.scratch != "" // Close removes the data, and a crash of the machine loses it as well
	serving := make(chan *grpc.Server, 1)
	cfg.ServiceRegister = func(gs *grpc.Server) { serving <- gs }
	if s.etcd, err = embed.StartEtcd(cfg); err != nil {
		return err
	}
	s.url = "http://" + dialAddress(o.clientAddress, s.etcd.Clients[0].Addr())
	select {
	case s.clients = <-serving:
		logs.serving()
		return nil
	case err := <-s.etcd.Err():
		return err
	case <-ctx.Done():
		return fmt.Errorf("etcd was not ready in time: %w", ctx.Err())
	}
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

// config returns etcd's configuration for a single durable member without peers.
func config(dir string, o options, logger *zap.Logger) (*embed.Config, error) {
	client, err := url.Parse("http://" + o.clientAddress)
	if err != nil {
		return nil, fmt.Errorf("client address %q: %w", o.clientAddress, err)
	}
	cfg := embed.NewConfig()
	cfg.Name = "cajun"
	cfg.Dir = dir
	cfg.TickMs, cfg.ElectionMs = tickMs, electionMs
	cfg.ListenClientUrls = []url.URL{*client}
	cfg.AdvertiseClientUrls = cfg.ListenClientUrls
	// There are no peers, so the server does not listen for them. The member still needs an address that is the same on
	// every start.
	cfg.ListenPeerUrls = nil
	cfg.AdvertisePeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	cfg.InitialCluster = cfg.InitialClusterFromName(cfg.Name)
	cfg.AutoCompactionMode = embed.CompactorModePeriodic
	cfg.AutoCompactionRetention = o.history.String()
	cfg.QuotaBackendBytes = o.quota
	cfg.EnableGRPCGateway = false
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger)
	return cfg, nil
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
	s.closing.Do(func() {
		if s.etcd != nil {
			s.stop()
		}
		err := s.unlock()
		if s.scratch != "" {
			err = errors.Join(err, os.RemoveAll(s.scratch))
		}
		if err != nil {
			s.err = fmt.Errorf("embedetcd: close: %w", err)
		}
	})
	return s.err
}

// stop stops etcd.
func (s *Server) stop() {
	if s.clients != nil {
		// etcd would wait for seconds until open watches end, which they do not do by themselves.
		s.clients.Stop()
	} else {
		// Close would wait until the server is ready, which may never happen.
		s.etcd.Server.Stop()
	}
	s.etcd.Close()
}
