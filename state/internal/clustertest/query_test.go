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
	"github.com/cajun-go/cajun/internal/commit/coverage"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
)

type auction struct{ state *probev1.AuctionState }

func (a *auction) Put(_ context.Context, r *probev1.PutRequest) (*probev1.PutResponse, error) {
	a.state.Seller = r.GetState().GetSeller()
	return new(probev1.PutResponse), nil
}

// countedQueries counts the requests of queries. Scan fails, so the node builds no index again.
type countedQueries struct {
	state.Store
	ignoresWitness bool
	requests       atomic.Int64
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

func (s *countedQueries) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	if ctx.Value(inQuery{}) != nil {
		s.requests.Add(1)
	}
	return s.Store.Load(ctx, a, f)
}

func (s *countedQueries) Scan(context.Context, state.Shard, string, int) ([]state.Stored, error) {
	return nil, errors.New("the test allows no pass over the actors")
}

func (s *countedQueries) Find(ctx context.Context, r state.Range) ([]state.Found, error) {
	return s.Store.Find(ctx, s.pass(r))
}

func (s *countedQueries) Count(ctx context.Context, r state.Range) (int, error) {
	return s.Store.Count(ctx, s.pass(r))
}

func (s *countedQueries) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	return s.Store.Read(ctx, s.pass(r), row, yield)
}

func TestRequestsOfQueries(t *testing.T) {
	t.Parallel()
	t.Run("memory", func(t *testing.T) { testQueries(t, &countedQueries{Store: memstate.New()}, 1) })
	t.Run("older store", func(t *testing.T) { testQueries(t, &countedQueries{Store: memstate.New(), ignoresWitness: true}, 2) })
	t.Run("spread", func(t *testing.T) {
		testQueries(t, &countedQueries{Store: spread.New(memstate.New(), &countedQueries{Store: memstate.New(), ignoresWitness: true})}, 2)
	})
	t.Run("postgres", func(t *testing.T) {
		store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		testQueries(t, &countedQueries{Store: store}, 1)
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
		testQueries(t, &countedQueries{Store: store}, 1)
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
func testQueries(t *testing.T, store *countedQueries, requests int64) {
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
			store.requests.Store(0)
			found, err := queries(c.Node(i))[way](ctx, seller)
			if err != nil || (found == 1) != (seller == "Mei") {
				t.Errorf("%s of %s: %d, %v", way, seller, found, err)
			}
			most := requests
			if requests > 1 && way == "states" {
				most++ // before the first state, and after the last one
			}
			if got := store.requests.Load(); (n > 0 && got > most) || got < requests {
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
