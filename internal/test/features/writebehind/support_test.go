// Package writebehind tests the method option store_within in whole clusters, in fake time.
package writebehind

import (
	"context"
	"iter"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	roomsv1 "github.com/cajun-go/cajun/internal/test/support/gen/rooms/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/rooms/v1/roomsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const kind = "rooms.v1.Room"

type (
	move  = roomsv1.Move
	score = roomsv1.Score
	pid   = roomsv1cajun.RoomPid
)

// fault takes the place of a commit. It calls commit if the store is to apply it.
type fault func(ctx context.Context, commit func() error) error

// store notes what the commits of rooms contain, and lets a test disturb them.
type store struct {
	mu    sync.Mutex
	fault fault
	// scores has the scores that the commits of each room have stored, in their order.
	scores       map[string][]int64
	transactions int
}

func (s *store) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit, Limits: s.limits})
}

// limits allows SQL statements, which the store accepts without an effect.
func (s *store) limits(limits state.Limits) state.Limits {
	limits.Statements = 16
	return limits
}

func (s *store) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	f := s.fault
	s.mu.Unlock()

	commit := func() error { return s.apply(commits, next) }
	if f != nil {
		return f(ctx, commit)
	}
	return commit()
}

func (s *store) apply(commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	commits = slices.Clone(commits)
	for i := range commits {
		commits[i].Statements = nil
	}
	if err := next(context.Background(), commits); err != nil {
		return err
	}

	s.transactions++
	for _, c := range commits {
		if c.Check || c.Actor.Shard.Kind != kind {
			continue
		}
		record, room := new(statev1.ActorRecord), new(roomsv1.RoomState)
		if proto.Unmarshal(c.Record, record) == nil && proto.Unmarshal(record.GetState(), room) == nil {
			s.scores[c.Actor.Key] = append(s.scores[c.Actor.Key], room.GetScore())
		}
	}
	return nil
}

func (s *store) set(f fault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = f
}

// stall makes the commits that begin within d wait until then.
func (s *store) stall(d time.Duration) {
	end := time.Now().Add(d)
	s.set(func(ctx context.Context, commit func() error) error {
		select {
		case <-time.After(time.Until(end)):
			return commit()
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// history returns the scores that the commits of a room have stored.
func (s *store) history(key string) []int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.scores[key])
}

// score returns the stored score of a room.
func (s *store) score(key string) int64 {
	all := s.history(key)
	if len(all) == 0 {
		return 0
	}
	return all[len(all)-1]
}

// script is what a handler does after it has added its points.
type script func(ctx context.Context, r *room) error

// world is a cluster with rooms. Its client is no node that a test kills.
type world struct {
	*testing.T
	cluster *cajuntest.Cluster
	store   *store

	mu      sync.Mutex
	scripts map[string]script
	play    func(*cajun.Process[*room]) error
	log     strings.Builder
}

func inWorld(t *testing.T, nodes int, test func(*world), opts ...cajun.Option) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w := &world{T: t, store: &store{scores: make(map[string][]int64)}, scripts: make(map[string]script)}
		spawn := func(self *cajun.Self, s *roomsv1.RoomState) (*room, error) {
			return &room{w: w, self: self, state: s, rows: roomsv1cajun.NewRoomCollections(self)}, nil
		}
		runsOnce := extend.WithConfig(func(c *engine.Config) error {
			c.HandlerReplay = nil
			return nil
		})
		logger := slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelWarn}))
		w.cluster = neutral.Start(t, nodes, roomsv1cajun.HostRoom(spawn, w), cajun.WithState(w.store.open()), cajun.WithLogger(logger), runsOnce,
			cajun.Options(opts...))
		for i := range 8 { // until the client knows the owners of the shards, its calls can take time
			w.wantScore("warm-up "+strconv.Itoa(i), 0)
		}
		pass(tick)

		test(w)
		w.store.set(nil)
	})
}

// Write takes the log of the nodes.
func (w *world) Write(line []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.log.Write(line)
}

func (w *world) hasLogged(text string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return strings.Contains(w.log.String(), text)
}

// Play runs the workflow of the test.
func (w *world) Play(p *cajun.Process[*room], _ *move) error {
	w.mu.Lock()
	play := w.play
	w.mu.Unlock()
	return play(p)
}

// Round is a workflow that adds its points.
func (w *world) Round(p *cajun.Process[*room], m *move) error {
	return p.Turn("add", func(ctx context.Context, r *room) error { return r.Note(ctx, m) })
}

// start starts a workflow in a room, and lets it run until it waits.
func (w *world) start(key string, play func(*cajun.Process[*room]) error) {
	w.Helper()
	w.mu.Lock()
	w.play = play
	w.mu.Unlock()
	w.must(w.room(key).Play(neutral.Context(w.T), &move{}))
	pass(100 * time.Millisecond)
}

func (w *world) room(key string) pid { return roomsv1cajun.NewRoomPid(w.cluster.Client(), key) }

