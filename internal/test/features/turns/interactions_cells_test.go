package turns

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

type (
	handler = func(context.Context, *cell) error
	script  = *seamsv1.Script
)

var errPlanned = errors.New("planned")

// cells is a cluster in fake time whose handlers run functions of the test.
type cells struct {
	*harness.World
	ctx   context.Context
	store *cellStore
	// entry is the node that makes the calls of the test, or nil for the first one of the Cluster.
	entry *cajun.Node
	// onActivate, onPassivate and onUndo have the hooks by the keys of their actors. Set them before the first call. Only visitors have
	// OnPassivate.
	onActivate, onPassivate, onUndo map[string]handler
	// onConstruct runs in the constructor of each cell, unless it is nil.
	onConstruct func(*cell)
	// process replaces the code of Flow, unless it is nil.
	process func(*cajun.Process[*cell]) error

	scripts harness.Scripts[handler]
	log     harness.Log
	keys    int
}

// withCells runs f with a new cluster. With a name, that is a subtest.
func withCells(t *testing.T, name string, nodes int, f func(*cells), opts ...cajun.Option) {
	if name != "" {
		t.Run(name, func(t *testing.T) { withCells(t, "", nodes, f, opts...) })
		return
	}
	bubble.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Minute) }) // the store may still sleep
		w := &cells{ctx: t.Context(), store: new(cellStore),
			onActivate: map[string]handler{}, onPassivate: map[string]handler{}, onUndo: map[string]handler{}}
		newCell := func(self *cajun.Self, s *seamsv1.State) (*cell, error) {
			c := &cell{Self: self, state: s, w: w, items: seamsv1cajun.NewCellCollections(self)}
			if w.onConstruct != nil {
				w.onConstruct(c)
			}
			return c, nil
		}
		w.World = harness.Start(t, nodes, cajun.WithState(w.store.open()), cajun.WithRowCache(1), seamsv1cajun.HostCell(newCell, cellProcesses{w}),
			seamsv1cajun.HostDesk(func(self *cajun.Self) (*cell, error) { return &cell{Self: self, state: new(seamsv1.State), w: w}, nil }, cellProcesses{w}),
			w.log.Option(), cajun.Options(opts...))
		if nodes > 1 { // all shards get their owners first, because a later move would run hooks
			for i := range 40 {
				w.want(fmt.Sprint(settler, i), 0, "")
			}
			time.Sleep(10 * time.Second)
		}
		f(w)
	})
}

// script returns a request whose handler is f.
func (w *cells) script(f handler) script { return &seamsv1.Script{Id: w.scripts.Add(f)} }

func add(n int64) handler {
	return func(_ context.Context, c *cell) error { c.state.Value += n; return nil }
}

func note(text string) handler {
	return func(_ context.Context, c *cell) error { c.state.Notes += text; return nil }
}

func pause(d time.Duration) handler {
	return func(context.Context, *cell) error { time.Sleep(d); return nil }
}

func put(name string) handler {
	return func(ctx context.Context, c *cell) error { return c.items.Items.Put(ctx, &seamsv1.Item{Name: name}) }
}

func remove(ctx context.Context, c *cell) error { return c.Delete(ctx) }
func fail(context.Context, *cell) error         { return errPlanned }
func leave(_ context.Context, c *cell) error    { c.Passivate(); return nil }

// refused runs a statement. The store refuses each one.
func refused(ctx context.Context, _ *cell) error {
	return actor.Execute(ctx, state.Statement{SQL: "insert"})
}

// all runs handlers up to the first error.
func all(steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		for _, step := range steps {
			if err := step(ctx, c); err != nil {
				return err
			}
		}
		return nil
	}
}

func call(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error { return errOf(c.cell(key).Do(ctx, c.w.script(all(steps...)))) }
}

// outside is call at AT_MOST_ONCE.
func outside(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return errOf(c.cell(key).Try(ctx, c.w.script(all(steps...))))
	}
}

func read(key string) handler {
	return func(ctx context.Context, c *cell) error { return errOf(c.cell(key).Get(ctx, new(seamsv1.Script))) }
}

func tell(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error { return c.cell(key).Tell(ctx, c.w.script(all(steps...))) }
}

func hint(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error { return c.cell(key).Hint(ctx, c.w.script(all(steps...))) }
}

// later sets a timer of the actor itself.
func later(f handler) handler {
	return func(ctx context.Context, c *cell) error {
		return cajun.Schedule(ctx, c.cell(c.Key()).Tell, c.w.script(f), cajun.Timer{Name: "later", After: time.Second})
	}
}

func (w *cells) cell(key string) seamsv1cajun.CellPid {
	if w.entry != nil {
		return seamsv1cajun.NewCellPid(w.entry, key)
	}
	return seamsv1cajun.NewCellPid(w.Node(0), key)
}

// check fails the test if err is not nil. Unlike Must, it does not end the test, so handlers and other goroutines may call it.
func (w *cells) check(err error) {
	w.Helper()
	if err != nil {
		w.Error(err)
	}
}

func (w *cells) try(ctx context.Context, key string, steps ...handler) error {
	return errOf(w.cell(key).Do(ctx, w.script(all(steps...))))
}

