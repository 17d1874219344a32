package processes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file deploys other code while a process compensates. It must not go on or end with half of its steps undone.

func TestMendedDuringCompensations(t *testing.T) {
	for name, rest := range map[string]func(*diary, *process) error{
		"nil":      func(*diary, *process) error { return nil },
		"step":     func(d *diary, p *process) error { return d.step(p, "car", 0) },
		"Continue": func(_ *diary, p *process) error { return p.Continue(number(0)) },
	} {
		for _, in := range []string{"method", "All", "First"} {
			for _, at := range []time.Duration{5 * time.Second, 15 * time.Second} { // before and after the first result of a compensation
				t.Run(fmt.Sprint(name, " ", in, " ", at), func(t *testing.T) {
					harness.FakeTime(t, func(t *testing.T) { mendDuringCompensations(t, rest, in, at) })
				})
			}
		}
	}
}

func mendDuringCompensations(t *testing.T, rest func(*diary, *process) error, in string, at time.Duration) {
	var isMended atomic.Bool
	d := new(diary)
	trip := func(p *process) error {
		if err := errors.Join(d.book(p, "flight", time.Second), d.book(p, "hotel", 0)); err != nil || !isMended.Load() {
			return errBusy
		}
		return rest(d, p)
	}
	c, pid := startOne(t, func(p *process) (err error) {
		switch in {
		case "All":
			return cajun.All(p, "trip", 0, trip)
		case "First":
			_, err = cajun.First(p, "trip", trip, stopped)
			return err
		}
		return trip(p)
	}, cajun.WithProcessReplay(false))
	time.Sleep(at)
	isMended.Store(true)
	c.Crash(0)
	wantStop(t, c)
	isMended.Store(false)
	d.want(t, 2*time.Minute, "flight, hotel, undo hotel, undo flight")
	wantNoProcess(t, c, pid)
}

// TestReplyAfterMendedFailure also has a cancelled process, whose new code lacks the step at which it has ended.
func TestReplyAfterMendedFailure(t *testing.T) {
	for _, code := range []string{errBusy.Error(), "canceled"} {
		t.Run(code, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isMended atomic.Bool
				d := new(diary)
				c := startAgents(t, func(p *process, n int64) (int64, error) {
					if err := errors.Join(d.book(p, "flight", 0), d.book(p, "hotel", 0)); err != nil || isMended.Load() {
						return n, err
					}
					p.Sleep("check", 2*time.Second)
					return 0, errBusy
				}, nil, mode)
				pid := agent(c.Client(), "a")
				reply := later(t.Context(), pid.Plan, 1)
				time.Sleep(time.Second)
				if code == "canceled" {
					if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
						t.Fatal(err)
					}
				}
				d.want(t, 15*time.Second, "flight, hotel, undo hotel")
				isMended.Store(true)
				crashOwner(c, pid)
				wantStopOf(t, c, agents, "a", `"check"`)
				d.want(t, time.Minute, "flight, hotel, undo hotel")
				isMended.Store(false)
				if got := reply(); !strings.Contains(got, code) {
					t.Errorf("the caller gets %s", got)
				}
				d.want(t, 0, "flight, hotel, undo hotel, undo flight")
			})
		})
	}
}

// TestMendedDuringCancellation removes the step at which a process was cancelled. Its first compensation may have had its effect without a result.
func TestMendedDuringCancellation(t *testing.T) {
	for name, wrap := range map[string]func(*process, func(*process) error) error{
		"method": func(p *process, f func(*process) error) error { return f(p) },
		"All":    func(p *process, f func(*process) error) error { return cajun.All(p, "trip", 0, f) },
		"First": func(p *process, f func(*process) error) error {
			_, err := cajun.First(p, "trip", f, stopped)
			return err
		},
	} {
		for _, at := range []time.Duration{5 * time.Second, 15 * time.Second} {
			t.Run(fmt.Sprint(name, " ", at), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					var isMended atomic.Bool
					d := new(diary)
					c, pid := startOne(t, func(p *process) error {
						return wrap(p, func(p *process) error {
							if err := errors.Join(d.book(p, "flight", 0), d.book(p, "hotel", 0)); err != nil || isMended.Load() {
								return err
							}
							return d.step(p, "check", time.Hour)
						})
					}, mode)
					d.want(t, time.Second, "flight, hotel")
					cancelOrder(t, pid)
					time.Sleep(at)
					isMended.Store(true)
					c.Crash(0)
					wantStop(t, c, `"check"`)
					isMended.Store(false)
					d.want(t, 2*time.Minute, "flight, hotel, undo hotel, undo flight")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestCancelWhileLoserCompensates cancels a process whose First has chosen, but not returned. The winner is undone after the loser.
func TestCancelWhileLoserCompensates(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "trip", d.trip, func(p *process) error { return d.book(p, "train", time.Second) })
			return err
		}, mode)
		d.want(t, 5*time.Second, "flight, train")
		cancelOrder(t, pid)
		d.want(t, time.Minute, "flight, train, undo hotel, undo flight, undo train")
		wantNoProcess(t, c, pid)
	})
}

