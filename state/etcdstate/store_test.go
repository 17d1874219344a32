package etcdstate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/state"
)

// fakeKV is an etcd server that gives the same answer to every transaction.
type fakeKV struct {
	pb.UnimplementedKVServer
	answer func(ctx context.Context) error
	txns   atomic.Int64
	// last is the last transaction.
	last atomic.Pointer[pb.TxnRequest]
}

func (f *fakeKV) Txn(ctx context.Context, r *pb.TxnRequest) (*pb.TxnResponse, error) {
	if len(r.GetCompare()) > 0 { // transactions without conditions only read, and may be repeated
		f.txns.Add(1)
	}
	f.last.Store(r)
	if err := f.answer(ctx); err != nil {
		return nil, err
	}
	return &pb.TxnResponse{Header: &pb.ResponseHeader{}}, nil // the conditions did not hold
}

// connect runs f and returns a store that uses it through an unchanged etcd client. stop ends the server and its
// connections.
func connect(t *testing.T, f *fakeKV) (store *Store, stop func()) {
	t.Helper()
	return connectTo(t, f)
}

func connectTo(t *testing.T, f pb.KVServer) (store *Store, stop func()) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	pb.RegisterKVServer(server, f)
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	t.Cleanup(func() {
		server.Stop()
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{listener.Addr().String()},
		Logger:    zap.NewNop(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	store, err = New(client, "/cajun/test/")
	if err != nil {
		t.Fatal(err)
	}
	return store, server.Stop
}

func aCommit() []state.Commit {
	return []state.Commit{{
		Actor: state.Actor{Shard: state.Shard{Kind: "k", Number: 1}, Key: "a"},
		Fence: state.Fence{Epoch: 1, Session: "s"},
	}}
}

func definite(err error) bool {
	var fenced *state.FencedError
	var conflict *state.ConflictError
	return errors.As(err, &fenced) || errors.As(err, &conflict) ||
		errors.Is(err, state.ErrTooLarge) || errors.Is(err, state.ErrFull) || errors.Is(err, state.ErrInvalid) || errors.Is(err, state.ErrClosed)
}

// TestAmbiguousAnswers checks answers that leave open whether a commit was applied. The store must return each of them
// as an error, and must send the transaction only once.
func TestAmbiguousAnswers(t *testing.T) {
	for name, answer := range map[string]error{
		"unavailable":       status.Error(codes.Unavailable, "transport is closing"),
		"leader changed":    rpctypes.ErrGRPCLeaderChanged,
		"timeout":           rpctypes.ErrGRPCTimeout,
		"leader failed":     rpctypes.ErrGRPCTimeoutDueToLeaderFail,
		"connection lost":   rpctypes.ErrGRPCTimeoutDueToConnectionLost,
		"server stopped":    rpctypes.ErrGRPCStopped,
		"no space":          rpctypes.ErrGRPCNoSpace, // also returned after the write
		"too many requests": rpctypes.ErrGRPCRequestTooManyRequests,
		"corrupt":           rpctypes.ErrGRPCCorrupt,
		"unknown":           errors.New("something else"),
		"cancelled there":   status.Error(codes.Canceled, "context canceled"),
		"deadline there":    status.Error(codes.DeadlineExceeded, "context deadline exceeded"),
	} {
		t.Run(name, func(t *testing.T) {
			f := &fakeKV{answer: func(context.Context) error { return answer }}
			store, _ := connect(t, f)
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			defer cancel()
			err := store.Commit(ctx, aCommit())
			if err == nil || definite(err) || !strings.Contains(err.Error(), "may or may not") {
				t.Errorf("Commit = %v, want an error with an unknown outcome", err)
			}
			if n := f.txns.Load(); n != 1 {
				t.Errorf("the transaction was sent %d times", n)
			}
			seal := state.Seal{Shard: aCommit()[0].Actor.Shard, Fence: aCommit()[0].Fence}
			if err := store.Seal(ctx, []state.Seal{seal})[0]; err == nil || (definite(err) && !errors.Is(err, state.ErrFull)) {
				t.Errorf("Seal = %v, want an error with an unknown outcome", err)
			}
			if err := store.Bind(ctx, "id"); err == nil || (definite(err) && !errors.Is(err, state.ErrFull)) {
				t.Errorf("Bind = %v, want an error with an unknown outcome", err)
			}
			if _, err := store.Load(ctx, aCommit()[0].Actor, aCommit()[0].Fence); err == nil || (definite(err) && !errors.Is(err, state.ErrFull)) {
				t.Errorf("Load = %v", err)
			}
			if list, err := store.Agenda(ctx, aCommit()[0].Actor.Shard, "", 1); err == nil || (definite(err) && !errors.Is(err, state.ErrFull)) || list != nil {
				t.Errorf("Agenda = %v, %v", list, err)
			}
		})
	}
}

// TestCertainAnswers checks errors that an etcd server with lower limits returns before it proposes a transaction.
func TestCertainAnswers(t *testing.T) {
	for _, answer := range []error{
		rpctypes.ErrGRPCRequestTooLarge, rpctypes.ErrGRPCTooManyOps,
		status.Error(codes.ResourceExhausted, "grpc: received message larger than max (1048576 vs. 786432)"),
	} {
		f := &fakeKV{answer: func(context.Context) error { return answer }}
		store, _ := connect(t, f)
		if err := store.Commit(t.Context(), aCommit()); !errors.Is(err, state.ErrTooLarge) {
			t.Errorf("%v became %v, want ErrTooLarge", answer, err)
		}
	}
}

// TestOversizedRequest checks that the size limit covers parts that state.Limits does not count.
func TestOversizedRequest(t *testing.T) {
	f := &fakeKV{answer: func(context.Context) error { return nil }}
	store, _ := connect(t, f)
	commits := aCommit()
	commits[0].Fence.Session = strings.Repeat("s", maxRequest)
	if err := store.Commit(t.Context(), commits); !errors.Is(err, state.ErrTooLarge) {
		t.Errorf("Commit = %v, want ErrTooLarge", err)
	}
	if n := f.txns.Load(); n != 0 {
		t.Errorf("it was sent %d times", n)
	}
}

// TestSafeRepeats checks that the store retries transactions that have certainly not reached the key-value store. A
// member without a leader, for example, refuses a transaction before it reads it.
func TestSafeRepeats(t *testing.T) {
	for _, first := range []error{rpctypes.ErrGRPCInvalidAuthToken, rpctypes.ErrGRPCNoLeader} {
		t.Run(first.Error(), func(t *testing.T) { testSafeRepeat(t, first) })
	}
}

func testSafeRepeat(t *testing.T, first error) {
	f := &fakeKV{}
	f.answer = func(context.Context) error {
		if f.txns.Load() == 1 {
			return first
		}
		return rpctypes.ErrGRPCRequestTooLarge
	}
	store, _ := connect(t, f)
	if err := store.Commit(t.Context(), aCommit()); !errors.Is(err, state.ErrTooLarge) {
		t.Errorf("Commit = %v, want the second answer", err)
	}
	if n := f.txns.Load(); n != 2 {
		t.Errorf("the transaction was sent %d times, want 2", n)
	}
}

// TestLostConnection closes the connection while the server processes a commit. Stop closes the connection first, and
// then waits for the handler.
func TestLostConnection(t *testing.T) {
	received := make(chan struct{}, 1)
	release := make(chan struct{})
	f := &fakeKV{answer: func(context.Context) error {
		received <- struct{}{}
		<-release
		return nil
	}}
	store, stop := connect(t, f)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		<-received
		stop()
	}()
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	err := store.Commit(ctx, aCommit())
	if err == nil || definite(err) || ctx.Err() != nil {
		t.Errorf("Commit = %v, want a connection error with an unknown outcome", err)
	}
	if n := f.txns.Load(); n != 1 {
		t.Errorf("the transaction was sent %d times", n)
	}
	close(release)
	<-stopped
}

// TestContextEndsOnTheWay ends the context while the server processes a commit.
func TestContextEndsOnTheWay(t *testing.T) {
	received := make(chan struct{}, 1)
	f := &fakeKV{answer: func(ctx context.Context) error {
		received <- struct{}{}
		<-ctx.Done()
		return ctx.Err()
	}}
	store, _ := connect(t, f)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		<-received
		cancel()
	}()
	if err := store.Commit(ctx, aCommit()); !errors.Is(err, context.Canceled) || definite(err) {
		t.Errorf("Commit = %v, want context.Canceled", err)
	}
	short, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := store.Commit(short, aCommit()); !errors.Is(err, context.DeadlineExceeded) || definite(err) {
		t.Errorf("Commit = %v, want context.DeadlineExceeded", err)
	}
}

