package recipes

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

const (
	maxAge   = 7 * 24 * time.Hour // must be shorter than the ttl of the rows
	maxAhead = time.Hour          // for a sender with a wrong clock
)

type meter struct {
	state *recipesv1.MeterState
	rows  recipesv1cajun.MeterCollections
}

func newMeter(self *cajun.Self, state *recipesv1.MeterState) (*meter, error) {
	return &meter{state, recipesv1cajun.NewMeterCollections(self)}, nil
}

func (m *meter) Record(ctx context.Context, e *recipesv1.Event) (*recipesv1.RecordResponse, error) {
	if e.GetId() == "" || len(e.GetSender())+len(e.GetId()) > 250 || !e.GetAt().IsValid() {
		return nil, connect.NewError(connect.CodeInvalidArgument, "an event needs a time, and an ID of up to 250 bytes with its sender")
	}
	known, err := m.rows.Events.Of(e.GetSender()).Get(ctx, e.GetId())
	age := cajun.Now(ctx).Sub(e.GetAt().AsTime())
	switch {
	case err != nil:
		return nil, err
	case known != nil && !proto.Equal(known, e):
		return nil, connect.NewError(connect.CodeAlreadyExists, "another event of this sender has this ID")
	case known != nil:
		return &recipesv1.RecordResponse{IsRepeat: true}, nil
	case age > maxAge:
		return nil, connect.NewError(connect.CodeOutOfRange, "the event is too old: it does not count now, and may have counted before")
	case age < -maxAhead:
		return nil, connect.NewError(connect.CodeOutOfRange, "the time of the event is in the future")
	}
	m.state.Units += int64(e.GetUnits())
	return &recipesv1.RecordResponse{}, m.rows.Events.Put(ctx, e)
}

func (m *meter) Usage(context.Context, *emptypb.Empty) (*recipesv1.MeterState, error) {
	return proto.CloneOf(m.state), nil
}