func (w *cells) do(key string, steps ...handler) {
	w.Helper()
	w.check(w.try(w.Context(), key, steps...))
}

func (w *cells) want(key string, value int64, notes string) {
	w.Helper()
	got, err := w.cell(key).Get(w.Context(), new(seamsv1.Script))
	w.check(err)
	if got.GetValue() != value || got.GetNotes() != notes {
		w.Errorf("%s has %d and %q, want %d and %q", key, got.GetValue(), got.GetNotes(), value, notes)
	}
}

// on returns the key of a new cell on a node.
func (w *cells) on(node int) string {
	for {
		w.keys++
		key := fmt.Sprint("cell", w.keys)
		w.want(key, 0, "")
		if w.Owner(w.cell(key)) == node {
			return key
		}
	}
}

// together begins functions right after each other, and waits for all.
func together(functions ...func()) {
	var wg sync.WaitGroup
	for _, f := range functions {
		wg.Go(f)
		time.Sleep(time.Microsecond)
	}
	wg.Wait()
}

// cell implements both kinds.
type cell struct {
	*cajun.Self
	state *seamsv1.State
	items seamsv1cajun.CellCollections
	w     *cells
	// held makes each undo renew the instance, unless it is nil.
	held func() int64
}

func (c *cell) cell(key string) seamsv1cajun.CellPid { return seamsv1cajun.NewCellPid(c.Self, key) }

func (c *cell) run(ctx context.Context, f handler) error {
	if f == nil {
		return nil
	}
	return f(ctx, c)
}

func (c *cell) Tell(ctx context.Context, s script) error {
	return c.run(ctx, c.w.scripts.Get(s.GetId()))
}

func (c *cell) Do(ctx context.Context, s script) (*seamsv1.State, error) {
	return c.state, c.Tell(ctx, s)
}
func (c *cell) Get(ctx context.Context, s script) (*seamsv1.State, error) { return c.Do(ctx, s) }
func (c *cell) Try(ctx context.Context, s script) (*seamsv1.State, error) { return c.Do(ctx, s) }
func (c *cell) Single(ctx context.Context, s script) error                { return c.Tell(ctx, s) }
func (c *cell) Once(ctx context.Context, s script) error                  { return c.Tell(ctx, s) }
func (c *cell) Hint(ctx context.Context, s script) error                  { return c.Tell(ctx, s) }
func (c *cell) Work(ctx context.Context, s script) error                  { return c.Tell(ctx, s) }
func (c *cell) OnActivate(ctx context.Context) error                      { return c.hook(ctx, c.w.onActivate) }
func (c *cell) OnUndo(ctx context.Context) error                          { return c.hook(ctx, c.w.onUndo) }

// settler begins the keys of the actors that give the shards their owners.
const settler = "first"

// hook runs the hook of the actor. A settler has none, because a move can run its hooks while the test sets those of others.
func (c *cell) hook(ctx context.Context, hooks map[string]handler) error {
	if strings.HasPrefix(c.Key(), settler) {
		return nil
	}
	return c.run(ctx, hooks[c.Key()])
}

type cellProcesses struct{ w *cells }

func (cellProcesses) Run(p *cajun.Process[*cell], s script) error {
	return p.Turn("run", func(ctx context.Context, c *cell) error { return c.Tell(ctx, s) })
}

func (ps cellProcesses) Await(p *cajun.Process[*cell], s script) error {
	cajun.Wait(p, "one", cajun.NoLimit, func(c *cell) (bool, bool) {
		if c.state.Value == -1 {
			panic(errPlanned)
		}
		return true, c.state.Value == 1
	})
	return ps.Run(p, s)
}

func (ps cellProcesses) Flow(p *cajun.Process[*cell], s script) error {
	if ps.w.process != nil {
		return ps.w.process(p)
	}
	return ps.Await(p, s)
}

func (ps cellProcesses) Ask(p *cajun.Process[*cell], s script) (*seamsv1.State, error) {
	return new(seamsv1.State), ps.Run(p, s)
}

// cellStore takes 2 ms for a commit, and refuses all statements, and the states with the word "invalid".
type cellStore struct {
	// failedReads is the number of the next reads of rows that fail, and fullCommits that of the commits without room.
	failedReads, fullCommits atomic.Int64
}

func (s *cellStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit, Rows: s.readRows, Limits: s.limits})
}

func (s *cellStore) limits(l state.Limits) state.Limits {
	l.Statements = 256
	l.SharesStatements = true
	return l
}

func (s *cellStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if s.failedReads.Add(-1) >= 0 {
		return state.RowPage{}, errPlanned
	}
	return next(ctx, q)
}

func (s *cellStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(2 * time.Millisecond)
	if s.fullCommits.Add(-1) >= 0 {
		return state.ErrFull
	}
	for _, c := range commits {
		if bytes.Contains(c.Record, []byte("invalid")) {
			return state.ErrInvalid
		}
		if len(c.Statements) > 0 {
			return &state.StatementError{Actor: c.Actor, Transaction: c.Statements[0].Transaction, Code: "23514", Constraint: "rule", Err: errPlanned}
		}
	}
	return next(ctx, commits)
}
