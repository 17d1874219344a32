package recorded

import (
	"context"
	"errors"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

type (
	handler = func(context.Context, *cell) error
	process = *cajun.Process[*cell]
	script  = *seamsv1.Script
)

// handlerTime lets the commit of a turn begin before the next turn ends. Otherwise chance would decide whether they share it.
const handlerTime = 107 * time.Microsecond

var errPlanned = errors.New("planned")

// program has what a scenario can change between two starts of its node.
type program struct {
	ttl     time.Duration
	indexes []cajun.Index
	// flowQueue is the queue of the process Flow.
	flowQueue *cajun.QueueOptions
	// hasDefault makes the constructor change the state.
	hasDefault bool
	// sweeps gives the program a store that does not prune, so that its actors delete their idempotency keys.
	sweeps bool
	// onActivate has the hooks by the keys of their actors.
	onActivate map[string]handler
	// onPassivate is the hook of the desks, which then have no processes. It may be nil.
	onPassivate handler
	// flow is the code of Flow.
	flow func(process) error
	// tell is the method Tell with three attempts. Senders need it, because a message has the options of its sender. hosts sets it.
	tell *cajun.OneWay[script]
}

// hosts declares the cells by hand, so that their options can change. Single has a strict order and a rate.
func (w *recordedCells) hosts(p program) cajun.Option {
	kind := &cajun.Kind{Name: seamsv1cajun.CellKind, Schema: &seamsv1.File_seams_v1_seams_proto, Indexes: p.indexes, Home: "tenant",
		Delivery: guarantee.ExactlyOnce, TTL: p.ttl, Shards: 8}
	p.tell = cajun.NewOneWay[script](kind, "Tell", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 3}})
	call := func(name string, o cajun.MethodOptions) cajun.Handler[*cell] {
		return cajun.Handle(cajun.NewMethod[script, *seamsv1.State](kind, name, o), (*cell).Do)
	}
	oneWay := func(name string, o cajun.MethodOptions) cajun.Handler[*cell] {
		return cajun.HandleOneWay(cajun.NewOneWay[script](kind, name, o), (*cell).handle)
	}
	flow := func(name string, q *cajun.QueueOptions, f func(process, script) error) cajun.Handler[*cell] {
		return cajun.HandleProcess(cajun.NewOneWay[script](kind, name, cajun.MethodOptions{Delivery: guarantee.ExactlyOnce, Queue: q}), f)
	}
	newCell := func(self *cajun.Self, s *seamsv1.State) (*cell, error) {
		if p.hasDefault && s.Notes == "" {
			s.Notes = "default"
		}
		return &cell{Self: self, w: w, p: &p, state: s, value: &s.Value, items: seamsv1cajun.NewCellCollections(self).Items}, nil
	}
	return cajun.Options(
		cajun.HostWithState(kind, newCell,
			call("Do", cajun.MethodOptions{}),
			call("Try", cajun.MethodOptions{Delivery: guarantee.AtMostOnce}),
			call("Get", cajun.MethodOptions{NoSideEffects: true}),
			cajun.HandleOneWay(p.tell, (*cell).handle),
			oneWay("Hint", cajun.MethodOptions{Delivery: guarantee.AtMostOnce}),
			oneWay("Work", cajun.MethodOptions{Queue: &cajun.QueueOptions{}}),
			oneWay("Single", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true, Rate: 2, Per: 10 * time.Second}}),
			flow("Flow", p.flowQueue, p.Flow),
			flow("Await", &cajun.QueueOptions{AtOnce: 64}, p.Flow),
			flow("Run", &cajun.QueueOptions{AtOnce: 4, Rate: 1, Per: time.Minute}, turnOf)),
		w.hostDesks(&p),
		promisesv1cajun.HostCell(func(self *cajun.Self, s *promisesv1.CellState) (*audited, error) {
			return &audited{cell: &cell{Self: self, w: w, p: &p, value: &s.Last}}, nil
		}, noProcesses{}),
		extend.WithConfig(func(c *engine.Config) error {
			host := &c.Hosts[len(c.Hosts)-1]
			host.Kind = new(*host.Kind)
			host.Kind.TTL = p.ttl
			return nil
		}))
}

func (w *recordedCells) hostDesks(p *program) cajun.Option {
	newDesk := func(self *cajun.Self) *cell { return &cell{Self: self, w: w, p: p, value: new(int64)} }
	if p.onPassivate == nil {
		return seamsv1cajun.HostDesk(func(self *cajun.Self) (*cell, error) { return newDesk(self), nil }, *p)
	}
	return seamsv1cajun.HostDesk(func(self *cajun.Self) (leavingDesk, error) { return leavingDesk{newDesk(self)}, nil }, noDeskProcesses{})
}

func (p program) Flow(of process, s script) error {
	if p.flow != nil {
		if err := p.flow(of); err != nil {
			return err
		}
	}
	return turnOf(of, s)
}

func (p program) Ask(of process, s script) (*seamsv1.State, error) {
	return new(seamsv1.State), turnOf(of, s)
}

