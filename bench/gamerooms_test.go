package bench

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime/pprof"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/coder/websocket"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
)

// This file has the rooms of BenchmarkGames twice: as actors, and as a plain WebSocket server without a store.

const (
	roomPlayers = 8
	// tickEvery is the time between two ticks of a room, and between two inputs of a player.
	tickEvery = 50 * time.Millisecond
	// terrainBytes makes a World with its players about 1 KB large.
	terrainBytes = 900
	worldWidth   = 4096
)

// newTerrain returns bytes that PostgreSQL cannot compress.
func newTerrain() []byte {
	terrain := make([]byte, terrainBytes)
	rand.Read(terrain)
	return terrain
}

// erode changes each byte, because PostgreSQL does not log the unchanged ends of a row.
func erode(terrain []byte) {
	for i := range terrain {
		terrain[i]++
	}
}

type match struct {
	self   *cajun.Self
	world  *benchv1.World
	frames cajun.Topic[*benchv1.World]
}

func (m *match) Start(ctx context.Context, rules *benchv1.Rules) (*emptypb.Empty, error) {
	m.world.Terrain = newTerrain()
	for range roomPlayers {
		m.world.Avatars = append(m.world.Avatars, &benchv1.Avatar{})
	}

	me := benchv1cajun.NewMatchPid(m.self, m.self.Key())
	tick := me.Tick
	if rules.GetWriteBehind() {
		tick = me.TickBehind
	}
	return &emptypb.Empty{}, cajun.Schedule(ctx, tick, &emptypb.Empty{}, cajun.Timer{Name: "tick", After: tickEvery, Every: tickEvery})
}

func (m *match) Stop(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	return &emptypb.Empty{}, cajun.Unschedule(ctx, benchv1cajun.NewMatchPid(m.self, m.self.Key()), "tick")
}

func (m *match) Frames(ctx context.Context, _ *emptypb.Empty) (iter.Seq2[*benchv1.World, error], error) {
	return m.frames.Subscribe(ctx), nil
}

func (m *match) Input(_ context.Context, move *benchv1.Move) (*emptypb.Empty, error) {
	if move.GetPlayer() < 0 || move.GetPlayer() >= roomPlayers {
		return nil, connect.NewError(connect.CodeInvalidArgument, "there is no such player")
	}

	avatar := m.world.Avatars[move.GetPlayer()]
	avatar.Dx = move.GetDx()
	avatar.Dy = move.GetDy()
	avatar.Inputs++
	return &emptypb.Empty{}, nil
}

func (m *match) Tick(ctx context.Context, _ *emptypb.Empty) error {
	m.world.Tick++
	erode(m.world.Terrain)
	for _, avatar := range m.world.Avatars {
		avatar.X = (avatar.X + avatar.Dx) % worldWidth
		avatar.Y = (avatar.Y + avatar.Dy) % worldWidth
	}
	return m.frames.Publish(ctx, m.world)
}

func (m *match) InputBehind(ctx context.Context, move *benchv1.Move) (*emptypb.Empty, error) {
	return m.Input(ctx, move)
}

func (m *match) TickBehind(ctx context.Context, none *emptypb.Empty) error { return m.Tick(ctx, none) }

// serveMatches returns the address of a gateway, and the ID of its process. The argument has two lines: a connection string, and the
// file for a CPU profile or nothing.
func serveMatches(argument string) (address string, stop func(), err error) {
	postgres, profile, _ := strings.Cut(argument, "\n")
	node, err := cajun.Start(context.Background(), cajunpg.With(postgres), cajun.WithLogger(quiet()),
		gateway.With("127.0.0.1:0", gateway.WithSocket()),
		benchv1cajun.HostMatch(func(self *cajun.Self, world *benchv1.World) (*match, error) {
			return &match{self: self, world: world}, nil
		}))
	if err != nil {
		return "", nil, err
	}
	stop = func() {
		pprof.StopCPUProfile()
		node.Close()
	}

	address, err = gatewayOf(node)
	if err == nil && profile != "" {
		var file *os.File // it stays open until the process ends
		file, err = os.Create(profile)
		if err == nil {
			err = pprof.StartCPUProfile(file)
		}
	}
	if err != nil {
		stop()
		return "", nil, err
	}
	return fmt.Sprint(address, " ", os.Getpid()), stop, nil
}

// plainWorld has the JSON of benchv1.World.
type plainWorld struct {
	Tick    int32                    `json:"tick,omitempty"`
	Avatars [roomPlayers]plainAvatar `json:"avatars"`
	Terrain []byte                   `json:"terrain"`
}

type plainAvatar struct {
	X      int32 `json:"x,omitempty"`
	Y      int32 `json:"y,omitempty"`
	Dx     int32 `json:"dx,omitempty"`
	Dy     int32 `json:"dy,omitempty"`
	Inputs int32 `json:"inputs,omitempty"`
}

// playerFrame is a frame that a player sends.
type playerFrame struct {
	Type, Method, Key string
	Request           struct{ Player, Dx, Dy int32 }
}

