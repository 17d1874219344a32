package bench

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
)

// This file has the actors and the readers of BenchmarkWatches.

// rooms is a cluster of three hosts and a client, which use PostgreSQL and TCP.
type rooms struct {
	client *cajun.Node
	hosts  [3]*cajun.Node
	// owners has the index of the host for each key. reads counts the handlers without side effects.
	owners      sync.Map
	reads, keys atomic.Int64
}

func startRooms(b *testing.B) *rooms {
	rs := new(rooms)
	postgres := mustSpawn(b, "postgres", "")
	start := func(role cajun.Option) *cajun.Node {
		node, err := cajun.Start(b.Context(), cajunpg.With(postgres), cajun.WithLogger(quiet()), cajun.WithLeaseTTL(30*time.Second), role)
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { node.Close() })
		return node
	}
	for i := range rs.hosts {
		rs.hosts[i] = start(benchv1cajun.HostRoom(func(self *cajun.Self, s *benchv1.RoomState) (*room, error) {
			rs.owners.Store(self.Key(), i)
			return &room{rooms: rs, self: self, state: s}, nil
		}))
	}
	rs.client = start(cajun.WithClientOnly())
	time.Sleep(time.Second) // The nodes find each other.
	return rs
}

// newRoom returns a room with one post, as the client and as its own host reach it.
func (rs *rooms) newRoom(b *testing.B) (remote, local benchv1cajun.RoomPid) {
	key := fmt.Sprint("room", rs.keys.Add(1))
	remote = benchv1cajun.NewRoomPid(rs.client, key)
	write(b, remote, 1)
	owner, _ := rs.owners.Load(key)
	return remote, benchv1cajun.NewRoomPid(rs.hosts[owner.(int)], key)
}

// textOf returns the 100 bytes of a post.
func textOf(number int64) string { return fmt.Sprintf("~%08d~", number) + strings.Repeat("x", 90) }

// write writes a post, which has to get this number.
func write(b *testing.B, to benchv1cajun.RoomPid, number int64) {
	if p, err := to.Write(b.Context(), &benchv1.Post{Text: textOf(number)}); err != nil || p.GetNumber() != number {
		b.Fatalf("post %d has got the number %d: %v", number, p.GetNumber(), err)
	}
}

type room struct {
	*rooms
	self   *cajun.Self
	state  *benchv1.RoomState
	events cajun.Topic[*benchv1.Post]
}

func (r *room) Write(ctx context.Context, p *benchv1.Post) (*benchv1.Post, error) {
	r.state.Last = &benchv1.Post{Number: r.state.GetLast().GetNumber() + 1, Text: p.GetText()}
	return &benchv1.Post{Number: r.state.GetLast().GetNumber()}, r.events.Publish(ctx, r.state.GetLast())
}

func (r *room) Fill(_ context.Context, s *benchv1.RoomState) (*emptypb.Empty, error) {
	r.state.Archive = s.GetArchive()
	return &emptypb.Empty{}, nil
}

func (r *room) Last(context.Context, *benchv1.Look) (*benchv1.Post, error) {
	r.reads.Add(1)
	return r.state.GetLast(), nil
}

func (r *room) Sum(ctx context.Context, req *benchv1.SumRequest) (*benchv1.Post, error) {
	sum := new(benchv1.Post)
	look := new(benchv1.Look)
	if run := r.reads.Add(1); req.GetReusesNothing() {
		look.Viewer = fmt.Sprint(run)
	}
	for _, key := range req.GetRooms() {
		last, err := benchv1cajun.NewRoomPid(r.self, key).Last(ctx, look)
		if err != nil {
			return nil, err
		}
		sum.Number += last.GetNumber()
	}
	return sum, nil
}

func (r *room) Events(ctx context.Context, _ *benchv1.Look) (iter.Seq2[*benchv1.Post, error], error) {
	return r.events.Subscribe(ctx, r.state.GetLast()), nil
}

// posts opens what the reader with an index reads.
type posts func(ctx context.Context, reader int) iter.Seq2[*benchv1.Post, error]

func watchOf(pid benchv1cajun.RoomPid) posts {
	return func(ctx context.Context, _ int) iter.Seq2[*benchv1.Post, error] {
		return cajun.Watch(ctx, pid.Last, new(benchv1.Look))
	}
}

func topicOf(pid benchv1cajun.RoomPid) posts {
	return func(ctx context.Context, _ int) iter.Seq2[*benchv1.Post, error] {
		events, err := pid.Events(ctx, new(benchv1.Look))
		if err != nil {
			return func(yield func(*benchv1.Post, error) bool) { yield(nil, err) }
		}
		return events
	}
}

// audience is some readers. Each has a goroutine and a context, like the handler of a connection.
type audience struct {
	b       *testing.B
	ctx     context.Context
	fail    context.CancelCauseFunc
	reading sync.WaitGroup
	seats   []seat
	// goal is the number for which await waits. arrivals gets the time at which the last of the missing readers has got it.
	goal, missing atomic.Int64
	arrivals      chan time.Time
}

// seat has the last number that a reader has got, the last goal for which it was counted, and the number of its results.
type seat struct{ last, counted, results atomic.Int64 }

// maxOpenings is the number of readers that begin at the same time, so that their calls fit into a mailbox.
const maxOpenings = 200

// newAudience returns when each reader has its first result, with this number. The caller has to close the audience.
func newAudience(b *testing.B, readers int, first int64, open posts) *audience {
	a := &audience{b: b, seats: make([]seat, readers), arrivals: make(chan time.Time, 1)}
	a.ctx, a.fail = context.WithCancelCause(b.Context())
	openings := make(chan struct{}, maxOpenings)
	for i := range a.seats {
		openings <- struct{}{}
		a.reading.Go(func() {
			ctx, cancel := context.WithCancel(a.ctx)
			defer cancel()
			s := &a.seats[i]
			opened := sync.OnceFunc(func() { <-openings })
			defer opened()
			for p, err := range open(ctx, i) {
				opened()
				if err != nil || p.GetNumber() <= s.last.Load() {
					a.fail(fmt.Errorf("reader %d has got %d after %d: %v", i, p.GetNumber(), s.last.Load(), err))
					return
				}
				s.results.Add(1)
				s.last.Store(p.GetNumber())
				a.count(s)
			}
		})
	}
	a.await(first, func() {})
	return a
}

// count counts a reader once when it has reached the goal.
func (a *audience) count(s *seat) {
	if goal := a.goal.Load(); s.last.Load() == goal && s.counted.Swap(goal) != goal && a.missing.Add(-1) == 0 {
		a.arrivals <- time.Now()
	}
}

// await makes a change, and returns the time at which the last reader has got a number. Each number has to be higher than the one before.
func (a *audience) await(number int64, change func()) time.Time {
	if len(a.seats) == 0 {
		change()
		return time.Now()
	}
	a.missing.Store(int64(len(a.seats)))
	a.goal.Store(number)
	for i := range a.seats {
		a.count(&a.seats[i])
	}
	limit := time.AfterFunc(time.Minute, func() { a.fail(errors.New("a minute has passed")) })
	defer limit.Stop()
	change()
	select {
	case at := <-a.arrivals:
		return at
	case <-a.ctx.Done():
		a.b.Fatalf("%d readers have not got %d: %v", a.missing.Load(), number, context.Cause(a.ctx))
		return time.Time{}
	}
}

// results returns the number of the results of each reader.
func (a *audience) results() (all []float64) {
	for i := range a.seats {
		all = append(all, float64(a.seats[i].results.Load()))
	}
	return all
}

func (a *audience) close() {
	a.fail(nil)
	a.reading.Wait()
}
