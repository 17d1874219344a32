package seededbugs

import (
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	mistakesv1 "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
)

type value = mistakesv1.Value

// thing is an actor whose methods all run the function of the scenario.
type thing struct {
	self  *cajun.Self
	state *value
	rows  pids.ThingCollections
	field int64
	run   handler
}

type handler func(ctx context.Context, a *thing, r *value) error

func things(run handler) cajun.Option {
	return pids.HostThing(func(self *cajun.Self, s *value) (*thing, error) {
		return &thing{self: self, state: s, rows: pids.NewThingCollections(self), run: run}, nil
	})
}

func (a *thing) Change(ctx context.Context, r *value) (*value, error) {
	return a.state, a.run(ctx, a, r)
}
func (a *thing) Count(ctx context.Context, r *value) (*value, error) {
	return a.state, a.run(ctx, a, r)
}
func (a *thing) Tell(ctx context.Context, r *value) error           { return a.run(ctx, a, r) }
func (a *thing) Enqueue(ctx context.Context, r *value) error        { return a.run(ctx, a, r) }
func (a *thing) EnqueueInOrder(ctx context.Context, r *value) error { return a.run(ctx, a, r) }
func (a *thing) Get(context.Context, *value) (*value, error)        { return a.state, nil }

func (a *thing) pid(key string) pids.ThingPid { return pids.NewThingPid(a.self, key) }

// adding adds one to the number.
func adding(_ context.Context, a *thing, _ *value) error {
	a.state.Number++
	return nil
}

// order is an actor whose processes run the function of the scenario.
type order struct{ state *value }

func (o *order) Get(context.Context, *value) (*value, error) { return o.state, nil }

type process = cajun.Process[*order]

type processes func(*process) error

func (f processes) Fulfil(p *process, _ *value) error          { return f(p) }
func (f processes) Quote(p *process, r *value) (*value, error) { return r, f(p) }

func orders(f processes) cajun.Option {
	return pids.HostOrder(func(_ *cajun.Self, s *value) (*order, error) { return &order{s}, nil }, f)
}

// fulfil starts a user that starts the process of an order.
func fulfil(s *cajuntest.Sim, client *cajun.Node) {
	s.Go("ann", func(ctx context.Context) { must(s, pids.NewOrderPid(client, "17").Fulfil(ctx, &value{})) })
}

func must(s *cajuntest.Sim, err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func second[T any](_ T, err error) error { return err }

// wantState checks the state of a thing.
func wantState(s *cajuntest.Sim, pid pids.ThingPid, want *value) {
	s.Helper()
	if got, err := pid.Get(s.Context(), &value{}); err != nil || !proto.Equal(got, want) {
		s.Errorf("the state is {%v}, want {%v} (error: %v)", got, want, err)
	}
}

// service is a fake outside service that knows idempotency keys.
type service struct {
	s    *cajuntest.Sim
	name string
	keys map[string]bool
}

func newService(s *cajuntest.Sim, name string) service { return service{s, name, map[string]bool{}} }

func (v service) call(ctx context.Context, key string) error {
	return v.s.Outside(ctx, v.name, func() { v.keys[key] = true })
}

func (v service) want(n int) {
	v.s.Helper()
	if len(v.keys) != n {
		v.s.Errorf("%s has happened %d times, want %d: %q", v.name, len(v.keys), n, slices.Sorted(maps.Keys(v.keys)))
	}
}
