package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// diary has the names of the steps that have had their effect, in that order and once for each key.
type diary struct {
	mu    sync.Mutex
	names []string
	keys  []string
}

func (d *diary) write(name, key string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !slices.Contains(d.keys, key) {
		d.names, d.keys = append(d.names, name), append(d.keys, key)
	}
}

// step has its effect after a time, unless its context ends first.
func (d *diary) step(p *process, name string, takes time.Duration) error {
	return p.Step(name, func(ctx context.Context, key string) error {
		select {
		case <-time.After(takes):
			d.write(name, key)
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// book is a step with a compensation, which takes 10 s.
func (d *diary) book(p *process, name string, takes time.Duration) error {
	p.Compensate(func(p *process) error { return d.step(p, "undo "+name, 10*time.Second) })
	return d.step(p, name, takes)
}

func (d *diary) trip(p *process) error {
	if err := d.book(p, "flight", 0); err != nil {
		return err
	}
	if err := d.book(p, "hotel", time.Minute); err != nil {
		return err
	}
	return d.book(p, "car", 0)
}

func (d *diary) want(t *testing.T, after time.Duration, want string) {
	t.Helper()
	time.Sleep(after)
	d.mu.Lock()
	defer d.mu.Unlock()
	if got := strings.Join(d.names, ", "); got != want {
		t.Errorf("the effects are %q, want %q", got, want)
	}
}

func wantNoProcess(t *testing.T, c *harness.World, pid cajun.Pid) {
	t.Helper()
	r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
	for _, p := range r.GetProcesses() {
		if p.GetEnded() == nil {
			t.Errorf("a process is left: %v", p)
		}
	}
	if err != nil {
		t.Error(err)
	}
}

// cancellations has each way to cancel code: what runs it, and what cancels it at once, if anything must.
func cancellations() map[string]struct {
	run    func(p *process, code func(*process) error) error
	cancel func(*testing.T, *harness.World, cajun.Pid)
} {
	whole := func(p *process, code func(*process) error) error { return code(p) }
	stop := func(t *testing.T, _ *harness.World, pid cajun.Pid) { answer(t, pid, true) }
	first := func(other func(*process) error) func(*process, func(*process) error) error {
		return func(p *process, code func(*process) error) error {
			_, err := cajun.First(p, "work", code, other)
			return err
		}
	}
	return map[string]struct {
		run    func(*process, func(*process) error) error
		cancel func(*testing.T, *harness.World, cajun.Pid)
	}{
		"stop":       {first(stopped), stop},
		"time limit": {first(func(p *process) error { p.Sleep("limit", 5*time.Second); return nil }), func(*testing.T, *harness.World, cajun.Pid) {}},
		"failed sibling": {func(p *process, code func(*process) error) error {
			if err := cajun.All(p, "work", 0, code, func(p *process) error { return errors.Join(stopped(p), errBusy) }); !errors.Is(err, errBusy) {
				return fmt.Errorf("All has returned %v", err)
			}
			return nil
		}, stop},
		"program": {whole, func(t *testing.T, _ *harness.World, pid cajun.Pid) {
			if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
				t.Fatal(err)
			}
		}},
		"handler": {whole, func(t *testing.T, _ *harness.World, pid cajun.Pid) {
			if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
				t.Fatal(err)
			}
		}},
	}
}

// TestCompensations cancels a saga in each way, at each depth, and with a crash at each stage.
func TestCompensations(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	depths := map[string]func(*diary) func(*process) error{
		"plain": func(d *diary) func(*process) error { return d.trip },
		"in All": func(d *diary) func(*process) error {
			return func(p *process) error {
				return cajun.All(p, "inner", 1, d.trip, func(p *process) error { return d.book(p, "never", 0) })
			}
		},
		"in First": func(d *diary) func(*process) error {
			return func(p *process) error {
				_, err := cajun.First(p, "inner", d.trip, func(p *process) error { p.Sleep("never", day); return nil })
				return err
			}
		},
	}
	for way, w := range cancellations() {
		for depth, code := range depths {
			for _, crashAt := range []time.Duration{-1, 0, 4 * time.Second, 14 * time.Second} {
				t.Run(fmt.Sprint(way, " ", depth, " ", crashAt), func(t *testing.T) {
					inBothModes(t, func(t *testing.T, mode cajun.Option) {
						d := new(diary)
						c, pid := startOne(t, func(p *process) error { return w.run(p, code(d)) }, mode)
						d.want(t, 5*time.Second, "flight")
						w.cancel(t, c, pid)
						if crashAt >= 0 {
							time.Sleep(crashAt)
							c.Crash(0)
						}
						d.want(t, 2*time.Minute, "flight, undo hotel, undo flight")
						wantNoProcess(t, c, pid)
					})
				})
			}
		}
	}
}

// TestCancelledWhileIdle cancels code that has no run: it waits, or pauses after a failure.
func TestCancelledWhileIdle(t *testing.T) {
	for way, w := range cancellations() {
		for name, idle := range map[string]func(*services, *process) error{
			"sleep": func(_ *services, p *process) error { p.Sleep("long", day); return nil },
			"wait": func(_ *services, p *process) error {
				cajun.Wait(p, "signal", day, func(o *order) (bool, bool) { return true, o.number("signals") > 0 })
				return nil
			},
			"pause": func(s *services, p *process) error { return s.failing(p, "charge", 9, time.Hour) },
		} {
			t.Run(way+" "+name, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					s := newServices()
					c, pid := startOne(t, func(p *process) error {
						return w.run(p, func(p *process) error {
							err := d.book(p, "flight", 0)
							p.Compensate(func(p *process) error { return d.step(p, "unlock", time.Second) })
							return errors.Join(err, idle(s, p), d.step(p, "never", 0))
						})
					}, mode)
					d.want(t, 5*time.Second, "flight")
					w.cancel(t, c, pid)
					time.Sleep(3 * time.Second)
					if _, err := signal.Call(t.Context(), pid, new(wrappedBool)); err != nil { // it comes too late
						t.Fatal(err)
					}
					c.Crash(0)
					d.want(t, time.Minute, "flight, unlock, undo flight")
					wantNoProcess(t, c, pid)
					if s.count("charge") > 1 {
						t.Error("an attempt has begun after the cancellation")
					}
				})
			})
		}
	}
}

