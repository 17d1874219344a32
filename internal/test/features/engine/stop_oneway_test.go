package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
)

// roomyEchoes is the kind Echo with the default size of a mailbox.
var (
	roomyEchoes = &cajun.Kind{Name: "probe.v1.RoomyEcho", Shards: 8}
	roomyCall   = cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](roomyEchoes, "Echo", cajun.MethodOptions{})
	roomyNote   = cajun.NewOneWay[*probev1.EchoRequest](roomyEchoes, "Note", cajun.MethodOptions{Delivery: cajun.AtMostOnce})
)

// startRoomyProbes is startProbes with nodes that also host roomyEchoes.
func startRoomyProbes(t *testing.T, nodes int, opts ...cajun.Option) *probes {
	s := newStage()
	host := cajun.Host(roomyEchoes, func(self *cajun.Self) (*echo, error) { return &echo{stage: s, self: self}, nil },
		cajun.Handle(roomyCall, (*echo).Echo), cajun.HandleOneWay(roomyNote, (*echo).Note))
	return &probes{World: harness.Start(t, nodes, s.options(), host, cajun.Options(opts...)), stage: s}
}

// series sends numbered calls to one actor, and records their runs.
type series struct {
	*probes
	log *harness.Log
	key string
	// sent is the number of calls so far.
	sent int

	lock sync.Mutex
	ran  []seriesRun
}

type seriesRun struct {
	cajun.Call
	number    int
	principal string
	epoch     uint64
	deadline  time.Time
}

// newSeries starts a cluster with an actor on node 0. Each of its calls takes the time work.
func newSeries(t *testing.T, nodes int, work time.Duration) *series {
	log := new(harness.Log)
	s := &series{probes: startRoomyProbes(t, nodes, log.Option()), log: log}
	s.key = s.placed(0, "a", func(key string) (cajun.Target, error) {
		pid := cajun.NewPid(s.Node(0), roomyEchoes, key)
		_, err := roomyCall.Call(t.Context(), pid, &probev1.EchoRequest{})
		return pid, err
	})

	s.on("numbered", func(ctx context.Context, self *cajun.Self) error {
		call, _ := cajun.CallFrom(ctx)
		number, _ := strconv.Atoi(call.Header("number"))
		deadline, _ := ctx.Deadline()

		s.lock.Lock()
		s.ran = append(s.ran, seriesRun{call, number, cajun.Principal(ctx), self.Epoch(), deadline})
		s.lock.Unlock()

		time.Sleep(work)
		return nil
	})
	return s
}

// next returns the context and the request of the next call.
func (s *series) next(ctx context.Context) (context.Context, *probev1.EchoRequest) {
	s.sent++
	return cajun.WithHeader(ctx, "number", strconv.Itoa(s.sent)), &probev1.EchoRequest{Text: "numbered"}
}

// note makes n one-way calls.
func (s *series) note(ctx context.Context, from cajun.Caller, n int) {
	s.Helper()
	for range n {
		numbered, request := s.next(ctx)
		if err := roomyNote.Send(numbered, cajun.NewPid(from, roomyEchoes, s.key), request); err != nil {
			s.Errorf("call %d: %v", s.sent, err)
		}
	}
}

// call makes a call with a reply.
func (s *series) call(ctx context.Context, from cajun.Caller) {
	s.Helper()
	numbered, request := s.next(ctx)
	if _, err := roomyCall.Call(numbered, cajun.NewPid(from, roomyEchoes, s.key), request); err != nil {
		s.Errorf("call %d: %v", s.sent, err)
	}
}

// drain drains a node in the background.
func (s *series) drain(node int, grace time.Duration) <-chan error {
	result := make(chan error, 1)
	go func() {
		ctx, cancel := context.WithTimeout(s.TB.Context(), grace)
		defer cancel()
		result <- s.Node(node).Drain(ctx)
	}()
	return result
}

func (s *series) wantDrained(result <-chan error) {
	s.Helper()
	s.Must(<-result)
}