func TestNewRefuses(t *testing.T) {
	client := clientv3.NewCtxClient(t.Context())
	for _, prefix := range []string{"", "cajun", "/cajun/prod", strings.Repeat("p", 128) + "/"} {
		if _, err := New(client, prefix); err == nil {
			t.Errorf("prefix %q was taken", prefix)
		}
	}
	if _, err := New(nil, "/cajun/prod/"); err == nil {
		t.Error("no client was taken")
	}
}

// TestOperationsFitEtcd counts operations in the same way as etcd, for the largest calls.
func TestOperationsFitEtcd(t *testing.T) {
	keys := keyspace("/cajun/test/")
	for commits := 1; commits <= maxCommits; commits++ {
		cs := make([]state.Commit, commits)
		for i := range cs {
			cs[i].Actor = state.Actor{Shard: state.Shard{Kind: "k", Number: uint32(i)}, Key: "a"}
		}
		removed := commits / 2 // each removal deletes an agenda that does not count as a row
		for i := range maxRows {
			c := &cs[i%commits]
			switch {
			case i%commits < removed:
				c.Remove = true
				c.DeleteIndex = append(c.DeleteIndex, state.IndexEntry{Index: "i", Value: string(rune('a' + i))})
			case c.Agenda == nil:
				c.Agenda = new(state.Agenda)
			default:
				c.Delete = append(c.Delete, string(rune('a'+i)))
			}
		}
		purges := state.CollectionChange{Purge: []state.Span{state.AllKeys()}} // each put divides it
		for i := range maxCollectionRows - 1 {
			purges.Put = append(purges.Put, state.Row{Name: string(rune('a' + i))})
		}
		cs[commits-1].Collections = []state.CollectionChange{purges}
		request := keys.commitRequest(cs)
		outer := max(len(request.Compare), len(request.Success))
		if outer > maxOps {
			t.Fatalf("%d commits: %d conditions, %d writes", commits, len(request.Compare), len(request.Success))
		}
		rows := 0
		for _, op := range request.Success {
			nested := op.GetRequestTxn().GetSuccess()
			if len(nested) > 128-outer {
				t.Fatalf("%d commits: %d operations nested in %d", commits, len(nested), outer)
			}
			rows += max(len(nested), 1)
		}
		if want := commits + maxRows + removed + 2*maxCollectionRows - 1; rows != want {
			t.Fatalf("%d commits: %d of %d operations are sent", commits, rows, want)
		}
	}
}

