package engine_test

import (
	"context"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// burst runs a test with fake time, 8 processors and n actors with fast turns. It cannot run in parallel with other
// tests, because it changes GOMAXPROCS.
func burst(t *testing.T, n int, f func(t *testing.T, c *crowd)) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(8))
	bubble.Test(t, func(t *testing.T) {
		w := startProbes(t, 1)
		c := &crowd{w, w.Client()}
		prove(t, c.actor(0))
		for i := range n {
			if r := <-c.tell(i, ""); r.err != nil {
				t.Fatal(r.err)
			}
		}
		f(t, c)
	})
}

// TestBurstUsesAllProcessors checks that many fast turns that arrive together run on all processors.
func TestBurstUsesAllProcessors(t *testing.T) {
	const actors, work = 500, 80 * time.Microsecond
	burst(t, actors, func(t *testing.T, c *crowd) {
		c.on("work", func(context.Context, *cajun.Self) error { <-time.After(work); return nil })
		began := time.Now()
		var calls sync.WaitGroup
		for i := range actors {
			calls.Go(func() { <-c.tell(i, "work") })
		}
		calls.Wait()
		limit := actors*work/time.Duration(runtime.GOMAXPROCS(0)) + 4*period
		if took := time.Since(began); took > limit {
			t.Errorf("%d turns of %v took %v, want at most %v", actors, work, took, limit)
		}
	})
}

// TestManyNewBlockedTurns checks that blocking turns delay other actors only for a moment, although more and more of
// them arrive.
func TestManyNewBlockedTurns(t *testing.T) {
	const actors = 2000
	burst(t, actors, func(t *testing.T, c *crowd) {
		c.on("sleep", func(context.Context, *cajun.Self) error { <-time.After(time.Second); return nil })
		var calls sync.WaitGroup
		for i := range actors {
			if i%20 > 0 {
				calls.Go(func() { <-c.tell(i, "sleep") })
			} else {
				calls.Go(func() {
					if r := <-c.tell(i, ""); r.err != nil || r.value > 2*period {
						t.Errorf("actor %d replied after %v, want at most 2ms: %v", i, r.value, r.err)
					}
				})
			}
			<-time.After(2 * time.Microsecond)
		}
		calls.Wait()
	})
}

// slowStore returns a state store that delays each commit.
func slowStore(inner state.Store, pause time.Duration) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		<-time.After(pause)
		return next(ctx, commits)
	}})
}

// TestCommitDelaysNoOtherActors checks that other actors run while the commit of a turn is slow.
func TestCommitDelaysNoOtherActors(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		ctx := testContext(t)
		a := counterFrom(c.from, "a")
		for range 100 {
			if _, err := a.Get(ctx, &probev1.GetRequest{}); err != nil {
				t.Fatal(err)
			}
		}
		entered := make(chan struct{})
		c.on("read", func(context.Context, *cajun.Self) error { close(entered); <-time.After(period / 20); return nil })
		read := async(func() (*probev1.AddReply, error) { return a.Get(ctx, &probev1.GetRequest{Script: "read"}) })
		<-entered
		write := async(func() (*probev1.AddReply, error) { return a.Add(ctx, &probev1.AddRequest{}) })
		<-read
		c.others(t, "", 0)
		<-write
	}, cajun.WithState(slowStore(memstate.New(), time.Second)))
}
