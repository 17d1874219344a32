package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
)

// streams tests readers of actors whose sums grow by one at a time.
type streams struct {
	t      *testing.T
	actors int
	// nodes is the number of nodes, including the client.
	nodes int
	node  func(i int) *cajun.Node

	mu sync.Mutex
	// known holds for each actor the highest sum that a caller or reader has got.
	known map[string]int64
	// last holds the last sum that each present reader has got.
	last   map[*struct{ actor string }]int64
	events int
	ends   map[string]int
}

func (s *streams) pid(through int, actor string) probev1cajun.CounterPid {
	return probev1cajun.NewCounterPid(s.node(through), actor)
}

func (s *streams) anyActor(rnd *rand.Rand) string { return fmt.Sprint("s", rnd.IntN(s.actors)) }

// note records a sum that a caller or reader has got.
func (s *streams) note(actor string, sum int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.known[actor] = max(s.known[actor], sum)
}

// write increases the sums of actors until stop is closed. Some turns fail, with the script "huge" after they have
// published an event.
func (s *streams) write(rnd *rand.Rand, stop <-chan struct{}) {
	levels := []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}
	for {
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(rnd.IntN(30)) * time.Millisecond):
		}
		script := ""
		switch rnd.IntN(400) {
		case 0:
			script = "huge"
		case 1:
			script = "panic"
		case 2:
			script = "leave"
		case 3, 4, 5, 6:
			script = "slow"
		default:
			if rnd.IntN(10) == 0 {
				script = "fail"
			}
		}
		actor := s.anyActor(rnd)
		ctx, cancel := context.WithTimeout(s.t.Context(), 5*time.Second)
		r, err := s.pid(rnd.IntN(s.nodes), actor).Add(cajun.WithLevel(ctx, levels[rnd.IntN(3)]), &probev1.AddRequest{Amount: 1, Script: script})
		cancel()
		if err == nil {
			s.note(actor, r.GetSum())
		}
	}
}

// read opens streams and reads them, fast or slowly, until it leaves them or stop is closed.
func (s *streams) read(rnd *rand.Rand, stop <-chan struct{}) {
	for {
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(rnd.IntN(500)) * time.Millisecond):
		}
		ctx, cancel := context.WithCancel(s.t.Context())
		if rnd.IntN(3) == 0 {
			ctx, cancel = context.WithTimeout(ctx, time.Duration(rnd.IntN(20_000))*time.Millisecond)
		}
		released := make(chan struct{})
		go func() { // closing stop ends the stream
			select {
			case <-stop:
				cancel()
			case <-released:
			}
		}()
		s.follow(ctx, cancel, rnd, s.anyActor(rnd))
		close(released)
		cancel()
	}
}

// follow reads one stream, and checks that its events have no gaps.
func (s *streams) follow(ctx context.Context, cancel func(), rnd *rand.Rand, actor string) {
	s.mu.Lock()
	known := s.known[actor]
	s.mu.Unlock()
	events, err := s.pid(rnd.IntN(s.nodes), actor).Watch(ctx, &probev1.GetRequest{})
	if err != nil {
		s.end(actor, "not opened", err)
		return
	}
	patience := time.Duration(0)
	left := -1
	switch rnd.IntN(4) {
	case 0:
		patience = time.Duration(rnd.IntN(300)) * time.Millisecond
	case 1:
		left = rnd.IntN(200)
	case 2:
		if rnd.IntN(4) == 0 { // this stream is opened, but never read
			<-time.After(time.Duration(rnd.IntN(5000)) * time.Millisecond)
			cancel()
			return
		}
	}
	me := &struct{ actor string }{actor}
	defer func() {
		s.mu.Lock()
		delete(s.last, me)
		s.mu.Unlock()
	}()
	first := true
	last := int64(0)
	for e, err := range events {
		if err != nil {
			s.end(actor, "ended", err)
			return
		}
		switch sum := e.GetSum(); {
		case first && sum < known:
			s.t.Errorf("%s: the first event is %d, but another reader or caller had got %d before", actor, sum, known)
		case !first && sum != last+1:
			s.t.Errorf("%s: event %d came after event %d", actor, sum, last)
		}
		first, last = false, e.GetSum()
		s.note(actor, last)
		s.mu.Lock()
		s.events++
		s.last[me] = last
		s.mu.Unlock()
		left--
		if left == 0 {
			return
		}
		if patience > 0 {
			<-time.After(patience)
		}
	}
	s.t.Errorf("%s: the stream ended without an error, but streams of this method never end", actor)
}

