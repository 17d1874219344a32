//go:build slow

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/examples/arena/demo"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	testMatch = 10 * time.Second
	// untilPlay is the time from the first Join until the pawns move.
	untilPlay = lobbyWait + countdownTicks*tick
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// game is an arena in fake time. room is that of its first match.
type game struct {
	*cajuntest.Cluster
	t     *testing.T
	lobby arenav1cajun.LobbyPid
	room  arenav1cajun.RoomPid
}

func inArena(t *testing.T, test func(*testing.T, game)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 3, hostArena(testMatch))
		test(t, game{c, t, arenav1cajun.NewLobbyPid(c.Client(), lobbyKey), arenav1cajun.NewRoomPid(c.Client(), "1")})
	})
}

func (g game) as(name string) context.Context { return cajun.WithPrincipal(g.t.Context(), name) }

func (g game) join(names ...string) {
	g.t.Helper()
	for _, name := range names {
		_, err := g.lobby.Join(g.as(name), &emptypb.Empty{})
		check(g.t, err)
	}
}

func (g game) profile(name string) *arenav1.PlayerState {
	g.t.Helper()
	profile, err := arenav1cajun.NewPlayerPid(g.Client(), name).Profile(g.t.Context(), &emptypb.Empty{})
	check(g.t, err)
	return profile
}

// world returns the first frame that a spectator gets.
func (g game) world() *arenav1.World {
	g.t.Helper()
	frames, err := g.room.Frames(g.as("spectator"), &emptypb.Empty{})
	check(g.t, err)
	for world, err := range frames {
		check(g.t, err)
		return world
	}
	g.t.Fatal("the stream has no frame")
	return nil
}

// visit reads the frames as a player, until the stream ends or leave is called.
func (g game) visit(name string) (leave func()) {
	g.t.Helper()
	ctx, cancel := context.WithCancel(g.as(name))
	frames, err := g.room.Frames(ctx, &emptypb.Empty{})
	check(g.t, err)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range frames {
		}
	}()
	leave = func() {
		cancel()
		<-done
	}
	g.t.Cleanup(leave)
	return leave
}

func (g game) wantPresent(when string, want bool) {
	g.t.Helper()
	time.Sleep(time.Second)
	if got := pawnOf(g.world(), "ann").Present; got != want {
		g.t.Errorf("%s, ann's presence is %v", when, got)
	}
}

// wantPaid audits a cluster whose matches have all finished.
func wantPaid(t testing.TB, ctx context.Context, node *cajun.Node) demo.Evidence {
	t.Helper()
	e, err := demo.Collect(ctx, node)
	check(t, err)
	if e.Running > 0 || e.Finished == 0 || len(e.Owed) != seats*e.Finished {
		t.Errorf("%d matches are running, and %d finished ones owe %d rewards", e.Running, e.Finished, len(e.Owed))
	}
	for _, complaint := range e.Check() {
		t.Error(complaint)
	}
	return e
}

func TestMatchmaking(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		for i := range seats {
			g.join(fmt.Sprint("p", i), "p0") // p0 is waiting, and at last playing
		}
		g.join("late")
		if first, late := g.profile("p0").Room, g.profile("late").Room; first != "1" || late != "" {
			t.Errorf("with a full lobby, the first player is in room %q, and the ninth in %q", first, late)
		}

		time.Sleep(lobbyWait + time.Second)
		if first, late := g.profile("p0").Room, g.profile("late").Room; first != "1" || late != "2" {
			t.Errorf("after the wait, the first player is in room %q, and the ninth in %q", first, late)
		}
		time.Sleep(2 * testMatch)
		if e := wantPaid(t, t.Context(), g.Client()); e.Finished != 2 {
			t.Errorf("%d matches have finished, want 2", e.Finished)
		}
	})
}

