//go:build slow

package reportedbugs

import (
	"context"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// moveTimer limits a move with a timer of Go, which is gone when the game leaves its node. Nobody ends the move then.
// After https://github.com/dotnet/orleans/issues/4128
func moveTimer(s *cajuntest.Sim, mended bool) {
	client := s.Start(3, actors.HostGame(func(self *cajun.Self, state *pb.GameState) (*game, error) {
		return &game{self: self, state: state, mended: mended}, nil
	}))
	pid := actors.NewGamePid(client, "chess")
	s.Go("ann", func(ctx context.Context) {
		_, err := pid.BeginMove(ctx, &empty{})
		check(s, err)
		time.Sleep(2 * moveLimit) // s.Sleep and s.Settle do not move Go's time, which is fake here, too
	})
	s.Settle(time.Minute)
	if read(s, pid.Get).GetMoving() {
		s.Error("the move has not ended")
	}
}

const moveLimit = 10 * time.Second

type game struct {
	self   *cajun.Self
	state  *pb.GameState
	mended bool
}

func (g *game) BeginMove(ctx context.Context, _ *empty) (*empty, error) {
	g.state.Moving = true
	pid := actors.NewGamePid(g.self, g.self.Key())
	if g.mended {
		return &empty{}, cajun.Schedule(ctx, pid.EndMove, &empty{}, cajun.Timer{Name: "move", After: moveLimit})
	}
	timer := time.AfterFunc(moveLimit, func() {
		if err := pid.EndMove(g.self.Context(), &empty{}); err != nil {
			g.self.Logger().Info("the move cannot be ended", "error", err)
		}
	})
	context.AfterFunc(g.self.Context(), func() { timer.Stop() })
	return &empty{}, nil
}

func (g *game) EndMove(context.Context, *empty) error {
	g.state.Moving = false
	return nil
}

func (g *game) Get(context.Context, *empty) (*pb.GameState, error) { return g.state, nil }

// missedTicks counts one minute for each call of a timer. After an outage, one call stands for several minutes.
// After https://github.com/web-scheduler/web-scheduler/issues/170
func missedTicks(s *cajuntest.Sim, mended bool) {
	client := s.Start(3, actors.HostRental(func(self *cajun.Self, state *pb.RentalState) (*rental, error) {
		return &rental{actors.NewRentalPid(self, self.Key()), state, mended}, nil
	}))
	pid := actors.NewRentalPid(client, "gpu")
	s.Go("ann", func(ctx context.Context) {
		_, err := pid.Begin(ctx, &empty{})
		check(s, err)
	})
	s.Settle(10 * time.Minute)
	if got := read(s, pid.Get).GetMinutes(); got != rentedMinutes {
		s.Errorf("%d of %d minutes are counted", got, rentedMinutes)
	}
}

const rentedMinutes = 5

type rental struct {
	pid    actors.RentalPid
	state  *pb.RentalState
	mended bool
}

func (r *rental) Begin(ctx context.Context, _ *empty) (*empty, error) {
	now := cajun.Now(ctx)
	r.state.Ends = timestamppb.New(now.Add(rentedMinutes * time.Minute))
	return &empty{}, cajun.Schedule(ctx, r.pid.Tick, &empty{}, cajun.Timer{Name: "meter", At: now.Add(time.Minute), Every: time.Minute})
}

func (r *rental) Tick(ctx context.Context, _ *empty) error {
	over := !cajun.Now(ctx).Before(r.state.GetEnds().AsTime())
	if r.mended {
		call, _ := cajun.CallFrom(ctx)
		r.state.Minutes = min(r.state.Minutes+int64(call.Ticks), rentedMinutes)
		over = r.state.GetMinutes() == rentedMinutes // the clock can be ahead of the ticks
	} else {
		r.state.Minutes++
	}
	if !over {
		return nil
	}
	return cajun.Unschedule(ctx, r.pid, "meter")
}

func (r *rental) Get(context.Context, *empty) (*pb.RentalState, error) { return r.state, nil }
