package main

import (
	"context"
	"fmt"
	"iter"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
)

// host returns the options of a node that hosts the actors of the examples.
func host() cajun.Option {
	return cajun.Options(
		greeterv1cajun.HostGreeter(func(_ *cajun.Self, s *greeterv1.GreeterState) (*greeter, error) { return &greeter{state: s}, nil }),
		bankv1cajun.HostAccount(func(self *cajun.Self, s *bankv1.AccountState) (*account, error) {
			return &account{self: self, state: s}, nil
		}),
		bankv1cajun.HostMailbox(func(_ *cajun.Self, s *bankv1.MailboxState) (*mailbox, error) { return &mailbox{state: s}, nil }),
	)
}

// hostShelves hosts the kind probe.v1.Shelf as it was before it had collections. Its messages have the same encoding.
func hostShelves() cajun.Option {
	type text = wrapperspb.StringValue
	kind := &cajun.Kind{Name: "probe.v1.Shelf", Shards: 8, Delivery: guarantee.ExactlyOnce}
	write := cajun.NewMethod[*number, *text](kind, "Write", cajun.MethodOptions{})
	return cajun.HostWithState(kind, func(_ *cajun.Self, note *text) (*text, error) { return note, nil },
		cajun.Handle(write, func(note *text, _ context.Context, _ *number) (*text, error) {
			note.Value += "o"
			return wrapperspb.String("old"), nil
		}))
}

// greeter counts its calls by level, and streams each one.
type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	state *greeterv1.GreeterState
	calls cajun.Topic[*greeterv1.WatchResponse]
}

// Greet returns the number of calls at the level of this one.
func (g *greeter) Greet(ctx context.Context, _ *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	count := &g.state.AtMostOnce
	switch call, _ := cajun.CallFrom(ctx); call.Level {
	case guarantee.ExactlyOnce:
		count = &g.state.ExactlyOnce
	case guarantee.AtLeastOnce:
		count = &g.state.AtLeastOnce
	}
	*count++
	total := g.state.AtMostOnce + g.state.AtLeastOnce + g.state.ExactlyOnce
	return &greeterv1.GreetResponse{Greetings: *count}, g.calls.Publish(ctx, &greeterv1.WatchResponse{Greetings: total})
}

// Watch streams the total number of calls after each one.
func (g *greeter) Watch(ctx context.Context, _ *greeterv1.WatchRequest) (iter.Seq2[*greeterv1.WatchResponse, error], error) {
	return g.calls.Subscribe(ctx), nil
}

// account keeps the orders that have moved its money. Each order makes one notification: the account that has paid sends
// it with a timer, and the other one with a message.
type account struct {
	bankv1cajun.UnimplementedAccount
	self  *cajun.Self
	state *bankv1.AccountState
}

// Open starts the timer of the account. It changes the state, because indexes list only actors with a state.
func (a *account) Open(ctx context.Context, req *bankv1.OpenRequest) (*bankv1.OpenResponse, error) {
	a.state.Open = true
	every := time.Duration(req.GetInterestEveryMs()) * time.Millisecond
	return &bankv1.OpenResponse{}, cajun.Schedule(ctx, bankv1cajun.NewAccountPid(a.self, a.self.Key()).AccrueInterest,
		&bankv1.AccrueInterestRequest{}, cajun.Timer{Name: "interest", After: every, Every: every})
}

// AccrueInterest is called by the timer. It only counts.
func (a *account) AccrueInterest(context.Context, *bankv1.AccrueInterestRequest) error {
	a.state.InterestReceived++
	return nil
}

// Transfer changes two accounts in one transaction.
func (a *account) Transfer(ctx context.Context, req *bankv1.TransferRequest) (*bankv1.TransferResponse, error) {
	if _, err := a.Withdraw(ctx, &bankv1.WithdrawRequest{Order: req.GetOrder(), Cents: req.GetCents()}); err != nil {
		return nil, err
	}
	_, err := bankv1cajun.NewAccountPid(a.self, req.GetTo()).Deposit(ctx, &bankv1.DepositRequest{Order: req.GetOrder(), Cents: req.GetCents()})
	return &bankv1.TransferResponse{}, err
}

func (a *account) Withdraw(ctx context.Context, req *bankv1.WithdrawRequest) (*bankv1.WithdrawResponse, error) {
	a.state.Cents -= req.GetCents()
	a.state.Withdrawn = append(a.state.Withdrawn, req.GetOrder())
	return &bankv1.WithdrawResponse{}, cajun.Schedule(ctx, bankv1cajun.NewMailboxPid(a.self, a.self.Key()).Notify,
		&bankv1.NotifyRequest{Order: req.GetOrder()}, cajun.Timer{Name: fmt.Sprint(req.GetOrder()), After: time.Second})
}

func (a *account) Deposit(ctx context.Context, req *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	a.state.Cents += req.GetCents()
	a.state.Deposited = append(a.state.Deposited, req.GetOrder())
	return &bankv1.DepositResponse{}, bankv1cajun.NewMailboxPid(a.self, a.self.Key()).Notify(ctx, &bankv1.NotifyRequest{Order: req.GetOrder()})
}

func (a *account) Statement(context.Context, *bankv1.StatementRequest) (*bankv1.StatementResponse, error) {
	return &bankv1.StatementResponse{Account: proto.CloneOf(a.state)}, nil
}

// mailbox keeps the notifications of an account.
type mailbox struct{ state *bankv1.MailboxState }

func (m *mailbox) Notify(_ context.Context, req *bankv1.NotifyRequest) error {
	m.state.Orders = append(m.state.Orders, req.GetOrder())
	return nil
}

func (m *mailbox) Inbox(context.Context, *bankv1.InboxRequest) (*bankv1.InboxResponse, error) {
	return &bankv1.InboxResponse{Orders: append([]uint64(nil), m.state.GetOrders()...)}, nil
}
