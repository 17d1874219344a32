package turns

import (
	"context"
	"iter"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	roomsv1 "github.com/cajun-go/cajun/internal/test/support/gen/rooms/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/rooms/v1/roomsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const roomKind = "rooms.v1.Room"

type (
	move    = roomsv1.Move
	score   = roomsv1.Score
	roomPid = roomsv1cajun.RoomPid
)

// commitFault takes the place of a commit. It calls commit if the store is to apply it.
type commitFault func(ctx context.Context, commit func() error) error

// roomStore notes what the commits of rooms contain, and lets a test disturb them.
type roomStore struct {
	mu    sync.Mutex
	fault commitFault
	// scores has the scores that the commits of each room have stored, in their order.
	scores       map[string][]int64
	transactions int
}

func (s *roomStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit, Limits: s.limits})
}

// limits allows SQL statements, which the store accepts without an effect.
func (s *roomStore) limits(limits state.Limits) state.Limits {
	limits.Statements = 16
	return limits
}

func (s *roomStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	f := s.fault
	s.mu.Unlock()

	commit := func() error { return s.apply(commits, next) }
	if f != nil {
		return f(ctx, commit)
	}
	return commit()
}

func (s *roomStore) apply(commits []state.Commit, next statetest.CommitFunc) error {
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
		if c.Check || c.Actor.Shard.Kind != roomKind {
			continue
		}
		record, room := new(statev1.ActorRecord), new(roomsv1.RoomState)
		if proto.Unmarshal(c.Record, record) == nil && proto.Unmarshal(record.GetState(), room) == nil {
			s.scores[c.Actor.Key] = append(s.scores[c.Actor.Key], room.GetScore())
		}
	}
	return nil
}

func (s *roomStore) set(f commitFault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = f
}

// stall makes the commits that begin within d wait until then.
func (s *roomStore) stall(d time.Duration) {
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
func (s *roomStore) history(key string) []int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.scores[key])
}

// score returns the stored score of a room.
func (s *roomStore) score(key string) int64 {
	all := s.history(key)
	if len(all) == 0 {
		return 0
	}
	return all[len(all)-1]
}

// roomScript is what a handler does after it has added its points.
type roomScript func(ctx context.Context, r *room) error

// rooms is a cluster with rooms. Its client is no node that a test kills.
type rooms struct {
	*harness.World
	store   *roomStore
	scripts harness.Scripts[roomScript]
	log     harness.Log

	mu   sync.Mutex
	play func(*cajun.Process[*room]) error
}

func withRooms(t *testing.T, nodes int, test func(*rooms), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		w := &rooms{store: &roomStore{scores: make(map[string][]int64)}}
		spawn := func(self *cajun.Self, s *roomsv1.RoomState) (*room, error) {
			return &room{w: w, self: self, state: s, rows: roomsv1cajun.NewRoomCollections(self)}, nil
		}
		runsOnce := extend.WithConfig(func(c *engine.Config) error {
			c.HandlerReplay = nil
			return nil
		})
		w.World = harness.Start(t, nodes, roomsv1cajun.HostRoom(spawn, w), cajun.WithState(w.store.open()), w.log.Option(), runsOnce,
			cajun.Options(opts...))
		for i := range 8 { // until the client knows the owners of the shards, its calls can take time
			w.wantScore("warm-up "+strconv.Itoa(i), 0)
		}
		<-time.After(tick)

		test(w)
		w.store.set(nil)
	})
}

// Play runs the workflow of the test.
func (w *rooms) Play(p *cajun.Process[*room], _ *move) error {
	w.mu.Lock()
	play := w.play
	w.mu.Unlock()
	return play(p)
}

// Round is a workflow that adds its points.
func (w *rooms) Round(p *cajun.Process[*room], m *move) error {
	return p.Turn("add", func(ctx context.Context, r *room) error { return r.Note(ctx, m) })
}

// start starts a workflow in a room, and lets it run until it waits.
func (w *rooms) start(key string, play func(*cajun.Process[*room]) error) {
	w.Helper()
	w.mu.Lock()
	w.play = play
	w.mu.Unlock()
	w.Must(w.room(key).Play(w.Context(), &move{}))
	<-time.After(100 * time.Millisecond)
}

func (w *rooms) room(key string) roomPid { return roomsv1cajun.NewRoomPid(w.Client(), key) }

// with returns a request that adds points, and then runs a script.
func (w *rooms) with(points int64, s roomScript) *move {
	return &move{Points: points, Script: strconv.FormatInt(w.scripts.Add(s), 10)}
}

// call calls a method, and returns the score in its reply.
func (w *rooms) call(method func(context.Context, *move) (*score, error), m *move) int64 {
	w.Helper()
	reply, err := method(w.Context(), m)
	w.Must(err)
	return reply.GetScore()
}

// leaveUnstored adds points to a room in a write-behind turn that is due in about a minute.
func (w *rooms) leaveUnstored(key string, points int64) {
	w.Helper()
	before := w.store.score(key)
	w.call(w.room(key).Report, &move{Points: points})
	w.wantStored(key, before)
}

func (w *rooms) wantStored(key string, want int64) {
	w.Helper()
	if got := w.store.score(key); got != want {
		w.Errorf("the store has the score %d for %s, want %d", got, key, want)
	}
}

func (w *rooms) wantScore(key string, want int64) {
	w.Helper()
	if got := w.call(w.room(key).Get, &move{}); got != want {
		w.Errorf("%s has the score %d, want %d", key, got, want)
	}
}

// killOwner kills the node of a room, and waits until another one has it.
func (w *rooms) killOwner(key string) {
	w.Helper()
	w.Kill(w.Owner(w.room(key)))
	w.call(w.room(key).Get, &move{})
}

// metric returns the sum of a metric's series on the first node.
func (w *rooms) metric(name string) float64 {
	w.Helper()
	return sumOfMetric(w.World, name, w.Node(0))
}

type room struct {
	w      *rooms
	self   *cajun.Self
	state  *roomsv1.RoomState
	rows   roomsv1cajun.RoomCollections
	events cajun.Topic[*score]
}

func (r *room) other(key string) roomPid { return roomsv1cajun.NewRoomPid(r.self, key) }

func (r *room) me() roomPid { return r.other(r.self.Key()) }

func (r *room) run(ctx context.Context, m *move) error {
	s := r.w.scripts.Get(scriptNumber(m.GetScript()))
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

// latestScore has the latest score that a stream or a watch has shown.
type latestScore struct {
	mu    sync.Mutex
	score int64
}

func (l *latestScore) get() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.score
}

// followScores reads results until the test ends.
func followScores[M interface{ GetScore() int64 }](w *rooms, results iter.Seq2[M, error]) *latestScore {
	l := new(latestScore)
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
