package nodes

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	ledgerv1 "github.com/cajun-go/cajun/internal/test/support/gen/ledger/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/ledger/v1/ledgerv1cajun"
)

// This file has an account that keeps all its entries, and books each event of another system once.

// hostLedger returns the option that hosts accounts.
func hostLedger() cajun.Option { return ledgerv1cajun.HostAccount(newAccount) }

type account struct {
	self  *cajun.Self
	state *ledgerv1.AccountState
	rows  ledgerv1cajun.AccountCollections
}

func newAccount(self *cajun.Self, state *ledgerv1.AccountState) (*account, error) {
	return &account{self, state, ledgerv1cajun.NewAccountCollections(self)}, nil
}

func (a *account) Book(ctx context.Context, req *ledgerv1.BookRequest) (*ledgerv1.Entry, error) {
	if entry, err := a.booked(ctx, req.GetEvent()); entry != nil || err != nil {
		return entry, err
	}
	return a.add(ctx, &ledgerv1.Entry{Event: req.GetEvent(), Cents: req.GetCents(), At: req.GetAt()})
}

// Transfer is one transaction: both accounts get their rows, or none does.
func (a *account) Transfer(ctx context.Context, req *ledgerv1.TransferRequest) (*ledgerv1.Entry, error) {
	if entry, err := a.booked(ctx, req.GetEvent()); entry != nil || err != nil {
		return entry, err
	}
	_, err := ledgerv1cajun.NewAccountPid(a.self, req.GetTo()).Book(ctx,
		&ledgerv1.BookRequest{Event: req.GetEvent(), Cents: req.GetCents(), At: req.GetAt()})
	if err != nil {
		return nil, err
	}
	return a.add(ctx, &ledgerv1.Entry{Event: req.GetEvent(), Cents: -req.GetCents(), At: req.GetAt()})
}

// booked returns the entry of an event, or nil if the event is new.
func (a *account) booked(ctx context.Context, id string) (*ledgerv1.Entry, error) {
	event, err := a.rows.Events.Get(ctx, id)
	if event == nil {
		return nil, err
	}
	return a.rows.Entries.Get(ctx, event.Entry)
}

// add books an entry. It reads no rows.
func (a *account) add(ctx context.Context, e *ledgerv1.Entry) (*ledgerv1.Entry, error) {
	a.state.Cents += e.Cents
	if a.state.Cents < 0 {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough money")
	}
	e.Balance = a.state.Cents
	return e, errors.Join(
		a.rows.Entries.Append(ctx, e), // sets e.Number
		a.rows.Events.Put(ctx, &ledgerv1.Event{Id: e.Event, Entry: e.Number, Seen: timestamppb.Now()}),
		a.rows.Dates.Put(ctx, &ledgerv1.Dated{At: e.At, Entry: e.Number}))
}

func (a *account) Statement(ctx context.Context, req *ledgerv1.StatementRequest) (*ledgerv1.StatementResponse, error) {
	dates, next, err := a.rows.Dates.From(req.GetFrom().AsTime()).Before(req.GetBefore().AsTime()).Limit(100).Page(ctx, req.GetPage())
	if err != nil {
		return nil, err
	}
	var numbers []int64
	for _, d := range dates {
		numbers = append(numbers, d.Entry)
	}
	entries, err := a.rows.Entries.GetAll(ctx, numbers...) // one round trip
	return &ledgerv1.StatementResponse{Entries: entries, NextPage: next}, err
}
