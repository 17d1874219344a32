package cajun_test

import (
	"context"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

// account implements a part of the service Account of examples/proto/bank/v1/bank.proto. Its level is EXACTLY_ONCE.
type account struct {
	bankv1cajun.UnimplementedAccount
	self  *cajun.Self
	state *bankv1.AccountState
}

func newAccount(self *cajun.Self, state *bankv1.AccountState) (*account, error) {
	return &account{self: self, state: state}, nil
}

func (a *account) Deposit(_ context.Context, r *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	a.state.Cents += r.GetCents()
	return &bankv1.DepositResponse{}, nil
}

func (a *account) Withdraw(_ context.Context, r *bankv1.WithdrawRequest) (*bankv1.WithdrawResponse, error) {
	if a.state.GetCents() < r.GetCents() {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough money")
	}
	a.state.Cents -= r.GetCents()
	return &bankv1.WithdrawResponse{}, nil
}

// Transfer pays first and checks afterwards. That is safe, because an error also rolls back the deposit.
func (a *account) Transfer(ctx context.Context, r *bankv1.TransferRequest) (*bankv1.TransferResponse, error) {
	to := bankv1cajun.NewAccountPid(a.self, r.GetTo())
	if _, err := to.Deposit(ctx, &bankv1.DepositRequest{Cents: r.GetCents()}); err != nil {
		return nil, err
	}
	_, err := a.Withdraw(ctx, &bankv1.WithdrawRequest{Cents: r.GetCents()})
	return &bankv1.TransferResponse{}, err
}

func (a *account) Statement(context.Context, *bankv1.StatementRequest) (*bankv1.StatementResponse, error) {
	return &bankv1.StatementResponse{Account: a.state}, nil
}

func balance(ctx context.Context, a bankv1cajun.AccountPid) int64 {
	return must(a.Statement(ctx, &bankv1.StatementRequest{})).GetAccount().GetCents()
}

// A handler and its calls are one transaction. The second transfer fails, so its deposit is rolled back.
func Example_transaction() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")
	bob := bankv1cajun.NewAccountPid(node, "bob")
	must(alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 100}))

	for range 2 {
		_, err := alice.Transfer(ctx, &bankv1.TransferRequest{To: "bob", Cents: 70})
		fmt.Println("alice:", balance(ctx, alice), "bob:", balance(ctx, bob), "error:", err)
	}
	// Output:
	// alice: 30 bob: 70 error: <nil>
	// alice: 30 bob: 70 error: failed_precondition: not enough money
}