// longest returns commits that use up all limits. All names have the maximum length and must be escaped. The function
// add adds one row to the commit, and is called for each row.
func longest(commits int, add func(c *state.Commit, n int)) []state.Commit {
	cs := make([]state.Commit, commits)
	bytes := 0
	for i := range cs {
		c := &cs[i]
		c.Actor.Shard = state.Shard{Kind: strings.Repeat("k", state.MaxKindBytes), Number: math.MaxUint32 - uint32(i)}
		c.Actor.Key = strings.Repeat("\x01", state.MaxKeyBytes)
		c.Fence = state.Fence{Epoch: math.MaxUint64, Session: strings.Repeat("s", state.MaxSessionBytes)}
	}
	for i := range maxRows {
		add(&cs[i%commits], i)
	}
	for i := range cs {
		bytes += cs[i].Size()
	}
	cs[0].Record = make([]byte, maxBytes-bytes)
	return cs
}

// TestRequestFitsEtcd checks that commits within the limits do not exceed etcd's maximum request size.
func TestRequestFitsEtcd(t *testing.T) {
	prefix := strings.Repeat("p", maxPrefix-1) + "/"
	long := func(n, size int) string { return string(rune('a'+n/maxCommits)) + strings.Repeat("\x01", size-1) }
	row := func(c *state.Commit, n int) { c.Put = append(c.Put, state.Row{Name: string(rune('a' + n/maxCommits))}) }
	entry := func(n int) state.IndexEntry {
		return state.IndexEntry{Index: strings.Repeat("i", state.MaxIndexBytes), Value: long(n, state.MaxValueBytes)}
	}
	for name, cs := range map[string][]state.Commit{
		"rows": longest(maxCommits, row),
		"agendas": longest(maxCommits, func(c *state.Commit, n int) {
			if c.Agenda == nil {
				c.Agenda = &state.Agenda{Due: math.MaxInt64, Dead: math.MaxUint32}
			} else {
				row(c, n)
			}
		}),
		"index entries": longest(maxCommits, func(c *state.Commit, n int) { c.PutIndex = append(c.PutIndex, entry(n)) }),
		"removals": longest(maxCommits, func(c *state.Commit, n int) {
			if c.Remove = n%maxCommits > 0; c.Remove {
				c.Version, c.DeleteIndex = 1, append(c.DeleteIndex, entry(n))
			} else {
				row(c, n)
			}
		}),
		"prefixes of one actor": longest(1, func(c *state.Commit, n int) {
			prefix := fmt.Sprintf("%03d", n) + strings.Repeat("n", state.MaxNameBytes-3)
			c.DeletePrefixes = append(c.DeletePrefixes, prefix)
		}),
	} {
		if err := limits().Check(cs); err != nil {
			t.Fatal(err)
		}
		f := &fakeKV{answer: func(context.Context) error { return rpctypes.ErrGRPCTooManyOps }}
		store, _ := connect(t, f)
		store.keys = keyspace(prefix)
		if err := store.Commit(t.Context(), cs); f.txns.Load() != 1 {
			t.Errorf("%s: Commit = %v, and it was sent %d times", name, err, f.txns.Load())
			continue
		}
		if sent := proto.Size(f.last.Load()); sent > maxRequest || sent < maxBytes {
			t.Errorf("%s: %d bytes are sent, of at most %d", name, sent, maxRequest)
		} else {
			t.Logf("%s: %d bytes are sent, of at most %d", name, sent, maxRequest)
		}
	}
}

