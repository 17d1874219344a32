package processes

import (
	"context"
	"errors"
	"fmt"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
)

// fanOuts are the usual ways to run three functions at the same time.
func fanOuts() map[string]func(f func(i int) error) error {
	throughChannel := func(size int) func(func(int) error) error {
		return func(f func(int) error) error {
			results := make(chan error, size)
			for i := range 3 {
				go func() { results <- f(i) }()
			}
			for range 3 {
				if err := <-results; err != nil {
					return err
				}
			}
			return nil
		}
	}
	return map[string]func(func(int) error) error{
		"buffered channel": throughChannel(3), "unbuffered channel": throughChannel(0),
		"errgroup": func(f func(int) error) error {
			var all errgroup.Group
			all.SetLimit(2)
			for i := range 3 {
				all.Go(func() error { return f(i) })
			}
			return all.Wait()
		},
		"pipeline": func(f func(int) error) error {
			all, ctx := errgroup.WithContext(context.Background())
			work := make(chan int)
			all.Go(func() error {
				for i := range 3 {
					select {
					case work <- i:
					case <-ctx.Done():
					}
				}
				close(work)
				return nil
			})
			all.Go(func() error {
				for i := range work {
					if err := f(i); err != nil {
						return err
					}
				}
				return nil
			})
			return all.Wait()
		},
		"Wait, then receive": func(f func(int) error) error {
			var all sync.WaitGroup
			results := make(chan error, 3)
			for i := range 3 {
				all.Go(func() { results <- f(i) })
			}
			all.Wait()
			return errors.Join(<-results, <-results, <-results)
		},
		"Add and Done": func(f func(int) error) error {
			var all sync.WaitGroup
			var errs [3]error
			for i := range 3 {
				all.Add(1)
				go func() { errs[i] = f(i); all.Done() }()
			}
			all.Wait()
			return errors.Join(errs[:]...)
		},
		"range over results": func(f func(int) error) (err error) {
			var all sync.WaitGroup
			results := make(chan error)
			for i := range 3 {
				all.Go(func() { results <- f(i) })
			}
			go func() { all.Wait(); close(results) }()
			for result := range results {
				err = errors.Join(err, result)
			}
			return err
		},
	}
}

// TestGoroutines has branches that fail, sleep, wait, and meet a crash. Each step succeeds once, and no goroutine is left.
func TestGoroutines(t *testing.T) {
	t.Parallel()
	for name, fanOut := range fanOuts() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				c, pid := startOne(t, func(p *process) error {
					err := fanOut(func(i int) error {
						if err := p.Step(fmt.Sprint("fetch ", i), func(ctx context.Context, key string) error {
							if cajun.AttemptFrom(ctx).Number <= i {
								return errors.New("away")
							}
							s.call("fetch", key)
							return nil
						}); err != nil {
							return err
						}
						p.Sleep(fmt.Sprint("pause ", i), time.Duration(i+1)*time.Hour)
						yes, _ := cajun.Wait(p, fmt.Sprint("approval ", i), cajun.NoLimit, func(o *order) (*wrapperspb.BoolValue, bool) {
							yes, answered := approved(o)
							return wrapperspb.Bool(yes), answered
						})
						return s.note(p, fmt.Sprint("approved ", yes.Value, " ", i))
					})
					if err != nil {
						return errors.Join(err, s.note(p, "undo"))
					}
					return setEnd(p, 1)
				}, mode)
				c.Advance(90 * time.Minute)
				crash(c)
				c.Advance(day)
				time.Sleep(5 * time.Second)
				answer(t, pid, true)
				c.Advance(day)
				await(t, pid, "end")
				if got, want := fmt.Sprint(s.calls), "map[approved true 0:1 approved true 1:1 approved true 2:1 fetch:3]"; got != want {
					t.Errorf("the steps are %s", got)
				}
			})
		})
	}
}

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
				if <-time.After(time.Minute); ends.Load() == 0 { // fake time
					t.Error("the run is still in memory")
				}
			})
		})
	}
}

// TestStepWithContextOfGroup has a step that ends with the final error of another one.
func TestStepWithContextOfGroup(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			all, ctx := errgroup.WithContext(context.Background())
			all.Go(func() error {
				return p.Step("flight", func(context.Context, string) error { return cajun.Final(errors.New("full")) })
			})
			all.Go(func() error {
				return p.Step("hotel", func(context.Context, string) error { <-ctx.Done(); return ctx.Err() })
			})
			return setEnd(p, fmt.Sprint(all.Wait()))
		}, mode)
		if got := await(t, pid, "end").GetStringValue(); got != "unknown: full" {
			t.Error(got)
		}
	})
}

