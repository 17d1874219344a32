//go:build slow

package etcdtest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/state"
)

// meter counts the transactions of a store, the bytes of their responses, and the keys that etcd sorts.
type meter struct {
	store                   state.Store
	t                       *testing.T
	requests, bytes, sorted atomic.Int64
	// held stops the requests while a test has it.
	held sync.RWMutex
}

var (
	meterShard = state.Shard{Kind: "k"}
	meterFence = state.Fence{Epoch: 1, Session: "s"}
)

func newMeter(t *testing.T) *meter {
	m := &meter{t: t}
	client, err := clientv3.New(clientv3.Config{Endpoints: start(t).Endpoints(), DialOptions: []grpc.DialOption{grpc.WithChainUnaryInterceptor(m.count)}})
	if err != nil {
		t.Fatal(err)
	}
	m.store = stores(client)(t)
	t.Cleanup(func() { m.store.Close(); client.Close() })
	if err := errors.Join(m.store.Seal(t.Context(), []state.Seal{{Shard: meterShard, Fence: meterFence}})...); err != nil {
		t.Fatal(err)
	}
	return m
}

func (m *meter) count(ctx context.Context, method string, req, reply any, c *grpc.ClientConn, send grpc.UnaryInvoker, opts ...grpc.CallOption) error {
	m.held.RLock()
	defer m.held.RUnlock()
	err := send(ctx, method, req, reply, c, opts...)
	if resp, ok := reply.(*pb.TxnResponse); ok && err == nil {
		m.requests.Add(1)
		m.bytes.Add(int64(proto.Size(resp)))
		for i, op := range req.(*pb.TxnRequest).GetSuccess() {
			if op.GetRequestRange().GetSortOrder() == pb.RangeRequest_DESCEND {
				m.sorted.Add(resp.Responses[i].GetResponseRange().GetCount())
			}
		}
	}
	return err
}

// fill writes n rows beside the record of an actor, and as many into a collection.
func (m *meter) fill(key string, n, size int) state.Actor {
	a := state.Actor{Shard: meterShard, Key: key}
	rows := make([]state.Row, n)
	for i := range rows {
		rows[i] = state.Row{Name: fmt.Sprintf("k/%05d", i), Value: make([]byte, size)}
	}
	for version, part := range slices.Collect(slices.Chunk(rows, min(120, 400<<10/size))) {
		err := m.store.Commit(m.t.Context(), []state.Commit{{Actor: a, Fence: meterFence, Version: uint64(version), Put: part,
			Collections: []state.CollectionChange{{Collection: 1 << 32, Put: part}}}})
		if err != nil {
			m.t.Fatal(err)
		}
	}
	return a
}

// want checks what a function costs.
func (m *meter) want(what string, requests, bytes int64, f func() error) {
	m.t.Helper()
	m.requests.Store(0)
	m.bytes.Store(0)
	m.sorted.Store(0)
	if err := f(); err != nil || m.requests.Load() > requests || m.bytes.Load() > bytes || m.sorted.Load() > 1100 {
		m.t.Errorf("%s: %d requests, %d bytes, %d sorted keys, %v", what, m.requests.Load(), m.bytes.Load(), m.sorted.Load(), err)
	}
}

// waitingContext reports when a load begins to wait.
type waitingContext struct {
	context.Context
	waits func()
}

func (c waitingContext) Done() <-chan struct{} { c.waits(); return c.Context.Done() }

func TestCostOfRows(t *testing.T) {
	m := newMeter(t)
	many := m.fill("many", 3000, 100)
	large := m.fill("z", 60, 100<<10)
	for _, descending := range []bool{false, true} {
		page := func(a state.Actor) func() error {
			return func() error {
				_, err := m.store.Rows(t.Context(), state.RowQuery{Actor: a, Collection: 1 << 32, Spans: []state.Span{state.AllKeys()},
					Limit: 60, Descending: descending})
				return err
			}
		}
		m.want("a page of small rows", 12, 100<<10, page(many))
		m.want("a page of large rows", 3, 2*state.PageBytes, page(large))
	}
	cut := state.WithFirstRows(t.Context(), &state.FirstRows{Prefixes: []string{"k/"}, Limit: 20})
	m.want("a load", 2, 30<<10, func() error { _, err := m.store.Load(cut, many, meterFence); return err })
	m.want("a scan", 2, 8<<20, func() error { _, err := m.store.Scan(cut, meterShard, "", 1); return err })
	m.want("100 loads", 2*(4+4), 100*30<<10, func() error {
		var waiting, all sync.WaitGroup
		errs := make([]error, 100)
		m.held.Lock()
		for i := range errs {
			waiting.Add(1)
			all.Go(func() { _, errs[i] = m.store.Load(waitingContext{cut, sync.OnceFunc(waiting.Done)}, many, meterFence) })
		}
		waiting.Wait()
		m.held.Unlock()
		all.Wait()
		return errors.Join(errs...)
	})
}