// wantAll checks that each call has run once and in order, and that no node has warned of a loss. It returns the runs.
func (s *series) wantAll() []seriesRun {
	s.Helper()
	<-time.After(time.Minute)

	s.lock.Lock()
	defer s.lock.Unlock()
	var got, want []int
	for _, r := range s.ran {
		got = append(got, r.number)
	}
	for n := range s.sent {
		want = append(want, n+1)
	}
	if !slices.Equal(got, want) {
		s.Fatalf("of %d calls, these have run: %v", s.sent, got)
	}
	if warnings := linesWith(s.log, "one-way calls were"); len(warnings) > 0 {
		s.Errorf("warnings: %q", warnings)
	}
	return s.ran
}

func inBubbles[T any](t *testing.T, cases map[string]T, f func(*testing.T, T)) {
	t.Parallel()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { f(t, c) })
		})
	}
}

// sendersOfSeries has the nodes that can make calls in a cluster of two.
func sendersOfSeries() map[string]func(*series) *cajun.Node {
	return map[string]func(*series) *cajun.Node{
		"client":     func(s *series) *cajun.Node { return s.Client() },
		"owner":      func(s *series) *cajun.Node { return s.Node(0) },
		"next owner": func(s *series) *cajun.Node { return s.Node(1) },
	}
}

func TestOneWayCallsGoToTheNextOwner(t *testing.T) {
	inBubbles(t, sendersOfSeries(), func(t *testing.T, sender func(*series) *cajun.Node) {
		s := newSeries(t, 2, 200*time.Millisecond)
		from := sender(s)
		ctx, cancel := context.WithTimeout(cajun.WithPrincipal(t.Context(), "ann"), 20*time.Second)
		defer cancel()
		deadline, _ := ctx.Deadline()

		s.note(ctx, from, 10)
		<-time.After(100 * time.Millisecond)
		drained := s.drain(0, 30*time.Second)
		s.call(ctx, from)
		s.wantDrained(drained)

		ran := s.wantAll()
		ids := make(map[string]bool)
		for i, r := range ran {
			if hasMoved := r.epoch > ran[0].epoch; hasMoved != (i > 0) {
				t.Errorf("call %d has run under epoch %d, and the first one under %d", r.number, r.epoch, ran[0].epoch)
			}
			if r.principal != "ann" || r.Peer != from.ID() || !r.deadline.Equal(deadline) || r.Repeat || ids[r.ID] {
				t.Errorf("call %d has arrived as %+v", r.number, r)
			}
			ids[r.ID] = true
		}
	})
}

// TestOneWayCallsDuringHandovers sends calls all the time, while the actor moves twice. With delays, calls are on their way in each phase.
func TestOneWayCallsDuringHandovers(t *testing.T) {
	cases := map[string]link.Faults{"no delay": {}}
	for seed := range uint64(rounds(3, 100)) {
		cases[fmt.Sprint("delay ", seed)] = link.Faults{Seed: seed, Delay: 40 * time.Millisecond}
	}
	inBubbles(t, cases, func(t *testing.T, faults link.Faults) {
		s := newSeries(t, 3, 3*time.Millisecond)
		client := s.Client()
		s.Faults(faults)

		drained := async(func() (bool, error) {
			<-time.After(100 * time.Millisecond)
			first := s.drain(0, 30*time.Second)
			<-time.After(time.Duration(faults.Seed%10) * 30 * time.Millisecond)
			second := s.drain(1, 30*time.Second)
			return true, errors.Join(<-first, <-second)
		})
		for i := range 400 {
			s.note(t.Context(), client, 1)
			if i%100 == 99 {
				s.call(t.Context(), client)
			}
			<-time.After(2 * time.Millisecond)
		}

		if err := (<-drained).err; err != nil {
			t.Fatal(err)
		}
		s.wantAll()
	})
}

func TestOneWayCallsFollowAMoveForBalance(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startRoomyProbes(t, 1)
		client := w.Client()
		w.on("slow", func(context.Context, *cajun.Self) error {
			time.Sleep(time.Second)
			return nil
		})

		var pids []cajun.Pid
		for i := range 40 { // the leader balances only when nearly all shards are in use
			pid := cajun.NewPid(client, roomyEchoes, strconv.Itoa(i))
			pids = append(pids, pid)
			for range 20 {
				if err := roomyNote.Send(t.Context(), pid, &probev1.EchoRequest{Text: "slow"}); err != nil {
					t.Fatal(err)
				}
			}
		}
		w.Add()
		<-time.After(10 * time.Second)
		if !slices.ContainsFunc(pids, func(pid cajun.Pid) bool { return w.Owner(pid) == 1 }) {
			t.Fatal("no actor has moved while its calls waited")
		}

		<-time.After(time.Minute)
		for _, pid := range pids {
			if runs := w.runsOf(key(pid)); runs != 20 {
				t.Errorf("%v has handled %d of 20 calls", pid, runs)
			}
		}
	})
}

