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
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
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
					fakeTime(t, func(t *testing.T) { mendDuringCompensations(t, rest, in, at) })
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
	crash(c)
	if in != "method" { // a branch needs the earlier code
		time.Sleep(20 * time.Second)
		isMended.Store(false)
	}
	d.want(t, 2*time.Minute, "flight, hotel, undo hotel, undo flight")
	wantNoProcess(t, c, pid)
}

// TestReplyAfterMendedFailure also has a cancelled process, whose new code lacks the step at which it has ended.
func TestReplyAfterMendedFailure(t *testing.T) {
	for _, code := range []string{"aborted", "canceled"} {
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
				restart(c, pid)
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
					crash(c)
					d.want(t, time.Minute, "flight, hotel, undo hotel, undo flight")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestCancelWhileLoserCompensates has a process whose work is done. The compensations of its loser undo none of it.
func TestCancelWhileLoserCompensates(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "trip", d.trip, func(p *process) error { return d.book(p, "train", time.Second) })
			return err
		}, mode)
		d.want(t, 5*time.Second, "flight, train")
		cancelOrder(t, pid)
		d.want(t, time.Minute, "flight, train, undo hotel, undo flight")
		wantNoProcess(t, c, pid)
	})
}

// TestResendOfMendedFailure has a process that has become a dead letter in the middle of its compensations.
func TestResendOfMendedFailure(t *testing.T) {
	for name, rest := range map[string]func(*diary, *process) error{
		"step": func(d *diary, p *process) error { return d.step(p, "car", 0) },
		"IsNew": func(d *diary, p *process) error {
			if !p.IsNew("lenient") {
				return errBusy
			}
			return d.book(p, "car", 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isMended atomic.Bool
				d := new(diary)
				c, pid := startOne(t, func(p *process) error {
					p.Compensate(func(p *process) error {
						if !isMended.Load() {
							return errBusy
						}
						return d.step(p, "refund", 0)
					})
					if err := d.book(p, "hotel", 0); err != nil || !isMended.Load() {
						return errBusy
					}
					return rest(d, p)
				}, mode)
				d.want(t, 20*time.Second, "hotel, undo hotel")
				isMended.Store(true)
				resendAll(t, c)
				d.want(t, 20*time.Second, "hotel, undo hotel, refund")
				wantNoProcess(t, c, pid)
			})
		})
	}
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
		restart(c, pid)
		d.want(t, time.Minute, "flight")
		if err := queue.Resume(t.Context()); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "flight, undo flight")
		if got := reply(); !strings.Contains(got, "aborted") {
			t.Errorf("the caller gets %s", got)
		}
	})
}

// TestReplayBesideLeftGoroutine has a branch that has succeeded, and has left a step behind. In the run after a crash, the cancellation ends
// that step before the branch returns.
func TestReplayBesideLeftGoroutine(t *testing.T) {
	for _, way := range []string{"failed", "cancelled"} {
		for name, left := range map[string]func(*diary, *process){
			"Sleep": func(_ *diary, p *process) { p.Sleep("limit", time.Hour) },
			"Step":  func(d *diary, p *process) { _ = d.step(p, "slow", time.Minute) },
		} {
			t.Run(way+" "+name, func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
					d := new(diary)
					c, pid := startOne(t, func(p *process) error {
						err := cajun.All(p, "all", 0, func(p *process) error {
							go left(d, p)
							defer time.Sleep(time.Microsecond)
							return d.book(p, "flight", time.Second)
						})
						return errors.Join(err, d.book(p, "hotel", 0), d.step(p, "check", 3*time.Second), errBusy)
					}, cajun.WithProcessReplay(false))
					want := "flight, hotel, check, undo hotel, undo flight"
					time.Sleep(3 * time.Second)
					if way == "cancelled" {
						cancelOrder(t, pid)
						want = "flight, hotel, undo hotel, undo flight"
					}
					time.Sleep(5 * time.Second)
					crash(c)
					d.want(t, time.Minute, want)
				})
			})
		}
	}
}

// TestMendedInResentWinner cancels a branch that does new work, although its First has a stored result.
func TestMendedInResentWinner(t *testing.T) {
	for _, in := range []string{"branch", "goroutine"} {
		for _, mends := range []bool{false, true} {
			t.Run(fmt.Sprint(in, " ", mends), func(t *testing.T) {
				fakeTime(t, func(t *testing.T) { cancelResentWinner(t, in, mends) })
			})
		}
	}
}

