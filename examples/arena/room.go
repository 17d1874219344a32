package main

import (
	"context"
	"iter"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
)

const tick = time.Second / 20

// room runs one match. The rules of the game are in world.go.
type room struct {
	self   *cajun.Self
	me     arenav1cajun.RoomPid
	world  *arenav1.World // the state
	frames cajun.Topic[*arenav1.World]
}

func newRoom(self *cajun.Self, world *arenav1.World) (*room, error) {
	return &room{self: self, me: arenav1cajun.NewRoomPid(self, self.Key()), world: world}, nil
}

func (r *room) Open(ctx context.Context, req *arenav1.OpenRequest) (*emptypb.Empty, error) {
	populate(r.world, req)
	err := cajun.Schedule(ctx, r.me.Tick, &emptypb.Empty{}, cajun.Timer{Name: "tick", After: tick, Every: tick})
	return &emptypb.Empty{}, err
}

func (r *room) Steer(ctx context.Context, direction *arenav1.Vector) error {
	if pawn := pawnOf(r.world, cajun.Principal(ctx)); pawn != nil {
		pawn.Direction = direction
	}
	return nil
}

func (r *room) Tick(ctx context.Context, _ *emptypb.Empty) error {
	advance(r.world)
	if r.world.TicksLeft == 0 {
		if err := r.finish(ctx); err != nil {
			return err
		}
	}
	return r.frames.Publish(ctx, r.world)
}

// finish sends durable messages, so the last tick commits at once, together with the rewards.
func (r *room) finish(ctx context.Context) error {
	for _, pawn := range r.world.Pawns {
		reward := &arenav1.Reward{Room: r.self.Key(), Coins: pawn.Score}
		if err := arenav1cajun.NewPlayerPid(r.self, pawn.Name).Pay(ctx, reward); err != nil {
			return err
		}
	}
	return cajun.Unschedule(ctx, r.me, "tick")
}

func (r *room) Frames(ctx context.Context, _ *emptypb.Empty) (iter.Seq2[*arenav1.World, error], error) {
	pawn := pawnOf(r.world, cajun.Principal(ctx))
	if pawn == nil { // a spectator
		return r.frames.Subscribe(ctx, proto.CloneOf(r.world)), nil
	}

	pawn.Present = true
	pawn.Visits++
	visit := &arenav1.Visit{Name: pawn.Name, Number: pawn.Visits}
	frames := r.frames.Subscribe(ctx, proto.CloneOf(r.world))
	me := r.me // the iterator must not read the actor's fields
	return func(yield func(*arenav1.World, error) bool) {
		frames(yield)
		hasLeft := connect.CodeOf(context.Cause(ctx)) == connect.CodeCanceled // and the room has not just moved
		if hasLeft {
			_ = me.Leave(context.WithoutCancel(ctx), visit) // if this fails, the pawn stays without a bot
		}
	}, nil
}

// Leave ignores an old stream, whose end can arrive after the player has reconnected.
func (r *room) Leave(_ context.Context, visit *arenav1.Visit) error {
	pawn := pawnOf(r.world, visit.Name)
	if pawn.GetVisits() == visit.Number {
		pawn.Present = false
	}
	return nil
}
