package transactions

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/internal/base/rowspec"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
)

// onServer runs histories with collections and all sorts of faults. open returns an empty store for each of them.
func onServer(t *testing.T, ways []way, open func(name string) (backend, error)) {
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
	onServer(t, nil, func(name string) (backend, error) {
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
	onServer(t, nil, func(name string) (backend, error) { return etcdstate.New(client, "/"+name+"/") })
}

// TestRandomRowsSpread has one actor in each transaction, because a transaction cannot use two databases.
func TestRandomRowsSpread(t *testing.T) {
	onServer(t, []way{waySingle, wayBox}, func(string) (backend, error) {
		return spread.New(memstate.New(), memstate.New(), memstate.New()), nil
	})
}

// A server is a store outside of the bubble. Goroutines outside make its requests, and the fake time stands still while a caller waits
// for one of them. So a real database gets the same faults as the store in memory, and no call times out because the machine is busy.
type server struct {
	backend
	idle chan *courier
}

// A courier runs functions outside of the bubble. Its channels were made there.
type courier struct {
	work chan func()
	done chan struct{}
}

// outside returns a server for a store. Call it outside of the bubble.
func outside(store backend) (s *server, stop func()) {
	const couriers = 8
	s = &server{store, make(chan *courier, couriers)}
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
	return s, func() {
		for range couriers {
			close((<-s.idle).work)
		}
		running.Wait()
	}
}

// run lets a courier call f. The context of f has only the values of ctx, because its channel belongs to the bubble.
func (s *server) run(ctx context.Context, f func(context.Context)) {
	c := <-s.idle
	c.work <- func() { f(context.WithoutCancel(ctx)) }
	<-c.done
	s.idle <- c
}

func (s *server) Bind(ctx context.Context, id string) (err error) {
	s.run(ctx, func(ctx context.Context) { err = s.backend.Bind(ctx, id) })
	return err
}

func (s *server) Cluster(ctx context.Context) (id string, err error) {
	s.run(ctx, func(ctx context.Context) { id, err = s.backend.Cluster(ctx) })
	return id, err
}

func (s *server) Seal(ctx context.Context, seals []state.Seal) (errs []error) {
	s.run(ctx, func(ctx context.Context) { errs = s.backend.Seal(ctx, seals) })
	return errs
}

func (s *server) Fences(ctx context.Context, after state.Shard, limit int) (seals []state.Seal, err error) {
	s.run(ctx, func(ctx context.Context) { seals, err = s.backend.Fences(ctx, after, limit) })
	return seals, err
}

func (s *server) Load(ctx context.Context, a state.Actor, fence state.Fence) (stored state.Snapshot, err error) {
	s.run(ctx, func(ctx context.Context) { stored, err = s.backend.Load(ctx, a, fence) })
	return stored, err
}

func (s *server) Commit(ctx context.Context, commits []state.Commit) (err error) {
	s.run(ctx, func(ctx context.Context) { err = s.backend.Commit(ctx, commits) })
	return err
}

func (s *server) Agenda(ctx context.Context, shard state.Shard, after string, limit int) (entries []state.Entry, err error) {
	s.run(ctx, func(ctx context.Context) { entries, err = s.backend.Agenda(ctx, shard, after, limit) })
	return entries, err
}

func (s *server) AgendaShards(ctx context.Context, kind string, from uint32, limit int) (shards []uint32, err error) {
	s.run(ctx, func(ctx context.Context) { shards, err = s.backend.AgendaShards(ctx, kind, from, limit) })
	return shards, err
}

func (s *server) Find(ctx context.Context, r state.Range) (found []state.Found, err error) {
	s.run(ctx, func(ctx context.Context) { found, err = s.backend.Find(ctx, r) })
	return found, err
}

func (s *server) Scan(ctx context.Context, shard state.Shard, after string, limit int) (stored []state.Stored, err error) {
	s.run(ctx, func(ctx context.Context) { stored, err = s.backend.Scan(ctx, shard, after, limit) })
	return stored, err
}

func (s *server) Rows(ctx context.Context, q state.RowQuery) (page state.RowPage, err error) {
	s.run(ctx, func(ctx context.Context) { page, err = s.backend.Rows(ctx, q) })
	return page, err
}

func (s *server) Count(ctx context.Context, r state.Range) (n int, err error) {
	s.run(ctx, func(ctx context.Context) { n, err = s.backend.Count(ctx, r) })
	return n, err
}

// Read calls yield inside of the bubble.
func (s *server) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) (err error) {
	var all []state.FoundActor
	s.run(ctx, func(ctx context.Context) {
		err = s.backend.Read(ctx, r, row, func(a state.FoundActor) bool { all = append(all, a); return true })
	})
	slices.Values(all)(yield)
	return err
}

// Close leaves the store to the test that has opened it.
func (s *server) Close() error { return nil }

// Limits has no watcher of failovers, because that would use the connections from inside of the bubble.
func (s *server) Limits() state.Limits {
	l := s.backend.Limits()
	l.Losses = nil
	return l
}