// with returns a request that adds points, and then runs a script.
func (w *world) with(points int64, s script) *move {
	w.mu.Lock()
	defer w.mu.Unlock()
	name := strconv.Itoa(len(w.scripts))
	w.scripts[name] = s
	return &move{Points: points, Script: name}
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// call calls a method, and returns the score in its reply.
func (w *world) call(method func(context.Context, *move) (*score, error), m *move) int64 {
	w.Helper()
	reply, err := method(neutral.Context(w.T), m)
	w.must(err)
	return reply.GetScore()
}

// leaveUnstored adds points to a room in a write-behind turn that is due in about a minute.
func (w *world) leaveUnstored(key string, points int64) {
	w.Helper()
	before := w.store.score(key)
	w.call(w.room(key).Report, &move{Points: points})
	w.wantStored(key, before)
}

func (w *world) wantStored(key string, want int64) {
	w.Helper()
	if got := w.store.score(key); got != want {
		w.Errorf("the store has the score %d for %s, want %d", got, key, want)
	}
}

func (w *world) wantScore(key string, want int64) {
	w.Helper()
	if got := w.call(w.room(key).Get, &move{}); got != want {
		w.Errorf("%s has the score %d, want %d", key, got, want)
	}
}

// killOwner kills the node of a room, and waits until another one has it.
func (w *world) killOwner(key string) {
	w.Helper()
	w.cluster.Kill(w.cluster.Owner(w.room(key)))
	w.call(w.room(key).Get, &move{})
}

// metric returns the sum of a metric's series on the first node.
func (w *world) metric(name string) (sum float64) {
	w.Helper()
	for line := range strings.Lines(neutral.Metrics(w.T, w.cluster.Node(0))) {
		if strings.HasPrefix(line, name+"{") {
			value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
			w.must(err)
			sum += value
		}
	}
	return sum
}

// pass lets fake time pass.
func pass(d time.Duration) { <-time.After(d) }

type room struct {
	w      *world
	self   *cajun.Self
	state  *roomsv1.RoomState
	rows   roomsv1cajun.RoomCollections
	events cajun.Topic[*score]
}

func (r *room) other(key string) pid { return roomsv1cajun.NewRoomPid(r.self, key) }

func (r *room) me() pid { return r.other(r.self.Key()) }

func (r *room) run(ctx context.Context, m *move) error {
	r.w.mu.Lock()
	s := r.w.scripts[m.GetScript()]
	r.w.mu.Unlock()
	if s == nil {
		return nil
	}
	return s(ctx, r)
}

func (r *room) Add(ctx context.Context, m *move) (*score, error) {
	r.state.Score += m.GetPoints()
	if err := r.run(ctx, m); err != nil {
		return nil, err
	}
	reply := &score{Score: r.state.GetScore()}
	return reply, r.events.Publish(ctx, reply)
}

func (r *room) Input(ctx context.Context, m *move) (*score, error)  { return r.Add(ctx, m) }
func (r *room) Report(ctx context.Context, m *move) (*score, error) { return r.Add(ctx, m) }
func (r *room) Nudge(ctx context.Context, m *move) (*score, error)  { return r.Add(ctx, m) }
func (r *room) Tick(ctx context.Context, m *move) error             { return r.Note(ctx, m) }
func (r *room) Job(ctx context.Context, m *move) error              { return r.Note(ctx, m) }

func (r *room) Note(ctx context.Context, m *move) error {
	_, err := r.Add(ctx, m)
	return err
}

func (r *room) Get(ctx context.Context, m *move) (*score, error) {
	return &score{Score: r.state.GetScore()}, r.run(ctx, m)
}

func (r *room) Peek(ctx context.Context, m *move) (*score, error) { return r.Get(ctx, m) }

func (r *room) Log(ctx context.Context, m *move) (*roomsv1.Page, error) {
	last := r.state.GetScore()
	if m.GetScript() != "" {
		entries, err := r.rows.Entries.After(m.GetPoints()).Collect(ctx)
		if err != nil {
			return nil, err
		}
		last = m.GetPoints() + int64(len(entries))
	}

	page := &roomsv1.Page{Score: r.state.GetScore()}
	if last > m.GetPoints() {
		page.Next = &move{Points: last, Script: m.GetScript()}
	}
	return page, nil
}

func (r *room) Events(ctx context.Context, _ *move) (iter.Seq2[*score, error], error) {
	return r.events.Subscribe(ctx), nil
}

// latest has the latest score that a stream or a watch has shown.
type latest struct {
	mu    sync.Mutex
	score int64
}

func (l *latest) get() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.score
}

// follow reads results until the test ends.
func follow[M interface{ GetScore() int64 }](w *world, results iter.Seq2[M, error]) *latest {
	l := new(latest)
	var reader sync.WaitGroup
	w.Cleanup(reader.Wait)
	reader.Go(func() {
		for m, err := range results {
			if err == nil {
				l.mu.Lock()
				l.score = m.GetScore()
				l.mu.Unlock()
			}
		}
	})
	return l
}
