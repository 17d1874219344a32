package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file checks the order of the program's goroutines in branches that have ended or are cancelled.

type quote struct {
	from string
	err  error
}

// askBoth returns the results of two steps. The goroutine of the quick one starts later, so stored results would arrive in the other order.
func askBoth(p *process, name string, slowTakes time.Duration) <-chan quote {
	quotes := make(chan quote, 2)
	go func() {
		time.Sleep(10 * time.Millisecond)
		quotes <- quote{"quick", new(diary).step(p, name+" quick", 0)}
	}()
	go func() { quotes <- quote{"slow", new(diary).step(p, name+" slow", slowTakes)} }()
	return quotes
}

// placesOfCode run a function in each sort of branch.
func placesOfCode() map[string]func(*process, func(*process) error) error {
	return map[string]func(*process, func(*process) error) error{
		"method": func(p *process, f func(*process) error) error { return f(p) },
		"All":    func(p *process, f func(*process) error) error { return cajun.All(p, "group", 0, f) },
		"winner": func(p *process, f func(*process) error) error {
			_, err := cajun.First(p, "group", f, stopped)
			return err
		},
		"loser": func(p *process, f func(*process) error) error {
			_, err := cajun.First(p, "group", func(p *process) error { p.Sleep("limit", 20*time.Second); return nil }, func(p *process) error {
				if err := f(p); err != nil {
					return err
				}
				return stopped(p)
			})
			return err
		},
	}
}

func TestGoroutinesKeepOrderInEndedBranch(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var order string
				if err := place(p, func(p *process) error {
					quotes := askBoth(p, "ask", time.Second)
					first := <-quotes
					second := <-quotes
					order = first.from + " " + second.from
					return errors.Join(first.err, second.err)
				}); err != nil {
					return err
				}
				if order != "quick slow" {
					t.Errorf("the order is %q", order)
				}
				return y.pay(p, order)
			})
		})
	}
}

// chargesBesideSlowStep return the error of a slow step at once, and come to their charge a little later.
func chargesBesideSlowStep(d *diary) map[string]func(*process) error {
	const busy = 300 * time.Millisecond
	slow := func(p *process) error { return d.step(p, "slow", 4*time.Minute) }
	charge := func(p *process) error {
		p.Compensate(func(p *process) error { return d.step(p, "void", 30*time.Second) })
		return d.step(p, "charge", time.Minute)
	}
	afterResult := func(p *process) error {
		results := make(chan error, 2)
		go func() { results <- slow(p) }()
		go func() { _, err := deaf(p, "quick", 0); time.Sleep(busy); results <- err }()
		if err := <-results; err != nil {
			return err
		}
		return charge(p)
	}
	return map[string]func(*process) error{
		"after a result":              afterResult,
		"after a result in goroutine": func(p *process) error { return together(func() error { return afterResult(p) }) },
		"first step": func(p *process) error {
			results := make(chan error, 2)
			go func() { results <- slow(p) }()
			go func() { time.Sleep(busy); results <- charge(p) }()
			return <-results
		},
		"beside the branch": func(p *process) error {
			result := make(chan error, 1)
			go func() { time.Sleep(busy); result <- charge(p) }()
			return errors.Join(slow(p), <-result)
		},
	}
}

// TestCancellationComesAfterResults kills the node in the charge, and again in its compensation.
func TestCancellationComesAfterResults(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for where, place := range placesOfCode() {
		for name := range chargesBesideSlowStep(nil) {
			t.Run(where+" "+name, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					cancelBetweenCrashes(t, func(p *process) error { return place(p, chargesBesideSlowStep(d)[name]) }, mode)
					d.want(t, 2*time.Minute, "void")
				})
			})
		}
	}
}

func cancelBetweenCrashes(t *testing.T, f func(*process) error, mode cajun.Option) {
	hasCrashed := new(atomic.Bool)
	cancelled := make(chan struct{})
	c, pid := startOne(t, func(p *process) error {
		if hasCrashed.Load() {
			<-cancelled
		}
		return f(p)
	}, mode)
	time.Sleep(5 * time.Second)
	hasCrashed.Store(true)
	crash(c)
	if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
		t.Error(err)
	}
	time.Sleep(time.Second)
	close(cancelled)
	time.Sleep(15 * time.Second)
	crash(c)
}