// TestCompensationAfterDeafStep has a step that ignores its context. The compensation waits for it, but the code gets no result.
func TestCompensationAfterDeafStep(t *testing.T) {
	for way, w := range cancellations() {
		t.Run(way, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := startOne(t, func(p *process) error {
					return w.run(p, func(p *process) (err error) {
						receipt := "without a receipt"
						p.Compensate(func(*process) error { return d.step(p, "void "+receipt, 0) }) // with the Process from outside
						receipt, err = cajun.Step(p, "charge", func(_ context.Context, key string) (string, error) {
							time.Sleep(time.Minute)
							d.write("charge", key)
							return "r1", nil
						})
						return errors.Join(err, d.step(p, "never", 0))
					})
				}, mode)
				time.Sleep(5 * time.Second)
				w.cancel(t, c, pid)
				d.want(t, time.Minute, "charge, void without a receipt")
			})
		})
	}
}

// TestCancelledAfterCrash cancels a process whose node has died in a step behind a short sleep.
func TestCancelledAfterCrash(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "work", func(p *process) error {
				p.Sleep("moment", time.Millisecond)
				return d.book(p, "hotel", time.Minute)
			}, func(p *process) error { p.SleepUntil("limit", p.Started().Add(10*time.Second)); return nil })
			return err
		}, mode)
		time.Sleep(5 * time.Second)
		c.Kill(0)
		time.Sleep(time.Minute)
		c.Restart(0)
		d.want(t, time.Minute, "undo hotel")
		wantNoProcess(t, c, pid)
	})
}

// TestVariablesOfLosers checks what a program without compensations sees of the branches that lose.
func TestVariablesOfLosers(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		hedge := func(p *process, name string, takes time.Duration) (string, error) {
			return cajun.Step(p, name, func(ctx context.Context, _ string) (string, error) {
				select {
				case <-time.After(takes):
				case <-ctx.Done():
				}
				return name, ctx.Err()
			})
		}
		startOne(t, func(p *process) error {
			var answer, booked, late string
			_, err := cajun.First(p, "hedge", func(p *process) (err error) { answer, err = hedge(p, "quick", time.Second); return err },
				func(p *process) (err error) {
					booked = fmt.Sprint(d.step(p, "flight", 0))
					answer, err = hedge(p, "slow", time.Minute)
					late = "error"
					return err
				}, func(p *process) error { p.Sleep("limit", time.Hour); late = "time"; return nil })
			s.call(answer+booked+late, "")
			return errors.Join(err, s.failing(p, "end", 2, time.Second))
		}, mode)
		s.want(t, time.Minute, map[string]int{"end": 3})
		if s.count("quick<nil>") < 3 || len(s.calls) != 2 {
			t.Errorf("the runs have seen %v", s.calls)
		}
	})
}

