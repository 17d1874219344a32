//go:build slow

package clustertest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

type auction struct{ state *probev1.AuctionState }

func (a *auction) Put(_ context.Context, r *probev1.PutRequest) (*probev1.PutResponse, error) {
	a.state.Seller = r.GetState().GetSeller()
	return new(probev1.PutResponse), nil
}

// countedQueries counts the requests of queries. Scan fails, so the node builds no index again.
type countedQueries struct {
	ignoresWitness bool
	requests       atomic.Int64
}

func (s *countedQueries) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Scan: s.scan, Find: s.find, Count: s.count, Read: s.read})
}

func (s *countedQueries) pass(r state.Range) state.Range {
	s.requests.Add(1)
	if s.ignoresWitness {
		r.Witness = nil
	}
	return r
}

// inQuery is a key in the context of a query.
type inQuery struct{}

func (s *countedQueries) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if ctx.Value(inQuery{}) != nil {
		s.requests.Add(1)
	}
	return next(ctx, a, f)
}

func (s *countedQueries) scan(context.Context, state.Shard, string, int, statetest.ScanFunc) ([]state.Stored, error) {
	return nil, errors.New("the test allows no pass over the actors")
}

func (s *countedQueries) find(ctx context.Context, r state.Range, next statetest.FindFunc) ([]state.Found, error) {
	return next(ctx, s.pass(r))
}

func (s *countedQueries) count(ctx context.Context, r state.Range, next statetest.CountFunc) (int, error) {
	return next(ctx, s.pass(r))
}

func (s *countedQueries) read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool, next statetest.ReadFunc) error {
	return next(ctx, s.pass(r), row, yield)
}

func TestRequestsOfQueries(t *testing.T) {
	t.Parallel()
	t.Run("memory", func(t *testing.T) { testQueries(t, memstate.New(), new(countedQueries), 1) })
	t.Run("no witness", func(t *testing.T) { testQueries(t, memstate.New(), &countedQueries{ignoresWitness: true}, 2) })
	t.Run("spread", func(t *testing.T) {
		testQueries(t, spread.New(memstate.New(), (&countedQueries{ignoresWitness: true}).wrap(memstate.New())), new(countedQueries), 2)
	})
	t.Run("postgres", func(t *testing.T) {
		store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		testQueries(t, store, new(countedQueries), 1)
	})
	t.Run("etcd", func(t *testing.T) {
		thorough.Only(t, "a second store takes long")
		server, err := embedetcd.Start(t.Context(), t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Close() })
		client, err := clientv3.New(server.Config())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { client.Close() })
		store, err := etcdstate.New(client, "/state/")
		if err != nil {
			t.Fatal(err)
		}
		testQueries(t, store, new(countedQueries), 1)
	})
}

// queries has the ways to ask for the auctions of a seller. Each returns how many it has found, and leaves its loop at the first one.
func queries(node *cajun.Node) map[string]func(context.Context, string) (int, error) {
	sellers := probev1cajun.AuctionsBySeller(node)
	return map[string]func(context.Context, string) (int, error){
		"count": func(ctx context.Context, seller string) (int, error) { return sellers.Is(seller).Count(ctx) },
		"keys": func(ctx context.Context, seller string) (int, error) {
			page, _, err := sellers.Is(seller).Page(ctx, "")
			return len(page), err
		},
		"states": func(ctx context.Context, seller string) (int, error) {
			for _, err := range sellers.Is(seller).States(ctx) {
				return 1, err
			}
			return 0, nil
		},
	}
}

// testQueries counts the requests of queries. Then it makes the index incomplete behind the back of the nodes, as a node without the
// index does when it joins. Each kind of query has its own node, so each one begins with an outdated status.
func testQueries(t *testing.T, inner state.Store, counter *countedQueries, requests int64) {
	store := counter.wrap(inner)
	ctx := context.WithValue(t.Context(), inQuery{}, true)
	c := cajuntest.Start(t, 3, cajun.WithState(store),
		probev1cajun.HostAuction(func(_ *cajun.Self, s *probev1.AuctionState) (*auction, error) { return &auction{s}, nil }))
	put := &probev1.PutRequest{State: &probev1.AuctionState{Seller: "Mei"}}
	if _, err := probev1cajun.NewAuctionPid(c.Node(0), "a").Put(t.Context(), put); err != nil {
		t.Fatal(err)
	}
	ways := []string{"count", "keys", "states"}
	for i, way := range ways {
		for n, seller := range []string{"Mei", "Mei", "nobody"} {
			counter.requests.Store(0)
			found, err := queries(c.Node(i))[way](ctx, seller)
			if err != nil || (found == 1) != (seller == "Mei") {
				t.Errorf("%s of %s: %d, %v", way, seller, found, err)
			}
			most := requests
			if requests > 1 && way == "states" {
				most++ // before the first state, and after the last one
			}
			if got := counter.requests.Load(); (n > 0 && got > most) || got < requests {
				t.Errorf("%s of %s: %d requests, want %d", way, seller, got, requests)
			}
		}
	}
	if err := coverage.Join(t.Context(), store, probev1cajun.AuctionKind, nil); err != nil {
		t.Fatal(err)
	}
	for i, way := range ways {
		if found, err := queries(c.Node(i))[way](ctx, "Mei"); !errors.As(err, new(*cajun.IndexBuildingError)) {
			t.Errorf("%s of an incomplete index: %d, %v", way, found, err)
		}
	}
}