// worldFrame is a frame that a player receives. Each player's stream has the ID 1, so all of a room get the same bytes.
type worldFrame struct {
	ID    int             `json:"id"`
	Reply *plainWorld     `json:"reply"`
	Error json.RawMessage `json:"error,omitempty"`
}

// plainRoom is a world behind a mutex, with a goroutine for its ticks.
type plainRoom struct {
	stop context.CancelFunc

	mu      sync.Mutex
	world   plainWorld
	readers map[chan []byte]context.CancelFunc
}

// run ticks until ctx ends.
func (r *plainRoom) run(ctx context.Context) {
	ticker := time.NewTicker(tickEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			r.tick()
		}
	}
}

// tick encodes its frame once, and disconnects a reader whose buffer is full.
func (r *plainRoom) tick() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.world.Tick++
	erode(r.world.Terrain)
	for i := range r.world.Avatars {
		avatar := &r.world.Avatars[i]
		avatar.X = (avatar.X + avatar.Dx) % worldWidth
		avatar.Y = (avatar.Y + avatar.Dy) % worldWidth
	}

	frame, _ := json.Marshal(worldFrame{ID: 1, Reply: &r.world}) // numbers and bytes cannot fail
	for frames, disconnect := range r.readers {
		select {
		case frames <- frame:
		default:
			disconnect()
		}
	}
}

func (r *plainRoom) input(player, dx, dy int32) {
	r.mu.Lock()
	defer r.mu.Unlock()
	avatar := &r.world.Avatars[player]
	avatar.Dx = dx
	avatar.Dy = dy
	avatar.Inputs++
}

// send writes the room's frames to a socket until ctx ends or a write fails.
func (r *plainRoom) send(ctx context.Context, conn *websocket.Conn, disconnect context.CancelFunc) {
	defer disconnect()
	frames := make(chan []byte, 64)
	r.mu.Lock()
	r.readers[frames] = disconnect
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.readers, frames)
	}()

	for {
		select {
		case <-ctx.Done():
			return
		case frame := <-frames:
			err := conn.Write(context.Background(), websocket.MessageText, frame) // it needs no timeout, because a full buffer ends ctx
			if err != nil {
				return
			}
		}
	}
}

// plainRooms serves the paths and the frames of a gateway that the players use.
type plainRooms struct {
	rooms   sync.Map // of *plainRoom, by key
	tickers sync.WaitGroup
}

// play reads the frames of one socket until it ends or sends an invalid one.
func (s *plainRooms) play(ctx context.Context, conn *websocket.Conn) error {
	var writers sync.WaitGroup
	defer writers.Wait()
	ctx, disconnect := context.WithCancel(ctx)
	defer disconnect()
	// As in the gateway, reads and writes get a context without an end, for which the library has less work. Closing the socket ends them.
	context.AfterFunc(ctx, func() { _ = conn.CloseNow() })

	for {
		_, text, err := conn.Read(context.Background())
		if err != nil {
			return err
		}
		var frame playerFrame
		err = json.Unmarshal(text, &frame)
		if err != nil {
			return err
		}
		if frame.Type == "headers" {
			continue
		}

		found, _ := s.rooms.Load(frame.Key)
		room, isRoom := found.(*plainRoom)
		move := frame.Request
		switch {
		case !isRoom || move.Player < 0 || move.Player >= roomPlayers:
			return errors.New("there is no such player")
		case frame.Type == "stream":
			writers.Go(func() { room.send(ctx, conn, disconnect) })
		default:
			room.input(move.Player, move.Dx, move.Dy)
		}
	}
}

// servePlainRooms returns the address of the server, and the ID of its process.
func servePlainRooms(string) (address string, stop func(), err error) {
	all, stopAll := context.WithCancel(context.Background())
	s := &plainRooms{}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /keys/{key}/bench.v1.Match/Start", func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithCancel(all)
		room := &plainRoom{stop: cancel, world: plainWorld{Terrain: newTerrain()}, readers: map[chan []byte]context.CancelFunc{}}
		s.rooms.Store(r.PathValue("key"), room)
		s.tickers.Go(func() { room.run(ctx) })
		fmt.Fprint(w, "{}")
	})
	mux.HandleFunc("POST /keys/{key}/bench.v1.Match/Stop", func(w http.ResponseWriter, r *http.Request) {
		room, isRoom := s.rooms.LoadAndDelete(r.PathValue("key"))
		if isRoom {
			room.(*plainRoom).stop()
		}
		fmt.Fprint(w, "{}")
	})
	mux.HandleFunc("GET /cajun/socket", func(w http.ResponseWriter, r *http.Request) {
		conn, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer conn.CloseNow()
		_ = s.play(all, conn) // the player notices the end of its socket
	})

	server := httptest.NewServer(mux)
	stop = func() {
		stopAll()
		server.Close()
		s.tickers.Wait()
	}
	return fmt.Sprint(server.Listener.Addr(), " ", os.Getpid()), stop, nil
}
