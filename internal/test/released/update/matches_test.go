//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/released/update/program/game"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// TestMatchesThroughUpdate replaces three nodes by nodes of this version and back, while rooms with write-behind tick and take inputs.
// No input may fail or be lost, and the last tick of each match must pay each reward once.
func TestMatchesThroughUpdate(t *testing.T) { besideNewest(t, matchesThroughUpdate) }

func matchesThroughUpdate(t *testing.T, old string) {
	current := compile(t, present, program)
	s := newPostgres(t).keepVersion()
	nodes := make([]*process, 3)
	for i := range nodes {
		nodes[i] = s.launch(old, fmt.Sprint("released-", i), "-matches")
	}
	m := &matches{t: t, rooms: game.New(), client: s.node(cajun.WithClientOnly()), db: pgtest.Connect(t, s.address)}

	stop := m.play()
	defer stop()
	m.awaitRewards()
	for step, binary := range []string{current, current, current, old, old, old} {
		leaving := nodes[step%3]
		nodes[step%3] = s.launch(binary, fmt.Sprint("node-", step), "-matches")
		leaving.terminate()
		m.awaitRewards()

		if step%3 == 2 {
			pgtest.Until(t, "the nodes of each version answer an input before its commit", func() bool { return !m.storesAtOnce() })
		}
	}

	stop()
	m.audit()
}

// matchRooms is the number of the rooms that play.
const matchRooms = 6

// matches has the players of all rooms.
type matches struct {
	t      *testing.T
	rooms  game.Rooms
	client *cajun.Node
	db     *pgtest.Conn
	// answered counts the acknowledged inputs of each player, and lobbyInputs those of a room without ticks.
	answered    [matchRooms][game.Players]int64
	lobbyInputs int64
}

func roomKey(room int) string { return fmt.Sprint("room", room) }

// call makes a call of a room that must succeed.
func (m *matches) call(method func(context.Context, cajun.Caller, string) (game.World, error), room int) game.World {
	m.t.Helper()
	w, err := method(m.t.Context(), m.client, roomKey(room))
	if err != nil {
		m.t.Fatalf("room %d: %v", room, err)
	}
	return w
}

// play starts the rooms. Their players send inputs until stop is called, and check that no reply shows an older world.
func (m *matches) play() (stop func()) {
	for room := range matchRooms {
		m.call(m.rooms.Start, room)
	}

	ctx, cancel := context.WithCancel(m.t.Context())
	var players sync.WaitGroup
	for i := range matchRooms * game.Players {
		room := i / game.Players
		player := i % game.Players
		answered := &m.answered[room][player]
		players.Go(func() {
			ticks := int64(0)
			for pause(ctx, 20*time.Millisecond) {
				w, err := m.rooms.Input(m.t.Context(), m.client, roomKey(room), player)
				if err != nil || w.Inputs[player] != *answered+1 || w.Ticks < ticks {
					m.t.Errorf("after %d inputs and %d ticks, player %d of room %d has got %+v: %v", *answered, ticks, player, room, w, err)
					return
				}
				*answered++
				ticks = w.Ticks
			}
		})
	}
	return func() { cancel(); players.Wait() }
}

// awaitRewards waits until each room has ended a further match.
func (m *matches) awaitRewards() {
	m.t.Helper()
	ended := func(room int) int64 { return m.call(m.rooms.Show, room).Ticks / game.MatchTicks }
	var before [matchRooms]int64
	for room := range before {
		before[room] = ended(room)
	}

	for room := range before {
		pgtest.Until(m.t, "each room ends a further match", func() bool { return ended(room) > before[room] })
	}
}

// storesAtOnce sends an input to a room without ticks, and reports whether the database had it at the reply. The room must have all
// earlier inputs.
func (m *matches) storesAtOnce() bool {
	m.t.Helper()
	const commits = "select coalesce(sum(version), 0) from cajun.actors where key = 'lobby'"
	before := m.db.Number(commits)
	m.lobbyInputs++
	w, err := m.rooms.Input(m.t.Context(), m.client, "lobby", 0)
	if err != nil || w.Inputs[0] != m.lobbyInputs {
		m.t.Fatalf("the lobby has %d of %d inputs: %v", w.Inputs[0], m.lobbyInputs, err)
	}
	return m.db.Number(commits) > before
}

// audit ends the matches, and checks that each player has one reward for each, with a cent for each acknowledged input.
func (m *matches) audit() {
	m.t.Helper()
	for room := range matchRooms {
		m.call(m.rooms.Finish, room)
	}

	for room, answered := range m.answered {
		pgtest.Until(m.t, "each room ends its last match", func() bool { return m.call(m.rooms.Show, room).IsOver })
		var orders []uint64
		for match := range m.call(m.rooms.Show, room).Ticks / game.MatchTicks {
			orders = append(orders, uint64(match+1))
		}

		for player, inputs := range answered {
			key := game.Account(roomKey(room), player)
			statement, err := bankv1cajun.NewAccountPid(m.client, key).Statement(m.t.Context(), &bankv1.StatementRequest{})
			account := statement.GetAccount()
			isPaidOnce := slices.Equal(account.GetDeposited(), orders) && account.GetCents() == inputs
			if err != nil || !isPaidOnce || inputs == 0 {
				m.t.Errorf("after %d matches and %d inputs, %s has %d cents from the matches %v: %v",
					len(orders), inputs, key, account.GetCents(), account.GetDeposited(), err)
			}
		}
		m.t.Logf("room %d: %d matches, %v inputs", room, len(orders), answered)
	}
}
