package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file deploys new code for steps that have no fixed place.

type part = func(*process) error

// surroundings returns the places at which a part of a process can stand.
func surroundings() map[string]func(*process, part) error {
	return map[string]func(*process, part) error{
		"method":       func(p *process, f part) error { return f(p) },
		"All":          func(p *process, f part) error { return cajun.All(p, "all", 0, f) },
		"compensation": func(p *process, f part) error { p.Compensate(f); return cajun.Final(errBusy) },
		"First": func(p *process, f part) error {
			_, err := cajun.First(p, "first", f, func(p *process) error { p.Sleep("limit", day); return nil })
			return err
		},
	}
}

// payroll pays some people. Its change is deployed after a crash.
type payroll struct {
	diary
	people     []string
	change     string
	random     seed.Random
	isDeployed atomic.Bool
}

func newPayroll(t *testing.T, people int, change string) *payroll {
	r := &payroll{change: change, random: seed.For(t)}
	for i := range people {
		r.people = append(r.people, fmt.Sprint(i))
	}
	return r
}

// pay has two steps with results, which take a second each.
func (r *payroll) pay(p *process, person string) error {
	for _, effect := range []string{"reserve ", "pay "} {
		name := effect + person
		if r.isDeployed.Load() && r.renames(p, effect, person) {
			name = "new " + name
		}
		if _, err := cajun.Step(p, name, func(ctx context.Context, key string) (bool, error) {
			select {
			case <-time.After(time.Second):
				r.write(effect+person, key)
			case <-ctx.Done():
			}
			return true, ctx.Err()
		}); err != nil {
			return err
		}
	}
	return nil
}

func (r *payroll) renames(p *process, effect, person string) bool {
	switch r.change {
	case "IsNew":
		return p.IsNew(effect + person)
	case "one":
		return r.effects()[0] == effect+person
	}
	return r.change == "all" || (r.change == "second" && effect == "pay ")
}

func (r *payroll) effects() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.names)
}

// overMap has the orders of a loop over a map, but from a seed. Go begins a small map at one of eight slots, and mixes a larger one.
func (r *payroll) overMap(p *process) error {
	people := slices.Clone(r.people)
	if slot := min(r.random.IntN(8), len(people)); len(people) <= 8 {
		people = slices.Concat(people[slot:], people[:slot])
	} else {
		r.random.Shuffle(len(people), func(i, j int) { people[i], people[j] = people[j], people[i] })
	}
	for _, person := range people {
		if err := r.pay(p, person); err != nil {
			return err
		}
	}
	return nil
}

func (r *payroll) inGoroutines(p *process) error {
	var g errgroup.Group
	g.SetLimit(2)
	for _, person := range r.people {
		g.Go(func() error { return r.pay(p, person) })
	}
	return g.Wait()
}

// inCompensations adds them in another order after the crash, as the scheduler may.
func (r *payroll) inCompensations(p *process) error {
	for i := range r.people {
		if r.isDeployed.Load() {
			i = (i + 3) % len(r.people)
		}
		var added sync.WaitGroup
		added.Go(func() { p.Compensate(func(p *process) error { return r.pay(p, r.people[i]) }) })
		added.Wait()
	}
	return cajun.Final(errBusy)
}

// check deploys the change after some effects. No effect may happen twice, and only a rename without IsNew may stop the process.
func (r *payroll) check(t *testing.T, mode cajun.Option, effects int, code part) {
	c, pid := startOne(t, code, mode)
	for r.count() < effects {
		time.Sleep(200 * time.Millisecond)
	}
	time.Sleep(300 * time.Millisecond)
	c.Kill(0)
	r.isDeployed.Store(true)
	c.Restart(0)
	if r.change == "none" || r.change == "IsNew" {
		time.Sleep(time.Minute + 2*time.Second*time.Duration(len(r.people)))
		wantNoProcess(t, c, pid)
		if r.count() != 2*len(r.people) {
			t.Errorf("the effects are %v", r.effects())
		}
		return
	}
	until(t, "the stop", func() bool { return failure(t, c, pid) != "" })
	time.Sleep(time.Duration(thorough.Rounds(2, 40)) * time.Second) // for some retries
	all := slices.Sorted(slices.Values(r.effects()))
	reason := failure(t, c, pid)
	if len(slices.Compact(slices.Clone(all))) != len(all) || !strings.Contains(reason, "unknown step") {
		t.Errorf("the effects are %v, and the reason is %q", all, reason)
	}
}

