package messages

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// stages is a cluster with stages and fans.
type stages struct {
	*harness.World
	handlers harness.Scripts[stageHandler]

	mu sync.Mutex
	// onHear runs before a fan notes a song. It may be nil.
	onHear func(ctx context.Context, f *fan, song int64) error
	// onActivate has the hooks of some stages, by key.
	onActivate sync.Map
}

// stageHandler is a handler of a stage.
type stageHandler func(ctx context.Context, s *stage) error

type stage struct {
	crowdv1cajun.StageCollections
	self   *cajun.Self
	state  *crowdv1.StageState
	stages *stages
}

func (s *stage) Run(ctx context.Context, r *crowdv1.RunRequest) (*crowdv1.RunRequest, error) {
	f := s.stages.handlers.Get(r.GetFunction())
	return r, f(ctx, s)
}

func (s *stage) Read(ctx context.Context, r *crowdv1.RunRequest) (*crowdv1.RunRequest, error) {
	return s.Run(ctx, r)
}

func (s *stage) Tell(ctx context.Context, r *crowdv1.RunRequest) error {
	_, err := s.Run(ctx, r)
	return err
}

func (s *stage) Work(ctx context.Context, r *crowdv1.RunRequest) error { return s.Tell(ctx, r) }

func (s *stage) OnActivate(ctx context.Context) error {
	if f, ok := s.stages.onActivate.Load(s.self.Key()); ok {
		return f.(stageHandler)(ctx, s)
	}
	return nil
}

// sing sends the next song of the stage.
func (s *stage) sing(ctx context.Context, to cajun.Receivers) error {
	return cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, s.next(), to)
}

func (s *stage) next() *crowdv1.Song {
	s.state.Songs++
	return &crowdv1.Song{Number: s.state.Songs}
}

func singToAll(ctx context.Context, s *stage) error { return s.sing(ctx, s.Tickets) }

type fan struct {
	self   *cajun.Self
	state  *crowdv1.FanState
	stages *stages
}

func (f *fan) Hear(ctx context.Context, s *crowdv1.Song) error {
	f.stages.mu.Lock()
	hook := f.stages.onHear
	f.stages.mu.Unlock()
	f.state.Heard = append(f.state.Heard, s.GetNumber())
	if hook == nil {
		return nil
	}
	return hook(ctx, f, s.GetNumber())
}

func (f *fan) Glance(ctx context.Context, s *crowdv1.Song) error { return f.Hear(ctx, s) }

func (f *fan) Learn(ctx context.Context, s *crowdv1.Song) error { return f.Hear(ctx, s) }

func (f *fan) Get(context.Context, *emptypb.Empty) (*crowdv1.FanState, error) { return f.state, nil }

func startStages(t *testing.T, nodes int, options ...cajun.Option) *stages {
	w := new(stages)
	w.World = harness.Start(t, nodes, harness.Quiet(), cajun.Options(options...),
		crowdv1cajun.HostStage(func(self *cajun.Self, s *crowdv1.StageState) (*stage, error) {
			return &stage{crowdv1cajun.NewStageCollections(self), self, s, w}, nil
		}),
		crowdv1cajun.HostFan(func(self *cajun.Self, s *crowdv1.FanState) (*fan, error) { return &fan{self, s, w}, nil }))
	return w
}

func (w *stages) whenHeard(f func(ctx context.Context, f *fan, song int64) error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.onHear = f
}

func (w *stages) request(f stageHandler) *crowdv1.RunRequest {
	return &crowdv1.RunRequest{Function: w.handlers.Add(f)}
}

// try runs f in a turn of a stage.
func (w *stages) try(key string, f stageHandler) error {
	_, err := crowdv1cajun.NewStagePid(w.Client(), key).Run(w.Context(), w.request(f))
	return err
}

func (w *stages) run(key string, f stageHandler) {
	w.Helper()
	w.Must(w.try(key, f))
}

func fanKey(n int) string { return fmt.Sprintf("fan%05d", n) }

// sell gives the first n fans a ticket of a stage.
func (w *stages) sell(key string, n int) {
	w.Helper()
	const perTurn = 200 // fits all stores
	for first := 0; first < n; first += perTurn {
		w.run(key, func(ctx context.Context, s *stage) (err error) {
			for i := first; i < min(n, first+perTurn) && err == nil; i++ {
				err = s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: fanKey(i)})
			}
			return err
		})
	}
}

func (w *stages) heard(key string) []int64 {
	w.Helper()
	s, err := crowdv1cajun.NewFanPid(w.Client(), key).Get(cajun.WithLevel(w.Context(), cajun.AtLeastOnce), new(emptypb.Empty))
	w.Must(err)
	return s.GetHeard()
}

func (w *stages) want(key string, songs ...int64) {
	w.Helper()
	if got := w.heard(key); !slices.Equal(got, songs) {
		w.Fatalf("%s has heard %v, want %v", key, got, songs)
	}
}

// wantAll compares what the first n fans have heard.
func (w *stages) wantAll(n int, songs ...int64) {
	w.Helper()
	for i := range n {
		w.want(fanKey(i), songs...)
	}
}

func (w *stages) deadLetters(kind string) []cajun.DeadLetter {
	w.Helper()
	return listDeadLetters(w.World, w.Node(0), kind)
}

// gate holds handlers until it is opened. Handlers that wait for it use up no time in a bubble.
type gate struct {
	reached, opened chan struct{}
	once            sync.Once
}

// hold makes a fan wait in its handler of a song.
func (w *stages) hold(key string, song int64) *gate {
	g := &gate{reached: make(chan struct{}), opened: make(chan struct{})}
	w.whenHeard(func(ctx context.Context, f *fan, n int64) error {
		if f.self.Key() != key || n != song {
			return nil
		}
		g.once.Do(func() { close(g.reached) })
		select {
		case <-g.opened:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
	return g
}
