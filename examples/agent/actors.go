package main

import (
	"context"
	"crypto/sha256"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	travelv1 "github.com/cajun-go/cajun/examples/gen/travel/v1"
	"github.com/cajun-go/cajun/examples/gen/travel/v1/travelv1cajun"
)

// These actors know nothing about agents, previews or repeated calls.

const centsPerNight = 8000

func hosts() cajun.Option {
	return cajun.Options(
		travelv1cajun.HostAccount(func(self *cajun.Self, s *travelv1.AccountState) (*account, error) { return &account{self, s}, nil }),
		travelv1cajun.HostHotel(func(self *cajun.Self, s *travelv1.HotelState) (*hotel, error) { return &hotel{self, s}, nil }))
}

type account struct {
	self  *cajun.Self
	state *travelv1.AccountState
}

func (a *account) Pay(ctx context.Context, r *travelv1.PayRequest) (*travelv1.Balance, error) {
	if r.GetCents() <= 0 || r.GetCents() > a.state.Cents {
		return nil, connect.Errorf(connect.CodeFailedPrecondition, "the account cannot pay %d cents", r.GetCents())
	}
	a.state.Cents -= r.GetCents()
	a.state.Payments = append(a.state.Payments, r)
	_, err := travelv1cajun.NewAccountPid(a.self, r.GetTo()).Deposit(ctx, &travelv1.DepositRequest{Cents: r.GetCents()})
	return &travelv1.Balance{Cents: a.state.Cents}, err
}

func (a *account) Deposit(_ context.Context, r *travelv1.DepositRequest) (*travelv1.Balance, error) {
	a.state.Cents += r.GetCents()
	return &travelv1.Balance{Cents: a.state.Cents}, nil
}

func (a *account) GetBalance(context.Context, *travelv1.GetBalanceRequest) (*travelv1.Balance, error) {
	return &travelv1.Balance{Cents: a.state.Cents}, nil
}

type hotel struct {
	self  *cajun.Self
	state *travelv1.HotelState
}

func (h *hotel) Book(ctx context.Context, r *travelv1.BookRequest) (*travelv1.Booking, error) {
	// The authorizer sees only the hotel. So the handler checks whose money this is.
	if cajun.Principal(ctx) != r.GetGuest() {
		return nil, connect.NewError(connect.CodePermissionDenied, "guests book for themselves")
	}
	// A random code would differ between the preview and the approved call.
	call, _ := cajun.CallFrom(ctx)
	booking := &travelv1.Booking{Code: fmt.Sprintf("%.3X", sha256.Sum256([]byte(call.ID))), Stay: r}
	h.state.Bookings = append(h.state.Bookings, booking)
	_, err := travelv1cajun.NewAccountPid(h.self, r.GetGuest()).Pay(ctx,
		&travelv1.PayRequest{To: h.self.Key(), Cents: int64(r.GetNights()) * centsPerNight, Purpose: "booking " + booking.Code})
	return booking, err
}
