package nodes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowDisk is a database that stores one commit at a time. It needs 200 µs for that, and 50 µs for each actor.
type slowDisk struct {
	busy    chan struct{}
	commits *atomic.Int64
}

func (d slowDisk) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: d.commit})
}

func (d slowDisk) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	d.busy <- struct{}{}
	sleep.For(ctx, time.Duration(200+50*len(commits))*time.Microsecond)
	<-d.busy
	d.commits.Add(1)
	return next(ctx, commits)
}

// shop implements Office. A request that names a home is an order: a transaction of the customer, five of ten stocks, and the home's
// counter of orders.
type shop struct {
	self   *cajun.Self
	state  *officev1.Count
	random seed.Random
}

func (s *shop) Add(ctx context.Context, r *officev1.AddRequest) (*officev1.Count, error) {
	s.state.N++
	for i := 0; i <= 5 && r.GetOther() != ""; i++ {
		key := r.GetOther()
		if i < 5 {
			key = fmt.Sprint(key, "/", 2*i+s.random.IntN(2))
		}
		if _, err := officev1cajun.NewOfficePid(s.self, key).Add(ctx, new(officev1.AddRequest)); err != nil {
			return nil, err
		}
	}
	return s.state, nil
}

func (s *shop) Get(context.Context, *emptypb.Empty) (*officev1.Count, error) { return s.state, nil }

func (s *shop) Tell(ctx context.Context, r *officev1.AddRequest) error {
	_, err := s.Add(ctx, r)
	return err
}

// ordersPerSecond gives each node a database and 64 homes. Each home has a client that makes one order after the other, through any
// node. In fake time, processors are infinitely fast. So the rate shows only the waits for the network, for locks and for the databases.
func ordersPerSecond(t *testing.T, nodes int) (rate float64) {
	const window = 240 * time.Millisecond // about ten orders of each client
	random := seed.New(1, 2)              // fixed, because the test compares rates
	bubble.Test(t, func(t *testing.T) {
		var commits, orders atomic.Int64
		var stores []state.Store
		for range nodes {
			stores = append(stores, slowDisk{make(chan struct{}, 1), &commits}.wrap(memstate.New()))
		}
		c := neutral.Start(t, nodes, cajun.WithState(spread.New(stores...)),
			officev1cajun.HostOffice(func(self *cajun.Self, s *officev1.Count) (*shop, error) { return &shop{self, s, random}, nil }))
		c.Faults(link.Faults{Delay: 500 * time.Microsecond})
		made := make([]int64, 64*nodes)
		stop := repeatCalls(t, len(made), func(ctx context.Context, home int) error {
			customer := officev1cajun.NewOfficePid(c.Node(random.IntN(nodes)), tenant(home)+"/customer")
			_, err := customer.Add(ctx, &officev1.AddRequest{Other: tenant(home)})
			made[home]++
			orders.Add(1)
			return err
		})
		sleep.For(neutral.Context(t), window/2) // the homes find their nodes
		commits.Store(0)
		orders.Store(0)
		sleep.For(neutral.Context(t), window)
		rate = float64(orders.Load()) / window.Seconds()
		t.Logf("%d nodes and databases: %.0f orders per second, %.1f per commit", nodes, rate, float64(orders.Load())/float64(commits.Load()))
		stop()
		for home, want := range made {
			if got, err := officev1cajun.NewOfficePid(c.Node(0), tenant(home)).Get(neutral.Context(t), new(emptypb.Empty)); got.GetN() != want {
				t.Errorf("home %d has counted %d orders, %v; want %d", home, got.GetN(), err, want)
			}
		}
	})
	return rate
}

// TestScale checks that the orders grow with the nodes and databases. bench/README.md has its figures.
func TestScale(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	nodes := 3
	if thorough.On() {
		nodes = 12
	}
	// The limit is below the usual figure, because the sessions of the nodes and so their homes are random.
	factor := ordersPerSecond(t, nodes) / ordersPerSecond(t, 1)
	t.Logf("%d nodes make %.1f times the orders of one", nodes, factor)
	if factor < 0.85*float64(nodes) {
		t.Error("that is too few")
	}
}
