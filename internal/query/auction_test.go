package query_test

import (
	"context"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// auction stores the states that it gets.
type auction struct{ state *probev1.AuctionState }

func (a *auction) Put(_ context.Context, r *probev1.PutRequest) (*probev1.PutResponse, error) {
	proto.Reset(a.state)
	proto.Merge(a.state, r.GetState())
	return new(probev1.PutResponse), nil
}

func host() cajun.Option {
	return probev1cajun.HostAuction(func(_ *cajun.Self, s *probev1.AuctionState) (*auction, error) { return &auction{s}, nil })
}

func put(t testing.TB, from cajun.Caller, key string, s *probev1.AuctionState) {
	t.Helper()
	if _, err := probev1cajun.NewAuctionPid(from, key).Put(t.Context(), &probev1.PutRequest{State: s}); err != nil {
		t.Error(err)
	}
}
