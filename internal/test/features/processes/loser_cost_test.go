package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file checks that the losers of a First hold nothing up, and repeat nothing.

// races returns calls of First whose branches share no variable. The loser gets a result after the first one of the winner.
func races() map[string]func(p *process, name string) error {
	race := func(winner, loser []time.Duration) func(*process, string) error {
		steps := func(name string, all []time.Duration) func(*process) error {
			return func(p *process) (err error) {
				for i := 0; i < len(all) && err == nil; i++ {
					_, err = deaf(p, fmt.Sprint(name, i), all[i]*time.Millisecond)
				}
				time.Sleep(10 * time.Millisecond) // code between the result and the return
				return err
			}
		}
		return func(p *process, name string) error {
			_, err := cajun.First(p, name, steps(name+"a", winner), steps(name+"b", loser))
			return err
		}
	}
	return map[string]func(*process, string) error{
		"late":          race([]time.Duration{100}, []time.Duration{150}),
		"close":         race([]time.Duration{100}, []time.Duration{105}),
		"several steps": race([]time.Duration{100, 200}, []time.Duration{200, 150}),
	}
}

func TestStepWaitsForCodeBehindFirst(t *testing.T) {
	for name, race := range races() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				sent := make(chan struct{})
				startOne(t, func(p *process) error {
					return errors.Join(cajun.All(p, "all", 0, func(p *process) error {
						return p.Step("receive", func(ctx context.Context, _ string) error {
							select {
							case <-sent:
							case <-ctx.Done():
							}
							return ctx.Err()
						})
					}, func(p *process) error {
						return errors.Join(race(p, "race"), p.Step("send", func(context.Context, string) error { close(sent); return nil }))
					}), s.note(p, "end"))
				}, mode)
				s.want(t, 5*time.Second, map[string]int{"end": 1})
			})
		})
	}
}

// TestManyRacesInOneRun counts runs, because each one goes through all earlier races.
func TestManyRacesInOneRun(t *testing.T) {
	for name, race := range races() {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				s := newServices()
				runs := new(atomic.Int32)
				var all []func(*process) error
				for i := range 40 {
					all = append(all, func(p *process) error { return race(p, fmt.Sprint(i)) })
				}
				startOne(t, func(p *process) error {
					runs.Add(1)
					return errors.Join(cajun.All(p, "all", 4, all...), s.note(p, "end"))
				}, cajun.WithProcessReplay(false))
				s.want(t, time.Minute, map[string]int{"end": 1})
				if runs.Load() != 1 {
					t.Errorf("the process has had %d runs", runs.Load())
				}
			})
		})
	}
}

// TestHedgesWithResultsAtOnce checks that later runs do not get a result that the first one has dropped.
func TestHedgesWithResultsAtOnce(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var all []func(*process) error
		for i := range 20 {
			all = append(all, func(p *process) error {
				var answers []string
				ask := func(n int) func(*process) error {
					return func(p *process) error {
						answer, err := deaf(p, fmt.Sprint(i, n), time.Second)
						answers = append(answers, answer)
						return err
					}
				}
				first, err := cajun.First(p, fmt.Sprint(i), ask(0), ask(1))
				if answers[len(answers)-1] != fmt.Sprint(i, first) {
					t.Errorf("the winner is %d, and the answers are %q", first, answers)
				}
				return errors.Join(err, s.note(p, fmt.Sprint("use ", answers)))
			})
		}
		startOne(t, func(p *process) error {
			return errors.Join(cajun.All(p, "all", 0, all...), s.failing(p, "end", 1, time.Second))
		}, mode)
		s.want(t, time.Minute, map[string]int{"end": 2})
	})
}

// TestReplayOfManyLosers has time limits that begin after the first step of the work. A later run must not wait for each of them.
func TestReplayOfManyLosers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			limits := 0
			for i := range 40 {
				if _, err := cajun.First(p, fmt.Sprint(i), func(p *process) error {
					err := d.step(p, fmt.Sprint("connect ", i), 0)
					return errors.Join(err, d.step(p, fmt.Sprint("work ", i), time.Second))
				}, func(p *process) error {
					p.Sleep(fmt.Sprint("delay ", i), 100*time.Millisecond)
					limits++
					p.Sleep(fmt.Sprint("limit ", i), day)
					return nil
				}); err != nil {
					return err
				}
			}
			cajun.Wait(p, "approval", day, approved)
			return s.note(p, fmt.Sprint("limits: ", limits))
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(3 * time.Minute)
		c.Crash(0)
		answer(t, pid, true)
		s.want(t, 5*time.Second, map[string]int{"limits: 40": 1})
	})
}
