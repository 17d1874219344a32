package fanout

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// crowd is a cluster with stages and fans.
type crowd struct {
	*cajuntest.Cluster
	t *testing.T

	mu        sync.Mutex
	functions []function
	// onHear runs before a fan notes a song. It may be nil.
	onHear func(ctx context.Context, f *fan, song int64) error
	// onPassivate has the hooks of some stages, by key. Each runs once.
	onPassivate sync.Map
}

// function is a handler of a stage.
type function func(ctx context.Context, s *stage) error

type stage struct {
	crowdv1cajun.StageCollections
	self  *cajun.Self
	state *crowdv1.StageState
	crowd *crowd
}

func (s *stage) Run(ctx context.Context, r *crowdv1.RunRequest) (*crowdv1.RunRequest, error) {
	s.crowd.mu.Lock()
	f := s.crowd.functions[r.GetFunction()]
	s.crowd.mu.Unlock()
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

func (s *stage) OnPassivate(ctx context.Context) error {
	if f, ok := s.crowd.onPassivate.LoadAndDelete(s.self.Key()); ok {
		return f.(function)(ctx, s)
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
	self  *cajun.Self
	state *crowdv1.FanState
	crowd *crowd
}

func (f *fan) Hear(ctx context.Context, s *crowdv1.Song) error {
	f.crowd.mu.Lock()
	hook := f.crowd.onHear
	f.crowd.mu.Unlock()
	f.state.Heard = append(f.state.Heard, s.GetNumber())
	if hook == nil {
		return nil
	}
	return hook(ctx, f, s.GetNumber())
}

func (f *fan) Glance(ctx context.Context, s *crowdv1.Song) error { return f.Hear(ctx, s) }

func (f *fan) Learn(ctx context.Context, s *crowdv1.Song) error { return f.Hear(ctx, s) }

func (f *fan) Get(context.Context, *emptypb.Empty) (*crowdv1.FanState, error) { return f.state, nil }

func start(t *testing.T, nodes int, options ...cajun.Option) *crowd {
	c := &crowd{t: t}
	c.Cluster = neutral.Start(t, nodes, cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(options...),
		crowdv1cajun.HostStage(func(self *cajun.Self, s *crowdv1.StageState) (*stage, error) {
			return &stage{crowdv1cajun.NewStageCollections(self), self, s, c}, nil
		}),
		crowdv1cajun.HostFan(func(self *cajun.Self, s *crowdv1.FanState) (*fan, error) { return &fan{self, s, c}, nil }))
	return c
}

// inBubble runs a test in fake time, beside the others.
func inBubble(t *testing.T, f func(t *testing.T)) {
	t.Parallel()
	bubble.Test(t, f)
}

func (c *crowd) whenHeard(f func(ctx context.Context, f *fan, song int64) error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.onHear = f
}

func (c *crowd) request(f function) *crowdv1.RunRequest {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.functions = append(c.functions, f)
	return &crowdv1.RunRequest{Function: int64(len(c.functions) - 1)}
}

// try runs f in a turn of a stage.
func (c *crowd) try(key string, f function) error {
	_, err := crowdv1cajun.NewStagePid(c.Client(), key).Run(neutral.Context(c.t), c.request(f))
	return err
}

func (c *crowd) run(key string, f function) {
	c.t.Helper()
	if err := c.try(key, f); err != nil {
		c.t.Fatal(err)
	}
}

func fanKey(n int) string { return fmt.Sprintf("fan%05d", n) }

// sell gives the first n fans a ticket of a stage.
func (c *crowd) sell(key string, n int) {
	c.t.Helper()
	const perTurn = 200 // fits all stores
	for first := 0; first < n; first += perTurn {
		c.run(key, func(ctx context.Context, s *stage) (err error) {
			for i := first; i < min(n, first+perTurn) && err == nil; i++ {
				err = s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: fanKey(i)})
			}
			return err
		})
	}
}

func (c *crowd) heard(key string) []int64 {
	c.t.Helper()
	s, err := crowdv1cajun.NewFanPid(c.Client(), key).Get(cajun.WithLevel(neutral.Context(c.t), cajun.AtLeastOnce), new(emptypb.Empty))
	if err != nil {
		c.t.Fatal(err)
	}
	return s.GetHeard()
}

func (c *crowd) want(key string, songs ...int64) {
	c.t.Helper()
	if got := c.heard(key); !slices.Equal(got, songs) {
		c.t.Fatalf("%s has heard %v, want %v", key, got, songs)
	}
}

// wantAll compares what the first n fans have heard.
func (c *crowd) wantAll(n int, songs ...int64) {
	c.t.Helper()
	for i := range n {
		c.want(fanKey(i), songs...)
	}
}

func (c *crowd) deadLetters(kind string) (all []cajun.DeadLetter) {
	c.t.Helper()
	for letter, err := range c.Node(0).DeadLetters(neutral.Context(c.t), kind) {
		if err != nil {
			c.t.Fatal(err)
		}
		all = append(all, letter)
	}
	return all
}

// upTo returns the songs from 1 to n.
func upTo(n int64) (songs []int64) {
	for i := range n {
		songs = append(songs, i+1)
	}
	return songs
}

// gate holds handlers until it is opened. Handlers that wait for it use up no time in a bubble.
type gate struct {
	reached, opened chan struct{}
	once            sync.Once
}

// hold makes a fan wait in its handler of a song.
func (c *crowd) hold(key string, song int64) *gate {
	g := &gate{reached: make(chan struct{}), opened: make(chan struct{})}
	c.whenHeard(func(ctx context.Context, f *fan, n int64) error {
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

// pass lets fake time pass.
func pass(d time.Duration) { <-time.After(d) }
