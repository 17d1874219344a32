package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// narrowStore serves one request at a time. Each query, and each written or loaded actor takes a fixed time.
type narrowStore struct {
	busy         chan struct{}
	commit, load atomic.Int64 // nanoseconds
	isAway       atomic.Bool  // commits wait
	loads        atomic.Int64
}

func (s *narrowStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.onCommit, Load: s.onLoad, Before: s.query})
}

func (s *narrowStore) take(ctx context.Context, d time.Duration) {
	if d == 0 {
		return
	}
	select {
	case s.busy <- struct{}{}:
		sleep.For(context.WithoutCancel(ctx), d)
		<-s.busy
	case <-ctx.Done():
	}
}

func (s *narrowStore) onCommit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for s.isAway.Load() {
		if !sleep.For(ctx, 100*time.Millisecond) {
			return ctx.Err()
		}
	}
	s.take(ctx, time.Duration(s.commit.Load()*int64(len(commits))))
	return next(ctx, commits)
}

func (s *narrowStore) onLoad(ctx context.Context, id state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	s.loads.Add(1)
	s.take(ctx, time.Duration(s.load.Load()))
	return next(ctx, id, fence)
}

func (s *narrowStore) query(ctx context.Context, call statetest.Call) error {
	switch call.Method {
	case statetest.Find, statetest.Read, statetest.Count:
		s.take(ctx, time.Duration(s.load.Load()))
	}
	return nil
}

// perActor is the time of the narrow store for one actor, and capacity the actors per second that follow from it.
const (
	perActor = 5 * time.Millisecond
	capacity = int(time.Second / perActor)
)

// withNarrowStore runs f in fake time with a store that is still fast. In the end, nothing may keep its admission.
func withNarrowStore(t *testing.T, nodes int, f func(t *testing.T, w *probes, s *narrowStore)) {
	harness.FakeTime(t, func(t *testing.T) {
		s := &narrowStore{busy: make(chan struct{}, 1)}
		w := startProbes(t, nodes, cajun.WithState(s.wrap(memstate.New())), hostClerk())
		for i := range 512 { // claims the shards
			if _, err := counterFrom(w.Node(0), fmt.Sprint("claim", i)).Get(t.Context(), nothing()); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(3 * balanceTime)
		f(t, w, s)
		s.commit.Store(0)
		s.load.Store(0)
		<-time.After(5 * time.Second)
		for i := range w.Size() {
			if n := engine.PartsOf(extend.Engine(w.Node(i))).Actors().Admitted(); n != 0 {
				t.Errorf("node %d still counts %d pieces of work", i, n)
			}
		}
	})
}

// clerk is an actor with a mailbox of the default size. Its handler takes as many nanoseconds as the request says.
type clerk struct{}

func (*clerk) serve(_ context.Context, r *wrapperspb.Int64Value) (*wrapperspb.Int64Value, error) {
	<-time.After(time.Duration(r.GetValue()))
	return r, nil
}

var (
	clerkKind  = &cajun.Kind{Name: "test.v1.Clerk", Shards: 4}
	clerkServe = cajun.NewMethod[*wrapperspb.Int64Value, *wrapperspb.Int64Value](clerkKind, "Serve",
		cajun.MethodOptions{Delivery: guarantee.AtLeastOnce})
)

func hostClerk() cajun.Option {
	return cajun.Host(clerkKind, func(*cajun.Self) (*clerk, error) { return new(clerk), nil }, cajun.Handle(clerkServe, (*clerk).serve))
}

// callClerk makes a call that takes the clerk with this key some time.
func (w *probes) callClerk(ctx context.Context, key string, takes time.Duration) error {
	_, err := clerkServe.Call(ctx, cajun.NewPid(w.Node(0), clerkKind, key), wrapperspb.Int64(int64(takes)))
	return err
}

// A load makes calls at a fixed rate, whatever their results are.
type load struct {
	perSecond      int
	lasts, timeout time.Duration
	call           func(ctx context.Context, i int) error
}

// loadResult counts the calls of a load.
type loadResult struct {
	mu sync.Mutex
	// good have succeeded, and steady have done so between the first second and the end of the load. quickly were refused at once.
	good, steady, refused, quickly, failed int
	slowest                                time.Duration
	failure                                error
}

func (r *loadResult) String() string {
	return fmt.Sprintf("%d good (%d steady, slowest %v), %d refused (%d at once), %d failed (%v)",
		r.good, r.steady, r.slowest, r.refused, r.quickly, r.failed, r.failure)
}

// run returns when all calls have ended.
func (l load) run(t *testing.T) *loadResult {
	r := new(loadResult)
	end := time.Now().Add(l.lasts)
	var calls sync.WaitGroup
	for i := 0; time.Now().Before(end); i++ {
		calls.Go(func() {
			ctx, cancel := context.WithTimeout(t.Context(), l.timeout)
			defer cancel()
			began := time.Now()
			err := l.call(ctx, i)
			r.add(err, time.Since(began), time.Now().Before(end) && time.Until(end) <= l.lasts-time.Second)
		})
		<-time.After(time.Second / time.Duration(l.perSecond))
	}
	calls.Wait()
	return r
}

func (r *loadResult) add(err error, took time.Duration, isSteady bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case err == nil:
		r.good, r.slowest = r.good+1, max(r.slowest, took)
		if isSteady {
			r.steady++
		}
	case errors.Is(err, cajun.ErrOverloaded) && cajun.OutcomeOf(err) == guarantee.NotExecuted && cajun.RetryAfter(err) > 0:
		r.refused++
		if took < 10*time.Millisecond {
			r.quickly++
		}
	default:
		r.failed = r.failed + 1
		r.failure = err
	}
}

// beside runs f while the load runs, and returns the result of the load.
func (l load) beside(t *testing.T, f func()) *loadResult {
	result := async(func() (*loadResult, error) { return l.run(t), nil })
	f()
	return (<-result).value
}

// wantAllGood fails the test if a call was refused, has failed, or has taken longer than slowest.
func (r *loadResult) wantAllGood(t *testing.T, what string, slowest time.Duration) {
	t.Helper()
	if r.refused+r.failed > 0 || r.slowest > slowest {
		t.Errorf("%s: %v, want only successes within %v", what, r, slowest)
	}
}