func cancelResentWinner(t *testing.T, in string, mends bool) {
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
			if in == "branch" {
				return cajun.All(p, "trip", 0, trip)
			}
			ended := make(chan error, 1)
			go func() { ended <- cajun.All(p, "trip", 0, trip) }()
			return <-ended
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
	crash(c)
	d.want(t, 2*time.Minute, "flight, hotel, undo hotel, undo flight")
	wantNoProcess(t, c, pid)
}

// TestCancelBehindWinner has no Resend. What the winner has left behind is undone anyway, so the process still succeeds.
func TestCancelBehindWinner(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		c := startAgents(t, func(p *process, n int64) (int64, error) {
			_, err := cajun.First(p, "race", func(p *process) error { return d.book(p, "bus", time.Hour) }, func(p *process) error {
				go cajun.All(p, "trip", 0, d.trip)
				defer time.Sleep(time.Millisecond) // in a later run, the compensations of All go on before the return
				return d.book(p, "train", time.Second)
			})
			return n, err
		}, nil, cajun.WithProcessReplay(false))
		pid := agent(c.Client(), "a")
		reply := later(t.Context(), pid.Plan, 1)
		time.Sleep(5 * time.Second)
		if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		restart(c, pid)
		if got := reply(); got != "1" {
			t.Errorf("the caller gets %s", got)
		}
	})
}

// TestBrokenDuringCompensation deploys code that fails in its first line, and takes it back. That error must not end the process.
func TestBrokenDuringCompensation(t *testing.T) {
	for _, cause := range []string{"error", "cancellation", "cancellation with defer"} {
		t.Run(cause, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				var isBroken atomic.Bool
				d := new(diary)
				release := func(p *process) error { return d.step(p, "release", 10*time.Second) }
				c, pid := startOne(t, func(p *process) error {
					switch {
					case isBroken.Load():
						return errBusy
					case cause == "cancellation with defer":
						defer release(p)
					default:
						p.Compensate(release)
					}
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
				crash(c)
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
		for _, during := range []string{"wait", "compensation", "inner All", "goroutine"} {
			for _, remedy := range []string{"rollback", "allow"} {
				t.Run(fmt.Sprint(in, " ", during, " ", remedy), func(t *testing.T) {
					fakeTime(t, func(t *testing.T) { breakBeforeReply(t, in, during, remedy) })
				})
			}
		}
	}
}

// TestBrokenAfterCancel has a process with the result of a First, which is cancelled while its method compensates.
func TestBrokenAfterCancel(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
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
		restart(c, pid)
		d.want(t, 20*time.Second, "")
		isBroken.Store(false)
		d.want(t, guarantee.DefaultOneWayMaxBackoff+time.Minute, "release")
	})
}

func breakBeforeReply(t *testing.T, in, during, remedy string) {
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
			if during == "goroutine" {
				return together(func() error { return work(p) }, func() error { return busy(p, "sibling", time.Second) })
			}
			return work(p)
		}), errBusy)
	}, nil, cajun.WithProcessReplay(false))
	ctx, cancel := context.WithTimeout(t.Context(), guarantee.DefaultOneWayMaxBackoff+time.Minute)
	defer cancel()
	pid := agent(c.Client(), "a")
	admin := c.Client().Runtime().Admin()
	reply := later(ctx, pid.Plan, 1)
	time.Sleep(5 * time.Second)
	isBroken.Store(true)
	restart(c, pid)
	d.want(t, 20*time.Second, "")
	r, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: agents.Name, Key: "a"})
	if len(r.GetProcesses()) != 1 || !strings.Contains(r.GetProcesses()[0].GetError(), "undo the rest yourself. The code has returned: broken") {
		t.Fatalf("the processes are %v, with the error %v", r.GetProcesses(), err)
	}
	wantReply := "broken"
	wantEffects := ""
	if remedy == "rollback" {
		isBroken.Store(false)
		wantReply = errBusy.Error()
		wantEffects = "release"
	} else if _, err := admin.ChangeProcess(ctx, &adminv1.ChangeProcessRequest{Kind: agents.Name, Key: "a", Id: r.GetProcesses()[0].GetId(),
		Change: adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS}); err != nil {
		t.Fatal(err)
	}
	if got := reply(); !strings.Contains(got, wantReply) {
		r, _ := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: agents.Name, Key: "a"})
		t.Errorf("the processes are %v, and the caller gets %s", r.GetProcesses(), got)
	}
	d.want(t, 0, wantEffects)
}
