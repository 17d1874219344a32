package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file checks the order of results in branches that have ended or are cancelled.

// orderOfEnds runs branches in an All, and returns their numbers in the order of their ends.
func orderOfEnds(p *process, name string, branches ...part) string {
	var order []int
	_ = cajun.All(p, name, 0, each(len(branches), func(p *process, i int) error {
		err := branches[i](p)
		order = append(order, i)
		return err
	})...)
	return fmt.Sprint(order)
}

// pausing returns a branch that only sleeps.
func pausing(name string, d time.Duration) part {
	return func(p *process) error { p.Sleep(name, d); return nil }
}

// working returns a branch with one step, which ignores its context.
func working(name string, takes time.Duration) part {
	return func(p *process) error { _, err := deaf(p, name, takes); return err }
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

// TestResultsKeepOrderInEndedBranch begins the quick step later, so stored results would arrive in the other order.
func TestResultsKeepOrderInEndedBranch(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var order string
				if err := place(p, func(p *process) error {
					order = orderOfEnds(p, "ask", working("slow", time.Second), working("quick", 0))
					return nil
				}); err != nil {
					return err
				}
				if order != "[1 0]" {
					t.Errorf("the order is %s", order)
				}
				return y.pay(p, order)
			})
		})
	}
}

// chargesBesideSlowStep begin a slow step, and come to their charge a little later.
func chargesBesideSlowStep(d *diary) map[string]func(*process) error {
	const busy = 300 * time.Millisecond
	slow := func(p *process) error { return d.step(p, "slow", 4*time.Minute) }
	charge := func(p *process) error {
		p.Compensate(func(p *process) error { return d.step(p, "void", 30*time.Second) })
		return d.step(p, "charge", time.Minute)
	}
	late := func(p *process) error { time.Sleep(busy); return charge(p) }
	afterResult := func(p *process) error { return errors.Join(working("quick", 0)(p), late(p)) }
	return map[string]func(*process) error{
		"after a result": func(p *process) error { return cajun.All(p, "both", 0, slow, afterResult) },
		"after a result in All": func(p *process) error {
			return cajun.All(p, "both", 0, slow, func(p *process) error { return cajun.All(p, "inner", 0, afterResult) })
		},
		"first step":   func(p *process) error { return cajun.All(p, "both", 0, slow, late) },
		"first branch": func(p *process) error { return cajun.All(p, "both", 0, late, slow) },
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
	c.Crash(0)
	if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
		t.Error(err)
	}
	time.Sleep(time.Second)
	close(cancelled)
	time.Sleep(15 * time.Second)
	c.Crash(0)
}

// TestCancellationDuringReplay cancels a run whose code is still on its way to a stored result.
func TestCancellationDuringReplay(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		hasCrashed := new(atomic.Bool)
		again := make(chan struct{}, 100)
		c, pid := startOne(t, func(p *process) error {
			failing := func(p *process) error { return p.Step("slow", func(context.Context, string) error { return errBusy }) }
			return cajun.All(p, "both", 0, failing, func(p *process) error {
				if hasCrashed.Load() {
					again <- struct{}{}
					time.Sleep(100 * time.Millisecond)
				}
				return errors.Join(d.step(p, "quick", time.Second), d.book(p, "hotel", time.Minute))
			})
		}, mode)
		time.Sleep(5 * time.Second)
		hasCrashed.Store(true)
		c.Crash(0)
		<-again
		time.Sleep(10 * time.Millisecond)
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Error(err)
		}
		d.want(t, time.Minute, "quick, undo hotel")
		if len(again) > replaysFor(t, 2) {
			t.Errorf("the compensation has needed %d further runs", len(again))
		}
	})
}

// TestLateResultsOfLoserKeepOrder has results before, with and after the one with which First chooses. Each run must get the same ones.
func TestLateResultsOfLoserKeepOrder(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		var order string
		_, _ = cajun.First(p, "group", pausing("limit", time.Second), func(p *process) error {
			return cajun.All(p, "all", 0, each(12, func(p *process, i int) error {
				name, err := deaf(p, fmt.Sprint(i), time.Second+time.Duration(1-i%3)*50*time.Millisecond)
				order += " " + name
				return err
			})...)
		})
		return y.pay(p, order)
	})
}

// TestCancelledBehindLimit has an All with a branch that has ended, one that runs, and one that waits for a place.
func TestCancelledBehindLimit(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				cancelBetweenCrashes(t, func(p *process) error {
					return place(p, func(p *process) error {
						p.Compensate(func(p *process) error { return d.step(p, "void", 30*time.Second) })
						jobs := each(3, func(p *process, i int) error { return d.step(p, fmt.Sprint(i), 4*time.Second) })
						return cajun.All(p, "both", 0, func(p *process) error { return d.step(p, "slow", time.Minute) },
							func(p *process) error { return cajun.All(p, "jobs", 1, jobs...) })
					})
				}, mode)
				d.want(t, 2*time.Minute, "0, void")
			})
		})
	}
}

// replaysFor returns how often the mode of inBothModes may run the code again because of so many ends of steps.
func replaysFor(t *testing.T, ends int) int {
	if strings.HasSuffix(t.Name(), "/replay") {
		return ends
	}
	return 0
}