// TestRenameWithoutFixedPlace renames steps in the middle of a loop, and behind its end.
func TestRenameWithoutFixedPlace(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for _, change := range []string{"none", "IsNew", "all", "second", "one"} {
		for _, effects := range []int{7, 12} { // seven include a second step in each order
			run := func(name string, code func(*payroll, *process) error) {
				t.Run(fmt.Sprint(name, "/", change, "/", effects), func(t *testing.T) {
					inBothModes(t, func(t *testing.T, mode cajun.Option) {
						r := newPayroll(t, 6, change)
						r.check(t, mode, effects, func(p *process) error { return code(r, p) })
					})
				})
			}
			for place, within := range surroundings() {
				for name, loop := range map[string]func(*payroll, *process) error{"map": (*payroll).overMap, "goroutines": (*payroll).inGoroutines} {
					run(name+" in "+place, func(r *payroll, p *process) error {
						return within(p, func(p *process) error { return errors.Join(loop(r, p), rest(p)) })
					})
				}
			}
			run("compensations of goroutines", func(r *payroll, p *process) error { p.Compensate(rest); return r.inCompensations(p) })
		}
	}
}

func rest(p *process) error { p.Sleep("rest", 5*time.Second); return nil }

// TestRenameInLargeMap has more steps than a survey looks for.
func TestRenameInLargeMap(t *testing.T) {
	thorough.Slow(t, "it has many steps")
	t.Parallel()
	for _, change := range []string{"none", "all"} {
		for _, effects := range []int{2, 80} {
			t.Run(fmt.Sprint(change, "/", effects), func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
					r := newPayroll(t, 50, change)
					r.check(t, cajun.WithProcessReplay(false), effects, r.overMap)
				})
			})
		}
	}
}

// TestRenameInMap is the quick form of TestRenameWithoutFixedPlace.
func TestRenameInMap(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		r := newPayroll(t, 4, "all")
		r.check(t, cajun.Options(), 3, r.overMap)
	})
}

// TestChangedGoroutinesOfLane changes the goroutines in a branch of All or in a compensation. See TestDeployments for the texts.
func TestChangedGoroutinesOfLane(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for name, c := range map[string]struct{ old, new, ran string }{
		"added in the past":    {old: "a|b c !z", new: "a|b|fee c z"},
		"renamed and moved":    {old: "a|b !z", new: "a2 b2 z"},
		"removed":              {old: "a|b c !z", new: "c z", ran: "z"},
		"removed before later": {old: "a|b c !z", new: "c y|z", ran: "y z"},
		"only for new ones":    {old: "a|b !z", new: "+fee a|b z", ran: "z"},
	} {
		for _, place := range []string{"All", "compensation"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					var isDeployed atomic.Bool
					s := newServices()
					cluster, pid := startOne(t, func(p *process) error {
						return surroundings()[place](p, func(p *process) error {
							if isDeployed.Load() {
								return play(p, s, c.new)
							}
							return play(p, newServices(), c.old)
						})
					}, mode)
					time.Sleep(time.Second)
					cluster.Kill(0)
					isDeployed.Store(true)
					cluster.Restart(0)
					time.Sleep(30 * time.Second)
					if ran, reason := s.called(), failure(t, cluster, pid); ran != c.ran || strings.Contains(reason, "unknown step") != (ran == "") {
						t.Errorf("the steps %q have run, and the reason is %q", ran, reason)
					}
				})
			})
		}
	}
}

// TestRenameBesideMethod has a goroutine that the method waits for only at its end.
func TestRenameBesideMethod(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for _, change := range []string{"none", "IsNew", "all", "second"} {
		for place, within := range surroundings() {
			t.Run(place+"/"+change, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					r := newPayroll(t, 1, change)
					r.check(t, mode, 2, func(p *process) error {
						return within(p, func(p *process) error {
							var g errgroup.Group
							g.Go(func() error { return r.pay(p, "0") })
							return errors.Join(new(diary).step(p, "beside", 2100*time.Millisecond), rest(p), g.Wait())
						})
					})
				})
			})
		}
	}
}