// TestAgendaAsksTheLeader checks that Agenda sends a linearizable read. A serializable read of one member could miss
// commits that were applied before.
func TestAgendaAsksTheLeader(t *testing.T) {
	f := &fakeKV{answer: func(context.Context) error { return rpctypes.ErrGRPCTooManyOps }}
	store, _ := connect(t, f)
	if _, err := store.Agenda(t.Context(), state.Shard{Kind: "k", Number: 1}, "a", 7); err == nil {
		t.Error("Agenda ignored an error")
	}
	sent := f.last.Load()
	if len(sent.Compare) > 0 || len(sent.Success) != 1 {
		t.Fatalf("Agenda sent %v", sent)
	}
	if r := sent.Success[0].GetRequestRange(); r.Serializable || r.Limit != 7 || r.SortOrder != pb.RangeRequest_NONE {
		t.Errorf("Agenda sent %v", r)
	}
}

// TestFencesAreComparedOnce checks that commits of one shard share one comparison of the fence.
func TestFencesAreComparedOnce(t *testing.T) {
	cs := make([]state.Commit, maxCommits)
	for i := range cs {
		cs[i].Actor = state.Actor{Shard: state.Shard{Kind: "k", Number: uint32(i % 3)}, Key: "a"}
		cs[i].Fence = state.Fence{Epoch: 1, Session: "s"}
	}
	if n, want := len(keyspace("/cajun/test/").commitRequest(cs).Compare), maxCommits+3; n != want {
		t.Errorf("%d conditions, want %d", n, want)
	}
}

// TestUnreadReason checks the case that etcd refuses a commit, and that the reason cannot be read. The journal then
// reads what is stored.
func TestUnreadReason(t *testing.T) {
	answers := []error{nil, rpctypes.ErrGRPCTimeout}
	f := &fakeKV{}
	f.answer = func(context.Context) error {
		err := answers[0]
		answers = answers[1:]
		return err
	}
	store, _ := connect(t, f)
	if err := store.Commit(t.Context(), aCommit()); err == nil || definite(err) || !strings.Contains(err.Error(), "refused") {
		t.Errorf("Commit = %v", err)
	}
}

// script is an etcd server that gives the next answer to each transaction.
type script struct {
	pb.UnimplementedKVServer
	answers []func() (*pb.TxnResponse, error)
}

func (s *script) Txn(context.Context, *pb.TxnRequest) (*pb.TxnResponse, error) {
	answer := s.answers[0]
	s.answers = s.answers[1:]
	return answer()
}

// TestNoSpaceAfterRemoval checks that Commit finds the result of commits that have used up the space, if the first of
// them removes an actor.
func TestNoSpaceAfterRemoval(t *testing.T) {
	remove := aCommit()[0]
	write := aCommit()[0]
	remove.Version = 1
	remove.Remove = true
	write.Actor.Key, write.Record = "b", []byte("new")
	fence := &mvccpb.KeyValue{Key: []byte("f"), Value: []byte(encodeFence(remove.Fence)), Version: 1}
	read := func(kvs ...*mvccpb.KeyValue) func() (*pb.TxnResponse, error) {
		resp := &pb.TxnResponse{Header: &pb.ResponseHeader{}, Succeeded: true}
		for _, kv := range kvs {
			found := &pb.RangeResponse{}
			if kv != nil {
				found.Kvs = []*mvccpb.KeyValue{kv}
			}
			resp.Responses = append(resp.Responses, &pb.ResponseOp{Response: &pb.ResponseOp_ResponseRange{ResponseRange: found}})
		}
		return func() (*pb.TxnResponse, error) { return resp, nil }
	}
	noSpace := func() (*pb.TxnResponse, error) { return nil, rpctypes.ErrGRPCNoSpace }
	a := &mvccpb.KeyValue{Key: []byte("a"), Version: 1}
	b := &mvccpb.KeyValue{Key: []byte("b"), Version: 1, Value: write.Record}
	store, _ := connectTo(t, &script{answers: []func() (*pb.TxnResponse, error){noSpace, read(fence, nil, fence, b), read(b)}})
	if err := store.Commit(t.Context(), []state.Commit{remove, write}); err != nil {
		t.Errorf("applied commits: %v", err)
	}
	store, _ = connectTo(t, &script{answers: []func() (*pb.TxnResponse, error){noSpace, read(fence, a, fence, nil)}})
	if err := store.Commit(t.Context(), []state.Commit{remove, write}); !errors.Is(err, state.ErrFull) {
		t.Errorf("commits that were not applied: %v, want ErrFull", err)
	}
}
