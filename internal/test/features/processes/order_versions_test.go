package processes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// This file checks the order of results among goroutines after a deployment.

// TestIsNewKeepsOrder adds a question at a place that the process has passed. Its answer is younger than all results, but waits for none.
func TestIsNewKeepsOrder(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		ended := make(chan string, 2)
		go func() {
			if y.hasCrashed.Load() && p.IsNew("check") {
				p.Sleep("check", time.Second)
			}
			p.Sleep("begin", time.Second)
			ended <- "begin"
		}()
		<-ended
		go func() { time.Sleep(20 * time.Millisecond); p.Sleep("fast", 100*time.Millisecond); ended <- "fast" }()
		go func() { p.Sleep("slow", time.Second); ended <- "slow" }()
		return y.pay(p, [2]string{<-ended, <-ended})
	})
}

// TestTrueAnswerKeepsItsPlace has a goroutine that comes to its question sooner in later runs.
func TestTrueAnswerKeepsItsPlace(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		ended := make(chan string, 2)
		go func() { p.Sleep("short", 10*time.Millisecond); ended <- "short" }()
		go func() {
			if !y.hasCrashed.Load() {
				time.Sleep(50 * time.Millisecond)
			}
			ended <- fmt.Sprint(p.IsNew("check"))
		}()
		return y.pay(p, [2]string{<-ended, <-ended})
	})
}

// TestRemovedWaitBesideBusyMethod has a result that waits for a removed step. New steps of the method must not extend that wait without end.
func TestRemovedWaitBesideBusyMethod(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		var isDeployed atomic.Bool
		c, pid := startOne(t, func(p *process) (err error) {
			if !isDeployed.Load() {
				go func() { time.Sleep(50 * time.Millisecond); p.Sleep("removed", time.Hour) }()
			}
			var isOver atomic.Bool
			go func() { p.Sleep("limit", 6*time.Second); isOver.Store(true) }()
			for i := 0; err == nil && !isOver.Load(); i++ {
				time.Sleep(100 * time.Millisecond)
				err = p.Step(fmt.Sprint("poll ", i), func(ctx context.Context, _ string) error {
					if !isDeployed.Load() {
						<-ctx.Done()
					}
					return ctx.Err()
				})
			}
			return err
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(5 * time.Second)
		c.Add()
		isDeployed.Store(true)
		c.Node(0).Close()
		time.Sleep(70 * time.Second)
		wantNoProcess(t, c, pid)
	})
}