func TestCompensationsAfterError(t *testing.T) {
	declined := func(p *process) error {
		return p.Step("charge", func(context.Context, string) error { return cajun.Final(errBusy) })
	}
	for want, code := range map[string]func(*diary, *process) error{
		"a, b, undo b, undo a": func(d *diary, p *process) error {
			return errors.Join(d.book(p, "a", 0), d.book(p, "b", 0), declined(p))
		},
		"a, b, c, undo c, undo b, undo a": func(d *diary, p *process) error { // branches pass their compensations on
			err := cajun.All(p, "all", 1, func(p *process) error { return d.book(p, "a", 0) }, func(p *process) error { return d.book(p, "b", 0) })
			_, other := cajun.First(p, "first", func(p *process) error { return d.book(p, "c", 0) })
			return errors.Join(err, other, declined(p))
		},
		"a, undo a": func(d *diary, p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return errors.Join(d.book(p, "a", 0), declined(p)) })
		},
		"a, b, undo b, end": func(d *diary, p *process) error {
			err := d.book(p, "a", 0)
			_, _ = cajun.First(p, "first", func(p *process) error { return errors.Join(d.book(p, "b", 0), declined(p)) })
			return errors.Join(err, d.step(p, "end", 0))
		},
	} {
		t.Run(want, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := startOne(t, func(p *process) error { return code(d, p) }, mode)
				time.Sleep(5 * time.Second)
				c.Crash(0)
				d.want(t, time.Minute, want)
				wantNoProcess(t, c, pid)
			})
		})
	}
}

func TestFailedCompensation(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			err := d.book(p, "flight", 0)
			p.Compensate(func(p *process) error {
				return p.Step("refund", func(_ context.Context, key string) error {
					if s.call("refund", key) == 1 {
						return cajun.Final(errBusy)
					}
					return nil
				})
			})
			p.Sleep("long", day)
			return err
		}, mode)
		time.Sleep(time.Second)
		cancellations()["program"].cancel(t, c, pid)
		l := letter(t, c)
		d.want(t, time.Minute, "flight")
		if !strings.Contains(l.Reason, "a compensation has failed") || len(l.Request) == 0 || l.Request[0] == 0 {
			t.Errorf("the dead letter is %+v", l)
		}
		if err := c.Client().Resend(t.Context(), l); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight, undo flight")
		wantNoProcess(t, c, pid)
	})
}

// TestCancelsItsLine has more processes than one write cancels. Each compensates in its turn. One that starts afterwards runs.
func TestCancelsItsLine(t *testing.T) {
	for _, way := range []string{"program", "handler"} {
		t.Run(way, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := start(t, func(p *process, n *wrappedInt) error { return d.book(p, fmt.Sprint(n.GetValue()), time.Second) }, mode)
				want := "undo 4200, "
				for n := range int64(40) {
					begin(t, pid, n)
					want += fmt.Sprint("undo ", n, ", ")
				}
				cancellations()[way].cancel(t, c, pid)
				begin(t, pid, -1)
				d.want(t, 7*time.Minute, want+"-1")
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestFailingCompensationOfBackup has a loser without a stored step of its own, whose compensation needs a second run. It has the
// attempts of a step before it, but not their count.
func TestFailingCompensationOfBackup(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		startWith(t, limit(3), func(p *process) error {
			_, err := cajun.First(p, "hedge", func(p *process) error { return d.step(p, "primary", 10*time.Second) },
				func(p *process) error {
					p.Sleep("delay", time.Second)
					p.Compensate(func(p *process) error { return s.failing(p, "undo backup", 2, time.Second) })
					return d.step(p, "backup", time.Minute)
				}, func(p *process) error { return s.failing(p, "third", 9, 6*time.Second) })
			return errors.Join(err, d.step(p, "end", 0))
		}, mode)
		d.want(t, time.Minute, "primary, end")
		s.want(t, 0, map[string]int{"undo backup": 3})
	})
}

func TestCompensationHasOwnAttempts(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c := startWith(t, limit(3), func(p *process) error {
			p.Compensate(func(p *process) error { return s.failing(p, "undo", 2, time.Second) })
			return s.failing(p, "book", 9, 10*time.Second)
		}, mode)
		s.want(t, 15*time.Second, map[string]int{"book": 2})
		cancellations()["program"].cancel(t, c, cajun.NewPid(c.Client(), orders, "17"))
		s.want(t, time.Minute, map[string]int{"book": 2, "undo": 3})
	})
}