// TestUnchangedCodeGoesOn crashes code whose later runs do not come to each stored step, or not in its order.
func TestUnchangedCodeGoesOn(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for name, code := range map[string]func(*payroll, *process) error{
		"goroutines inside a step": func(r *payroll, p *process) error {
			return p.Step("around", func(context.Context, string) error { return r.inGoroutines(p) })
		},
		"behind a cancelled goroutine": func(r *payroll, p *process) error {
			var isDone atomic.Bool
			var g errgroup.Group
			g.Go(func() (err error) {
				for i := 0; err == nil && !isDone.Load(); i++ {
					err = new(diary).step(p, fmt.Sprint("beat ", i), 700*time.Millisecond)
				}
				return err
			})
			err := new(diary).step(p, "work", 2*time.Second)
			isDone.Store(true)
			return errors.Join(err, g.Wait(), r.inGoroutines(p))
		},
		"nested goroutines inside a step": func(r *payroll, p *process) error {
			return p.Step("around", func(context.Context, string) error {
				var g errgroup.Group
				g.Go(func() error { return r.inGoroutines(p) })
				return g.Wait()
			})
		},
	} {
		for place, within := range surroundings() {
			if place == "First" && name != "goroutines inside a step" {
				continue // its branches are like goroutines of the program
			}
			t.Run(name+" in "+place, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					r := newPayroll(t, 6, "none")
					r.check(t, mode, 4, func(p *process) error { return within(p, func(p *process) error { return code(r, p) }) })
				})
			})
		}
	}
}

// TestIsNewInMap has code that has always asked. Each sleep ends a run.
func TestIsNewInMap(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		r := newPayroll(t, 6, "none")
		var runs atomic.Int64
		_, pid := startOne(t, func(p *process) (err error) {
			for run, i := int(runs.Add(1)), 0; i < len(r.people); i++ {
				person := r.people[(run+i)%len(r.people)]
				if p.IsNew(person) {
					err = errors.Join(err, r.step(p, "pay "+person, 0))
				}
				p.Sleep("pause "+person, 3*time.Second)
			}
			return errors.Join(err, setEnd(p, 1))
		}, mode)
		await(t, pid, "end")
		if r.count() != len(r.people) {
			t.Errorf("the effects are %v", r.effects())
		}
	})
}

// TestRenameInGoroutinesOfMap begins with the round of the crash, so that the goroutines of the other rounds look removed.
func TestRenameInGoroutinesOfMap(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		r := newPayroll(t, 3, "all")
		r.check(t, cajun.Options(), 4, func(p *process) (err error) {
			for i := 0; i < len(r.people) && err == nil; i++ {
				person := r.people[i]
				if r.isDeployed.Load() {
					person = r.people[(i+2)%3]
				}
				var g errgroup.Group
				err = new(diary).step(p, "look "+person, 0)
				g.Go(func() error { return r.pay(p, person) })
				err = errors.Join(err, g.Wait())
			}
			return err
		})
	})
}

// TestIsNewBehindInsertedStep replaces a step whose reply was lost, and adds another one before it. The retry must have the old key.
func TestIsNewBehindInsertedStep(t *testing.T) {
	t.Parallel()
	for place, within := range surroundings() {
		t.Run(place, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				d := new(diary)
				var isDeployed atomic.Bool
				c, _ := startOne(t, func(p *process) error {
					return within(p, func(p *process) error {
						if isDeployed.Load() {
							_ = rest(p)
							if p.IsNew("refund") {
								return d.step(p, "refund", 0)
							}
						}
						return p.Step("void", func(_ context.Context, key string) error {
							d.write("void", key)
							if !isDeployed.Load() {
								return cajun.RetryIn(errBusy, 10*time.Second)
							}
							d.write("again", "")
							return nil
						})
					})
				})
				d.want(t, 5*time.Second, "void")
				isDeployed.Store(true)
				crash(c)
				d.want(t, 30*time.Second, "void, again")
			})
		})
	}
}

// TestIsNewAfterCrashInAll lets a branch ask after another one has stored a step. Both ran at the crash, and the third had not begun.
func TestIsNewAfterCrashInAll(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var isDeployed atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			return errors.Join(cajun.All(p, "all", 2, each(3, func(p *process, i int) error {
				time.Sleep(time.Duration(i) * 100 * time.Millisecond)
				if isDeployed.Load() && p.IsNew("bank") {
					return s.note(p, fmt.Sprint("new", i))
				}
				return p.Step(fmt.Sprint("old", i), func(ctx context.Context, key string) error {
					s.call(fmt.Sprint("old", i), key)
					if !isDeployed.Load() {
						<-ctx.Done()
					}
					return ctx.Err()
				})
			})...), setEnd(p, 1))
		}, mode)
		time.Sleep(time.Second)
		c.Kill(0)
		isDeployed.Store(true)
		c.Restart(0)
		await(t, pid, "end")
		if s.called() != "new2 old0 old1" {
			t.Errorf("the steps are %s", s.called())
		}
	})
}
