package main

import (
	"context"
	"strconv"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

// Transfer changes two accounts in one transaction, because a handler and its
// calls are stored together. An error undoes both changes.
func (a *account) Transfer(ctx context.Context, req *bankv1.TransferRequest) (*bankv1.TransferResponse, error) {
	if _, err := a.Withdraw(ctx, &bankv1.WithdrawRequest{Order: req.GetOrder(), Cents: req.GetCents()}); err != nil {
		return nil, err
	}
	if _, err := a.account(req.GetTo()).Deposit(ctx, &bankv1.DepositRequest{Order: req.GetOrder(),
		Cents: req.GetCents()}); err != nil {
		return nil, err
	}
	return &bankv1.TransferResponse{}, nil
}

// transfer does the same as Account.Transfer, but in a program without an actor. The keys let a
// client repeat the order after a crash without a second effect.
func transfer(ctx context.Context, node *cajun.Node, account string, req *bankv1.TransferRequest) error {
	from := bankv1cajun.NewAccountPid(node, account)
	to := bankv1cajun.NewAccountPid(node, req.GetTo())
	key := strconv.FormatUint(req.GetOrder(), 10)
	return cajun.Atomically(ctx, node, func(ctx context.Context) error {
		if _, err := from.Withdraw(cajun.WithIdempotencyKey(ctx, key),
			&bankv1.WithdrawRequest{Order: req.GetOrder(), Cents: req.GetCents()}); err != nil {
			return err
		}
		_, err := to.Deposit(cajun.WithIdempotencyKey(ctx, key),
			&bankv1.DepositRequest{Order: req.GetOrder(), Cents: req.GetCents()})
		return err
	})
}
