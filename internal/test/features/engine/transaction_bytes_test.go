package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// roomyStore has the limits of PostgreSQL. It writes a large commit in pieces, so it is only for tests whose commits succeed.
func roomyStore(pause time.Duration) state.Store {
	limits := func(l state.Limits) state.Limits {
		l.Commits, l.Rows, l.Bytes = 256, 1024, 4<<20
		return l
	}
	return slowStore(statetest.Wrap(memstate.New(), statetest.Hooks{Limits: limits, Commit: commitInPieces}), pause)
}

func commitInPieces(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for piece := range slices.Chunk(commits, 20) {
		if err := next(ctx, piece); err != nil {
			return err
		}
	}
	return nil
}

// traffic has the bytes of the frames between nodes.
type traffic struct{ calls, replies, stores, decisions int }

func (b traffic) total() int { return b.calls + b.replies + b.stores + b.decisions }

// trafficOf returns the traffic while f runs, and until its decisions have arrived.
func (t *tap) trafficOf(f func()) (b traffic) {
	encoder := link.NewEncoder(link.DefaultMaxMessage, false)
	t.watchSent(func(_ string, f link.Frame) {
		encoded, _ := encoder.Encode(nil, &f) // the link has accepted the frame
		switch size := len(encoder.Append(nil, &f, &encoded)); {
		case f.Request == nil:
			b.replies += size
		case f.Request.Task != nil && f.Request.Task.Kind == link.TaskStore:
			b.stores += size
		case f.Request.Task != nil && f.Request.Task.Kind == link.TaskDecide:
			b.decisions += size
		default:
			b.calls += size
		}
	})
	f()
	<-time.After(time.Millisecond)
	t.watchSent(nil)
	return b
}

// each returns a body that runs the bodies in order.
func each(bodies ...body) body {
	return func(ctx context.Context, from cajun.Caller) error {
		for _, b := range bodies {
			if err := b(ctx, from); err != nil {
				return err
			}
		}
		return nil
	}
}

// addingTo returns a body that adds 1 to each counter. It divides them into groups of this size. The handler of the first counter of
// a group runs the body that rest returns for the others.
func (s *scene) addingTo(keys []string, size int, rest func([]string) body) body {
	var bodies []body
	for group := range slices.Chunk(keys, size) {
		var inner body
		if len(group) > 1 {
			inner = rest(group[1:])
		}
		bodies = append(bodies, func(ctx context.Context, from cajun.Caller) error { return s.add(ctx, from, group[0], 1, inner) })
	}
	return each(bodies...)
}

// loop returns a body that adds 1 to each counter.
func (s *scene) loop(keys []string) body { return s.addingTo(keys, 1, nil) }

// nested returns a body that adds 1 to the first counter, whose handler does that for the next one, and so on.
func (s *scene) nested(keys []string) body { return s.addingTo(keys, len(keys), s.nested) }

// shape is the way in which a transaction calls its actors.
type shape struct {
	name string
	// adds is what each called counter gains.
	adds               int64
	isFunction, isBusy bool
	body               func(s *scene, keys []string) body
}

func shapes() []shape {
	return []shape{
		{name: "loop", adds: 1, body: (*scene).loop},
		{name: "reads", body: func(s *scene, keys []string) body {
			return func(ctx context.Context, from cajun.Caller) (err error) {
				for i := 0; i < len(keys) && err == nil; i++ {
					_, err = s.read(ctx, from, keys[i], nil)
				}
				return err
			}
		}},
		{name: "each twice", adds: 2, body: func(s *scene, keys []string) body { return each(s.loop(keys), s.loop(keys)) }},
		{name: "Atomically", adds: 1, isFunction: true, body: (*scene).loop},
		{name: "busy actor", adds: 1, isBusy: true, body: (*scene).loop},
		{name: "five call many", adds: 1, body: func(s *scene, keys []string) body { return s.addingTo(keys, len(keys)/5+1, s.loop) }},
		{name: "each calls one", adds: 1, body: func(s *scene, keys []string) body { return s.addingTo(keys, 2, s.loop) }},
		{name: "chains of 4", adds: 1, body: func(s *scene, keys []string) body { return s.addingTo(keys, 4, s.nested) }},
		{name: "chains of 31", adds: 1, body: func(s *scene, keys []string) body { return s.addingTo(keys, 31, s.nested) }},
	}
}

