package engine_test

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowAlone is slower for commits with one actor only, if that is the one with this key.
type slowAlone struct {
	key atomic.Pointer[string]
}

func (s *slowAlone) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *slowAlone) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if key := s.key.Load(); key != nil && len(commits) == 1 && commits[0].Actor.Key == *key {
		<-time.After(30 * time.Millisecond)
	}
	<-time.After(20 * time.Millisecond)
	return next(ctx, commits)
}

// TestBusyActorBesideUnstoredOne makes a transaction change a busy actor of another node, and an actor of its own node with
// changes that are not stored yet. The other node must not store these changes.
func TestBusyActorBesideUnstoredOne(t *testing.T) {
	t.Parallel()
	for _, order := range []string{"busy first", "unstored first"} {
		t.Run(order, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := new(slowAlone)
				w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
				w.Faults(link.Faults{Delay: 100 * time.Microsecond})
				ctx := testContext(t)
				root := w.counterOn(0, 0, "root")
				near := w.counterOn(0, 0, "near")
				busy := w.counterOn(0, 1, "busy")
				add := func(amount int64) *probev1.AddRequest { return &probev1.AddRequest{Amount: amount} }
				steps := []step{{busy, add(1)}, {near, add(1)}}
				if order == "unstored first" {
					slices.Reverse(steps)
				}
				w.chain("pay", steps...)
				var all sync.WaitGroup
				change := func(pid probev1cajun.CounterPid, amount int64) {
					all.Go(func() {
						if _, err := pid.Add(ctx, add(amount)); err != nil {
							t.Error(err)
						}
					})
				}
				change(near, 100)
				change(busy, 10)
				<-time.After(2 * time.Millisecond) // both changes are on their way to the store
				slow := key(near)
				store.key.Store(&slow)
				change(near, 1000)
				<-time.After(2 * time.Millisecond) // this one waits for the first, and then arrives after the transaction
				if _, err := root.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "pay"}); err != nil {
					t.Error(err)
				}
				all.Wait()
				w.sumOf(t, root, 1)
				w.sumOf(t, near, 1101)
				w.sumOf(t, busy, 11)
			})
		})
	}
}
