// Package game has the rooms of TestMatchesThroughUpdate. Their inputs and ticks have the option store_within.
package game

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
)

const (
	// Players is the number of players in a room.
	Players = 2
	// MatchTicks is the length of a match.
	MatchTicks = 20
	tickEvery  = 25 * time.Millisecond
)

// World is the state of a room, which stores it as JSON.
type World struct {
	// Ticks counts the ticks of all matches.
	Ticks int64
	// Inputs counts the inputs of each player, and Paid those that have got their reward.
	Inputs, Paid [Players]int64
	// IsLast is true if no match follows the current one, and IsOver once that has ended.
	IsLast, IsOver bool
}

// Account returns the key of the account that gets the rewards of a player.
func Account(room string, player int) string { return fmt.Sprint(room, "-", player) }

type (
	none   = *emptypb.Empty
	number = *wrapperspb.Int64Value
	text   = *wrapperspb.BytesValue
)

// Rooms calls and hosts rooms.
type Rooms struct {
	kind                *cajun.Kind
	start, finish, show *cajun.Method[none, text]
	input               *cajun.Method[number, text]
	tick                *cajun.OneWay[none]
}

// New returns the rooms. Their store_within is longer than the test, so only a move or the end of a match stores an input.
func New() Rooms {
	behind := cajun.MethodOptions{Delivery: guarantee.AtMostOnce, StoreWithin: time.Minute}
	kind := &cajun.Kind{Name: "game.v1.Room", Delivery: guarantee.ExactlyOnce, Shards: 16}
	return Rooms{
		kind:   kind,
		start:  cajun.NewMethod[none, text](kind, "Start", cajun.MethodOptions{}),
		finish: cajun.NewMethod[none, text](kind, "Finish", cajun.MethodOptions{}),
		show:   cajun.NewMethod[none, text](kind, "Show", cajun.MethodOptions{NoSideEffects: true}),
		input:  cajun.NewMethod[number, text](kind, "Input", behind),
		tick:   cajun.NewOneWay[none](kind, "Tick", behind),
	}
}

// Start makes a room play one match after another.
func (r Rooms) Start(ctx context.Context, from cajun.Caller, key string) (World, error) {
	return decode(r.start.Call(ctx, cajun.NewPid(from, r.kind, key), &emptypb.Empty{}))
}

// Finish makes the current match the last one.
func (r Rooms) Finish(ctx context.Context, from cajun.Caller, key string) (World, error) {
	return decode(r.finish.Call(ctx, cajun.NewPid(from, r.kind, key), &emptypb.Empty{}))
}

// Show returns the world of a room.
func (r Rooms) Show(ctx context.Context, from cajun.Caller, key string) (World, error) {
	return decode(r.show.Call(ctx, cajun.NewPid(from, r.kind, key), &emptypb.Empty{}))
}

// Input counts an input of a player, and returns the world after it.
func (r Rooms) Input(ctx context.Context, from cajun.Caller, key string, player int) (World, error) {
	return decode(r.input.Call(ctx, cajun.NewPid(from, r.kind, key), wrapperspb.Int64(int64(player))))
}

func decode(stored text, err error) (World, error) {
	var w World
	if err == nil && len(stored.GetValue()) > 0 {
		err = json.Unmarshal(stored.GetValue(), &w)
	}
	return w, err
}

// Host returns the option of a node that hosts rooms.
func (r Rooms) Host() cajun.Option {
	spawn := func(self *cajun.Self, state text) (*room, error) { return &room{r, self, state}, nil }
	return cajun.HostWithState(r.kind, spawn, cajun.Handle(r.start, (*room).Start), cajun.Handle(r.finish, (*room).Finish),
		cajun.Handle(r.show, (*room).Show), cajun.Handle(r.input, (*room).Input), cajun.HandleOneWay(r.tick, (*room).Tick))
}

type room struct {
	rooms Rooms
	self  *cajun.Self
	state text
}

func (r *room) pid() cajun.Pid { return cajun.NewPid(r.self, r.rooms.kind, r.self.Key()) }

// change changes the world, and returns it.
func (r *room) change(apply func(*World) error) (text, error) {
	w, err := decode(r.state, nil)
	if err != nil {
		return nil, err
	}
	err = apply(&w)
	if err != nil {
		return nil, err
	}

	r.state.Value, err = json.Marshal(w)
	return wrapperspb.Bytes(r.state.Value), err
}

func (r *room) Start(ctx context.Context, _ none) (text, error) {
	tick := func(ctx context.Context, req none) error { return r.rooms.tick.Send(ctx, r.pid(), req) }
	return r.change(func(*World) error {
		return cajun.Schedule(ctx, tick, &emptypb.Empty{}, cajun.Timer{Name: "tick", After: tickEvery, Every: tickEvery})
	})
}

func (r *room) Finish(context.Context, none) (text, error) {
	return r.change(func(w *World) error {
		w.IsLast = true
		return nil
	})
}

func (r *room) Show(context.Context, none) (text, error) { return wrapperspb.Bytes(r.state.Value), nil }

func (r *room) Input(_ context.Context, player number) (text, error) {
	return r.change(func(w *World) error {
		w.Inputs[player.GetValue()]++
		return nil
	})
}

// Tick ends a match with a reward for each player: a cent for each input. The number of the order is that of the match.
func (r *room) Tick(ctx context.Context, _ none) error {
	_, err := r.change(func(w *World) error {
		w.Ticks++
		if w.Ticks%MatchTicks != 0 {
			return nil
		}

		for player, inputs := range w.Inputs {
			reward := &bankv1.DepositRequest{Order: uint64(w.Ticks / MatchTicks), Cents: inputs - w.Paid[player]}
			_, err := bankv1cajun.NewAccountPid(r.self, Account(r.self.Key(), player)).Deposit(ctx, reward)
			if err != nil {
				return err
			}
		}
		w.Paid = w.Inputs

		w.IsOver = w.IsLast
		if w.IsOver {
			return cajun.Unschedule(ctx, r.pid(), "tick")
		}
		return nil
	})
	return err
}