func TestSteering(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		g.join("ann")
		time.Sleep(lobbyWait + time.Second)
		g.visit("ann")
		check(t, g.room.Steer(g.as("ann"), &arenav1.Vector{X: math.MinInt32}))
		check(t, g.room.Steer(g.as("spectator"), &arenav1.Vector{X: 1}))
		time.Sleep(time.Second)

		before := g.world()
		time.Sleep(time.Second)
		after := g.world()
		if ticks := before.TicksLeft - after.TicksLeft; ticks < 19 || ticks > 21 {
			t.Errorf("a second has %d ticks", ticks)
		}
		const topSpeed = playerThrust / (1 - inertia)
		moved := float64(pawnOf(before, "ann").Position.X - pawnOf(after, "ann").Position.X)
		if moved <= 0 || moved > 20*(topSpeed+bounce) || pawnOf(after, "ann").Direction.GetX() != math.MinInt32 {
			t.Errorf("ann has moved %v to the left: %v", moved, pawnOf(after, "ann"))
		}
	})
}

func TestPresence(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		g.join("ann")
		time.Sleep(lobbyWait)
		g.wantPresent("before her first stream", false)
		leaveFirst := g.visit("ann")
		leaveSecond := g.visit("ann")
		g.wantPresent("with two streams", true)
		leaveFirst()
		g.wantPresent("after the end of the older stream", true)
		leaveSecond()
		g.wantPresent("after the end of both", false)

		leaveFirst = g.visit("ann")
		g.visit("ann")()
		g.wantPresent("after the end of the newer stream", true)

		undone := errors.New("undone")
		err := cajun.Atomically(t.Context(), g.Client(), func(ctx context.Context) error {
			_, err := g.room.Open(ctx, &arenav1.OpenRequest{Ticks: 1})
			return cmp.Or(err, undone)
		})
		if !errors.Is(err, undone) {
			t.Fatal(err)
		}
		leaveFirst()
		g.wantPresent("after a rollback and the end of her stream", false)
	})
}

func TestStreamBeforeTheMatchCounts(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		g.join("ann")
		g.visit("ann")
		time.Sleep(lobbyWait)
		g.wantPresent("with a stream that is older than her pawn", true)
	})
}

func TestPresenceAfterFaults(t *testing.T) {
	for name, fault := range map[string]func(game){
		"a move":  func(g game) { check(g.t, g.Node(g.Owner(g.room)).Drain(g.t.Context())) },
		"a crash": func(g game) { g.Kill(g.Owner(g.room)) },
	} {
		for _, reconnects := range []bool{false, true} {
			inArena(t, func(t *testing.T, g game) {
				g.join("ann")
				time.Sleep(lobbyWait + time.Second) // the room is open
				g.visit("ann")
				fault(g)
				g.world()
				g.wantPresent("just after "+name, true)

				if reconnects {
					g.visit("ann")()
				} else {
					time.Sleep(reconnectTime)
				}
				g.wantPresent(fmt.Sprintf("after %s (reconnected and left: %v)", name, reconnects), false)
			})
		}
	}
}

func TestPresenceAfterCrashOfGateway(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0)
		c.Add(hostArena(time.Minute))
		g := game{c, t, arenav1cajun.NewLobbyPid(c.Client(), lobbyKey), arenav1cajun.NewRoomPid(c.Client(), "1")}
		g.join("ann")
		time.Sleep(lobbyWait)

		edge := c.Add()
		through := g
		through.room = arenav1cajun.NewRoomPid(c.Node(edge), "1")
		through.visit("ann")
		g.wantPresent("with a stream", true)
		c.Kill(edge)
		time.Sleep(30 * time.Second)
		g.wantPresent("after the crash of her gateway", false)
	})
}