// TestRemovedStepInEndedBranches has goroutines that wait in vain for a stored step. They must keep their order, and not wait in each round.
func TestRemovedStepInEndedBranches(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	fakeTime(t, func(t *testing.T) {
		s := newServices()
		isDeployed := new(atomic.Bool)
		c, pid := startOne(t, func(p *process) error {
			quick := 0
			for i := range 100 {
				if err := cajun.All(p, fmt.Sprint(i), 0, func(p *process) error {
					if !isDeployed.Load() {
						_ = s.note(p, fmt.Sprint("removed ", i))
					}
					quotes := askBoth(p, fmt.Sprint(i), time.Second)
					first := <-quotes
					second := <-quotes
					if first.from == "quick" {
						quick++
					}
					return errors.Join(first.err, second.err)
				}); err != nil {
					return err
				}
			}
			cajun.Wait(p, "approval", day, approved)
			return s.note(p, fmt.Sprint("quick: ", quick))
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(90 * time.Second)
		sleeps(t, c, pid)
		isDeployed.Store(true)
		answer(t, pid, true)
		s.want(t, 5*time.Second, map[string]int{"quick: 100": 1})
	})
}

// TestCancellationDuringReplay cancels a run whose slow step has begun again, while the goroutine of the stored result is still on its way.
func TestCancellationDuringReplay(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		hasCrashed := new(atomic.Bool)
		again := make(chan struct{}, 100)
		c, pid := startOne(t, func(p *process) error {
			results := make(chan error, 2)
			go func() {
				if hasCrashed.Load() {
					again <- struct{}{}
					time.Sleep(100 * time.Millisecond)
				}
				results <- d.step(p, "quick", time.Second)
			}()
			go func() { results <- p.Step("slow", func(context.Context, string) error { return errBusy }) }()
			if err := <-results; err != nil {
				return err
			}
			return d.book(p, "hotel", time.Minute)
		}, mode)
		time.Sleep(5 * time.Second)
		hasCrashed.Store(true)
		crash(c)
		<-again
		time.Sleep(10 * time.Millisecond)
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Error(err)
		}
		d.want(t, time.Minute, "quick, undo hotel")
		if len(again) > 0 {
			t.Errorf("the compensation has needed %d further runs", len(again))
		}
	})
}

// TestLateResultsOfLoserKeepOrder has results that one commit stores after First has chosen. The next run must get them in the same order.
func TestLateResultsOfLoserKeepOrder(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		var order string
		_, _ = cajun.First(p, "group", func(p *process) error { p.Sleep("limit", time.Second); return nil }, func(p *process) error {
			results := make(chan string, 12)
			for i := range cap(results) {
				go func() { name, _ := deaf(p, fmt.Sprint(i), 1050*time.Millisecond); results <- name }()
			}
			for range cap(results) {
				order += " " + <-results
			}
			return nil
		})
		return y.pay(p, order)
	})
}

// TestCancelledBehindSemaphore has a later run in which a goroutine without a stored step gets the semaphore first.
func TestCancelledBehindSemaphore(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				began := time.Now()
				cancelBetweenCrashes(t, func(p *process) error {
					return place(p, func(p *process) error {
						p.Compensate(func(p *process) error { return d.step(p, "void", 30*time.Second) })
						semaphore := make(chan bool, 1)
						isLaterRun := time.Since(began) > 4*time.Second
						jobs := []func() error{func() error { time.Sleep(10 * time.Millisecond); return d.step(p, "slow", time.Minute) }}
						for i := range 3 {
							jobs = append(jobs, func() error {
								rank := i
								if isLaterRun {
									rank = 2 - i
								}
								time.Sleep(time.Duration(rank) * time.Millisecond)
								semaphore <- true
								defer func() { <-semaphore }()
								return new(diary).step(p, fmt.Sprint(i), 4*time.Second)
							})
						}
						return together(jobs...)
					})
				}, mode)
				d.want(t, 2*time.Minute, "void")
			})
		})
	}
}
