package main

import (
	"context"
	"iter"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
)

const (
	tick = time.Second / 20
	// reconnectTime is how long players stay present after a move or a crash of their room, which ends all streams.
	reconnectTime = 5 * time.Second
)

// room runs one match. The rules of the game are in world.go.
type room struct {
	self   *cajun.Self
	me     arenav1cajun.RoomPid
	world  *arenav1.World // the state
	frames cajun.Topic[*arenav1.World]

	// streams has the contexts of the streams. It is no part of the state, because no stream outlives the instance.
	streams   []context.Context
	activated time.Time
}

func newRoom(self *cajun.Self, world *arenav1.World) (*room, error) {
	return &room{self: self, me: arenav1cajun.NewRoomPid(self, self.Key()), world: world, activated: time.Now()}, nil
}

// OnUndo has nothing to repair. The room keeps its instance after a rollback, because its streams stay open.
func (r *room) OnUndo(context.Context) error { return nil }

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
	r.updatePresence()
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
	r.streams = append(r.streams, ctx) // it ends with the stream, for whatever reason
	r.updatePresence()
	return r.frames.Subscribe(ctx, proto.CloneOf(r.world)), nil
}

// updatePresence counts the open streams of each player, and forgets the others.
func (r *room) updatePresence() {
	var open []context.Context
	counts := make(map[string]int)
	for _, stream := range r.streams {
		name := cajun.Principal(stream)
		if stream.Err() == nil {
			open = append(open, stream)
			counts[name]++
		} else if pawn := pawnOf(r.world, name); pawn != nil {
			pawn.Present = false
		}
	}
	r.streams = open

	mayReconnect := time.Since(r.activated) < reconnectTime // the room may have just moved
	for _, pawn := range r.world.Pawns {
		pawn.Present = counts[pawn.Name] > 0 || (pawn.Present && mayReconnect)
	}
}
