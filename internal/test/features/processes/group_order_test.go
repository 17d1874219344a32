package processes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file checks the order of a First or All beside other branches. A later run goes through their branches again, which takes time.

// orderOf runs functions as the branches of an All, and returns their results in the order in which they have returned.
func orderOf(p *process, all ...func(*process) string) (string, error) {
	var order []string
	err := cajun.All(p, "order", 0, each(len(all), func(p *process, i int) error {
		result := all[i](p)
		order = append(order, result)
		return nil
	})...)
	return strings.Join(order, " "), err
}

func TestGroupInBranchKeepsOrder(t *testing.T) {
	fetch := func(p *process) error { _, err := fetchBulky(p, 10*time.Millisecond); return err }
	limit := func(p *process) error { p.Sleep("inner limit", time.Second); return nil }
	refuse := func(p *process) error {
		return p.Step("refuse", func(context.Context, string) error { time.Sleep(time.Second); return cajun.Final(errBusy) })
	}
	loser := func(undo time.Duration) func(*process) error {
		return func(p *process) error {
			p.Compensate(func(p *process) error { _, err := deaf(p, "undo", undo); return err })
			_ = fetch(p)
			p.Sleep("long", day)
			return nil
		}
	}
	groups := map[string]func(*process){
		"All":                func(p *process) { _ = cajun.All(p, "inner", 0, fetch) },
		"winner":             func(p *process) { _, _ = cajun.First(p, "inner", limit, fetch) },
		"loser":              func(p *process) { _, _ = cajun.First(p, "inner", limit, loser(0)) },
		"slow undo of First": func(p *process) { _, _ = cajun.First(p, "inner", limit, loser(10*time.Second)) },
		"slow undo of All":   func(p *process) { _ = cajun.All(p, "inner", 0, refuse, loser(10*time.Second)) },
	}
	for outer, place := range placesOfCode() {
		for inner, group := range groups {
			t.Run(outer+"/"+inner, func(t *testing.T) {
				wantSameArguments(t, func(p *process, y *payment) error {
					var order string
					if err := place(p, func(p *process) (err error) {
						slowly := func(name string) string { time.Sleep(50 * time.Microsecond); return name }
						order, err = orderOf(p, func(p *process) string { group(p); return slowly("group") },
							func(p *process) string {
								_ = cajun.All(p, "other", 0, func(p *process) error { _, err := deaf(p, "a", 3*time.Second); return err })
								return "a"
							},
							func(p *process) string { name, _ := deaf(p, "b", 4*time.Second); return slowly(name) },
							func(p *process) string { name, _ := deaf(p, "c", 5*time.Second); return name })
						return err
					}); err != nil {
						return err
					}
					return y.pay(p, order)
				})
			})
		}
	}
}

func TestCrashWhileGroupCompensates(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var hasCrashed atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			order, err := orderOf(p, func(p *process) string {
				_, _ = cajun.First(p, "group", func(p *process) error { p.Sleep("limit", time.Second); return nil }, func(p *process) error {
					p.Compensate(func(p *process) error {
						return p.Step("undo", func(ctx context.Context, _ string) error {
							if !hasCrashed.Load() {
								<-ctx.Done()
							}
							return ctx.Err()
						})
					})
					_, _ = deaf(p, "book", 0)
					return stopped(p)
				})
				return "group"
			}, func(p *process) string {
				_, _ = deaf(p, "a", 2*time.Second)
				time.Sleep(100 * time.Millisecond)
				name, _ := deaf(p, "b", time.Second)
				return name
			})
			return errors.Join(err, setEnd(p, order == "b group"))
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(5 * time.Second)
		c.Kill(0)
		hasCrashed.Store(true)
		c.Restart(0)
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the group has overtaken a result that the code had got before the crash")
		}
	})
}

// TestCloseEndsOfGroups has two groups whose losers end in another order than that of their decisions.
func TestCloseEndsOfGroups(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		race := func(name string, wins, stops time.Duration) func(*process) string {
			return func(p *process) string {
				_, _ = cajun.First(p, name, func(p *process) error { _, err := deaf(p, name+" wins", wins); return err }, func(p *process) error {
					return p.Step(name+" loses", func(ctx context.Context, _ string) error { <-ctx.Done(); time.Sleep(stops); return ctx.Err() })
				})
				return name
			}
		}
		order, err := orderOf(p, race("a", time.Second, 60*time.Millisecond), race("b", 1020*time.Millisecond, 20*time.Millisecond))
		return errors.Join(err, y.pay(p, order))
	})
}
