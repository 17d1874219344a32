//go:build slow

package reportedbugs

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// skippedStage watches for one stage of a parcel. A watch may skip results, so the reader can see only the stage behind it.
// After https://github.com/aikirun/aiki/pull/2
func skippedStage(s *cajuntest.Sim, mended bool) {
	const shipped, delivered = 2, 3
	client := s.Start(3, actors.HostParcel(func(_ *cajun.Self, state *pb.ParcelState) (*parcel, error) { return &parcel{state}, nil }))
	pid := actors.NewParcelPid(client, "17")
	s.Go("courier", func(ctx context.Context) {
		for range delivered {
			s.Sleep(ctx, time.Second)
			_, err := pid.Advance(ctx, &empty{})
			check(s, err)
		}
	})
	invoiced := false
	s.Go("shop", func(ctx context.Context) {
		for reply, err := range cajun.Watch(ctx, pid.Get, &empty{}) {
			if err != nil {
				continue
			}
			if reply.GetStage() == shipped || (mended && reply.GetStage() > shipped) {
				invoiced = true
			}
			if reply.GetStage() == delivered {
				return
			}
		}
	})
	s.Settle(time.Minute)
	if !invoiced {
		s.Error("the parcel is delivered without an invoice")
	}
}

type parcel struct{ state *pb.ParcelState }

func (p *parcel) Advance(context.Context, *empty) (*empty, error) {
	p.state.Stage++
	return &empty{}, nil
}

func (p *parcel) Get(context.Context, *empty) (*pb.ParcelState, error) { return p.state, nil }

// impatientCaller repeats a call after its timeout, and makes a new idempotency key for each attempt. The first one may have succeeded.
// After https://github.com/dotnet/orleans/issues/5284 and https://github.com/akash-network/console/pull/3449
func impatientCaller(s *cajuntest.Sim, mended bool) {
	client := s.Start(3, actors.HostWallet(func(_ *cajun.Self, state *pb.WalletState) (*wallet, error) { return &wallet{state}, nil }))
	pid := actors.NewWalletPid(client, "ann")
	s.Go("ann", func(ctx context.Context) {
		for key := rand.Text(); ctx.Err() == nil; s.Sleep(ctx, time.Second) {
			if !mended {
				key = rand.Text()
			}
			attempt, cancel := context.WithTimeout(cajun.WithIdempotencyKey(ctx, key), 5*time.Second)
			_, err := pid.TopUp(attempt, &pb.TopUpRequest{Cents: 500})
			cancel()
			if err == nil {
				return
			}
		}
	})
	s.Settle(time.Minute)
	if got := read(s, pid.Get).GetCents(); got != 500 {
		s.Errorf("the wallet has %d cents", got)
	}
}

type wallet struct{ state *pb.WalletState }

func (w *wallet) TopUp(_ context.Context, r *pb.TopUpRequest) (*empty, error) {
	w.state.Cents += r.GetCents()
	return &empty{}, nil
}

func (w *wallet) Get(context.Context, *empty) (*pb.WalletState, error) { return w.state, nil }
