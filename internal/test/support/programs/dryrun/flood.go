package dryrun

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// SlowStore returns a store that writes 100 commits per second, one after the other. It is for fake time.
func SlowStore(s state.Store) state.Store { return slowStore{make(chan struct{}, 1)}.wrap(s) }

type slowStore struct {
	disk chan struct{}
}

func (s slowStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s slowStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.disk <- struct{}{}
	defer func() { <-s.disk }()
	time.Sleep(time.Duration(len(commits)) * 10 * time.Millisecond)
	return next(ctx, commits)
}

// Flood calls Run of 400 new accounts per second, until stop is called.
func Flood(node *cajun.Node, timeout time.Duration) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var calls sync.WaitGroup
	calls.Go(func() {
		for i := 0; ctx.Err() == nil; i++ {
			calls.Go(func() {
				ctx, cancel := context.WithTimeout(ctx, timeout)
				defer cancel()
				_, _ = labv1cajun.NewAccountPid(node, fmt.Sprint("flood-", i)).Run(ctx, new(labv1.Script)) // many are refused
			})
			time.Sleep(time.Second / 400)
		}
	})
	return func() {
		cancel()
		calls.Wait()
	}
}
