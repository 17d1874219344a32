package processes

import (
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

// This file changes the code while a process retries a step on the old side of an IsNew. An attempt may have had its effect.

// switchover replaces the step "charge", which always fails, by "pay".
type switchover struct {
	*services
	version atomic.Int64
}

const (
	beforeIsNew = iota
	withIsNew
	afterIsNew
	repairedOldSide
)

func (s *switchover) asks(p *process) bool {
	version := s.version.Load()
	return version == afterIsNew || (version != beforeIsNew && p.IsNew("bank"))
}

func (s *switchover) pay(p *process, isNew bool) error {
	switch {
	case isNew:
		return s.note(p, "pay")
	case s.version.Load() == repairedOldSide:
		return s.note(p, "repair")
	}
	return s.failing(p, "charge", 1000, 5*time.Second)
}

func TestRetriedOldSide(t *testing.T) {
	places := surroundings()
	places["goroutine"] = func(p *process, f part) error { return together(func() error { return f(p) }) }
	places["beside"] = func(p *process, f part) error {
		ended := make(chan error, 1)
		go func() { ended <- f(p) }()
		p.Sleep("first", time.Second)
		return errors.Join(rest(p), <-ended)
	}
	for name, place := range places {
		for _, asks := range []string{"inside", "outside", "earlier branch", "behind a new step"} {
			t.Run(fmt.Sprint(name, " ", asks), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					s := &switchover{services: newServices()}
					s.check(t, mode, asks == "inside", s.code(place, asks))
				})
			})
		}
	}
}

// code pays in a place, and asks IsNew there or before.
func (s *switchover) code(place func(*process, part) error, asks string) part {
	return func(p *process) error {
		isNew := asks == "outside" && s.asks(p)
		if asks == "earlier branch" {
			if err := cajun.All(p, "earlier", 0, func(p *process) error { isNew = s.asks(p); return nil }); err != nil {
				return err
			}
		}
		return place(p, func(p *process) error {
			if asks == "behind a new step" && s.version.Load() != beforeIsNew {
				if err := s.note(p, "check"); err != nil {
					return err
				}
			}
			return s.pay(p, isNew || ((asks == "inside" || asks == "behind a new step") && s.asks(p)))
		})
	}
}

// check removes the IsNew too early. The process then goes on because an operator allows it, or because the old side is repaired.
func (s *switchover) check(t *testing.T, mode cajun.Option, allows bool, code part) {
	c, pid := startOne(t, code, mode)
	deploy := func(version int64) {
		c.Kill(0)
		s.version.Store(version)
		c.Restart(0)
		time.Sleep(20 * time.Second)
	}
	time.Sleep(time.Second)
	deploy(withIsNew)
	deploy(afterIsNew)
	if reason := failure(t, c, pid); s.count("pay") != 0 || !strings.Contains(reason, `"charge", perhaps on the old side of IsNew("bank`) {
		t.Fatalf("the calls are %s, and the reason is %q", s.called(), reason)
	}
	if !allows {
		deploy(repairedOldSide)
		s.want(t, guarantee.DefaultOneWayMaxBackoff, map[string]int{"pay": 0, "repair": 1})
	} else if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
		t.Fatal(err)
	} else {
		s.want(t, 10*time.Second, map[string]int{"pay": 1})
	}
	wantNoProcess(t, c, pid)
}

// TestOldSideBehindSemaphore keeps the IsNew. But after the second crash, another goroutine comes first to its unknown step.
func TestOldSideBehindSemaphore(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := &switchover{services: newServices()}
		var isLate atomic.Bool
		c, _ := startOne(t, func(p *process) error {
			semaphore := make(chan struct{}, 1)
			ended := make(chan error, 2)
			go func() {
				if isLate.Load() {
					time.Sleep(2 * time.Millisecond)
				}
				semaphore <- struct{}{}
				ended <- s.pay(p, s.asks(p))
				<-semaphore
			}()
			go func() {
				time.Sleep(time.Millisecond)
				semaphore <- struct{}{}
				ended <- s.note(p, "mail")
				<-semaphore
			}()
			return errors.Join(<-ended, <-ended)
		}, mode)
		time.Sleep(time.Second)
		s.version.Store(withIsNew)
		crash(c)
		s.want(t, 20*time.Second, map[string]int{"mail": 0})
		isLate.Store(true)
		crash(c)
		s.want(t, 20*time.Second, map[string]int{"mail": 1, "pay": 0})
	})
}

// TestOtherWayIsNoRename has unchanged code that takes another way in some runs, as with a select. That must not count as a failure.
func TestOtherWayIsNoRename(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var otherWays atomic.Int64
		c := startWith(t, limit(3), func(p *process) error {
			if otherWays.Add(-1) >= 0 {
				p.Sleep("pause", time.Second)
				return s.note(p, "pay")
			}
			return errors.Join(s.note(p, "charge"), s.failing(p, "ship", 1, 5*time.Second))
		}, mode)
		time.Sleep(time.Second)
		otherWays.Store(10)
		crash(c)
		s.want(t, 20*time.Second, map[string]int{"charge": 1, "pay": 0, "ship": 2})
	})
}

// TestOldSideAsFallback has code that comes to the old step only because the end of its run has failed the new one.
func TestOldSideAsFallback(t *testing.T) {
	for _, apart := range []string{"both", "new", "new and old"} { // the sides that get a goroutine
		run := func(side string, f func() error) error {
			if !strings.Contains(apart, side) {
				return f()
			}
			ended := make(chan error, 1)
			go func() { ended <- f() }()
			return <-ended
		}
		t.Run(apart, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := &switchover{services: newServices()}
				s.check(t, mode, true, func(p *process) error {
					return run("both", func() error {
						if s.asks(p) && run("new", func() error { return s.pay(p, true) }) == nil {
							return nil
						}
						return run("old", func() error { return s.pay(p, false) })
					})
				})
			})
		})
	}
}

// TestRenameInSomeRuns has code that shows the new name only in every second run.
func TestRenameInSomeRuns(t *testing.T) {
	for parity := range int64(2) {
		t.Run(fmt.Sprint(parity), func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				s := &switchover{services: newServices()}
				var runs atomic.Int64
				c, pid := startOne(t, func(p *process) error {
					if s.version.Load() == beforeIsNew {
						return errors.Join(s.note(p, "charge"), s.failing(p, "ship", 1, 5*time.Second))
					}
					p.Sleep("pause", time.Millisecond)
					if runs.Add(1)%2 == parity {
						return s.note(p, "pay")
					}
					return nil
				}, cajun.WithProcessReplay(false))
				time.Sleep(time.Second)
				s.version.Store(afterIsNew)
				crash(c)
				s.want(t, 10*time.Second, map[string]int{"pay": 0})
				if !strings.Contains(failure(t, c, pid), `stored step "charge"`) {
					t.Error("the process has not stopped")
				}
			})
		})
	}
}
