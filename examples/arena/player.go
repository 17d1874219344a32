package main

import (
	"context"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
)

const paymentsPage = 500

// player has no method with store_within, so a crash loses none of its changes.
type player struct {
	state *arenav1.PlayerState
	rows  arenav1cajun.PlayerCollections
}

func newPlayer(self *cajun.Self, state *arenav1.PlayerState) (*player, error) {
	return &player{state, arenav1cajun.NewPlayerCollections(self)}, nil
}

func (p *player) Enter(_ context.Context, req *arenav1.EnterRequest) (*emptypb.Empty, error) {
	p.state.Room = req.Room
	return &emptypb.Empty{}, nil
}

// Pay does not look for duplicates, because its message commits exactly once.
func (p *player) Pay(ctx context.Context, reward *arenav1.Reward) error {
	p.state.Room = ""
	p.state.Matches++
	p.state.Coins += int64(reward.Coins)
	p.state.Best = max(p.state.Best, reward.Coins)
	return p.rows.Payments.Append(ctx, &arenav1.Payment{Reward: reward})
}

func (p *player) Profile(context.Context, *emptypb.Empty) (*arenav1.PlayerState, error) {
	return p.state, nil
}

func (p *player) Payments(ctx context.Context, req *arenav1.PaymentsRequest) (*arenav1.PlayerRows, error) {
	payments, err := p.rows.Payments.After(req.After).Limit(paymentsPage).Collect(ctx)
	return &arenav1.PlayerRows{Payments: payments}, err
}
