package edits

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
)

// This file has the actor, and runs programs as its workflow. The methods are declared by hand, because each release has its own versions.

type (
	number  = wrapperspb.Int64Value
	process = cajun.Process[*actor]
)

var (
	kind = &cajun.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce, Shards: 4}
	// fulfil is the workflow as its callers know it. Its request is the number of the order.
	fulfil = fulfilUpTo(1)
	signal = cajun.NewMethod[*number, *structpb.Struct](kind, "Signal", cajun.MethodOptions{})
)

func fulfilUpTo(version uint32) *cajun.OneWay[*number] {
	return cajun.NewOneWay[*number](kind, "Fulfil", cajun.MethodOptions{Version: version, OldestVersion: 1,
		Retry: guarantee.RetryPolicy{MaxBackoff: 2 * time.Second}})
}

type pid struct{ cajun.Pid }

func (p pid) Fulfil(ctx context.Context, n *number) error { return fulfil.Send(ctx, p.Pid, n) }

// These counters of an actor belong to no statement.
const (
	signals = "signals"
	done    = "done"
	undone  = "undone"
)

// An actor counts its signals, and the stored turns of each statement.
type actor struct{ state *structpb.Struct }

func (a *actor) count(name string) int { return int(a.state.GetFields()[name].GetNumberValue()) }

func (a *actor) add(name string) {
	if a.state.Fields == nil {
		a.state.Fields = make(map[string]*structpb.Value)
	}
	a.state.Fields[name] = structpb.NewNumberValue(float64(a.count(name) + 1))
}

// Signal returns all counters.
func (a *actor) Signal(context.Context, *number) (*structpb.Struct, error) {
	a.add(signals)
	return a.state, nil
}

// host returns the option for a node of a release.
func (s *scenario) host(release edition) cajun.Option {
	method := fulfilUpTo(1)
	if release == edited && s.way != forgotten {
		method = fulfilUpTo(2)
	}

	code := func(p *process, n *number) error {
		r := runner{order: s.orders[n.GetValue()], release: release, program: release}
		if s.way != forgotten && p.Version() < 2 {
			r.program = original
		}
		return r.run(p, s.programs[r.program])
	}
	spawn := func(_ *cajun.Self, state *structpb.Struct) (*actor, error) { return &actor{state}, nil }
	return cajun.HostWithState(kind, spawn, cajun.Handle(signal, (*actor).Signal), cajun.HandleProcess(method, code))
}

// A runner is one run of the workflow of an order.
type runner struct {
	order *order
	// release is that of the node. program is the one that it runs for this workflow.
	release, program edition
}

// run ends with the turn done, or after its compensations with the turn undone.
func (r runner) run(p *process, b block) error {
	p.Compensate(func(p *process) error { return r.turn(p, undone, undone) })
	if err := r.block(p, b); err != nil {
		return err
	}
	if r.order.isDeclined {
		return errors.New("the order is declined")
	}
	return r.turn(p, done, done)
}

func (r runner) block(p *process, b block) error {
	for _, s := range b {
		if err := r.statement(p, s); err != nil {
			return err
		}
	}
	return nil
}

func (r runner) statement(p *process, s statement) (err error) {
	switch s.sort {
	case sortStep:
		r.compensate(p, s)
		err = r.step(p, s)
	case sortTurn: // the code gets the result of each stored turn, so the compensation can follow it
		err = r.turn(p, s.id, s.name)
		r.compensate(p, s)
	case sortSleep:
		p.Sleep(s.name, s.takes)
	case sortWait:
		cajun.Wait(p, s.name, s.takes, func(a *actor) (bool, bool) { return true, a.count(signals) >= s.number })
	case sortAll:
		err = cajun.All(p, s.name, s.number, r.branches(s)...)
	case sortFirst:
		_, err = cajun.First(p, s.name, r.branches(s)...)
	}
	return err
}

func (r runner) branches(s statement) (branches []func(*process) error) {
	for _, b := range s.blocks {
		branches = append(branches, func(p *process) error { return r.block(p, b) })
	}
	return branches
}

func undoOf(name string) string { return "undo " + name }

func (r runner) compensate(p *process, s statement) {
	if !s.hasUndo {
		return
	}
	undo := statement{id: undoOf(s.id), name: undoOf(s.name), number: s.number / 2, takes: s.takes}
	p.Compensate(func(p *process) error { return r.step(p, undo) })
}

// step has its effect at once, and then waits for a reply that may be lost.
func (r runner) step(p *process, s statement) error {
	return p.Step(s.name, func(ctx context.Context, key string) error {
		if ctx.Err() != nil { // the goroutines of a killed node go on in a test
			return ctx.Err()
		}
		r.order.noteAttempt(r, s.name)
		calls := r.order.noteCall(r, s.id, key)

		if !sleep.For(ctx, s.takes) {
			return ctx.Err()
		}
		if calls <= s.number {
			return errors.New("the reply is lost")
		}
		return nil
	})
}

func (r runner) turn(p *process, id, name string) error {
	return p.Turn(name, func(_ context.Context, a *actor) error {
		r.order.noteAttempt(r, name)
		a.add(id)
		return nil
	})
}