// end records the error of a stream, and checks its code.
func (s *streams) end(actor, how string, err error) {
	code := connect.CodeOf(err)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ends[fmt.Sprint(how, " ", code)]++
	switch code {
	case connect.CodeUnavailable, connect.CodeCanceled, connect.CodeDeadlineExceeded, connect.CodeResourceExhausted:
	default:
		s.t.Errorf("%s: stream %s with an unexpected code: %v", actor, how, err)
	}
}

// newStreams returns streams for the actors of a stage.
func newStreams(t *testing.T, on *stage, nodes int, node func(i int) *cajun.Node) *streams {
	on.on("fail", func(context.Context, *cajun.Self) error { return errRehearsed })
	on.on("panic", func(context.Context, *cajun.Self) error { panic(errRehearsed) })
	on.on("slow", func(context.Context, *cajun.Self) error { <-time.After(20 * time.Millisecond); return nil })
	on.on("leave", func(_ context.Context, self *cajun.Self) error { self.Passivate(); return nil })
	return &streams{t: t, actors: 5, nodes: nodes, node: node,
		known: make(map[string]int64), last: make(map[*struct{ actor string }]int64), ends: make(map[string]int)}
}

// run writes and reads while disturb runs. After calm has returned, it compares the last events with the states of
// the actors.
func (s *streams) run(rnd *rand.Rand, disturb, calm func()) {
	stop := make(chan struct{})
	away := make(chan struct{})
	var writers, readers sync.WaitGroup
	for range 10 {
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		writers.Go(func() { s.write(own, stop) })
	}
	for range 15 {
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		readers.Go(func() { s.read(own, away) })
	}
	disturb()
	close(stop)
	writers.Wait()
	calm()
	<-time.After(2 * time.Minute) // slow readers get the last event in this time
	s.audit()
	close(away)
	readers.Wait()
	<-time.After(time.Minute)
	for i := range s.nodes {
		n := s.node(i)
		reading, feeding := dispatch.Of(extend.Engine(n)).Peers.Streams()
		if feeds := engine.PartsOf(extend.Engine(n)).Actors().Streams(); feeds != 0 || reading+feeding != 0 {
			s.t.Errorf("node %d still has %d feeds, %d read streams and %d sent streams", i, feeds, reading, feeding)
		}
	}
}

// audit compares the last events of the present readers with the states of the actors.
func (s *streams) audit() {
	final := make(map[string]int64)
	for i := range s.actors {
		actor := fmt.Sprint("s", i)
		r, err := s.pid(s.nodes-1, actor).Get(testContext(s.t), &probev1.GetRequest{})
		if err != nil || r.GetSum() < s.known[actor] {
			s.t.Errorf("%s has the sum %v, %v, but a reader or caller has got %d", actor, r, err, s.known[actor])
		}
		final[actor] = r.GetSum()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for reader, last := range s.last {
		if last != final[reader.actor] {
			s.t.Errorf("the last event of a reader of %s is %d, but the sum is %d", reader.actor, last, final[reader.actor])
		}
	}
	s.t.Logf("%d events, %d readers at the end, %v", s.events, len(s.last), s.ends)
}

// TestStreamStorm checks streams while nodes and links fail. Readers get every event once and in order, until the
// stream ends with an error. Afterwards, no node keeps data of a closed stream.
func TestStreamStorm(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		const nodes = 3
		m := newModel(t, nodes)
		s := newStreams(t, m.stage, nodes+1, m.Node)
		s.run(rnd, func() {
			for range 6 {
				<-time.After(time.Duration(rnd.IntN(2000)) * time.Millisecond)
				m.disturb(rnd, nodes)
			}
		}, func() {})
	})
}

// TestStreamStormOverBadStores is like TestStreamStorm, but also with stores that are slow, lose requests, or do not
// answer.
func TestStreamStormOverBadStores(t *testing.T) {
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		on := newStage()
		m := newStorm(t, rnd, 3, on.options())
		defer m.close()
		s := newStreams(t, on, 4, func(i int) *cajun.Node {
			if i == 3 {
				i = -1
			}
			return m.node(i)
		})
		m.stores.SetTrouble(faults.Storm())
		s.run(rnd, func() {
			for range 10 {
				<-time.After(time.Duration(rnd.Int64N(int64(4 * time.Second))))
				m.disturb(rnd)
			}
		}, m.calm)
	})
}
