package nodes

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

const applicationNodes = 3

// startApplication starts nodes whose caches are too small for the rows of a test.
func startApplication(t *testing.T, store state.Store, hosts cajun.Option) *harness.World {
	return harness.Start(t, applicationNodes, hosts, cajun.WithState(store), cajun.WithRowCache(16<<10), harness.Quiet())
}

// slowCommits makes commits take time, so that handlers read rows whose commit is on its way.
type slowCommits struct {
	random seed.Random
}

func (s slowCommits) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func slowed(t *testing.T, store state.Store) state.Store { return slowCommits{seed.For(t)}.wrap(store) }

func (s slowCommits) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(s.random.Below(2 * time.Millisecond))
	defer time.Sleep(s.random.Below(2 * time.Millisecond))
	return next(ctx, commits)
}

// whileNodesDie lets each client do its work so many times, on a link that repeats and reorders messages. Meanwhile it kills the owner of
// an actor again and again: always when the first client has made another fifth of its rounds.
func whileNodesDie(t *testing.T, c *harness.World, owner func() int, clients, rounds int, work func(client, round int)) {
	random := seed.For(t)
	c.Faults(link.Faults{Seed: random.Uint64(), Duplicate: 0.02, Reorder: 0.02, Delay: time.Millisecond})
	defer c.Faults(link.Faults{})
	var working sync.WaitGroup
	defer working.Wait()
	due := make(chan struct{})
	for client := range clients {
		working.Go(func() {
			if client == 0 {
				defer close(due)
			}
			for round := 0; round < rounds && !t.Failed(); round++ {
				if client == 0 && round > 0 && round%(rounds/5) == 0 {
					due <- struct{}{}
				}
				work(client, round)
			}
		})
	}
	for range due {
		sleep.For(neutral.Context(t), random.Below(3*time.Millisecond)) // The kill hits a call at any stage.
		c.Crash(max(0, owner()))
	}
}
