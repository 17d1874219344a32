package main

import (
	"context"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
)

// allowance is the number of tokens that each user may spend.
const allowance = 1000

type budget struct{ state *assistantv1.BudgetState }

func newBudget(_ *cajun.Self, state *assistantv1.BudgetState) (*budget, error) {
	return &budget{state}, nil
}

func (b *budget) Reserve(_ context.Context, t *assistantv1.Tokens) (*emptypb.Empty, error) {
	left := allowance - b.state.GetSpent()
	for _, reserved := range b.state.GetReserved() {
		left -= reserved
	}
	if t.GetCount() > left {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the budget is too small for this question")
	}
	if b.state.Reserved == nil {
		b.state.Reserved = map[string]uint32{}
	}
	b.state.Reserved[t.GetConversation()] = t.GetCount()
	return &emptypb.Empty{}, nil
}

// Settle needs no reservation, because a compensation also runs if its step has never begun.
func (b *budget) Settle(_ context.Context, t *assistantv1.Tokens) (*emptypb.Empty, error) {
	b.state.Spent += min(t.GetCount(), b.state.GetReserved()[t.GetConversation()])
	delete(b.state.Reserved, t.GetConversation())
	return &emptypb.Empty{}, nil
}

func (b *budget) Show(context.Context, *emptypb.Empty) (*assistantv1.BudgetState, error) {
	return b.state, nil
}