// TestResendOfMendedFailure has a process that has become a dead letter in the middle of its compensations. It must not go on with
// other work, even if its method does not fail any more.
func TestResendOfMendedFailure(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var isMended, isLenient atomic.Bool
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			p.Compensate(func(p *process) error {
				if !isMended.Load() {
					return errBusy
				}
				return d.step(p, "refund", 0)
			})
			if err := d.book(p, "hotel", 0); err != nil || !isLenient.Load() {
				return errBusy
			}
			return d.step(p, "car", 0)
		}, mode)
		d.want(t, 20*time.Second, "hotel, undo hotel")
		isMended.Store(true)
		isLenient.Store(true)
		resendAll(t, c)
		wantStop(t, c, `"undo hotel"`, `"car"`)
		isLenient.Store(false)
		d.want(t, 2*time.Minute, "hotel, undo hotel, refund")
		wantNoProcess(t, c, pid)
	})
}

func TestMendedInPausedQueue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var isMended atomic.Bool
		d := new(diary)
		c := startAgents(t, nil, func(p *process, n int64) (int64, error) {
			if err := d.book(p, "flight", 0); err != nil || !isMended.Load() {
				return 0, errBusy
			}
			return n, d.step(p, "car", 0)
		}, mode)
		pid := agent(c.Client(), "a")
		reply := later(t.Context(), pid.Shared, 1)
		queue := cajun.QueueOfCall(pid.Shared)
		d.want(t, time.Second, "flight")
		if err := queue.Pause(t.Context()); err != nil {
			t.Fatal(err)
		}
		isMended.Store(true)
		crashOwner(c, pid)
		d.want(t, time.Minute, "flight")
		if err := queue.Resume(t.Context()); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight")
		wantStopOf(t, c, agents, "a", `"undo flight"`, `"car"`)
		isMended.Store(false)
		d.want(t, 2*time.Minute, "flight, undo flight")
		if got := reply(); !strings.Contains(got, errBusy.Error()) {
			t.Errorf("the caller gets %s", got)
		}
	})
}

// TestMendedInResentWinner cancels a branch that does new work, although its First had chosen before the Resend.
func TestMendedInResentWinner(t *testing.T) {
	for _, mends := range []bool{false, true} {
		t.Run(fmt.Sprint(mends), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { cancelResentWinner(t, mends) })
		})
	}
}

func cancelResentWinner(t *testing.T, mends bool) {
	var isResent, isMended atomic.Bool
	d := new(diary)
	trip := func(p *process) error {
		if err := errors.Join(d.book(p, "flight", 0), d.book(p, "hotel", 0)); err != nil || isMended.Load() {
			return err
		}
		return d.step(p, "check", time.Hour)
	}
	visa := func(context.Context, string) error {
		if !isResent.Load() {
			return cajun.Final(errBusy)
		}
		return nil
	}
	c, pid := startOne(t, func(p *process) error {
		_, err := cajun.First(p, "race", func(p *process) error {
			if err := p.Step("visa", visa); err != nil {
				return err
			}
			return cajun.All(p, "trip", 0, trip)
		}, stopped)
		return err
	}, cajun.WithProcessReplay(false))
	time.Sleep(5 * time.Second)
	isResent.Store(true)
	resendAll(t, c)
	d.want(t, 5*time.Second, "flight, hotel")
	cancelOrder(t, pid)
	d.want(t, 15*time.Second, "flight, hotel, undo hotel")
	isMended.Store(mends)
	c.Crash(0)
	if mends {
		wantStop(t, c, `"check"`)
		isMended.Store(false)
	}
	d.want(t, 2*time.Minute, "flight, hotel, undo hotel, undo flight")
	wantNoProcess(t, c, pid)
}

