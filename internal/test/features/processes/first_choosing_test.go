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
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestCrashWhileFirstChooses kills the node after one branch has begun to sleep, and just before the other one returns.
func TestCrashWhileFirstChooses(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		chooses := make(chan struct{})
		announce := sync.OnceFunc(func() { close(chooses) })
		c, _ := startOne(t, func(p *process) error {
			if _, err := cajun.First(p, "choice", func(p *process) error { p.Sleep("limit", time.Hour); return nil }, func(*process) error {
				time.Sleep(time.Second)
				announce()
				time.Sleep(time.Millisecond)
				return nil
			}); err != nil {
				return err
			}
			return s.note(p, "ship")
		}, mode)
		<-chooses
		c.Crash(0)
		s.want(t, time.Minute, map[string]int{"ship": 1})
	})
}

// shipBehindSlowLoser has a loser whose compensation sleeps for a minute.
func (s *services) shipBehindSlowLoser(p *process) error {
	if _, err := cajun.First(p, "choice", func(p *process) error {
		p.Sleep("limit", 100*time.Millisecond)
		return nil
	}, func(p *process) error {
		p.Compensate(func(p *process) error { p.Sleep("notice", time.Minute); return nil })
		return errors.Join(s.note(p, "ask"), stopped(p))
	}); err != nil {
		return err
	}
	return s.note(p, "ship")
}

func TestCrashWhileFirstWaitsForLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, s.shipBehindSlowLoser, mode, cajun.WithWaitSkipping(false))
		s.want(t, 20*time.Second, map[string]int{"ship": 0})
		c.Crash(0)
		s.want(t, 5*time.Minute, map[string]int{"ship": 1})
	})
}

func TestAdvanceWhileFirstWaitsForLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, s.shipBehindSlowLoser, mode, cajun.WithWaitSkipping(true))
		s.want(t, time.Second, map[string]int{"ship": 0})
		c.Advance(2 * time.Hour)
		s.want(t, time.Second, map[string]int{"ship": 1})
	})
}

// TestCancelWhileFirstStoresError cancels at many moments. At some, the branch has failed, but the result of First is not stored.
func TestCancelWhileFirstStoresError(t *testing.T) {
	for n := range uint64(12) {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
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
					}, func(p *process) error {
						p.Compensate(func(p *process) error { return s.note(p, "release") })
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
