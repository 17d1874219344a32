package bench

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// echo is an actor without state that returns its request.
type echo struct{ benchv1cajun.UnimplementedEcho }

func (echo) Echo(_ context.Context, r *benchv1.EchoRequest) (*benchv1.EchoReply, error) {
	return &benchv1.EchoReply{Payload: r.GetPayload()}, nil
}

func (e echo) EchoShared(ctx context.Context, r *benchv1.EchoRequest) (*benchv1.EchoReply, error) {
	return e.Echo(ctx, r)
}

// counter is an actor with durable state.
type counter struct{ state *benchv1.CounterState }

func (c *counter) Add(_ context.Context, r *benchv1.AddRequest) (*benchv1.AddReply, error) {
	c.state.Sum += r.GetAmount()
	return &benchv1.AddReply{Sum: c.state.Sum}, nil
}

func quiet() *slog.Logger { return slog.New(slog.DiscardHandler) }

func hosts() cajun.Option {
	return cajun.Options(
		benchv1cajun.HostEcho(func(*cajun.Self) (echo, error) { return echo{}, nil }),
		benchv1cajun.HostCounter(func(_ *cajun.Self, s *benchv1.CounterState) (*counter, error) { return &counter{s}, nil }),
		benchv1cajun.HostAccount(func(self *cajun.Self, s *benchv1.AccountState) (*account, error) { return &account{self, s}, nil }),
	)
}

// startCajun starts a node that uses etcd for its metadata and its state.
func startCajun(etcd string, opts ...cajun.Option) (*cajun.Node, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	stores := cajunetcd.With(clientv3.Config{Endpoints: []string{etcd}})
	return cajun.Start(ctx, stores, cajun.WithLogger(quiet()), cajun.Options(opts...))
}

func serveCajun(etcd string) (address string, stop func(), err error) {
	node, err := startCajun(etcd, hosts())
	if err != nil {
		return "", nil, err
	}
	return node.ID(), func() { node.Close() }, nil
}

// dialCajun returns a call to one actor per caller. If cancellable is true, the calls have a context that can be
// cancelled.
func dialCajun(cancellable bool) func(etcd, address string) (func(int) error, func(), error) {
	return func(etcd, _ string) (func(int) error, func(), error) {
		node, err := startCajun(etcd, cajun.WithClientOnly())
		if err != nil {
			return nil, nil, err
		}
		pids := make([]benchv1cajun.EchoPid, maxCallers)
		for i := range pids {
			pids[i] = benchv1cajun.NewEchoPid(node, fmt.Sprint("actor-", i))
		}
		ctx := context.Background()
		cancel := func() {}
		if cancellable {
			ctx, cancel = context.WithCancel(ctx)
		}
		req := &benchv1.EchoRequest{Payload: make([]byte, 32)}
		call := func(caller int) error {
			_, err := pids[caller].Echo(ctx, req)
			return err
		}
		return call, func() { cancel(); node.Close() }, nil
	}
}

// startAlone starts a node that stores everything in memory.
func startAlone(b *testing.B) *cajun.Node {
	b.Helper()
	meta := memmeta.New()
	records := memstate.New()
	b.Cleanup(func() {
		meta.Close()
		records.Close()
	})
	node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithLogger(quiet()), hosts())
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })
	return node
}
