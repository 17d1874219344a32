package recipes

import (
	"cmp"
	"context"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type ledger struct {
	self  *cajun.Self
	state *recipesv1.LedgerState
	rows  recipesv1cajun.LedgerCollections
}

func newLedger(self *cajun.Self, state *recipesv1.LedgerState) (*ledger, error) {
	return &ledger{self, state, recipesv1cajun.NewLedgerCollections(self)}, nil
}

func (l *ledger) Open(_ context.Context, r *recipesv1.OpenRequest) (*emptypb.Empty, error) {
	l.state.IsOpen, l.state.MayBeNegative = true, r.GetMayBeNegative()
	return &emptypb.Empty{}, nil
}

func (l *ledger) Pay(ctx context.Context, p *recipesv1.Payment) (*recipesv1.Entry, error) {
	if p.GetId() == "" || len(p.GetId()) > 100 || p.GetCents() <= 0 || p.GetTo() == l.self.Key() {
		return nil, connect.NewError(connect.CodeInvalidArgument, "a payment needs an ID of 1 to 100 bytes, an amount and another account")
	}
	known, err := l.rows.Payments.Get(ctx, p.GetId())
	switch {
	case err != nil:
		return nil, err
	case known != nil && (known.GetOtherAccount() != p.GetTo() || known.GetCents() != -p.GetCents()):
		return nil, connect.NewError(connect.CodeAlreadyExists, "another payment has this ID")
	case known != nil:
		return known, nil
	}
	debit, err := l.Book(ctx, &recipesv1.Entry{PaymentId: p.GetId(), OtherAccount: p.GetTo(), Cents: -p.GetCents()})
	if err != nil {
		return nil, err
	}
	credit := &recipesv1.Entry{PaymentId: p.GetId(), OtherAccount: l.self.Key(), Cents: p.GetCents()}
	if _, err := recipesv1cajun.NewLedgerPid(l.self, p.GetTo()).Book(ctx, credit); err != nil {
		return nil, err // the debit is undone, and its number is free again
	}
	return debit, l.rows.Payments.Put(ctx, debit)
}

// Book is the only code that changes the balance.
func (l *ledger) Book(ctx context.Context, e *recipesv1.Entry) (*recipesv1.Entry, error) {
	before := l.state.GetBalance()
	cents := before.GetCents() + e.GetCents()
	switch {
	case !l.state.GetIsOpen(): // each key has an actor, also a mistyped one
		return nil, connect.NewError(connect.CodeNotFound, "the account does not exist")
	case (cents > before.GetCents()) != (e.GetCents() > 0):
		return nil, connect.NewError(connect.CodeOutOfRange, "the balance would overflow")
	case cents < 0 && e.GetCents() < 0 && !l.state.GetMayBeNegative():
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough money")
	}
	now := cajun.Now(ctx)
	if last := before.GetSince().AsTime(); !now.After(last) { // the clock of a new owner can be a little behind
		now = last.Add(time.Nanosecond)
	}
	e.Balance, e.Principal = &recipesv1.Balance{Cents: cents, Since: timestamppb.New(now)}, cajun.Principal(ctx)
	l.state.Balance = proto.CloneOf(e.Balance)
	if err := l.rows.Entries.Append(ctx, e); err != nil { // sets e.Number
		return nil, err
	}
	return e, l.rows.Balances.Put(ctx, e.Balance)
}

func (l *ledger) Statement(ctx context.Context, r *recipesv1.StatementRequest) (*recipesv1.StatementResponse, error) {
	entries, err := l.rows.Entries.After(r.GetAfter()).Limit(100).Collect(ctx)
	reply := &recipesv1.StatementResponse{Entries: entries}
	if n := len(entries); n > 0 {
		reply.Next = &recipesv1.StatementRequest{After: entries[n-1].GetNumber()}
	}
	return reply, err
}

func (l *ledger) BalanceAt(ctx context.Context, t *timestamppb.Timestamp) (*recipesv1.Balance, error) {
	balance, err := l.rows.Balances.UpTo(t.AsTime()).Descending().First(ctx)
	return cmp.Or(balance, &recipesv1.Balance{}), err // there is none before the first entry
}
