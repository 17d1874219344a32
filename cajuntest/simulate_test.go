package cajuntest

import (
	"context"
	"errors"
	"path"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation"
	mistakesv1 "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/engine"
)

// internal/test/searches/seededbugs has most tests of Simulate.

type simOrder struct{ state *mistakesv1.Value }

func (o *simOrder) Get(context.Context, *mistakesv1.Value) (*mistakesv1.Value, error) {
	return o.state, nil
}

// simShop charges a card for each order. Its fake has no mutex.
type simShop struct {
	s       *Sim
	charges map[string]bool
}

func (shop simShop) host() cajun.Option {
	return mistakesv1cajun.HostOrder(func(_ *cajun.Self, s *mistakesv1.Value) (*simOrder, error) { return &simOrder{s}, nil }, shop)
}

func (shop simShop) Fulfil(p *cajun.Process[*simOrder], _ *mistakesv1.Value) error {
	err := p.Step("pay", func(ctx context.Context, key string) error {
		return shop.s.Outside(ctx, "charge", func() { shop.charges[key] = true })
	})
	p.Sleep("pack", time.Hour)
	return errors.Join(err, p.Turn("paid", func(_ context.Context, o *simOrder) error { o.state.Number++; return nil }))
}

func (shop simShop) Quote(_ *cajun.Process[*simOrder], r *mistakesv1.Value) (*mistakesv1.Value, error) {
	return r, nil
}

// twoOrders is a correct scenario.
func twoOrders(s *Sim) {
	shop := simShop{s, map[string]bool{}}
	client := s.Start(2, shop.host())
	s.Next(shop.host())
	for i, name := range []string{"a", "b"} {
		s.Worker(name, func(ctx context.Context) {
			s.Sleep(ctx, time.Duration(i)*time.Minute)
			if err := mistakesv1cajun.NewOrderPid(client, name).Fulfil(cajun.WithIdempotencyKey(ctx, name), &mistakesv1.Value{}); err != nil {
				s.Error(err)
			}
		})
	}
	s.Settle(2 * time.Hour)
	for _, name := range []string{"a", "b"} {
		if v, err := mistakesv1cajun.NewOrderPid(client, name).Get(s.Context(), &mistakesv1.Value{}); v.GetNumber() != 1 || len(shop.charges) != 2 {
			s.Errorf("the order %s is {%v} after %d charges (error: %v)", name, v, len(shop.charges), err)
		}
	}
}

// TestSimulatedFaults shows the faults of a simulation to the race detector, because the tests of users run with it.
func TestSimulatedFaults(t *testing.T) {
	for _, plan := range []string{
		"1; crash at a has called Order/a.Fulfil#1; kill at step Order/a pay ends#1; pause at step Order/b pay begins#1",
		"1; deploy at a calls Order/a.Fulfil#1; lose-reply at outside charge#1; roll-back at b calls Order/b.Fulfil#1",
		"1; undo at start#1; store at a calls Order/a.Fulfil#1; close at step Order/b pay begins#1; evict at turn Order/b paid returns#1",
		"1; link at a calls Order/a.Fulfil#1; late at commit Order/a#1; clock at b calls Order/b.Fulfil#1; partition at turn Order/a paid begins#1",
	} {
		Replay(t, plan, twoOrders)
	}
}

// undrainable is a cluster whose metadata store refuses the begin of each drain.
type undrainable struct {
	simulation.Cluster
	refused *atomic.Int32
}

func (c undrainable) Launch(isClient bool, program, last cajun.Option) (int, error) {
	return c.Cluster.Launch(isClient, program, cajun.Options(last, extend.WithConfig(func(cfg *engine.Config) error {
		cfg.Metadata = refusingDrains{cfg.Metadata, c.refused}
		return nil
	})))
}

type refusingDrains struct {
	metadata.Store
	refused *atomic.Int32
}

func (s refusingDrains) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if slices.ContainsFunc(t.Then, func(op metadata.Op) bool {
		m, err := member.Decode(path.Base(op.Key), metadata.Entry{Value: op.Value})
		return err == nil && m.Draining
	}) {
		s.refused.Add(1)
		return metadata.Result{}, errors.New("the request is lost")
	}
	return s.Store.Commit(ctx, t)
}

// TestDeploymentAfterFailedDrain checks that an old node does not stay. It would keep its actors, and fail their calls.
func TestDeploymentAfterFailedDrain(t *testing.T) {
	var refused atomic.Int32
	scenario := simulated(twoOrders)
	scenario.NewCluster = func(t testing.TB) simulation.Cluster { return undrainable{newSimCluster(t), &refused} }
	simulation.Replay(t, "1; deploy at b calls Order/b.Fulfil#1", scenario)
	if refused.Load() != 2 {
		t.Errorf("%d drains have failed, want 2", refused.Load())
	}
}
