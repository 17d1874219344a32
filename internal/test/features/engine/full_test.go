package engine_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// fullStore refuses commits while full is true.
type fullStore struct {
	full atomic.Bool
}

func (s *fullStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *fullStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.full.Load() {
		return state.ErrFull
	}
	return next(ctx, commits)
}

// TestFullStore checks a state store without free space. Reads succeed, writes fail at once, and a due timer is
// retried until there is space.
func TestFullStore(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	t.Parallel()
	for owner, name := range []string{"local", "remote"} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := new(fullStore)
				w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
				pid := w.counterOn(0, owner, "a")
				ctx := testContext(t)
				if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
					t.Fatal(err)
				}
				if err := cajun.Schedule(ctx, pid.Note, &probev1.AddRequest{Amount: 10}, cajun.Timer{Name: "t", After: time.Second}); err != nil {
					t.Fatal(err)
				}
				store.full.Store(true)
				for _, add := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){pid.Add, pid.AddSure, pid.AddOnce} {
					began := time.Now()
					_, err := add(ctx, &probev1.AddRequest{Amount: 100})
					if connect.CodeOf(err) != connect.CodeResourceExhausted || cajun.OutcomeOf(err) != guarantee.NotCommitted ||
						!strings.Contains(err.Error(), state.ErrFull.Error()) {
						t.Errorf("a write to the full store returned outcome %v and error %v", cajun.OutcomeOf(err), err)
					}
					if took := time.Since(began); took > time.Second {
						t.Errorf("the write failed after %v, want at most 1s", took)
					}
				}
				<-time.After(10 * time.Minute) // the timer is retried in the meantime
				sum := func() int64 {
					reply, err := pid.Get(testContext(t), &probev1.GetRequest{})
					if err != nil {
						t.Errorf("a read failed while the store was full: %v", err)
					}
					return reply.GetSum()
				}
				if got := sum(); got != 1 {
					t.Errorf("the sum is %d while the store is full, want 1", got)
				}
				store.full.Store(false)
				<-time.After(10 * time.Minute)
				if got := sum(); got != 11 {
					t.Errorf("the sum is %d after the store has free space again, want 11", got)
				}
				if _, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
					t.Errorf("a write failed although the store has free space again: %v", err)
				}
			})
		})
	}
}
