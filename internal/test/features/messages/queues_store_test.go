package messages

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// watchedStore notes what is stored, and lets a test change what is read.
type watchedStore struct {
	memory *memstate.Store
	mu     sync.Mutex
	// actors has the actors with a queue, and backlogs the IDs of their collections.
	actors   map[state.Actor]bool
	backlogs map[uint64]bool
	damage   func([]state.Row) []state.Row
}

func (s *watchedStore) open() state.Store {
	return statetest.Wrap(s.memory, statetest.Hooks{Commit: s.commit, Rows: s.readRows})
}

func newWatchedStore() *watchedStore {
	return &watchedStore{memory: memstate.New(), actors: make(map[state.Actor]bool), backlogs: make(map[uint64]bool)}
}

func (s *watchedStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	for _, c := range commits {
		for _, change := range c.Collections {
			s.actors[c.Actor] = true
			s.backlogs[change.Collection] = true
		}
	}
	s.mu.Unlock()
	return next(ctx, commits)
}

func (s *watchedStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	page, err := next(ctx, q)
	if s.damage != nil && (collection.Header{ID: q.Collection}).IsBacklog() {
		page.Rows = s.damage(slices.Clone(page.Rows))
	}
	return page, err
}

// names returns the names of the stored rows of the actors with a backlog. Those in a collection begin with its ID.
func (s *watchedStore) names(t testing.TB) (names []string) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	for a := range s.actors {
		for _, id := range append(slices.Sorted(maps.Keys(s.backlogs)), state.RecordRows) {
			page, err := s.memory.Rows(t.Context(), state.RowQuery{Actor: a, Collection: id, Spans: []state.Span{state.AllKeys()}, Limit: 1000})
			if err != nil {
				t.Fatal(err)
			}
			for _, row := range page.Rows {
				if id != state.RecordRows {
					row.Name = fmt.Sprintf("%x:%s", id, row.Name)
				}
				names = append(names, row.Name)
			}
		}
	}
	return names
}

// The names of rows and collections are a format. Other ones would lose the queues in the stores of users.
func TestStoredNamesOfQueues(t *testing.T) {
	for method, want := range map[string]uint32{"Deliver": 0x4955b9ae, "A": 0x440bf6cc} {
		if got := collection.BacklogOf(method); got != want {
			t.Errorf("the backlog of %s has the number %#x, want %#x", method, got, want)
		}
	}
	store := newWatchedStore()
	withClerks(t, func(w *clerks) {
		w.deploy(queued(cajun.QueueOptions{}))
		w.pause(w.method(0))
		w.send(w.method(0), span(1, 67)...)
		w.want(0)
		names := store.names(w.TB)
		for _, want := range []string{"q/A", "r/\x44\x0b\xf6\xcc\x00\x00\x00\x00", "440bf6cc00000000:\x00\x00\x00\x00\x00\x00\x00\x01",
			"440bf6cc00000000:\x00\x00\x00\x00\x00\x00\x00\x02"} {
			if !slices.Contains(names, want) {
				w.Errorf("the store lacks %q, and has %q", want, names)
			}
		}
		if front := slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, "w/") || len(name) != 10 }); len(front) != 65 {
			w.Errorf("the front has the rows %q", front)
		}
	}, cajun.WithState(store.open()))
}

// TestQueuesInRealStores works off backlogs of small and of large elements in each store, with a kill in the middle.
func TestQueuesInRealStores(t *testing.T) {
	thorough.Only(t, "it starts PostgreSQL and etcd")
	postgres := func(t *testing.T) state.Store {
		store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
		if err != nil {
			t.Fatal(err)
		}
		return store
	}
	for name, open := range map[string]func(*testing.T) state.Store{
		"postgres": postgres,
		"spread":   func(t *testing.T) state.Store { return spread.New(postgres(t), postgres(t)) },
		"etcd": func(t *testing.T) state.Store {
			server, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { server.Close() })
			client, err := clientv3.New(server.Config())
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { client.Close() })
			store, err := etcdstate.New(client, "/queues/")
			if err != nil {
				t.Fatal(err)
			}
			return store
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store := open(t)
			t.Cleanup(func() { store.Close() })
			workOffWithKill(startWorkers(t, cajun.WithState(store)))
		})
	}
}

func workOffWithKill(w workers) {
	w.pause(w.worker.Strict)
	w.fill(strict, 5001, 5600)
	w.Must(cajun.QueueOf(w.worker.Strict).Clear(w.TB.Context()))
	w.fill(strict, 1, 1270)
	w.fillIn(withBaggage(w.Context(), "a"), 1271, 1500)
	for _, n := range span(1501, 1520) {
		w.Must(w.worker.Strict(w.TB.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 110<<10)}))
	}
	middle := make(chan struct{})
	killed := make(chan struct{})
	reach := sync.OnceFunc(func() { close(middle) })
	w.Change(func(c *queues.Code) {
		c.Job = func(ctx context.Context, r queues.Run) error {
			if r.Number == 700 {
				reach()
				select {
				case <-killed:
				case <-ctx.Done():
				}
			}
			return nil
		}
	})
	w.resume(w.worker.Strict)
	<-middle
	w.crashOwner()
	close(killed)
	w.Advance(time.Second)
	w.wantDone(span(1, 1520)...)
	w.fill(parallel, 1521, 1700)
	w.Advance(0)
	w.wantDoneInAnyOrder(span(1, 1700)...)
}
