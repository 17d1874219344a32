package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file deploys new code for the steps of loops, branches and compensations.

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
	isDeployed atomic.Bool
}

func newPayroll(people int, change string) *payroll {
	r := &payroll{change: change}
	for i := range people {
		r.people = append(r.people, fmt.Sprint(i))
	}
	return r
}

// pay has two steps with results, which take a second each.
func (r *payroll) pay(p *process, person string) error {
	for _, effect := range []string{"reserve ", "pay "} {
		name := effect + person
		if r.isDeployed.Load() && r.renames(effect, person) {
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

func (r *payroll) renames(effect, person string) bool {
	if r.change == "one" {
		return r.effects()[0] == effect+person
	}
	return r.change == "all" || (r.change == "second" && effect == "pay ")
}

func (r *payroll) effects() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.names)
}

func (r *payroll) inLoop(p *process) error {
	for _, person := range r.people {
		if err := r.pay(p, person); err != nil {
			return err
		}
	}
	return nil
}

func (r *payroll) inBranches(p *process) error {
	return cajun.All(p, "people", 2, each(len(r.people), func(p *process, i int) error { return r.pay(p, r.people[i]) })...)
}

func (r *payroll) inCompensations(p *process) error {
	for _, person := range r.people {
		p.Compensate(func(p *process) error { return r.pay(p, person) })
	}
	return cajun.Final(errBusy)
}

// check deploys the change after some effects. No effect may happen twice, and only a rename may stop the process.
func (r *payroll) check(t *testing.T, mode cajun.Option, effects int, code part) {
	c, pid := startOne(t, code, mode)
	for r.count() < effects {
		time.Sleep(200 * time.Millisecond)
	}
	time.Sleep(300 * time.Millisecond)
	c.Kill(0)
	before := r.count()
	r.isDeployed.Store(true)
	c.Restart(0)
	if r.change == "none" {
		time.Sleep(time.Minute + 2*time.Second*time.Duration(len(r.people)))
		wantNoProcess(t, c, pid)
		if r.count() != 2*len(r.people) {
			t.Errorf("the effects are %v", r.effects())
		}
		return
	}
	wantStop(t, c, `"new `)
	time.Sleep(time.Duration(thorough.Rounds(1, 10)) * time.Minute) // for some replays
	if r.count() != before {
		t.Errorf("after %d effects before the deployment, they are %v", before, r.effects())
	}
}

// TestRenameInEachPlace renames steps in the middle of a loop, and behind its end.
func TestRenameInEachPlace(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for _, change := range []string{"none", "all", "second", "one"} {
		for _, effects := range []int{7, 12} { // seven include a second step in each order
			run := func(name string, code func(*payroll, *process) error) {
				t.Run(fmt.Sprint(name, "/", change, "/", effects), func(t *testing.T) {
					inBothModes(t, func(t *testing.T, mode cajun.Option) {
						r := newPayroll(6, change)
						r.check(t, mode, effects, func(p *process) error { return code(r, p) })
					})
				})
			}
			for place, within := range surroundings() {
				for name, loop := range map[string]func(*payroll, *process) error{"loop": (*payroll).inLoop, "branches": (*payroll).inBranches} {
					run(name+" in "+place, func(r *payroll, p *process) error {
						return within(p, func(p *process) error { return errors.Join(loop(r, p), rest(p)) })
					})
				}
			}
			run("compensations", func(r *payroll, p *process) error { p.Compensate(rest); return r.inCompensations(p) })
		}
	}
}

func rest(p *process) error { p.Sleep("rest", 5*time.Second); return nil }

// TestRenameInLoop is the quick form of TestRenameInEachPlace.
func TestRenameInLoop(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		r := newPayroll(4, "all")
		r.check(t, cajun.Options(), 3, r.inLoop)
	})
}

// TestChangedInnerBranches changes an All in a branch of All or in a compensation. See TestDeployments for the texts.
func TestChangedInnerBranches(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for name, c := range map[string]struct{ old, new, ran string }{
		"added in the past":    {old: "a|b c !z", new: "a|b|fee c z"},
		"renamed and moved":    {old: "a|b !z", new: "a2 b2 z"},
		"removed":              {old: "a|b c !z", new: "c z"},
		"removed before later": {old: "a|b c !z", new: "c y|z"},
		"added in the future":  {old: "a|b !z", new: "a|b z x|y", ran: "x y z"},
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
					if ran, reason := s.called(), failure(t, cluster, pid); ran != c.ran || strings.Contains(reason, "has stopped") != (ran == "") {
						t.Errorf("the steps %q have run, and the reason is %q", ran, reason)
					}
				})
			})
		}
	}
}

// TestRenameBesideOtherBranch has a branch that has ended, while another one goes on.
func TestRenameBesideOtherBranch(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	for _, change := range []string{"none", "all", "second"} {
		for place, within := range surroundings() {
			t.Run(place+"/"+change, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					r := newPayroll(1, change)
					r.check(t, mode, 2, func(p *process) error {
						return within(p, func(p *process) error {
							return cajun.All(p, "both", 0, r.inLoop, func(p *process) error {
								return errors.Join(new(diary).step(p, "beside", 2100*time.Millisecond), rest(p))
							})
						})
					})
				})
			})
		}
	}
}

// TestUnchangedCodeGoesOn crashes behind a loop whose number of rounds depends on a variable of another branch.
func TestUnchangedCodeGoesOn(t *testing.T) {
	thorough.Slow(t, "it has many cases")
	t.Parallel()
	beat := func(p *process) error {
		isDone := false
		return cajun.All(p, "both", 0, func(p *process) (err error) {
			for i := 0; err == nil && !isDone; i++ {
				err = new(diary).step(p, fmt.Sprint("beat ", i), 700*time.Millisecond)
			}
			return err
		}, func(p *process) error {
			err := new(diary).step(p, "work", 2*time.Second)
			isDone = true
			return err
		})
	}
	for place, within := range surroundings() {
		t.Run(place, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				r := newPayroll(6, "none")
				r.check(t, mode, 4, func(p *process) error {
					return within(p, func(p *process) error { return errors.Join(beat(p), r.inBranches(p)) })
				})
			})
		})
	}
}
