//go:build slow

package etcdclient

import (
	"bufio"
	"context"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

// stub is an etcd member. If hangs is set, it accepts requests but does not answer, like a member
// that is disconnected from the majority.
type stub struct {
	pb.UnimplementedKVServer
	pb.UnimplementedMaintenanceServer
	version string
	hangs   atomic.Bool
	puts    atomic.Int64
	checks  atomic.Int64
}

func (s *stub) answer(ctx context.Context) error {
	if s.hangs.Load() {
		<-ctx.Done()
		return ctx.Err()
	}
	return nil
}

func (s *stub) Range(ctx context.Context, _ *pb.RangeRequest) (*pb.RangeResponse, error) {
	s.checks.Add(1)
	if err := s.answer(ctx); err != nil {
		return nil, err
	}
	// A member that checks permissions has reached the majority.
	return nil, rpctypes.ErrGRPCPermissionDenied
}

func (s *stub) Put(ctx context.Context, _ *pb.PutRequest) (*pb.PutResponse, error) {
	s.puts.Add(1)
	return &pb.PutResponse{}, s.answer(ctx)
}

func (s *stub) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	return &pb.StatusResponse{Version: s.version}, nil
}

func serve(t *testing.T, stubs ...*stub) clientv3.Config {
	t.Helper()
	var cfg clientv3.Config
	for _, s := range stubs {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		server := grpc.NewServer()
		pb.RegisterKVServer(server, s)
		pb.RegisterMaintenanceServer(server, s)
		served := make(chan error, 1)
		go func() { served <- server.Serve(listener) }()
		t.Cleanup(func() { server.Stop(); <-served })
		cfg.Endpoints = append(cfg.Endpoints, "http://"+listener.Addr().String())
	}
	return cfg
}

func open(t *testing.T, cfg clientv3.Config) *Client {
	t.Helper()
	return openWith(t, cfg, slog.New(slog.DiscardHandler))
}

func openWith(t *testing.T, cfg clientv3.Config, log *slog.Logger) *Client {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	client, err := Open(ctx, cfg, log)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := client.Close(); err != nil {
			t.Error(err)
		}
	})
	return client
}

func TestMemberThatHangs(t *testing.T) {
	t.Parallel()
	stubs := []*stub{{}, {}, {}}
	client := open(t, serve(t, stubs...))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	put := func() error { _, err := client.Put(ctx, "k", "v"); return err }
	// reach sends writes until member i has received one.
	reach := func(i int) {
		t.Helper()
		for before := stubs[i].puts.Load(); stubs[i].puts.Load() == before; {
			if err := put(); err != nil {
				t.Fatalf("a request to a healthy cluster: %v", err)
			}
		}
	}
	for i := range stubs {
		reach(i)
	}
	bad := stubs[1]
	bad.hangs.Store(true)
	for err := error(nil); err == nil; { // every third request goes to the stub that hangs
		err = put()
		if ctx.Err() != nil {
			t.Fatal("a request waits for a member that does not answer")
		}
	}
	before := bad.puts.Load()
	for range 30 {
		if err := put(); err != nil {
			t.Errorf("while one member hangs: %v", err)
		}
	}
	if bad.puts.Load() != before {
		t.Error("the client still sends requests to a member that does not answer")
	}
	bad.hangs.Store(false)
	reach(1)
}

// TestOpenBesideMemberThatHangs checks that a new client never sends requests to a member that
// hangs.
func TestOpenBesideMemberThatHangs(t *testing.T) {
	t.Parallel()
	bad := new(stub)
	bad.hangs.Store(true)
	client := open(t, serve(t, bad, new(stub), new(stub)))
	for range 10 {
		if _, err := client.Put(t.Context(), "k", "v"); err != nil {
			t.Error(err)
		}
	}
	if n := bad.puts.Load(); n != 0 {
		t.Errorf("%d requests went to a member that does not answer", n)
	}
}

// TestAllMembersHang checks that the client keeps its connections while no member answers.
func TestAllMembersHang(t *testing.T) {
	t.Parallel()
	stubs := []*stub{{}, {}}
	client := open(t, serve(t, stubs...))
	for _, s := range stubs {
		s.hangs.Store(true)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	if _, err := client.Put(ctx, "k", "v"); ctx.Err() == nil {
		t.Errorf("a request ended before its deadline: %v", err)
	}
}

// TestFewChecks checks that the health checks cost etcd less than the lease of a node, which is renewed every 1.25 s.
func TestFewChecks(t *testing.T) {
	t.Parallel()
	stubs := []*stub{{}, {}, {}}
	client := open(t, serve(t, stubs...))
	count := func() (n int64) {
		for _, s := range stubs {
			n += s.checks.Load()
		}
		return n
	}
	alarm := func() time.Time {
		client.members.mu.Lock()
		defer client.members.mu.Unlock()
		return client.members.alarm
	}
	for range 5 {
		<-time.After(time.Second) // after an alarm, the checks follow each other quickly
		last := alarm()
		before := count()
		for range 4 {
			<-time.After(1250 * time.Millisecond)
			if _, err := client.Put(t.Context(), "k", "v"); err != nil {
				t.Fatal(err)
			}
		}
		if !alarm().Equal(last) {
			continue // an answer took long, and so the client has checked all members
		}
		if n := count() - before; n > 4 {
			t.Errorf("%d health checks in the time of 4 renewals", n)
		}
		return
	}
	t.Skip("this machine is too busy for quick answers")
}

// TestIdleClient checks that a client without requests notices a member that hangs, because its watches may be there.
func TestIdleClient(t *testing.T) {
	t.Parallel()
	stubs := []*stub{{}, {}, {}}
	warned, log := io.Pipe()
	defer warned.Close()
	openWith(t, serve(t, stubs...), slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn})))
	stubs[2].hangs.Store(true)
	if line, err := bufio.NewReader(warned).ReadString('\n'); err != nil || !strings.Contains(line, "does not answer") {
		t.Errorf("logged %q, %v", line, err)
	}
}
