package transactions

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// onServer runs histories with collections and all sorts of faults. open returns an empty store for each of them.
func onServer(t *testing.T, ways []way, open func(name string) (state.Store, error)) {
	runSeeds(t, thorough.Rounds(1, 3), func(seed uint64, sum *summary) {
		s := drawRowSettings(seed)
		s.Nodes, s.Faults = 3, allFaults()
		if ways != nil {
			s.Ways = ways
		}
		store, err := open(fmt.Sprint("seed", seed))
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		on, stop := outside(store)
		defer stop()
		runSeed(t, s, on, sum)
	})
}

func TestRandomRowsOnPostgres(t *testing.T) {
	thorough.Only(t, "it starts a PostgreSQL")
	server := pgtest.New(t, "fsync = off\n")
	tables := copiedTables(t)
	onServer(t, nil, func(name string) (state.Store, error) {
		store, err := pgstate.Open(t.Context(), server.Conn, pgstate.WithSchema(name))
		if err != nil {
			return nil, err
		}
		ctx, stop := context.WithCancel(t.Context())
		var views sync.WaitGroup
		defer views.Wait()
		defer stop() // so only the commits write the tables
		views.Go(func() { store.View(ctx, tables, slog.New(slog.DiscardHandler)) })
		db := pgtest.Connect(t, server.Conn)
		db.AwaitCopies(name, len(tables))
		t.Cleanup(func() { db.CompareCopies(name, len(tables)) })
		return store, nil
	})
}

// copiedTables returns the chains and their collections with the option sql_copy.
func copiedTables(t *testing.T) []state.Table {
	const kind = "histories.v1.Chain"
	tables := []state.Table{{Kind: kind, Name: kind, State: new(historiesv1.State).ProtoReflect().Descriptor(), HasCopy: true}}
	collections, err := rowspec.All(new(historiesv1.ChainRows).ProtoReflect().Descriptor())
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range collections {
		tables = append(tables, state.Table{Kind: kind, Name: kind, State: c.Row, HasCopy: true,
			Collection: &state.CollectionTable{Number: c.Number, Name: c.Name, Key: c.Key}})
	}
	return tables
}

func TestRandomRowsOnEtcd(t *testing.T) {
	thorough.Only(t, "it starts an etcd")
	server, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	client, err := clientv3.New(server.Config())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	onServer(t, nil, func(name string) (state.Store, error) { return etcdstate.New(client, "/"+name+"/") })
}

// TestRandomRowsSpread has one actor in each transaction, because a transaction cannot use two databases.
func TestRandomRowsSpread(t *testing.T) {
	onServer(t, []way{waySingle, wayBox}, func(string) (state.Store, error) {
		return spread.New(memstate.New(), memstate.New(), memstate.New()), nil
	})
}

// A server is a store outside of the bubble. Goroutines outside make its requests, and the fake time stands still while a caller waits
// for one of them. So a real database gets the same faults as the store in memory, and no call times out because the machine is busy.
type server struct {
	idle chan *courier
}

// A courier runs functions outside of the bubble. Its channels were made there.
type courier struct {
	work chan func()
	done chan struct{}
}

// outside returns a server for a store. Call it outside of the bubble.
func outside(store state.Store) (_ state.Store, stop func()) {
	const couriers = 8
	s := &server{make(chan *courier, couriers)}
	var running sync.WaitGroup
	for range couriers {
		c := &courier{make(chan func()), make(chan struct{})}
		s.idle <- c
		running.Go(func() {
			for f := range c.work {
				f()
				c.done <- struct{}{}
			}
		})
	}
	hooks := statetest.Hooks{
		Read:  readAll,
		View:  func(context.Context, []state.Table, *slog.Logger, statetest.ViewFunc) {}, // the test makes the views outside
		Close: func(func() error) error { return nil },                                   // the test has opened the store
		Limits: func(l state.Limits) state.Limits {
			l.Losses = nil // a watcher of failovers would use the connections from inside of the bubble
			return l
		},
	}
	return statetest.Wrap(statetest.Wrap(store, statetest.Hooks{Around: s.run}), hooks), func() {
		for range couriers {
			close((<-s.idle).work)
		}
		running.Wait()
	}
}

// run lets a courier make a request. Its context has only the values of ctx, because the channel of that belongs to the bubble.
func (s *server) run(ctx context.Context, _ statetest.Call, next func(context.Context) error) (err error) {
	c := <-s.idle
	c.work <- func() { err = next(context.WithoutCancel(ctx)) }
	<-c.done
	s.idle <- c
	return err
}

// readAll calls yield inside of the bubble.
func readAll(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool, next statetest.ReadFunc) error {
	var all []state.FoundActor
	err := next(ctx, r, row, func(a state.FoundActor) bool { all = append(all, a); return true })
	slices.Values(all)(yield)
	return err
}
