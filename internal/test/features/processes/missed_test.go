package processes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file ends loops before their stored rounds, as the order of a map does.

// reordered has the keys of a loop as letters: first until a crash, and then one word of later in each run.
type reordered struct {
	first, later string
	hasCrashed   atomic.Bool
	runs         atomic.Int64
}

func (r *reordered) keys() []string {
	if !r.hasCrashed.Load() {
		return strings.Split(r.first, "")
	}
	orders := strings.Fields(r.later)
	return strings.Split(orders[int(r.runs.Add(1)-1)%len(orders)], "")
}

func (r *reordered) crash(c *cajuntest.Cluster) {
	c.Kill(0)
	r.hasCrashed.Store(true)
	c.Restart(0)
}

// TestCancelledLoopInOtherOrder has booked a and b, and sleeps in the round of b. It must undo both or stop.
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
		stops         bool
	}{
		"as many compensations":  {round: before, later: "b c", stops: true},
		"no compensation yet":    {round: after, later: "c d ac b", stops: true},
		"a later run has all":    {round: after, later: "c b ab", undone: ", undo b, undo a"},
		"compensations of lanes": {round: inAll, later: "c b ab", undone: ", undo b, undo a"},
		"removed":                {round: before, later: "b", stops: true},
		"nothing to undo":        {round: plain, later: "b c"},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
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
					d.want(t, 30*time.Second, "a, b"+test.undone)
					if !test.stops {
						wantNoProcess(t, c, pid)
					} else if reason := failure(t, c, pid); !strings.Contains(reason, "has stopped before") {
						t.Errorf("the reason is %q", reason)
					}
				})
			})
		}
	}
}

// TestCancelledAttemptInOtherOrder has only a step that fails, which keeps no unknown one from running. No later run comes to it.
func TestCancelledAttemptInOtherOrder(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "a", later: "b c"}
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
		d.want(t, time.Second, "")
		if !strings.Contains(failure(t, c, pid), "before its compensations") {
			t.Errorf("the reason is %q", failure(t, c, pid))
		}
		if err := change(t, c, adminv1.Process_STATUS_CANCELLING, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
			t.Fatal(err)
		}
		until(t, "a compensation", func() bool { return d.count() > 0 })
	})
}

// TestEndedBranchInOtherOrder is cancelled after a branch has ended. Only a late run brings that branch to its first end.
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
		"returned": {"b b ab", func(d *diary, p *process, keys []string) { _ = cajun.All(p, "all", 0, bookAll(d, keys)) }},
		"chosen":   {"b b ab", func(d *diary, p *process, keys []string) { _, _ = cajun.First(p, "first", bookAll(d, keys), rest) }},
		"lost": {"c d ab", func(d *diary, p *process, keys []string) {
			_, _ = cajun.First(p, "first", rest, func(p *process) error { _ = bookAll(d, keys)(p); p.Sleep("pause", day); return nil })
		}},
		"failed": {strings.Repeat("c d ", 50) + "ab", func(d *diary, p *process, keys []string) {
			_ = cajun.All(p, "all", 0, func(p *process) error { return errors.Join(new(diary).step(p, "try "+keys[0], 0), errBusy) })
			_ = bookAll(d, []string{"a", "b"})(p)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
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
				d.want(t, 40*time.Second, "a, b, undo b, undo a")
			})
		})
	}
}

// TestErrorOfBranchInOtherOrder has a branch that comes to its stored error only in each hundredth run after a crash.
func TestErrorOfBranchInOtherOrder(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "abx", later: strings.Repeat("ac c d ", 33) + "x"}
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
		d.want(t, 20*time.Second, "report")
		wantNoProcess(t, c, pid)
	})
}

// TestCompensationsOfOtherOrder has a loop that comes to its error first after a crash. It must undo the earlier round, or stop if no run has both.
func TestCompensationsOfOtherOrder(t *testing.T) {
	for want, orders := range map[string]string{"a, b, undo x, undo b, undo a": "x bx abx", "a, b": "ax bx"} {
		t.Run(want, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				d := new(diary)
				loop := &reordered{first: "abx", later: orders}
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
				d.want(t, 40*time.Second, want)
				if strings.Contains(failure(t, c, pid), "before its compensations") != (want == "a, b") {
					t.Errorf("the reason is %q", failure(t, c, pid))
				}
			})
		})
	}
}
