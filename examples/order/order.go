package main

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
)

// Fulfil is the life of an order. A Step calls another company, a Turn changes the order, and both are stored. If the node
// dies, the next one runs this code again, and skips what is stored.
func (s shop) Fulfil(p *cajun.Process[*order], r *shopv1.FulfilRequest) (*shopv1.FulfilResponse, error) {
	payment, err := cajun.Step(p, "charge card", s.charge(r.GetCard(), r.GetCents()))
	if errors.Is(err, errDeclined) { // After other errors, the step runs again, for a day.
		return &shopv1.FulfilResponse{Status: shopv1.Status_STATUS_DECLINED}, p.Turn("declined", book(shopv1.Status_STATUS_DECLINED, 0))
	}
	if err != nil {
		return nil, err
	}
	if err := p.Turn("paid", book(shopv1.Status_STATUS_PAID, r.GetCents())); err != nil {
		return nil, err
	}
	if p.Version() >= 2 { // Orders that have begun with version 1 keep their steps.
		if err := p.Step("mail warehouse", s.mail("warehouse@shop.example", "Ship order "+p.Key()+".")); err != nil {
			return nil, err
		}
	}
	if err := p.Step("mail receipt", s.mail(r.GetEmail(), "Thank you for your order "+p.Key()+".")); err != nil {
		return nil, err
	}

	// This may take weeks, and needs no goroutine.
	cajun.Wait(p, "refund decision", r.GetReturnPeriod().AsDuration(), (*order).decision)
	refund, err := cajun.Turn(p, "end of return period", endReturnPeriod)
	if err != nil || !refund {
		return &shopv1.FulfilResponse{Status: shopv1.Status_STATUS_PAID}, err
	}

	if err := p.Step("refund", s.refund(payment)); err != nil {
		return nil, err
	}
	if err := p.Turn("refunded", book(shopv1.Status_STATUS_REFUNDED, -r.GetCents())); err != nil {
		return nil, err
	}
	err = p.Step("mail refund", s.mail(r.GetEmail(), "You get the money for your order "+p.Key()+" back."))
	return &shopv1.FulfilResponse{Status: shopv1.Status_STATUS_REFUNDED}, err
}

// order is the actor. Its methods also work while its process waits or calls another company.
type order struct {
	self  *cajun.Self
	state *shopv1.OrderState
}

func newOrder(self *cajun.Self, state *shopv1.OrderState) (*order, error) {
	return &order{self, state}, nil
}

// book returns a turn that changes the status of the order. The message to the sales is stored with it.
func book(status shopv1.Status, cents int64) func(context.Context, *order) error {
	return func(ctx context.Context, o *order) error {
		o.state.Status = status
		return shopv1cajun.NewSalesPid(o.self, shopName).Add(ctx, &shopv1.AddRequest{Order: o.self.Key(), Cents: cents})
	}
}

// DecideRefund stores the decision of a person. That ends the Wait of the process.
func (o *order) DecideRefund(_ context.Context, r *shopv1.DecideRefundRequest) (*shopv1.DecideRefundResponse, error) {
	if _, decided := o.decision(); decided || o.state.GetStatus() == shopv1.Status_STATUS_DECLINED {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "nobody can decide about this refund any more")
	}
	o.state.Refund = proto.Bool(r.GetRefund())
	return &shopv1.DecideRefundResponse{}, nil
}

// decision returns whether the customer gets the money back, and whether that is decided.
func (o *order) decision() (refund, decided bool) { return o.state.GetRefund(), o.state.Refund != nil }

// endReturnPeriod returns the decision. Without one, there is no refund, and DecideRefund fails from now on.
func endReturnPeriod(_ context.Context, o *order) (refund bool, err error) {
	refund, _ = o.decision()
	o.state.Refund = proto.Bool(refund)
	return refund, nil
}

// Show copies the state, because a later call may change it before the reply is sent.
func (o *order) Show(context.Context, *shopv1.ShowRequest) (*shopv1.OrderState, error) {
	return proto.CloneOf(o.state), nil
}
