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

// This file ends loops before their stored rounds, as the order of a map does.

// reordered has the keys of a loop as letters: later from a crash until the repair, and otherwise first.
type reordered struct {
	first, later string
	differs      atomic.Bool
}

func (r *reordered) keys() []string {
	if r.differs.Load() {
		return strings.Split(r.later, "")
	}
	return strings.Split(r.first, "")
}

func (r *reordered) crash(c *harness.World) {
	c.Kill(0)
	r.differs.Store(true)
	c.Restart(0)
}

// repair checks that the process has stopped without a further effect, and gives the loop its first order again.
func (r *reordered) repair(t *testing.T, c *harness.World, d *diary, effects string) {
	t.Helper()
	wantStop(t, c, "loops over a map")
	d.want(t, 2*time.Minute, effects)
	r.differs.Store(false)
}

// TestCancelledLoopInOtherOrder has booked a and b, and sleeps in the round of b. It must stop until it can undo both.
func TestCancelledLoopInOtherOrder(t *testing.T) {
	t.Parallel()
	before := func(d *diary, p *process, key string) error { return d.book(p, key, 0) }
	plain := func(d *diary, p *process, key string) error { return d.step(p, key, 0) }
	after := func(d *diary, p *process, key string) error {
		err := plain(d, p, key)
		p.Compensate(func(p *process) error { return plain(d, p, "undo "+key) })
		return err
	}
	inAll := func(d *diary, p *process, key string) error {
		return cajun.All(p, "all "+key, 0, func(p *process) error { return before(d, p, key) })
	}
	for name, test := range map[string]struct {
		round         func(*diary, *process, string) error
		later, undone string
	}{
		"as many compensations":     {round: before, later: "cb", undone: ", undo b, undo a"},
		"no compensation yet":       {round: after, later: "c", undone: ", undo b, undo a"},
		"the same first round":      {round: after, later: "ac", undone: ", undo b, undo a"},
		"compensations of branches": {round: inAll, later: "ba", undone: ", undo b, undo a"},
		"removed":                   {round: before, later: "b", undone: ", undo b, undo a"},
		"nothing to undo":           {round: plain, later: "ba"},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					d := new(diary)
					loop := &reordered{first: "ab", later: test.later}
					c, pid := startOne(t, func(p *process) error {
						return surroundings()[place](p, func(p *process) error {
							for _, key := range loop.keys() {
								_ = test.round(d, p, key)
								if key != "a" {
									p.Sleep("pause "+key, time.Hour)
								}
							}
							return nil
						})
					}, cajun.WithProcessReplay(false))
					d.want(t, 5*time.Second, "a, b")
					loop.crash(c)
					if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
						t.Fatal(err)
					}
					loop.repair(t, c, d, "a, b")
					d.want(t, 2*time.Minute, "a, b"+test.undone)
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestCancelledAttemptInOtherOrder has only a step that fails. The compensation of another one must not run in place of its own.
func TestCancelledAttemptInOtherOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "a", later: "b"}
		c, pid := startOne(t, func(p *process) error {
			key := loop.keys()[0]
			p.Compensate(func(p *process) error { return d.step(p, "undo "+key, 0) })
			return p.Step(key, func(context.Context, string) error { return cajun.RetryIn(errBusy, time.Hour) })
		}, cajun.WithProcessReplay(false))
		time.Sleep(5 * time.Second)
		loop.crash(c)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		loop.repair(t, c, d, "")
		d.want(t, 2*time.Minute, "undo a")
	})
}

// TestEndedBranchInOtherOrder is cancelled after a branch has ended. In the other order, that branch does not come to its first end.
func TestEndedBranchInOtherOrder(t *testing.T) {
	t.Parallel()
	bookAll := func(d *diary, keys []string) part {
		return func(p *process) (err error) {
			for _, key := range keys {
				err = errors.Join(err, d.book(p, key, 0))
			}
			return err
		}
	}
	for name, test := range map[string]struct {
		later string
		code  func(d *diary, p *process, keys []string)
	}{
		"returned": {"b", func(d *diary, p *process, keys []string) { _ = cajun.All(p, "all", 0, bookAll(d, keys)) }},
		"chosen":   {"b", func(d *diary, p *process, keys []string) { _, _ = cajun.First(p, "first", bookAll(d, keys), rest) }},
		"lost": {"c", func(d *diary, p *process, keys []string) {
			_, _ = cajun.First(p, "first", rest, func(p *process) error { _ = bookAll(d, keys)(p); p.Sleep("pause", day); return nil })
		}},
		"failed": {"c", func(d *diary, p *process, keys []string) {
			_ = cajun.All(p, "all", 0, func(p *process) error { return errors.Join(new(diary).step(p, "try "+keys[0], 0), errBusy) })
			_ = bookAll(d, []string{"a", "b"})(p)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				loop := &reordered{first: "ab", later: test.later}
				c, pid := startOne(t, func(p *process) error {
					test.code(d, p, loop.keys())
					p.Sleep("end", day)
					return nil
				}, cajun.WithProcessReplay(false))
				d.want(t, 6*time.Second, "a, b")
				loop.crash(c)
				if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
					t.Fatal(err)
				}
				loop.repair(t, c, d, "a, b")
				d.want(t, 2*time.Minute, "a, b, undo b, undo a")
			})
		})
	}
}

// TestErrorOfBranchInOtherOrder has a branch that comes to its stored error by other steps after a crash.
func TestErrorOfBranchInOtherOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "abx", later: "ac"}
		c, pid := startOne(t, func(p *process) error {
			_ = cajun.All(p, "all", 0, func(p *process) error {
				for _, key := range loop.keys() {
					_ = new(diary).step(p, key, 0)
				}
				return errBusy
			})
			p.Sleep("rest", 20*time.Second)
			return d.step(p, "report", 0)
		}, cajun.WithProcessReplay(false))
		time.Sleep(time.Second)
		loop.crash(c)
		loop.repair(t, c, d, "")
		d.want(t, 2*time.Minute, "report")
		wantNoProcess(t, c, pid)
	})
}

// TestCompensationsOfOtherOrder has a loop that comes to its error first after a crash. It must stop until it can undo the earlier rounds.
func TestCompensationsOfOtherOrder(t *testing.T) {
	for _, later := range []string{"x", "ax", "bx"} {
		t.Run(later, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				loop := &reordered{first: "abx", later: later}
				c, pid := startOne(t, func(p *process) error {
					keys := loop.keys()
					for _, key := range keys[:len(keys)-1] {
						_ = d.book(p, key, 0)
					}
					p.Compensate(func(p *process) error { return d.step(p, "undo x", 10*time.Second) })
					return p.Step("x", func(context.Context, string) error { return cajun.Final(errBusy) })
				})
				d.want(t, time.Second, "a, b")
				loop.crash(c)
				loop.repair(t, c, d, "a, b")
				d.want(t, 2*time.Minute, "a, b, undo x, undo b, undo a")
				wantNoProcess(t, c, pid)
			})
		})
	}
}