func TestCrashesLoseTicksButNoReward(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		g.join("ann", "bob")
		time.Sleep(untilPlay)
		for range 3 {
			time.Sleep(1700 * time.Millisecond)
			before := g.world().TicksLeft
			owner := g.Owner(g.room)
			g.Kill(owner)
			if lost := g.world().TicksLeft - before; lost > 21 {
				t.Errorf("a crash has lost %d ticks", lost)
			}
			g.Restart(owner)
		}
		time.Sleep(2 * testMatch)
		wantPaid(t, t.Context(), g.Client())

		var scores, bests []int32
		for _, pawn := range g.world().Pawns {
			scores = append(scores, pawn.Score)
		}
		scores = slices.DeleteFunc(scores, func(score int32) bool { return score == 0 })
		slices.Sort(scores)
		slices.Reverse(scores)
		board, err := g.lobby.Leaders(t.Context(), &emptypb.Empty{})
		check(t, err)
		for _, leader := range board.Leaders {
			bests = append(bests, leader.Best)
		}
		if len(bests) == 0 || !slices.Equal(bests, scores) {
			t.Errorf("the leaderboard has %v, and the match had %v", bests, scores)
		}
		if ann := g.profile("ann"); ann.Room != "" || ann.Matches != 1 || ann.Coins != int64(pawnOf(g.world(), "ann").Score) {
			t.Errorf("after the match, ann has %v", ann)
		}
	})
}

func TestAuditFindsWrongPayments(t *testing.T) {
	inArena(t, func(t *testing.T, g game) {
		g.join("ann")
		time.Sleep(untilPlay + 2*testMatch)
		ann := arenav1cajun.NewPlayerPid(g.Client(), "ann")
		score := pawnOf(g.world(), "ann").Score
		check(t, ann.Pay(t.Context(), &arenav1.Reward{Room: "1", Coins: score}))
		check(t, ann.Pay(t.Context(), &arenav1.Reward{Room: "7", Coins: 1000}))
		time.Sleep(time.Second)

		e, err := demo.Collect(t.Context(), g.Client())
		check(t, err)
		e.Owed[demo.Reward{Player: "bob", Room: "1", Coins: 3}]++
		want := []string{
			`"ann" was paid 1000 coins that match 7 does not owe`,
			fmt.Sprintf(`"ann" was paid the %d coins of match 1 2 times`, score),
			`"bob" was paid the 3 coins of match 1 0 times`,
		}
		if got := e.Check(); !slices.Equal(got, want) {
			t.Errorf("the audit finds %q, want %q", got, want)
		}
	})
}

func TestAuthorize(t *testing.T) {
	for _, c := range []struct{ header, kind, key, want string }{
		{"Name ann", arenav1cajun.PlayerKind, "ann", "ann"},
		{"Name Zo%C3%AB", arenav1cajun.RoomKind, "1", "Zoë"},
		{"Name ann", arenav1cajun.LobbyKind, lobbyKey, "ann"},
		{"Name ann", arenav1cajun.PlayerKind, "bob", ""},
		{"Name ann", arenav1cajun.LobbyKind, "other", ""},
		{"Name bot%20Ada", arenav1cajun.RoomKind, "1", ""},
		{"Name a%0Ab", arenav1cajun.RoomKind, "1", ""},
		{"Name %FF", arenav1cajun.RoomKind, "1", ""},
		{"Name thirteen-long", arenav1cajun.RoomKind, "1", ""},
		{"ann", arenav1cajun.RoomKind, "1", ""},
	} {
		got, err := authorize(t.Context(), gateway.Request{Kind: c.kind, Key: c.key, Header: http.Header{"Authorization": {c.header}}})
		if got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%+v: the principal is %q, and the error %v", c, got, err)
		}
	}
}

// TestSimulation plays a short match under faults. A delayed player gets a second match.
func TestSimulation(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		client := s.Start(3, hostArena(10*tick))
		for _, name := range []string{"ann", "bob"} {
			s.Go(name, func(ctx context.Context) {
				_, err := arenav1cajun.NewLobbyPid(client, lobbyKey).Join(cajun.WithPrincipal(ctx, name), &emptypb.Empty{})
				if err != nil {
					s.Error(err)
				}
			})
		}
		s.Settle(time.Minute)

		wantPaid(s, s.Context(), client)
		for _, name := range []string{"ann", "bob"} {
			profile, err := arenav1cajun.NewPlayerPid(client, name).Profile(s.Context(), &emptypb.Empty{})
			if err != nil || profile.Room != "" || profile.Matches != 1 {
				s.Errorf("%s has %v, want one finished match (error: %v)", name, profile, err)
			}
		}
	})
}
