package journal_test

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowLoads lets a store need four seconds for each load, and find nothing.
type slowLoads struct {
	loads atomic.Int64
}

func (s *slowLoads) store() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Load: s.load})
}

func (s *slowLoads) load(ctx context.Context, _ state.Actor, _ state.Fence, _ statetest.LoadFunc) (state.Snapshot, error) {
	s.loads.Add(1)
	sleep.For(ctx, 4*time.Second)
	return state.Snapshot{}, ctx.Err()
}

// TestLoadsAreBounded checks that each partition gets a limited number of loads, and that the others wait without a timeout.
func TestLoadsAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		busy := new(slowLoads)
		other := new(slowLoads)
		j := journal.New(spread.New(busy.store(), other.store()), new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		var all sync.WaitGroup
		load := func(ctx context.Context, shard uint32, want error) {
			all.Go(func() {
				if _, err := j.Load(ctx, state.Actor{Shard: state.Shard{Kind: "k", Number: shard}, Key: "a"}, mine, nil); !errors.Is(err, want) {
					t.Errorf("got %v, want %v", err, want)
				}
			})
		}
		for range 500 {
			load(t.Context(), 0, nil)
		}
		synctest.Wait()
		impatient, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		load(impatient, 0, context.DeadlineExceeded)
		load(t.Context(), 1, nil)
		synctest.Wait()
		if busy.loads.Load() != 128 || other.loads.Load() != 1 {
			t.Errorf("the stores have %d and %d loads, want 128 and 1", busy.loads.Load(), other.loads.Load())
		}
		all.Wait()
		if busy.loads.Load() != 500 {
			t.Errorf("%d loads were sent, want 500", busy.loads.Load())
		}
	})
}
