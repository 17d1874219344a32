package main

import (
	"context"
	"fmt"
	"hash/fnv"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

const (
	// treasury is the key of the account that pays the interest of all others.
	treasury = "treasury"
	// interestTimer names an account's timer.
	interestTimer = "interest"
	// interestPart divides the money of an account. The result is the interest of
	// one tick.
	interestPart = 1000
	// receiptAfter is the time between a withdrawal and its receipt.
	receiptAfter = 200 * time.Millisecond
)

// account is the actor. Its handlers do not recognize repeated calls, because the
// runtime does. The audit checks that.
type account struct {
	self  *cajun.Self
	key   string
	state *bankv1.AccountState
	rows  bankv1cajun.AccountCollections
	// account returns another account. Tests return a fake.
	account func(key string) bankv1cajun.Account
}

var _ bankv1cajun.Account = (*account)(nil)

func newAccount(self *cajun.Self, state *bankv1.AccountState) (*account, error) {
	find := func(key string) bankv1cajun.Account { return bankv1cajun.NewAccountPid(self, key) }
	return &account{self: self, key: self.Key(), state: state, rows: bankv1cajun.NewAccountCollections(self), account: find}, nil
}

// book changes the money, and appends an entry. Both are stored in one commit. The
// cost is the same for the first entry and for the millionth.
func (a *account) book(ctx context.Context, order uint64, cents int64) error {
	a.state.Cents += cents
	return a.rows.Entries.Append(ctx, &bankv1.Entry{Order: order, Cents: cents})
}

// Open stores the money and the timer together.
func (a *account) Open(ctx context.Context, req *bankv1.OpenRequest) (*bankv1.OpenResponse, error) {
	if a.state.Open {
		return nil, connect.NewError(connect.CodeAlreadyExists, "the account is open already")
	}
	a.state.Open, a.state.OpenedWith = true, req.GetCents()
	if every := time.Duration(req.GetInterestEveryMs()) * time.Millisecond; every > 0 {
		timer := cajun.Timer{Name: interestTimer, After: every, Every: every}
		if err := cajun.Schedule(ctx, bankv1cajun.NewAccountPid(a.self, a.key).AccrueInterest,
			&bankv1.AccrueInterestRequest{}, timer); err != nil {
			return nil, err
		}
	}
	return &bankv1.OpenResponse{}, a.book(ctx, 0, req.GetCents())
}

// Withdraw also sets a timer, which sends the receipt.
func (a *account) Withdraw(ctx context.Context, req *bankv1.WithdrawRequest) (*bankv1.WithdrawResponse, error) {
	if a.state.Cents < req.GetCents() {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "there is not enough money in the account")
	}
	receipt := cajun.Timer{Name: fmt.Sprintf("receipt-%d", req.GetOrder()), After: receiptAfter}
	if err := cajun.Schedule(ctx, a.mailbox().Notify, &bankv1.NotifyRequest{Order: req.GetOrder()}, receipt); err != nil {
		return nil, err
	}
	return &bankv1.WithdrawResponse{}, a.book(ctx, req.GetOrder(), -req.GetCents())
}

// Deposit also sends a message to the mailbox. The message is stored with the
// money, and delivered afterwards.
func (a *account) Deposit(ctx context.Context, req *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	if !a.state.Open {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the account is not open")
	}
	if err := a.mailbox().Notify(ctx, &bankv1.NotifyRequest{Order: req.GetOrder()}); err != nil {
		return nil, err
	}
	return &bankv1.DepositResponse{}, a.book(ctx, req.GetOrder(), req.GetCents())
}

func (a *account) mailbox() bankv1cajun.MailboxPid {
	return bankv1cajun.NewMailboxPid(a.self, a.key)
}

// AccrueInterest stores a hash of each tick, so that the audit finds repeated
// ticks. It sends a message, because calls to the treasury would lock it for all
// other accounts.
func (a *account) AccrueInterest(ctx context.Context, _ *bankv1.AccrueInterestRequest) error {
	call, _ := cajun.CallFrom(ctx)
	a.state.Ticks = append(a.state.Ticks, fingerprint(call.ID))
	cents := a.state.Cents / interestPart
	if cents == 0 {
		return nil
	}
	a.state.InterestDue += cents
	return a.account(treasury).PayInterest(ctx, &bankv1.PayInterestRequest{Account: a.key, Cents: cents})
}

// fingerprint returns a hash of a call ID.
func fingerprint(id string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(id))
	return h.Sum64()
}

// PayInterest always pays. The money of the treasury may become negative.
func (a *account) PayInterest(ctx context.Context, req *bankv1.PayInterestRequest) error {
	if a.state.InterestPaid == nil {
		a.state.InterestPaid = make(map[string]int64)
	}
	a.state.InterestPaid[req.GetAccount()] += req.GetCents()
	if err := a.book(ctx, 0, -req.GetCents()); err != nil {
		return err
	}
	return a.account(req.GetAccount()).ReceiveInterest(ctx, &bankv1.ReceiveInterestRequest{Cents: req.GetCents()})
}

// ReceiveInterest adds the interest to the money.
func (a *account) ReceiveInterest(ctx context.Context, req *bankv1.ReceiveInterestRequest) error {
	a.state.InterestReceived += req.GetCents()
	return a.book(ctx, 0, req.GetCents())
}

// StopInterest removes the timer.
func (a *account) StopInterest(ctx context.Context, _ *bankv1.StopInterestRequest) (*bankv1.StopInterestResponse,
	error) {
	if err := cajun.Unschedule(ctx, bankv1cajun.NewAccountPid(a.self, a.key), interestTimer); err != nil {
		return nil, err
	}
	return &bankv1.StopInterestResponse{}, nil
}

// Statement copies the state, because later calls may change it before the reply
// is sent. Rows are copies already.
func (a *account) Statement(ctx context.Context, req *bankv1.StatementRequest) (*bankv1.StatementResponse, error) {
	entries, next, err := a.rows.Entries.Descending().Page(ctx, req.GetPage())
	return &bankv1.StatementResponse{Account: proto.CloneOf(a.state), Entries: entries, NextPage: next}, err
}
