// Package dryrun has the actors for the tests of previews, approvals and tools.
package dryrun

import (
	"cmp"
	"context"
	"iter"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

// Lab is what the actors of one test share. Set Scripts before the first call.
type Lab struct {
	// Scripts has the functions of Run and Tell. The one with the name OnActivate and a key runs when that account is activated.
	Scripts map[string]Script
	// Printed counts the calls of printers.
	Printed atomic.Int64
}

// Script is a handler.
type Script func(ctx context.Context, a *Account, text string) error

// Host returns the option that hosts all kinds but Kiosk.
func (l *Lab) Host() cajun.Option {
	return cajun.Options(labv1cajun.HostAccount(l.newAccount, shipping{l}), labv1cajun.HostLedger(l.newAccount), l.HostPrinter())
}

func (l *Lab) newAccount(self *cajun.Self, s *labv1.State) (*Account, error) {
	return &Account{Self: self, State: s, lab: l}, nil
}

// HostKiosk returns the option that hosts a further kind, whose scripts run at most once.
func (l *Lab) HostKiosk() cajun.Option { return labv1cajun.HostKiosk(l.newAccount) }

// HostPrinter returns the option that hosts the kind without a state.
func (l *Lab) HostPrinter() cajun.Option {
	return labv1cajun.HostPrinter(func(*cajun.Self) (printer, error) { return printer{l}, nil })
}

// Account implements the kinds Account, Ledger and Kiosk.
type Account struct {
	Self    *cajun.Self
	State   *labv1.State
	Changes cajun.Topic[*labv1.State]
	lab     *Lab
}

// Other returns the Pid of an account.
func (a *Account) Other(key string) labv1cajun.AccountPid {
	return labv1cajun.NewAccountPid(a.Self, key)
}

// OnActivate implements cajun.Activator.
func (a *Account) OnActivate(ctx context.Context) error {
	if script := a.lab.Scripts["OnActivate "+a.Self.Key()]; script != nil {
		return script(ctx, a, "")
	}
	return nil
}

// Pay implements the kind.
func (a *Account) Pay(ctx context.Context, r *labv1.PayRequest) (*labv1.State, error) {
	a.State.Cents -= r.GetCents()
	if a.State.Cents < 0 {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough money")
	}
	_, err := a.Other(r.GetTo()).Deposit(ctx, r)
	return &labv1.State{Cents: a.State.Cents}, err
}

// Deposit implements the kind.
func (a *Account) Deposit(_ context.Context, r *labv1.PayRequest) (*emptypb.Empty, error) {
	a.State.Cents += r.GetCents()
	return new(emptypb.Empty), nil
}

// Get implements the kind.
func (a *Account) Get(context.Context, *emptypb.Empty) (*labv1.State, error) { return a.State, nil }

// Put implements the kind.
func (a *Account) Put(_ context.Context, s *labv1.State) (*emptypb.Empty, error) {
	proto.Reset(a.State)
	proto.Merge(a.State, s)
	return new(emptypb.Empty), nil
}

// Run implements the kind.
func (a *Account) Run(ctx context.Context, s *labv1.Script) (*emptypb.Empty, error) {
	return new(emptypb.Empty), a.Tell(ctx, s)
}

// Tell implements the kind. Without a script, it adds the text to the log.
func (a *Account) Tell(ctx context.Context, s *labv1.Script) error {
	if script := a.lab.Scripts[s.GetName()]; script != nil {
		return script(ctx, a, s.GetText())
	}
	a.State.Log = append(a.State.Log, s.GetText())
	return nil
}

// Watch implements the kind. A script with the name Watch runs in place of the events, after the turn.
func (a *Account) Watch(ctx context.Context, _ *emptypb.Empty) (iter.Seq2[*labv1.State, error], error) {
	if script := a.lab.Scripts["Watch"]; script != nil {
		return func(yield func(*labv1.State, error) bool) { yield(new(labv1.State), script(ctx, a, "")) }, nil
	}
	return a.Changes.Subscribe(ctx), nil
}

type shipping struct{ *Lab }

// Ship implements the kind. A script with the name Step runs in a step first, without an account. Without a text, it gets the step's key.
func (l shipping) Ship(p *cajun.Process[*Account], s *labv1.Script) error {
	if script := l.Scripts["Step"]; script != nil {
		if err := p.Step("step", func(ctx context.Context, key string) error { return script(ctx, nil, cmp.Or(s.GetText(), key)) }); err != nil {
			return err
		}
	}
	return p.Turn("shipped", func(ctx context.Context, a *Account) error { return a.Tell(ctx, s) })
}

type printer struct{ *Lab }

func (p printer) Print(context.Context, *labv1.PrintRequest) (*emptypb.Empty, error) {
	p.Printed.Add(1)
	return new(emptypb.Empty), nil
}

// Put sets the cents of an account.
func Put(t testing.TB, n *cajun.Node, key string, cents int64) {
	t.Helper()
	if _, err := labv1cajun.NewAccountPid(n, key).Put(t.Context(), &labv1.State{Cents: cents}); err != nil {
		t.Fatal(err)
	}
}

// Get returns the state of an account.
func Get(t testing.TB, n *cajun.Node, key string) *labv1.State {
	t.Helper()
	s, err := labv1cajun.NewAccountPid(n, key).Get(t.Context(), new(emptypb.Empty))
	if err != nil {
		t.Fatal(err)
	}
	return s
}
