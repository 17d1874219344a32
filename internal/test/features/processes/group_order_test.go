package processes

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// This file checks the order of a First or All in a goroutine. A later run goes through their branches again, which takes time.

func TestGroupInGoroutineKeepsOrder(t *testing.T) {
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
					if err := place(p, func(p *process) error {
						results := make(chan string, 4)
						pass := func(name string) { time.Sleep(50 * time.Microsecond); results <- name }
						go func() { group(p); pass("group") }()
						go func() {
							_ = cajun.All(p, "other", 0, func(p *process) error { _, err := deaf(p, "a", 3*time.Second); return err })
							results <- "a"
						}()
						go func() { name, _ := deaf(p, "b", 4*time.Second); pass(name) }()
						go func() { name, _ := deaf(p, "c", 5*time.Second); results <- name }()
						order = <-results + " " + <-results + " " + <-results + " " + <-results
						return nil
					}); err != nil {
						return err
					}
					return y.pay(p, order)
				})
			})
		}
	}
}

// TestGroupsWithOneChannel has a result between the ends of two groups. In a later run, it waits for the first group, which needs the second one.
func TestGroupsWithOneChannel(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		names := make(chan string)
		ended := make(chan error, 3)
		go func() {
			ended <- cajun.All(p, "make", 0, func(p *process) error { name, err := deaf(p, "item", time.Second); names <- name; return err })
		}()
		go func() { _, err := deaf(p, "between", 2*time.Second); ended <- err }()
		go func() {
			ended <- cajun.All(p, "use", 0, func(p *process) error { _, err := deaf(p, "use "+<-names, 2*time.Second); return err })
		}()
		return y.pay(p, [3]error{<-ended, <-ended, <-ended})
	})
}

func TestCrashWhileGroupCompensates(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		var hasCrashed atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			results := make(chan string, 2)
			go func() {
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
				results <- "group"
			}()
			go func() {
				_, _ = deaf(p, "a", 2*time.Second)
				time.Sleep(100 * time.Millisecond)
				name, _ := deaf(p, "b", time.Second)
				results <- name
			}()
			return setEnd(p, <-results+" "+<-results == "b group")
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

// TestUnsavedEndsOfGroups has two groups that return in another order than that of their decisions. No commit of a step follows.
func TestUnsavedEndsOfGroups(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		results := make(chan string, 2)
		race := func(name string, wins, stops time.Duration) {
			_, _ = cajun.First(p, name, func(p *process) error { _, err := deaf(p, name+" wins", wins); return err }, func(p *process) error {
				return p.Step(name+" loses", func(ctx context.Context, _ string) error { <-ctx.Done(); time.Sleep(stops); return ctx.Err() })
			})
			results <- name
		}
		go race("a", time.Second, 60*time.Millisecond)
		go race("b", 1020*time.Millisecond, 20*time.Millisecond)
		return y.pay(p, <-results+<-results)
	})
}

// TestOrderBesideQuietGroup has results that wait for a group in vain. They must still keep the order among themselves.
func TestOrderBesideQuietGroup(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		results := make(chan string, 2)
		ended := make(chan error, 1)
		go func() {
			ended <- cajun.All(p, "quiet", 0, func(*process) error { time.Sleep(time.Second); return nil })
		}()
		go func() {
			_, _ = deaf(p, "a", 2*time.Second)
			time.Sleep(10 * time.Millisecond)
			name, _ := deaf(p, "b", time.Second)
			results <- name
		}()
		go func() { name, _ := deaf(p, "c", 4*time.Second); results <- name }()
		return y.pay(p, [3]any{<-results, <-results, <-ended})
	})
}

// TestRemovedStepBesideGroups has an open group that waits for an ended one. A result then comes between them, and waits for a removed step.
func TestRemovedStepBesideGroups(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		var isNew atomic.Bool
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			var all sync.WaitGroup
			delay := time.Millisecond
			if !isNew.Load() {
				delay = 3 * time.Second
				all.Go(func() { time.Sleep(time.Second); _, _ = deaf(p, "removed", 3*time.Second) })
			}
			all.Go(func() {
				_ = cajun.All(p, "ended", 0, func(*process) error { time.Sleep(100 * time.Millisecond); return nil })
			})
			all.Go(func() { time.Sleep(5*time.Millisecond + delay/6); _, _ = deaf(p, "between", 2*time.Second) })
			all.Go(func() {
				time.Sleep(delay)
				_ = cajun.All(p, "open", 0, func(p *process) error { p.Sleep("pause", 10*time.Second); return s.note(p, "next") })
			})
			all.Wait()
			return nil
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(5 * time.Second)
		isNew.Store(true)
		crash(c)
		s.want(t, time.Minute, map[string]int{"next": 1})
	})
}

// TestLoserBehindQuietGroup has a loop whose first group lets a result wait in vain. The next loser must still get as far as it had come.
func TestLoserBehindQuietGroup(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		var reached []bool
		for _, quiet := range []time.Duration{time.Second, 0} {
			name := quiet.String()
			if _, err := cajun.First(p, name, func(p *process) error { _, err := deaf(p, name+" wins", 5*time.Second); return err }, func(p *process) error {
				var hasReached atomic.Bool
				go func() {
					time.Sleep(50 * time.Millisecond)
					hasReached.Store(true)
					_ = cajun.All(p, name+" group", 0, func(*process) error { time.Sleep(quiet); return nil })
				}()
				_, err := deaf(p, name+" beside", 2*time.Second)
				reached = append(reached, hasReached.Load())
				p.Sleep(name+" loses", day)
				return err
			}); err != nil {
				return err
			}
		}
		return y.pay(p, [2]bool(reached))
	})
}

// TestGroupBehindQuietGroup has such a loop, too. Its next group must keep its place.
func TestGroupBehindQuietGroup(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		var order string
		for _, quiet := range []time.Duration{time.Second, 50 * time.Millisecond} {
			results := make(chan string, 2)
			go func() {
				_ = cajun.All(p, quiet.String(), 0, func(*process) error { time.Sleep(quiet); return nil })
				results <- "group"
			}()
			go func() { name, _ := deaf(p, "beside "+quiet.String(), 2*time.Second); results <- name }()
			order = <-results + " " + <-results
		}
		return y.pay(p, order)
	})
}

// TestManyQuietGroups has new code in which each group of a loop needs a later result. The waits for them must not add up.
func TestManyQuietGroups(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		var isNew atomic.Bool
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			for i := range 200 {
				var all, later sync.WaitGroup
				later.Go(func() { _, _ = deaf(p, fmt.Sprint("later ", i), 10*time.Millisecond) })
				all.Go(func() {
					_ = cajun.All(p, fmt.Sprint("group ", i), 0, func(*process) error {
						if isNew.Load() {
							later.Wait()
						}
						return nil
					})
				})
				all.Wait()
				later.Wait()
			}
			p.Sleep("pause", 10*time.Second)
			return s.note(p, "next")
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(5 * time.Second)
		isNew.Store(true)
		crash(c)
		s.want(t, 20*time.Second, map[string]int{"next": 1})
	})
}
