package recipes

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

const holdTime = 15 * time.Minute

type stock struct {
	self  *cajun.Self
	state *recipesv1.StockState
	rows  recipesv1cajun.StockCollections
}

func newStock(self *cajun.Self, state *recipesv1.StockState) (*stock, error) {
	return &stock{self, state, recipesv1cajun.NewStockCollections(self)}, nil
}

func (s *stock) Restock(_ context.Context, r *recipesv1.RestockRequest) (*recipesv1.StockState, error) {
	s.state.Available += int64(r.GetPieces())
	return proto.CloneOf(s.state), nil
}

func (s *stock) Reserve(ctx context.Context, r *recipesv1.ReserveRequest) (*recipesv1.Reservation, error) {
	if r.GetId() == "" || len(r.GetId()) > 100 || r.GetPieces() == 0 {
		return nil, connect.NewError(connect.CodeInvalidArgument, "a reservation needs pieces, and an ID of 1 to 100 bytes")
	}
	known, err := s.rows.Reservations.Get(ctx, r.GetId())
	switch {
	case err != nil:
		return nil, err
	case known != nil && known.GetPieces() != r.GetPieces():
		return nil, connect.NewError(connect.CodeAlreadyExists, "another reservation has this ID")
	case known != nil:
		return known, nil // a repeat holds nothing more, and gets no more time
	case s.state.Available < int64(r.GetPieces()):
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough pieces are available")
	}
	s.state.Available -= int64(r.GetPieces())
	expires := cajun.Now(ctx).Add(holdTime)
	held := &recipesv1.Reservation{
		Id: r.GetId(), Pieces: r.GetPieces(), Status: recipesv1.Reservation_STATUS_HELD, Expires: timestamppb.New(expires),
	}
	if err := s.rows.Reservations.Put(ctx, held); err != nil {
		return nil, err
	}
	me := recipesv1cajun.NewStockPid(s.self, s.self.Key())
	return held, cajun.Schedule(ctx, me.Expire, &recipesv1.ReservationID{Id: held.Id}, cajun.Timer{Name: held.Id, At: expires})
}

func (s *stock) Confirm(ctx context.Context, r *recipesv1.ReservationID) (*recipesv1.Reservation, error) {
	ended, err := s.end(ctx, r.GetId(), recipesv1.Reservation_STATUS_CONFIRMED)
	if err == nil && ended.GetStatus() != recipesv1.Reservation_STATUS_CONFIRMED {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the reservation has expired, or is cancelled")
	}
	return ended, err
}

func (s *stock) Cancel(ctx context.Context, r *recipesv1.ReservationID) (*recipesv1.Reservation, error) {
	ended, err := s.end(ctx, r.GetId(), recipesv1.Reservation_STATUS_CANCELLED)
	if ended.GetStatus() == recipesv1.Reservation_STATUS_CONFIRMED {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the reservation is confirmed")
	}
	return ended, err
}

func (s *stock) Expire(ctx context.Context, r *recipesv1.ReservationID) error {
	_, err := s.end(ctx, r.GetId(), recipesv1.Reservation_STATUS_EXPIRED)
	return err
}

// end gives a reservation its last status, unless it has one. It returns the reservation in both cases.
func (s *stock) end(ctx context.Context, id string, status recipesv1.Reservation_Status) (*recipesv1.Reservation, error) {
	r, err := s.rows.Reservations.Get(ctx, id)
	switch {
	case err != nil:
		return nil, err
	case r == nil:
		return nil, connect.NewError(connect.CodeNotFound, "no reservation has this ID")
	case r.GetStatus() != recipesv1.Reservation_STATUS_HELD:
		return r, nil
	}
	r.Status, r.Ended = status, timestamppb.New(cajun.Now(ctx))
	if status != recipesv1.Reservation_STATUS_CONFIRMED {
		s.state.Available += int64(r.GetPieces())
	}
	if err := s.rows.Reservations.Put(ctx, r); err != nil {
		return nil, err
	}
	return r, cajun.Unschedule(ctx, recipesv1cajun.NewStockPid(s.self, s.self.Key()), id)
}
