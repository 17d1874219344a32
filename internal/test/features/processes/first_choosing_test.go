package processes

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestCrashWhileFirstChooses kills the node after one branch has returned and the other has begun to sleep, but before First has seen that.
func TestCrashWhileFirstChooses(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		sleeps := make(chan struct{})
		announce := sync.OnceFunc(func() { close(sleeps) })
		atOnce := func(*process) error { return nil }
		c, _ := startOne(t, func(p *process) error {
			if err := cajun.All(p, "earlier", 0, atOnce); err != nil { // after an All, a run stores its waits without a delay
				return err
			}
			if _, err := cajun.First(p, "choice", atOnce, func(p *process) error {
				time.Sleep(20500 * time.Microsecond)
				announce()
				p.Sleep("limit", time.Hour)
				return nil
			}); err != nil {
				return err
			}
			return s.note(p, "ship")
		}, mode)
		<-sleeps
		time.Sleep(300 * time.Microsecond)
		crash(c)
		s.want(t, time.Minute, map[string]int{"ship": 1})
	})
}

// shipBehindBlockedLoser has a loser that is blocked at a channel for an hour. First goes on without it after a minute, which no stored wait tells.
func (s *services) shipBehindBlockedLoser(p *process) error {
	blocked := make(chan struct{})
	go func() {
		defer close(blocked)
		p.Sleep("reminder", time.Hour)
	}()
	if _, err := cajun.First(p, "choice", func(p *process) error {
		p.Sleep("limit", 100*time.Millisecond)
		return nil
	}, func(p *process) error {
		err := s.note(p, "ask")
		<-blocked
		return err
	}); err != nil {
		return err
	}
	return s.note(p, "ship")
}

func TestCrashWhileFirstWaitsForLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, s.shipBehindBlockedLoser, mode, cajun.WithWaitSkipping(false))
		s.want(t, 20*time.Second, map[string]int{"ship": 0})
		crash(c)
		s.want(t, 5*time.Minute, map[string]int{"ship": 1})
	})
}

func TestAdvanceWhileFirstWaitsForLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, s.shipBehindBlockedLoser, mode, cajun.WithWaitSkipping(true))
		s.want(t, time.Second, map[string]int{"ship": 0})
		c.Advance(2 * time.Hour)
		s.want(t, time.Second, map[string]int{"ship": 1})
	})
}

// TestCancelWhileFirstStoresError cancels at many moments. At some, the deferred step begins before the result of First is stored.
func TestCancelWhileFirstStoresError(t *testing.T) {
	for n := range uint64(12) {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				s := newServices()
				stores := faults.NewStores(seed.New(n, 1))
				fails := make(chan struct{})
				announce := sync.OnceFunc(func() { close(fails) })
				t.Cleanup(stores.Wait)
				c, pid := startOne(t, func(p *process) error {
					_, err := cajun.First(p, "choice", func(p *process) error {
						p.Compensate(func(p *process) error { return s.note(p, "undo") })
						p.Sleep("limit", time.Second)
						announce()
						time.Sleep(time.Duration(n+1) * 200 * time.Microsecond)
						return errBusy
					}, func(p *process) (err error) {
						defer func() { err = errors.Join(err, s.note(p, "release")) }()
						return p.Step("work", func(ctx context.Context, _ string) error { <-ctx.Done(); return ctx.Err() })
					})
					return err
				}, cajun.WithProcessReplay(false), cajun.WithState(stores.Connect().State(memstate.New())))
				stores.SetPace(5*time.Millisecond, 0)
				<-fails
				cancelOrder(t, pid)
				s.want(t, 10*time.Second, map[string]int{"undo": 1, "release": 1})
				wantNoProcess(t, c, pid)
			})
		})
	}
}
