// Package etcdembed runs one etcd server without peers inside the process, and does the work of its operator. Package embedetcd
// serves it on a TCP port, and package etcdfolder serves it in memory.
package etcdembed

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"github.com/cajun-go/cajun/internal/sleep"
)

// Server is a running etcd server.
type Server struct {
	etcd    *embed.Etcd
	upkeep  *upkeep      // nil until the server is ready
	clients *grpc.Server // nil until the server is ready
	work    sync.WaitGroup
	stop    context.CancelFunc // ends the upkeep
	unlock  func() error
	scratch string // a temporary folder, which Close removes

	closing sync.Once
	err     error
}

// Start starts a server, and returns when it is ready. ctx limits only Start.
func Start(ctx context.Context, c Config) (*Server, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	s := &Server{unlock: func() error { return nil }}
	if err := s.start(ctx, c); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// start starts the server. After an error, the caller must call Close.
func (s *Server) start(ctx context.Context, c Config) (err error) {
	if c.Dir == "" {
		s.scratch, err = os.MkdirTemp("", "cajun-etcd-")
		if err != nil {
			return err
		}
		c.Dir = s.scratch
	}
	if err := s.lock(ctx, c.Dir); err != nil {
		return err
	}
	if err := CheckRoom(c.Dir, startRoom); err != nil {
		return err
	}
	if s.scratch == "" { // a temporary folder has no next start
		if err := prepare(ctx, c); err != nil {
			return err
		}
	}
	logs := newLogCore(c.Logger)
	cfg := c.forEtcd(filepath.Join(c.Dir, dataFolder), zap.New(logs, endProcess(c.Dir)...))
	cfg.UnsafeNoFsync = s.scratch != "" // Close removes the data, and a crash of the machine loses it as well
	s.etcd, err = embed.StartEtcd(cfg)
	if err != nil {
		return err
	}
	if err := elect(ctx, s.etcd); err != nil {
		return err
	}
	u := &upkeep{server: s.etcd.Server, dir: c.Dir, retention: c.Retention, log: logs.logger, written: sleep.NewBell()}
	if err := errors.Join(u.endLeases(ctx, c.IsPrivate), u.atStart(ctx)); err != nil {
		return err
	}
	listener, err := c.Listen()
	if err != nil {
		return err
	}
	if !c.IsPrivate {
		logs.serving()
	}
	s.upkeep = u
	s.serve(listener, logs.logger)
	return nil
}

// elect makes the server its own leader, and waits until it is ready. By itself, the server would first wait for several ticks, which
// are slow. It gets the message with which a leader passes the lead to a follower. A server ignores that message while it applies its
// first entry, and when it is the leader.
func elect(ctx context.Context, etcd *embed.Etcd) error {
	self := uint64(etcd.Server.MemberID())
	for pauses, n := (sleep.Backoff{First: time.Millisecond, Longest: 100 * time.Millisecond}), 1; ; n++ {
		if etcd.Server.Lead() != self {
			if err := etcd.Server.Process(ctx, &raftpb.Message{Type: raftpb.MsgTimeoutNow.Enum(), To: &self}); err != nil {
				return fmt.Errorf("etcd was not ready: %w", err)
			}
		}
		select {
		case <-etcd.Server.ReadyNotify():
			return nil
		case <-etcd.Server.StopNotify():
			return errors.New("etcd has stopped before it was ready")
		case <-ctx.Done():
			return fmt.Errorf("etcd was not ready in time: %w", ctx.Err())
		case <-time.After(pauses.Pause(n)):
		}
	}
}

// serve serves gRPC, and starts the upkeep. The listeners of etcd would also serve HTTP, and give the command line of the program
// and its expvar values to any web page.
func (s *Server) serve(listener net.Listener, log *slog.Logger) {
	s.clients = v3rpc.Server(s.etcd.Server, nil, s.upkeep.intercept,
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: embed.DefaultGRPCKeepAliveMinTime}))
	s.work.Go(func() {
		if err := s.clients.Serve(listener); err != nil && !errors.Is(err, grpc.ErrServerStopped) {
			log.Error("the server accepts no more connections", "error", err)
		}
	})
	var ctx context.Context
	ctx, s.stop = context.WithCancel(context.Background())
	s.work.Go(func() { s.upkeep.run(ctx) })
}

// Close stops the server, closes all its connections, and returns when its files are closed. Further calls have no effect.
func (s *Server) Close() error {
	s.closing.Do(func() {
		if s.clients != nil {
			s.clients.Stop() // it does not wait for open watches, which do not end by themselves
			s.stop()
			s.work.Wait()
			s.upkeep.removeOldFiles()
		}
		if s.etcd != nil {
			s.etcd.Close()
		}
		s.err = s.unlock()
		if s.scratch != "" {
			s.err = errors.Join(s.err, os.RemoveAll(s.scratch))
		}
	})
	return s.err
}