// TestCallInADrainFollowsOneWayCalls has a handler whose call passes the drain of the called actor.
func TestCallInADrainFollowsOneWayCalls(t *testing.T) {
	inBubbles(t, map[string]time.Duration{"queued before the drain": 0, "made in the drain": 150 * time.Millisecond},
		func(t *testing.T, pause time.Duration) {
			s := newSeries(t, 2, 200*time.Millisecond)
			caller := s.echoOn(1, 1, "caller")
			s.on("send", func(ctx context.Context, self *cajun.Self) error {
				s.note(ctx, self, 4)
				time.Sleep(pause)
				s.call(ctx, self)
				return nil
			})

			called := async(func() (*probev1.EchoReply, error) {
				return caller.Echo(t.Context(), &probev1.EchoRequest{Text: "send"})
			})
			<-time.After(100 * time.Millisecond)
			s.wantDrained(s.drain(0, 30*time.Second))
			if err := (<-called).err; err != nil {
				t.Fatal(err)
			}
			s.wantAll()
		})
}

func TestStoredOneWayCallsSurviveADrain(t *testing.T) {
	levels := map[string]guarantee.Level{"at least once": guarantee.AtLeastOnce, "exactly once": guarantee.ExactlyOnce}
	inBubbles(t, levels, func(t *testing.T, level guarantee.Level) {
		s := newSeries(t, 2, 200*time.Millisecond)
		ctx := cajun.WithLevel(t.Context(), level)

		s.note(t.Context(), s.Client(), 3)
		drained := s.drain(0, 30*time.Second)
		s.note(ctx, s.Client(), 10)
		s.wantDrained(drained)
		s.wantAll()
	})
}

func TestOneWayCallsWithoutANextOwnerRunBeforeTheStop(t *testing.T) {
	delays := map[string]time.Duration{"both stop at once": 0, "the other stops during the drain": 50 * time.Millisecond}
	inBubbles(t, delays, func(t *testing.T, delay time.Duration) {
		s := newSeries(t, 2, 200*time.Millisecond)
		s.note(t.Context(), s.Client(), 10)
		<-time.After(100 * time.Millisecond)

		first := s.drain(0, 30*time.Second)
		<-time.After(delay)
		second := s.drain(1, 30*time.Second)
		<-time.After(time.Second)
		s.note(t.Context(), s.Client(), 3)
		s.wantDrained(first)
		s.wantDrained(second)
		s.wantAll()
	})
}

func TestDroppedOneWayCallsAreCounted(t *testing.T) {
	stops := map[string]func(*series){
		"drain": func(s *series) { s.wantDrained(s.drain(0, 10*time.Second)) },
		"close": func(s *series) { _ = s.Node(0).Close() },
	}
	inBubbles(t, stops, func(t *testing.T, stop func(*series)) {
		s := newSeries(t, 1, 900*time.Millisecond)
		s.note(t.Context(), s.Client(), 20)
		<-time.After(100 * time.Millisecond)
		stop(s)

		want := fmt.Sprintf("calls=%d", 20-s.runsOf(s.key))
		if got := linesWith(s.log, "one-way calls were dropped"); len(got) != 1 || len(linesWith(s.log, "one-way calls were dropped", want)) != 1 {
			t.Errorf("want one warning with %s: %q", want, got)
		}
	})
}

func TestOneWayCallsStayAfterAFailedDrain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newSeries(t, 1, 2*time.Second)
		s.note(t.Context(), s.Client(), 10)
		<-time.After(100 * time.Millisecond)
		if err := <-s.drain(0, time.Second); err == nil {
			t.Fatal("the drain has not failed")
		}

		<-time.After(6 * time.Second)
		s.note(t.Context(), s.Client(), 1)
		s.wantAll()
	})
}