// run runs a transaction of this shape on node 0, and checks its effect. The first actor is the root, unless the transaction is a
// function. The second one is on another node.
func (sh shape) run(s *scene, tap *tap, keys []string) traffic {
	s.Helper()
	called := keys[1:]
	if sh.isFunction {
		called = keys
	}
	sums := make([]int64, len(keys))
	for i, k := range keys { // the actors are in memory afterwards
		sums[i], _ = s.read(testContext(s.TB), s.Node(0), k, nil)
	}
	transact := func() error { return s.add(testContext(s.TB), s.Node(0), keys[0], sh.adds, sh.body(s, called)) }
	if sh.isFunction {
		transact = func() error { return s.atomically(0, sh.body(s, called)) }
	}
	work := []func() error{transact}
	if sh.isBusy {
		work = []func() error{func() error { return s.add(testContext(s.TB), s.Node(1), keys[1], 0, nil) }, transact}
	}
	b := tap.trafficOf(func() {
		if errs, _ := together(work...); errors.Join(errs...) != nil {
			s.Fatalf("%s with %d actors: %v", sh.name, len(keys), errs)
		}
	})
	for i, k := range keys {
		s.wantSum(k, sums[i]+sh.adds)
	}
	if sh.isBusy && b.stores == 0 {
		s.Errorf("the node of the busy actor has not stored the transaction of %d actors", len(keys))
	}
	return b
}

// TestBytesOfTransaction checks that the bytes between three nodes grow in line with the actors of a transaction.
func TestBytesOfTransaction(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		store := roomyStore(10 * time.Millisecond)
		s := &scene{probes: startProbes(t, 3, cajun.WithState(store), cajun.WithTransport(tap))}
		for i := range 250 { // all shards get their owners
			s.wantSum(fmt.Sprint("actor ", i), 0)
		}
		<-time.After(balanceTime)
		keys := []string{s.at(0, "root"), s.at(1, "first")}
		for i := 0; len(keys) < 250; i++ { // each actor is on another node than the one before
			if k := fmt.Sprint("actor ", i); s.Owner(counterFrom(s.Node(0), k)) == (len(keys)+len(keys)/5)%3 {
				keys = append(keys, k)
			}
		}
		for _, sh := range shapes() {
			perActor := make(map[int]int)
			for _, n := range []int{2, 10, 50, 250} {
				b := sh.run(s, tap, keys[:n])
				perActor[n] = b.total() / n
				t.Logf("%-14s %3d actors: %7d bytes, %4d per actor: %+v", sh.name, n, b.total(), perActor[n], b)
			}
			if perActor[250] > perActor[50]*4/3 {
				t.Errorf("%s: %d bytes per actor for 250 actors, and %d for 50", sh.name, perActor[250], perActor[50])
			}
		}
	})
}

// joinedCall returns the data of the transaction that a frame calls an actor for, or nil.
func joinedCall(f link.Frame) *transaction.CallData {
	if f.Request == nil || f.Request.Task == nil || f.Request.Task.Kind != link.TaskJoin {
		return nil
	}
	c, _, _ := transaction.DecodeCall(f.Request.Payload)
	return c
}

// TestCallAfterLostCall loses the call that would have told a node about the change of x. The next call of x builds on that call. It
// must still find the change, and the transaction must not run again.
func TestCallAfterLostCall(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		s := &scene{probes: startProbes(t, 2, cajun.WithTransport(tap))}
		root := s.at(0, "root")
		x := s.at(1, "x")
		lost := s.at(1, "lost")
		tap.watch(func(_ string, f link.Frame) bool { return joinedCall(f) == nil || f.Request.Key != lost })
		loses := func(ctx context.Context, from cajun.Caller) error {
			s.giveUp(ctx, from, 50*time.Millisecond, lost, 1, nil)
			return nil
		}
		s.allSucceed(time.Second, func() error {
			return s.add(testContext(t), s.Node(0), root, 0, each(s.adding(x, 1), loses, s.adding(x, 10), s.adding(x, 100)))
		})
		s.wantSum(x, 111)
		if s.runsOf(root) != 1 {
			t.Errorf("the root has run %d times, although nothing was in its way", s.runsOf(root))
		}
	})
}

// BenchmarkLargeTransaction measures transactions whose root changes many actors on its own node.
func BenchmarkLargeTransaction(b *testing.B) {
	for _, n := range []int{10, 50, 250} {
		b.Run(fmt.Sprint("actors=", n), func(b *testing.B) {
			s := &scene{probes: startProbes(b, 1, cajun.WithState(roomyStore(0)))}
			var keys []string
			for i := range n - 1 {
				keys = append(keys, fmt.Sprint("actor ", i))
			}
			b.ReportAllocs()
			for b.Loop() {
				if err := s.add(b.Context(), s.Node(0), "root", 1, s.loop(keys)); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/actor")
		})
	}
}