// TestBrokenDuringCompensation deploys code that fails in its first line, and takes it back. That error must not end the process.
func TestBrokenDuringCompensation(t *testing.T) {
	for _, cause := range []string{"error", "cancellation"} {
		t.Run(cause, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				var isBroken atomic.Bool
				d := new(diary)
				release := func(p *process) error { return d.step(p, "release", 10*time.Second) }
				c, pid := startOne(t, func(p *process) error {
					if isBroken.Load() {
						return errBusy
					}
					p.Compensate(release)
					if cause != "error" {
						p.Sleep("check", time.Hour)
					}
					return errBusy
				}, cajun.WithProcessReplay(false))
				time.Sleep(time.Second)
				if cause != "error" {
					cancelOrder(t, pid)
				}
				time.Sleep(5 * time.Second)
				isBroken.Store(true)
				c.Crash(0)
				d.want(t, 20*time.Second, "")
				isBroken.Store(false)
				d.want(t, 2*time.Minute, "release")
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestBrokenBeforeReply has a process that each error would end. Only a wait, or the begin of its compensation, shows that it owes one.
func TestBrokenBeforeReply(t *testing.T) {
	for _, in := range []string{"method", "All", "First"} {
		for _, during := range []string{"wait", "compensation", "inner All", "beside a step"} {
			t.Run(in+" "+during, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) { breakBeforeReply(t, in, during) })
			})
		}
	}
}

// TestBrokenAfterCancel has a process with the result of a First, which is cancelled while its method compensates.
func TestBrokenAfterCancel(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var isBroken atomic.Bool
		d := new(diary)
		c := startAgents(t, func(p *process, _ int64) (int64, error) {
			if _, err := cajun.First(p, "approval", func(*process) error { return nil }); err != nil || isBroken.Load() {
				return 0, errors.New("broken")
			}
			p.Compensate(func(p *process) error { return d.step(p, "release", 10*time.Second) })
			return 0, errBusy
		}, nil, cajun.WithProcessReplay(false))
		pid := agent(c.Client(), "a")
		later(t.Context(), pid.Plan, 1)
		time.Sleep(5 * time.Second)
		if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
			t.Fatal(err)
		}
		isBroken.Store(true)
		crashOwner(c, pid)
		d.want(t, 20*time.Second, "")
		isBroken.Store(false)
		d.want(t, guarantee.DefaultOneWayMaxBackoff+time.Minute, "release")
	})
}

func breakBeforeReply(t *testing.T, in, during string) {
	var isBroken atomic.Bool
	d := new(diary)
	reserve := func(p *process) error {
		p.Compensate(func(p *process) error { return d.step(p, "release", 10*time.Second) })
		if during != "compensation" {
			p.Sleep("check", 10*time.Second)
		}
		return nil
	}
	work := func(p *process) error {
		switch {
		case isBroken.Load():
			return errors.New("broken")
		case during == "inner All":
			return cajun.All(p, "inner", 0, reserve)
		case during == "compensation":
			return errors.Join(reserve(p), errBusy)
		}
		return reserve(p)
	}
	c := startAgents(t, func(p *process, _ int64) (int64, error) {
		return 0, cmp.Or(surroundings()[in](p, func(p *process) error {
			if during == "beside a step" {
				return cajun.All(p, "both", 0, work, working("sibling", time.Second))
			}
			return work(p)
		}), errBusy)
	}, nil, cajun.WithProcessReplay(false))
	ctx, cancel := context.WithTimeout(t.Context(), guarantee.DefaultOneWayMaxBackoff+time.Minute)
	defer cancel()
	pid := agent(c.Client(), "a")
	reply := later(ctx, pid.Plan, 1)
	time.Sleep(5 * time.Second)
	isBroken.Store(true)
	crashOwner(c, pid)
	d.want(t, 20*time.Second, "")
	wantStopOf(t, c, agents, "a")
	isBroken.Store(false)
	if got := reply(); !strings.Contains(got, errBusy.Error()) {
		t.Errorf("the caller gets %s", got)
	}
	d.want(t, 0, "release")
}
