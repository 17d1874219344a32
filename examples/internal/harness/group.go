package harness

import (
	"context"
	"errors"
	"sync"
	"time"
)

// Group contains the supervisors of similar processes.
type Group []*Supervisor

// AwaitReady waits until all processes are ready.
func (g Group) AwaitReady(ctx context.Context) error {
	for _, s := range g {
		if _, err := s.AwaitReady(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Finish asks all processes to end normally, and waits for that. It kills them when ctx ends.
func (g Group) Finish(ctx context.Context) error {
	errs := make([]error, len(g))
	var finishing sync.WaitGroup
	for i, s := range g {
		finishing.Go(func() { errs[i] = s.Finish(ctx) })
	}
	finishing.Wait()
	return errors.Join(errs...)
}

// Exits returns the number of processes that ended without a kill, and how many of them have crashed.
func (g Group) Exits() (unexpected, crashed int) {
	for _, s := range g {
		s.mu.Lock()
		unexpected = unexpected + s.unexpected
		crashed = crashed + s.crashed
		s.mu.Unlock()
	}
	return unexpected, crashed
}

// Stop ends the groups normally, one after the other. It kills processes that need too long.
func Stop(groups ...Group) {
	ctx, cancel := context.WithTimeout(context.Background(), Grace+5*time.Second)
	defer cancel()
	for _, g := range groups {
		_ = g.Finish(ctx) // the exit status no longer matters
	}
}
