// Package auditlog has actors with a history.
package auditlog

import (
	"context"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
)

// Program hosts the kinds of audit.proto. Their handlers run functions of the test.
type Program struct {
	// Construct runs in the constructors, and Activate in OnActivate. Both may be nil.
	Construct func(*Actor)
	Activate  Function

	mu        sync.Mutex
	functions []Function
}

// Function is the body of a handler.
type Function func(context.Context, *Actor) error

// Actor is an actor of any of the kinds. Only an Account has the collections.
type Actor struct {
	*auditv1.AccountState
	auditv1cajun.AccountCollections
	Self    *cajun.Self
	program *Program
}

// Host returns the options of a node that hosts the kinds.
func (p *Program) Host() []cajun.Option {
	spawn := func(self *cajun.Self, s *auditv1.AccountState) (*Actor, error) {
		a := &Actor{AccountState: s, AccountCollections: auditv1cajun.NewAccountCollections(self), Self: self, program: p}
		if p.Construct != nil {
			p.Construct(a)
		}
		return a, nil
	}
	return []cajun.Option{auditv1cajun.HostAccount(spawn, processes{}), auditv1cajun.HostCard(spawn), auditv1cajun.HostPlain(spawn)}
}

// Do returns a request whose handler runs f.
func (p *Program) Do(f Function) *auditv1.Request {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.functions = append(p.functions, f)
	return &auditv1.Request{Function: int64(len(p.functions))}
}

// OnActivate runs Program.Activate.
func (a *Actor) OnActivate(ctx context.Context) error {
	if a.program.Activate == nil {
		return nil
	}
	return a.program.Activate(ctx, a)
}

// Change merges the request into the state, and runs its function.
func (a *Actor) Change(ctx context.Context, r *auditv1.Request) (*auditv1.AccountState, error) {
	proto.Merge(a.AccountState, r.GetSet())
	if r.GetFunction() == 0 {
		return new(auditv1.AccountState), nil
	}
	a.program.mu.Lock()
	f := a.program.functions[r.GetFunction()-1]
	a.program.mu.Unlock()
	return new(auditv1.AccountState), f(ctx, a)
}

// Book is Change.
func (a *Actor) Book(ctx context.Context, r *auditv1.Request) (*auditv1.AccountState, error) {
	return a.Change(ctx, r)
}

// SetLimit is Change.
func (a *Actor) SetLimit(ctx context.Context, r *auditv1.Request) (*auditv1.AccountState, error) {
	return a.Change(ctx, r)
}

// Get returns the state.
func (a *Actor) Get(context.Context, *emptypb.Empty) (*auditv1.AccountState, error) {
	return a.AccountState, nil
}

// Tell is Change without a reply.
func (a *Actor) Tell(ctx context.Context, r *auditv1.Request) error {
	_, err := a.Change(ctx, r)
	return err
}

type processes struct{}

// Work is Tell in the turn of a process.
func (processes) Work(p *cajun.Process[*Actor], r *auditv1.Request) error {
	return p.Turn("change", func(ctx context.Context, a *Actor) error { return a.Tell(ctx, r) })
}