// TestVariablesOfWaitingLoser has a branch that gets one result, and loses at its second wait.
func TestVariablesOfWaitingLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		_, pid := startOne(t, func(p *process) error {
			var isApproved bool
			_, err := cajun.First(p, "work", func(p *process) error {
				isApproved, _ = cajun.Wait(p, "approval", day, approved)
				p.Sleep("payment", day)
				return nil
			}, func(p *process) error { p.Sleep("limit", 10*time.Second); return nil })
			s.call(fmt.Sprint(isApproved), "")
			return errors.Join(err, s.failing(p, "end", 2, time.Second))
		}, mode)
		answer(t, pid, true)
		s.want(t, time.Minute, map[string]int{"end": 3, "false": 0})
	})
}

// TestCancelsStarts has starts in the turn that cancels, processes with large requests, and a deletion.
func TestCancelsStarts(t *testing.T) {
	type text = wrapperspb.StringValue
	for _, way := range []string{"start", "large", "delete"} {
		t.Run(way, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				d := new(diary)
				kind := &cajun.Kind{Name: "shop.v1.Job", Delivery: guarantee.ExactlyOnce}
				run := cajun.NewOneWay[*text](kind, "Run", cajun.MethodOptions{Queue: map[string]*cajun.QueueOptions{"large": {AtOnce: 16}}[way]})
				stop := cajun.NewMethod[*text, *text](kind, "Stop", cajun.MethodOptions{})
				c := harness.Start(t, 1, cajun.HostWithState(kind, newOrder,
					cajun.HandleProcess(run, func(p *process, _ *text) error { return d.step(p, "work", time.Minute) }),
					cajun.Handle(stop, func(o *order, ctx context.Context, r *text) (*text, error) {
						own := jobPid{cajun.NewPid(o.self, kind, "a"), run}
						switch way {
						case "start":
							return r, errors.Join(own.Run(ctx, r), cajun.Cancel(ctx, own.Run))
						case "delete":
							err := cajun.Cancel(ctx, own.Run)
							if o.self.Delete(ctx) == nil {
								t.Error("the actor is deleted before the compensations")
							}
							return r, err
						}
						return r, cajun.Cancel(ctx, own.Run)
					})))
				pid := jobPid{cajun.NewPid(c.Client(), kind, "a"), run}
				for range 16 {
					if err := pid.Run(t.Context(), wrapperspb.String(strings.Repeat("x", map[string]int{"large": 100_000}[way]))); err != nil {
						t.Fatal(err)
					}
				}
				time.Sleep(time.Second)
				if _, err := stop.Call(t.Context(), pid.Pid, new(text)); err != nil {
					t.Fatal(err)
				}
				d.want(t, 3*time.Minute, "")
			})
		})
	}
}

type jobPid struct {
	cajun.Pid
	run *cajun.OneWay[*wrapperspb.StringValue]
}

func (p jobPid) Run(ctx context.Context, r *wrapperspb.StringValue) error {
	return p.run.Send(ctx, p.Pid, r)
}

// TestCompensationsOfWaitingLosers has compensations that need a second run, and set a variable.
func TestCompensationsOfWaitingLosers(t *testing.T) {
	for name, around := range map[string]func(*process, func(*process) error) error{
		"plain": func(p *process, f func(*process) error) error { return f(p) },
		"All":   func(p *process, f func(*process) error) error { return cajun.All(p, "all", 0, f) },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				s := newServices()
				startOne(t, func(p *process) error {
					isReleased := false
					_, err := cajun.First(p, "first", func(p *process) error { return d.step(p, "work", 100*time.Millisecond) }, func(p *process) error {
						return around(p, func(p *process) error {
							p.Compensate(func(p *process) error {
								isReleased = s.failing(p, "release", 1, time.Second) == nil
								return nil
							})
							return stopped(p)
						})
					})
					s.call(fmt.Sprint(isReleased), "")
					return errors.Join(err, s.failing(p, "end", 2, time.Second))
				}, mode)
				s.want(t, time.Minute, map[string]int{"release": 2, "end": 3, "false": 0})
			})
		})
	}
}

// TestResendOfChosenBranch lets a branch go on whose rival was cancelled. It then fails with a compensation of its own.
func TestResendOfChosenBranch(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "work", func(p *process) error { return d.step(p, "rival", time.Minute) }, func(p *process) error {
				if err := p.Step("check", func(_ context.Context, key string) error {
					if s.call("check", key) == 1 {
						return cajun.Final(errBusy)
					}
					return nil
				}); err != nil {
					return err
				}
				return errors.Join(d.book(p, "flight", 0), failWith(p, "hotel", cajun.Final(errBusy)))
			})
			return err
		}, mode)
		if err := c.Client().Resend(t.Context(), letter(t, c)); err != nil {
			t.Fatal(err)
		}
		d.want(t, 2*time.Minute, "flight, undo flight")
		wantNoProcess(t, c, pid)
	})
}
