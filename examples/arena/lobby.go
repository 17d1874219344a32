package main

import (
	"context"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
)

const (
	lobbyKey  = "main"
	lobbyWait = 4 * time.Second
	seats     = 8
	leaders   = 8
	// botPrefix begins the names of bots. The gateway refuses it for users.
	botPrefix = "bot "
)

// lobby is a singleton: all callers use the key lobbyKey.
type lobby struct {
	self  *cajun.Self
	me    arenav1cajun.LobbyPid
	state *arenav1.LobbyState
	match time.Duration
}

// hostLobby hosts a lobby whose matches last for the given time.
func hostLobby(match time.Duration) cajun.Option {
	return arenav1cajun.HostLobby(func(self *cajun.Self, state *arenav1.LobbyState) (*lobby, error) {
		return &lobby{self, arenav1cajun.NewLobbyPid(self, self.Key()), state, match}, nil
	})
}

func (l *lobby) Join(ctx context.Context, none *emptypb.Empty) (*emptypb.Empty, error) {
	name := cajun.Principal(ctx)
	profile, err := arenav1cajun.NewPlayerPid(l.self, name).Profile(ctx, none)
	if err != nil {
		return nil, err
	}
	if profile.Room != "" || slices.Contains(l.state.Waiting, name) {
		return none, nil
	}

	l.state.Waiting = append(l.state.Waiting, name)
	switch len(l.state.Waiting) {
	case 1:
		err = cajun.Schedule(ctx, l.me.StartMatch, none, cajun.Timer{Name: "start", After: lobbyWait})
	case seats:
		err = l.StartMatch(ctx, none)
	}
	return none, err
}

// StartMatch changes the lobby, the players and the room in one transaction. So no crash leaves a player without a room, or in two.
func (l *lobby) StartMatch(ctx context.Context, _ *emptypb.Empty) error {
	l.state.Matches++
	key := strconv.Itoa(int(l.state.Matches))
	names := l.state.Waiting
	l.state.Waiting = nil

	for _, name := range names {
		if _, err := arenav1cajun.NewPlayerPid(l.self, name).Enter(ctx, &arenav1.EnterRequest{Room: key}); err != nil {
			return err
		}
	}

	bots := [seats]string{"Ada", "Bix", "Cog", "Dot", "Eko", "Fizz", "Gus", "Hex"}
	for _, bot := range bots[len(names):] {
		names = append(names, botPrefix+bot)
	}
	open := &arenav1.OpenRequest{Names: names, Ticks: int32(l.match / tick), Seed: rand.Uint32()}
	if _, err := arenav1cajun.NewRoomPid(l.self, key).Open(ctx, open); err != nil {
		return err
	}
	return cajun.Unschedule(ctx, l.me, "start")
}

func (l *lobby) Status(context.Context, *emptypb.Empty) (*arenav1.LobbyState, error) {
	return l.state, nil
}

// Leaders reads an index, and activates no player.
func (l *lobby) Leaders(ctx context.Context, _ *emptypb.Empty) (*arenav1.Leaderboard, error) {
	var board arenav1.Leaderboard
	for player, err := range arenav1cajun.PlayersByBest(l.self).After(0).Descending().Limit(leaders).States(ctx) {
		if err != nil {
			return nil, err
		}
		board.Leaders = append(board.Leaders, &arenav1.Leader{Name: player.Pid.Key(), Best: player.State.Best})
	}
	return &board, nil
}