// TestSelectThatReturns has a select that returns in some later runs. The process must not end halfway.
func TestSelectThatReturns(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var runs atomic.Int32
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			switch runs.Add(1) % 3 {
			case 0:
				return nil
			case 2:
				return s.note(p, "cancel")
			}
			return errors.Join(play(p, s, "~w ~v"), setEnd(p, 1))
		}, mode)
		c.Advance(3 * day)
		if await(t, pid, "end"); s.count("cancel") > 0 {
			t.Error("the other branch has run")
		}
	})
}

// TestSelectBetweenReadyChannels has a select whose channels are both ready. A later run must be able to take the second one again.
func TestSelectBetweenReadyChannels(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			a, b := make(chan error, 1), make(chan error, 1)
			go func() { a <- s.note(p, "a") }()
			go func() { p.Sleep("pause", 10*time.Millisecond); b <- s.note(p, "b") }()
			if err := p.Step("slow", func(context.Context, string) error { time.Sleep(time.Second); return nil }); err != nil {
				return err
			}
			if s.count("pay") > 0 && len(b) == 0 { // so the first run takes b, and later ones take a unless b is ready
				return <-a
			}
			return errors.Join(<-b, play(p, s, "pay ~w"), setEnd(p, 1))
		}, mode)
		time.Sleep(time.Minute)
		c.Advance(2 * day)
		await(t, pid, "end")
	})
}

// TestWaitInTheBackground leaves a wait behind that the process has not needed.
func TestWaitInTheBackground(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		c, pid := startOne(t, func(p *process) error {
			go cajun.Wait(p, "cancellation", cajun.NoLimit, approved)
			p.Sleep("night", time.Hour)
			return setEnd(p, 1)
		}, mode)
		c.Advance(day)
		until(t, "the end", func() bool { return strings.HasPrefix(shown(t, c, pid), "ENDED") })
	})
}

// TestIgnoredError has code that relies on the result of a step which returns no final error.
func TestIgnoredError(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			var all sync.WaitGroup
			var first string
			all.Go(func() {
				pages, _ := cajun.Step(p, "list", func(ctx context.Context, _ string) ([]string, error) {
					if cajun.AttemptFrom(ctx).Number == 1 {
						return nil, errors.New("away")
					}
					return []string{"a"}, nil
				})
				first = pages[0]
			})
			all.Wait()
			return setEnd(p, first)
		}, mode)
		await(t, pid, "end")
	})
}

// TestFailingBranchHoldsNobodyUp has a step that always fails beside a deadline.
func TestFailingBranchHoldsNobodyUp(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			return fanOuts()["buffered channel"](func(i int) error {
				if i == 0 {
					return play(p, s, "!a")
				}
				p.Sleep(fmt.Sprint("deadline ", i), 10*time.Minute)
				return s.note(p, fmt.Sprint("late ", i))
			})
		}, mode)
		c.Advance(10*time.Minute + 5*time.Second)
		if len(s.calls) != 2 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}

// TestResultsKeepTheirOrder collects results as they arrive. Later runs must get them in the same order.
func TestResultsKeepTheirOrder(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var orders sync.Map
		c, pid := startOne(t, func(p *process) error {
			results := make(chan int, 5)
			for _, i := range []int{3, 0, 4, 1, 2} {
				go func() {
					_ = p.Step(fmt.Sprint(i), func(context.Context, string) error { time.Sleep(time.Duration(i) * time.Second); return nil })
					results <- i
				}()
			}
			got := fmt.Sprint(<-results, <-results, <-results, <-results, <-results)
			for night := range 5 {
				if err := p.Step(fmt.Sprint("use ", night), func(context.Context, string) error { orders.Store(got, true); return nil }); err != nil {
					return err
				}
				p.Sleep(fmt.Sprint("night ", night), day)
			}
			return setEnd(p, 1)
		}, mode)
		for range 5 {
			sleeps(t, c, pid)
			c.Advance(day)
		}
		await(t, pid, "end")
		for got := range orders.Range {
			if got != "0 1 2 3 4" {
				t.Errorf("a run has got the order %s", got)
			}
		}
	})
}

// TestSelect waits for an answer and a deadline with select. The deadline passes during the step of the answer, or later.
func TestSelect(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, crashes := range []bool{false, true} {
			s := newServices()
			c, pid := startOne(t, func(p *process) error {
				answered, late := make(chan bool, 1), make(chan bool, 1)
				go func() { _, ok := cajun.Wait(p, "answer", day, approved); answered <- ok }()
				go func() { p.Sleep("deadline", time.Hour); late <- true }()
				select {
				case <-late:
					return s.note(p, "cancel")
				case <-answered:
				}
				if err := p.Step("ship", func(ctx context.Context, key string) error {
					if s.call("ship", key) == 1 && crashes {
						<-ctx.Done()
					}
					return ctx.Err()
				}); err != nil {
					return err
				}
				for i := range 5 {
					p.Sleep(fmt.Sprint("delivery ", i), day)
				}
				return setEnd(p, 1)
			}, mode)
			answer(t, pid, true)
			until(t, "the step", func() bool { return s.count("ship") > 0 })
			c.Kill(0)
			c.Advance(2 * time.Hour)
			c.Restart(0)
			for range 5 {
				sleeps(t, c, pid)
				c.Advance(day)
			}
			if await(t, pid, "end"); s.count("cancel") > 0 {
				t.Error("a later run has taken the other branch")
			}
		}
	})
}

