package processes

import (
	"context"
	"errors"
	"fmt"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestGoroutineOutlivesStep has a goroutine that is blocked at its channel while the process sleeps, and runs further steps.
func TestGoroutineOutlivesStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			results := make(chan error)
			go func() { results <- s.note(p, "a") }()
			p.Sleep("night", time.Hour)
			return errors.Join(s.note(p, "b"), <-results, setEnd(p, 1))
		}, mode)
		c.Advance(day)
		await(t, pid, "end")
	})
}

// consume does the jobs up to the first error.
func consume(jobs <-chan int, job func(int) error) error {
	for i := range jobs {
		if err := job(i); err != nil {
			return err
		}
	}
	return nil
}

// TestPipelines has goroutines that an error would leave behind at their channels. Sleeps must not do that.
func TestPipelines(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	t.Parallel()
	for name, f := range map[string]func(job func(int) error) error{
		"producer": func(job func(int) error) error {
			jobs := make(chan int)
			go func() { jobs <- 0; jobs <- 1; jobs <- 2; close(jobs) }()
			return consume(jobs, job)
		},
		"labels around it": func(job func(int) error) (err error) {
			pprof.Do(context.Background(), pprof.Labels("job", "import"), func(context.Context) {
				jobs := make(chan int)
				go func() { jobs <- 0; jobs <- 1; jobs <- 2; close(jobs) }()
				err = consume(jobs, job)
			})
			return err
		},
		"labels in a goroutine of a goroutine": func(job func(int) error) error {
			jobs := make(chan int)
			go func() {
				var all sync.WaitGroup
				all.Go(func() {
					pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("stage", "read")))
					for i := range 3 {
						jobs <- i
					}
				})
				all.Wait()
				close(jobs)
			}()
			return consume(jobs, job)
		},
		"workers": func(job func(int) error) error {
			var all errgroup.Group
			jobs := make(chan int)
			all.Go(func() (err error) {
				for i := range jobs {
					if err = job(i); err != nil {
						break
					}
				}
				return err
			})
			for i := range 3 {
				jobs <- i
			}
			close(jobs)
			return all.Wait()
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				c, pid := startOne(t, func(p *process) error {
					return errors.Join(f(func(i int) error { return play(p, s, fmt.Sprintf("~night%d job%d", i, i)) }), setEnd(p, 1))
				}, mode)
				c.Advance(4 * day)
				await(t, pid, "end")
			})
		})
	}
}

// TestLabelledGoroutinesOfSteps has steps that leave a goroutine with profiler labels at a channel. It must not keep the run in memory.
func TestLabelledGoroutinesOfSteps(t *testing.T) {
	t.Parallel()
	for name, f := range map[string]func(p *process, work func()) error{
		"worker of a step with a step": func(p *process, work func()) error {
			return p.Step("outer", func(context.Context, string) error {
				go work()
				return p.Step("inner", func(context.Context, string) error { return nil })
			})
		},
		"step that goes on after it has lost": func(p *process, work func()) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				return p.Step("slow", func(context.Context, string) error { work(); return nil })
			}, func(p *process) error { p.Sleep("timeout", time.Second); return nil })
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				end := make(chan struct{})
				defer close(end)
				var ends atomic.Int32
				startOne(t, func(p *process) error {
					defer ends.Add(1)
					err := f(p, func() { pprof.Do(context.Background(), pprof.Labels("job", "pool"), func(context.Context) { <-end }) })
					p.Sleep("night", day)
					return err
				}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
				<-time.After(time.Minute)
				if ends.Load() == 0 { // fake time
					t.Error("the run is still in memory")
				}
			})
		})
	}
}
