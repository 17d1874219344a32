// Package homeadmin has the actors for the tests of what operators do with homes.
package homeadmin

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/before/v1/beforev1cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
)

// Secret is the value of all fields with debug_redact.
const Secret = "s3cret"

// Program is what the actors of one test share.
type Program struct {
	// IsBroken lets the constructor of invoices fail.
	IsBroken atomic.Bool

	mu        sync.Mutex
	functions []Function
	steps     int
}

// Function is a handler.
type Function func(ctx context.Context, i *Invoice) error

// Pid is the Pid of an invoice, with homes or without.
type Pid interface {
	Run(context.Context, *tenantsv1.Request) (*tenantsv1.InvoiceState, error)
	Tell(context.Context, *tenantsv1.Request) error
	Collect(context.Context, *tenantsv1.Request) error
}

// Invoice implements the kind.
type Invoice struct {
	tenantsv1cajun.InvoiceCollections
	Self    *cajun.Self
	State   *tenantsv1.InvoiceState
	program *Program
}

// Host returns the option that hosts all kinds with homes, without a log.
func (p *Program) Host() cajun.Option {
	return cajun.Options(Visitors(), tenantsv1cajun.HostInvoice(p.newInvoice, p))
}

// HostBefore returns the option that hosts invoices without homes, without a log.
func (p *Program) HostBefore() cajun.Option {
	return cajun.Options(beforev1cajun.HostInvoice(p.newInvoice, p), cajun.WithLogger(slog.New(slog.DiscardHandler)))
}

// Visitors returns the option that hosts the kinds without a state, without a log.
func Visitors() cajun.Option {
	spawn := func(*cajun.Self) (*visitor, error) { return new(visitor), nil }
	return cajun.Options(tenantsv1cajun.HostVisitor(spawn), tenantsv1cajun.HostPlayer(spawn), cajun.WithLogger(slog.New(slog.DiscardHandler)))
}

func (p *Program) newInvoice(self *cajun.Self, s *tenantsv1.InvoiceState) (*Invoice, error) {
	if p.IsBroken.Load() {
		return nil, errors.New("the constructor is broken")
	}
	if self.Kind() == beforev1cajun.InvoiceKind {
		return &Invoice{tenantsv1cajun.InvoiceCollections(beforev1cajun.NewInvoiceCollections(self)), self, s, p}, nil
	}
	return &Invoice{tenantsv1cajun.NewInvoiceCollections(self), self, s, p}, nil
}

// Request returns the request with which Run calls f.
func (p *Program) Request(f Function) *tenantsv1.Request {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.functions = append(p.functions, f)
	return &tenantsv1.Request{Function: int64(len(p.functions)), Text: "hello", Password: Secret}
}

// Run calls f in a turn of an invoice, and returns the state after it. f may be nil.
func (p *Program) Run(t testing.TB, pid Pid, f Function) *tenantsv1.InvoiceState {
	t.Helper()
	state, err := pid.Run(t.Context(), p.Request(f))
	if err != nil {
		t.Fatal(err)
	}
	return state
}

// Steps returns how often the step of Collect has run.
func (p *Program) Steps() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.steps
}

// Add returns a function that adds cents.
func Add(cents int64) Function {
	return func(_ context.Context, i *Invoice) error {
		i.State.Cents += cents
		return nil
	}
}

// Fail is a function that fails.
func Fail(context.Context, *Invoice) error { return errors.New("the test wants this") }

// Fill gives an invoice 100 cents, its key as its number, two lines, a note, a timer in an hour, a process that waits, and a dead letter.
// The last two follow in the background. The timer and the process add 1 cent.
func (p *Program) Fill(t testing.TB, pid Pid) {
	t.Helper()
	p.Run(t, pid, func(ctx context.Context, i *Invoice) error {
		i.State.Cents, i.State.Number, i.State.Iban = 100, i.Self.Key(), Secret
		return errors.Join(i.Lines.Append(ctx, &tenantsv1.Line{Text: "tea", Discount: Secret}), i.Lines.Append(ctx, &tenantsv1.Line{Text: "milk"}),
			i.Notes.Append(ctx, &tenantsv1.Line{Text: Secret}))
	})
	if err := errors.Join(cajun.Schedule(t.Context(), pid.Tell, p.Request(Add(1)), cajun.Timer{Name: "remind", After: time.Hour}),
		pid.Collect(t.Context(), p.Request(Add(1))), pid.Tell(t.Context(), p.Request(Fail))); err != nil {
		t.Fatal(err)
	}
}

// Run implements the kind.
func (i *Invoice) Run(ctx context.Context, r *tenantsv1.Request) (*tenantsv1.InvoiceState, error) {
	i.program.mu.Lock()
	f := i.program.functions[r.GetFunction()-1]
	i.program.mu.Unlock()
	if f != nil {
		if err := f(ctx, i); err != nil {
			return nil, err
		}
	}
	reply := proto.CloneOf(i.State)
	reply.Scan = ""
	return reply, nil
}

// Tell implements the kind.
func (i *Invoice) Tell(ctx context.Context, r *tenantsv1.Request) error {
	_, err := i.Run(ctx, r)
	return err
}

// Collect implements the process.
func (p *Program) Collect(process *cajun.Process[*Invoice], r *tenantsv1.Request) error {
	_, err := cajun.Step(process, "ask", func(_ context.Context, key string) (string, error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.steps++
		return Secret + key, nil
	})
	if err != nil {
		return err
	}
	cajun.Wait(process, "paid", 24*time.Hour, func(i *Invoice) (bool, bool) { return true, i.State.GetIsPaid() })
	return process.Turn("book", func(ctx context.Context, i *Invoice) error { return i.Tell(ctx, r) })
}

type visitor struct{ visits int64 }

func (v *visitor) Visit(context.Context, *emptypb.Empty) (*tenantsv1.InvoiceState, error) {
	v.visits++
	return &tenantsv1.InvoiceState{Cents: v.visits}, nil
}