func turnOf(p process, s script) error {
	return p.Turn("script", func(ctx context.Context, c *cell) error { return c.handle(ctx, s) })
}

// cell runs the functions of a scenario as its handlers.
type cell struct {
	*cajun.Self
	w     *recordedCells
	p     *program
	state *seamsv1.State
	value *int64
	items cajun.Rows[string, *seamsv1.Item]
}

func (c *cell) handle(ctx context.Context, s script) error {
	time.Sleep(handlerTime)
	return c.w.scripts.Get(s.GetId()+1)(ctx, c)
}

func (c *cell) Do(ctx context.Context, s script) (*seamsv1.State, error) {
	err := c.handle(ctx, s)
	return &seamsv1.State{Value: *c.value}, err
}

func (c *cell) Once(ctx context.Context, s script) error { return c.handle(ctx, s) }

func (c *cell) OnActivate(ctx context.Context) error { return all(c.p.onActivate[c.Key()])(ctx, c) }

func (c *cell) pid(key string) seamsv1cajun.CellPid { return seamsv1cajun.NewCellPid(c.Self, key) }

// leavingDesk is a cell without a state, so it can have OnPassivate.
type leavingDesk struct{ *cell }

func (d leavingDesk) OnPassivate(ctx context.Context) error { return d.p.onPassivate(ctx, d.cell) }

type noDeskProcesses struct{}

func (noDeskProcesses) Flow(*cajun.Process[leavingDesk], script) error { return nil }

func (noDeskProcesses) Ask(*cajun.Process[leavingDesk], script) (*seamsv1.State, error) {
	return new(seamsv1.State), nil
}

// audited is a cell with a history.
type audited struct {
	promisesv1cajun.UnimplementedCell
	cell *cell
}

func (a *audited) Do(ctx context.Context, r *promisesv1.Request) (*promisesv1.Reply, error) {
	return new(promisesv1.Reply), a.Try(ctx, r)
}

func (a *audited) Try(ctx context.Context, r *promisesv1.Request) error {
	return a.cell.handle(ctx, &seamsv1.Script{Id: r.GetPlan()})
}

func (a *audited) OnActivate(ctx context.Context) error { return a.cell.OnActivate(ctx) }

type noProcesses struct {
	promisesv1cajun.CellProcesses[*audited]
}

func (noProcesses) Flow(*cajun.Process[*audited], *promisesv1.Request) error { return nil }
func (noProcesses) Job(*cajun.Process[*audited], *promisesv1.Request) error  { return nil }

// all runs handlers up to the first error, and skips those that are nil.
func all(steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		for _, step := range steps {
			if step == nil {
				continue
			}
			if err := step(ctx, c); err != nil {
				return err
			}
		}
		return nil
	}
}

func add(n int64) handler {
	return func(_ context.Context, c *cell) error { *c.value += n; return nil }
}

func pause(d time.Duration) handler {
	return func(ctx context.Context, _ *cell) error {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
		return ctx.Err()
	}
}

func remove(ctx context.Context, c *cell) error { return c.Delete(ctx) }
func leave(_ context.Context, c *cell) error    { c.Passivate(); return nil }
func refuse(context.Context, *cell) error       { return errPlanned }

// giveUp makes a dead letter within a step.
func giveUp(context.Context, *cell) error {
	return cajun.Final(cajun.RetryIn(errPlanned, 100*time.Millisecond))
}

// failing fails in its first runs, with a pause that is not random.
func failing(runs int, retryIn time.Duration) handler {
	return func(context.Context, *cell) error {
		runs--
		if runs >= 0 {
			return cajun.RetryIn(errPlanned, retryIn)
		}
		return nil
	}
}

func put(names ...string) handler {
	return func(ctx context.Context, c *cell) error {
		var rows []*seamsv1.Item
		for _, name := range names {
			rows = append(rows, &seamsv1.Item{Name: name})
		}
		return c.items.Put(ctx, rows...)
	}
}

func exec(sql string) handler {
	return func(ctx context.Context, _ *cell) error { return cajunpg.Exec(ctx, sql, "text") }
}

func call(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error { return errOf(c.pid(key).Do(ctx, c.w.script(steps...))) }
}

func read(key string) handler {
	return func(ctx context.Context, c *cell) error { return errOf(c.pid(key).Get(ctx, c.w.script())) }
}

func tell(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return c.p.tell.Send(ctx, c.pid(key).Pid, c.w.script(steps...))
	}
}

// later sets a timer of the actor itself.
func later(t cajun.Timer, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return cajun.Schedule(ctx, c.pid(c.Key()).Tell, c.w.script(steps...), t)
	}
}

// times runs a handler several times.
func times(n int, f handler) handler {
	return func(ctx context.Context, c *cell) (err error) {
		for i := 0; i < n && err == nil; i++ {
			err = f(ctx, c)
		}
		return err
	}
}

func errOf[T any](_ T, err error) error { return err }
