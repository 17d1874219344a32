//go:build slow

package etcdonce

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// forgetful is an etcd server that does not answer writes, like a member whose leader has lost
// them. If elects is set, its term rises with the next read.
type forgetful struct {
	pb.UnimplementedKVServer
	elects bool
	term   atomic.Uint64
	reads  atomic.Int64
}

func (f *forgetful) Txn(ctx context.Context, in *pb.TxnRequest) (*pb.TxnResponse, error) {
	if len(in.GetSuccess()) == 0 { // the answer to an empty transaction contains the term
		return &pb.TxnResponse{Header: &pb.ResponseHeader{RaftTerm: f.term.Load()}}, nil
	}
	<-ctx.Done()
	return nil, ctx.Err()
}

func (f *forgetful) Range(_ context.Context, in *pb.RangeRequest) (*pb.RangeResponse, error) {
	if string(in.GetKey()) != "/cajun/test/k" {
		return nil, errors.New("permission denied")
	}
	f.reads.Add(1)
	if f.elects {
		f.term.Store(8)
	}
	return &pb.RangeResponse{Header: &pb.ResponseHeader{RaftTerm: f.term.Load()}}, nil
}

func serve(t *testing.T, f *forgetful) clientv3.KV {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	pb.RegisterKVServer(server, f)
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{listener.Addr().String()}, Logger: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		client.Close()
		server.Stop()
		<-served
	})
	f.term.Store(7)
	kv := KV(client)
	if _, err := kv.Txn(t.Context()).Commit(); err != nil {
		t.Fatal(err)
	}
	return kv
}

// TestLostTransaction checks that a lost transaction ends long before its deadline.
func TestLostTransaction(t *testing.T) {
	t.Parallel()
	kv := serve(t, &forgetful{elects: true})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := kv.Txn(ctx).Then(clientv3.OpTxn(nil, []clientv3.Op{clientv3.OpPut("/cajun/test/k", "v")}, nil)).Commit()
	if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), "elected a new leader") {
		t.Errorf("the transaction ended with %v, want the error about a new leader", err)
	}
}

// TestSlowTransaction checks that the client waits for a slow transaction if the leader does not
// change.
func TestSlowTransaction(t *testing.T) {
	t.Parallel()
	f := &forgetful{}
	kv := serve(t, f)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { _, err := kv.Txn(ctx).Then(clientv3.OpPut("/cajun/test/k", "v")).Commit(); ended <- err }()
	for f.reads.Load() < 5 {
		select {
		case err := <-ended:
			t.Fatalf("the client did not wait for the transaction: %v", err)
		case <-time.After(10 * time.Millisecond):
		}
	}
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the transaction ended with %v, want context.Canceled", err)
	}
}
