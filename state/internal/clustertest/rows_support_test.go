//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

type row = probev1.ShelfRow

// watched counts what the nodes do with collections, and disturbs it.
type watched struct {
	inner                    state.Store
	reads, readRows, written atomic.Int64
	// failing is the number of reads of collections that still fail.
	failing atomic.Int64
	// hold is called before each commit that changes a collection, and beforeRead before each read of one. Both may be nil.
	hold, beforeRead atomic.Pointer[func()]

	mu sync.Mutex
	// collections has those that a commit has ever changed.
	collections map[state.Actor]map[uint64]bool
}

func (w *watched) wrapped() state.Store {
	return statetest.Wrap(w.inner, statetest.Hooks{Rows: w.rows, Commit: w.commit})
}

func (w *watched) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if q.Collection == state.RecordRows {
		return next(ctx, q)
	}
	if f := w.beforeRead.Load(); f != nil {
		(*f)()
	}
	if w.failing.Load() > 0 && w.failing.Add(-1) >= 0 {
		return state.RowPage{}, errors.New("the test has cut the connection")
	}
	page, err := next(ctx, q)
	w.reads.Add(1)
	w.readRows.Add(int64(len(page.Rows)))
	return page, err
}

func (w *watched) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		if f := w.hold.Load(); f != nil && len(c.Collections) > 0 {
			(*f)()
		}
		w.mu.Lock()
		for _, change := range c.Collections {
			if w.collections[c.Actor] == nil {
				w.collections[c.Actor] = make(map[uint64]bool)
			}
			w.collections[c.Actor][change.Collection] = true
			w.written.Add(int64(c.Size()))
		}
		w.mu.Unlock()
	}
	return next(ctx, commits)
}

// stored returns the number of rows that the store has for the actors with a key, also the deleted ones.
func (w *watched) stored(t *testing.T, key string) (n int) {
	t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	for actor, ids := range w.collections {
		for id := range ids {
			for span, more := state.AllKeys(), actor.Key == key; more; {
				page, err := w.inner.Rows(t.Context(), state.RowQuery{Actor: actor, Collection: id, Spans: []state.Span{span}, Limit: 1000})
				if err != nil {
					t.Fatal(err)
				}
				if n, more = n+len(page.Rows), page.More; more {
					span.From = page.Rows[len(page.Rows)-1].Name + "\x00"
				}
			}
		}
	}
	return n
}

// act is what a handler of a shelf does.
type act func(ctx context.Context, s *shelf) error

// shelves is a cluster whose actors run functions of the test.
type shelves struct {
	*cajuntest.Cluster
	store *watched
	mu    sync.Mutex
	acts  []act
	// onActivate has the hooks by the keys of actors.
	onActivate sync.Map
}

func startShelves(t *testing.T, store state.Store, nodes int, opts ...cajun.Option) *shelves {
	w := &shelves{store: &watched{inner: store, collections: make(map[state.Actor]map[uint64]bool)}}
	w.Cluster = cajuntest.Start(t, nodes, cajun.WithState(w.store.wrapped()), w.host(), cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(opts...))
	return w
}

func (w *shelves) host() cajun.Option {
	return cajun.Options(
		probev1cajun.HostShelf(func(self *cajun.Self, s *probev1.ShelfState) (*shelf, error) {
			return &shelf{probev1cajun.NewShelfCollections(self), w, self, s, nil}, nil
		}, shelfProcesses{}),
		probev1cajun.HostTray(func(self *cajun.Self, s *probev1.ShelfState) (*shelf, error) {
			return &shelf{probev1cajun.ShelfCollections(probev1cajun.NewTrayCollections(self)), w, self, s, nil}, nil
		}))
}

// request returns the request that runs a function.
func (w *shelves) request(f act) *probev1.ShelfRequest {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.acts = append(w.acts, f)
	return &probev1.ShelfRequest{Function: int64(len(w.acts) - 1)}
}

// write runs a function in a handler that may change the actor.
func (w *shelves) write(ctx context.Context, from cajun.Caller, key string, f act) error {
	_, err := probev1cajun.NewShelfPid(from, key).Write(ctx, w.request(f))
	return err
}

// do is write for a function that must succeed.
func (w *shelves) do(t *testing.T, key string, f act) {
	t.Helper()
	if err := w.write(t.Context(), w.Client(), key, f); err != nil {
		t.Fatal(err)
	}
}

// fill appends n lines.
func (w *shelves) fill(t *testing.T, key string, n int) {
	t.Helper()
	for ; n > 0; n -= 200 {
		w.do(t, key, appending(strings.Fields(strings.Repeat("x ", min(n, 200)))...))
	}
}

// unload removes all actors and their cached rows from memory.
func (w *shelves) unload() { w.Advance(2 * time.Minute) }

// crash kills the node of an actor, and starts it again.
func (w *shelves) crash(key string) {
	owner := w.Owner(probev1cajun.NewShelfPid(w.Client(), key))
	w.Kill(owner)
	w.Restart(owner)
}

// expect compares the lines of an actor, as pairs of number and text.
func (w *shelves) expect(t *testing.T, key, want string) {
	t.Helper()
	var got atomic.Value
	_, err := probev1cajun.NewShelfPid(w.Client(), key).Read(t.Context(), w.request(func(ctx context.Context, s *shelf) error {
		lines, err := s.Lines.Collect(ctx)
		got.Store(describe(lines))
		return err
	}))
	if err != nil || got.Load() != want {
		t.Errorf("%s has the lines %q, want %q: %v", key, got.Load(), want, err)
	}
}

func describe(rows []*row) string {
	var words []string
	for _, r := range rows {
		words = append(words, fmt.Sprint(r.GetName(), r.GetNumber(), r.GetText()))
	}
	return strings.Join(words, " ")
}

func appending(texts ...string) act {
	return func(ctx context.Context, s *shelf) error {
		for _, text := range texts {
			if err := s.Lines.Append(ctx, &row{Text: text}); err != nil {
				return err
			}
		}
		return nil
	}
}

// equal returns an error unless a read has the wanted rows.
func equal(want string) func(rows []*row, err error) error {
	return func(rows []*row, err error) error {
		if got := describe(rows); err == nil && got != want {
			return fmt.Errorf("got the rows %q, want %q", got, want)
		}
		return err
	}
}

type shelf struct {
	probev1cajun.ShelfCollections
	of      *shelves
	self    *cajun.Self
	state   *probev1.ShelfState
	request *probev1.ShelfRequest
}

func (s *shelf) OnActivate(ctx context.Context) error {
	if f, ok := s.of.onActivate.Load(s.self.Key()); ok {
		return f.(act)(ctx, s)
	}
	return nil
}

func (s *shelf) Tell(ctx context.Context, r *probev1.ShelfRequest) error {
	s.of.mu.Lock()
	f := s.of.acts[r.GetFunction()]
	s.of.mu.Unlock()
	s.request = r
	return f(ctx, s)
}

func (s *shelf) Write(ctx context.Context, r *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	return new(probev1.ShelfReply), s.Tell(ctx, r)
}

func (s *shelf) Read(ctx context.Context, r *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	return s.Write(ctx, r)
}

type shelfProcesses struct{}

// Work runs the function in a turn of a process.
func (shelfProcesses) Work(p *cajun.Process[*shelf], r *probev1.ShelfRequest) error {
	return p.Turn("act", func(ctx context.Context, s *shelf) error { return s.Tell(ctx, r) })
}
