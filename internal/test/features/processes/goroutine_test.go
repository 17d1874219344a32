package processes

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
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

// TestSlowCodeBesideWait has a goroutine that is so slow between two steps that the run ends without it. The process must not sleep
// as if it had nothing to do.
func TestSlowCodeBesideWait(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			var all sync.WaitGroup
			all.Go(func() { cajun.Wait(p, "approval", cajun.NoLimit, approved) })
			all.Go(func() { blockFor(t, 2500*time.Millisecond); _ = s.note(p, "a") })
			all.Wait()
			return nil
		}, mode)
		until(t, "the reason", func() bool { return strings.Contains(failure(t, c, pid), "put slow work into a step") })
		c.Kill(0)
		time.Sleep(5 * time.Second)
	})
}

// blockFor waits in a select, so that the goroutine looks as if it waited for another one.
func blockFor(t *testing.T, d time.Duration) {
	select {
	case <-time.After(d):
	case <-t.Context().Done():
	}
}

// firstOf waits for an approval, or for slow code with a step behind it.
func firstOf(s *services, slow func()) func(p *process) error {
	return func(p *process) error {
		first := make(chan error, 2)
		go func() { cajun.Wait(p, "approval", cajun.NoLimit, approved); first <- nil }()
		go func() { slow(); first <- s.note(p, "a") }()
		if err := <-first; err != nil {
			return err
		}
		return setEnd(p, 1)
	}
}

// TestBusyCodeBesideWait has a goroutine that the method does not wait for after the end of a run. So the run has to stay.
func TestBusyCodeBesideWait(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, firstOf(s, func() { time.Sleep(5 * time.Second) }), mode)
		time.Sleep(time.Minute)
		if got := shown(t, c, pid); !strings.HasPrefix(got, "ENDED") || s.calls["a"] != 1 {
			t.Errorf("the process is %s, and the steps are %v", got, s.calls)
		}
	})
}

// TestBlockedCodeBesideWait has one that nothing shows as slow before its step.
func TestBlockedCodeBesideWait(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		log := new(logDiary)
		startOne(t, firstOf(newServices(), func() { blockFor(t, 5*time.Second) }), mode, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		time.Sleep(time.Minute)
		log.mu.Lock()
		defer log.mu.Unlock()
		if text := fmt.Sprint(log.names); !strings.Contains(text, "a step does not run while its workflow waits") {
			t.Errorf("the log is %s", text)
		}
	})
}