// TestSelectThatDiffers has a select between two channels that are both ready.
func TestSelectThatDiffers(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var isLater atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			ready := map[bool]chan bool{isLater.Load(): make(chan bool)}
			close(ready[isLater.Load()])
			select {
			case <-ready[true]:
				return s.note(p, "cancel")
			case <-ready[false]:
				return play(p, s, "ship ~delivery")
			}
		}, mode)
		sleeps(t, c, pid)
		isLater.Store(true)
		c.Advance(day + time.Second)
		if reason := failure(t, c, pid); s.count("cancel") > 0 || !strings.Contains(reason, "cajun.First") {
			t.Errorf("the steps are %v, and the reason is %q", s.calls, reason)
		}
	})
}

// TestFirst waits for an answer, a deadline, and a step that fails or hangs.
func TestFirst(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		answers, pauses, hangs bool
		want                   float64
	}{"answer": {answers: true}, "deadline": {want: 1}, "answer beside a hanging step": {answers: true, hangs: true},
		"answer, and then the deadline during an outage": {answers: true, pauses: true}} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isDown atomic.Bool
				cluster, pid := startOne(t, func(p *process) error {
					var yes bool
					first, err := cajun.First(p, "decision",
						func(p *process) error {
							if yes, _ = cajun.Wait(p, "answer", cajun.NoLimit, approved); isDown.Load() {
								time.Sleep(100 * time.Millisecond)
							}
							return nil
						},
						func(p *process) error { p.Sleep("deadline", time.Hour); return nil },
						func(p *process) error {
							return p.Step("ask", func(ctx context.Context, _ string) error {
								if c.hangs {
									<-ctx.Done()
								}
								return errors.New("away")
							})
						})
					if err != nil {
						return err
					}
					p.Sleep("night", day)
					if yes != (first == 0) {
						return cajun.Final(errors.New("the branch has not run again"))
					}
					return setEnd(p, first)
				}, mode)
				time.Sleep(5 * time.Second)
				if isDown.Store(c.pauses); c.answers {
					answer(t, pid, true)
				}
				if c.pauses {
					cluster.Kill(0)
					cluster.Advance(2 * time.Hour)
					cluster.Restart(0)
				}
				cluster.Advance(day + 61*time.Minute)
				if got := await(t, pid, "end").GetNumberValue(); got != c.want {
					t.Errorf("the branch %v was first", got)
				}
			})
		})
	}
}

// TestSlowCodeBesideWait has a goroutine that is so slow between two steps that the run ends without it. The process must not sleep
// as if it had nothing to do.
func TestSlowCodeBesideWait(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			var all sync.WaitGroup
			all.Go(func() { cajun.Wait(p, "approval", cajun.NoLimit, approved) })
			all.Go(func() { time.Sleep(2500 * time.Millisecond); _ = s.note(p, "a") })
			all.Wait()
			return nil
		}, mode)
		until(t, "the reason", func() bool { return strings.Contains(failure(t, c, pid), "put slow work into a step") })
		c.Kill(0)
		time.Sleep(5 * time.Second)
	})
}

// TestDeferredSteps has an undo in a deferred function. It must not run because of a panic, unless the process recovers and ends.
func TestDeferredSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, recovers := range []bool{false, true} {
			s := newServices()
			c, pid := startOne(t, func(p *process) (err error) {
				defer func() {
					if recovers && recover() != nil {
						err = errors.Join(s.note(p, "report"), setEnd(p, 1))
						err = cajun.Final(err)
					}
				}()
				done := recovers
				defer func() {
					if !done {
						_ = s.note(p, "release")
					}
				}()
				if s.count("mended") == 0 {
					panic("a bug")
				}
				done = true
				return setEnd(p, 1)
			}, mode)
			if !recovers {
				until(t, "the panic", func() bool { return strings.Contains(failure(t, c, pid), "a bug") })
				s.call("mended", "")
			}
			if await(t, pid, "end"); s.count("release") > 0 || (s.count("report") == 1) != recovers {
				t.Errorf("the steps are %v", s.calls)
			}
		}
	})
}

// TestStepsInSteps begins steps in the function of another one. Later runs do not reach them.
func TestStepsInSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			if err := p.Step("outer", func(context.Context, string) error { return play(p, s, "a b|c") }); err != nil {
				return err
			}
			return errors.Join(play(p, s, "d ~w e"), setEnd(p, 1))
		}, mode)
		c.Advance(2 * day)
		if await(t, pid, "end"); slices.Max([]int{s.count("a"), s.count("b"), s.count("d")}) != 1 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}
