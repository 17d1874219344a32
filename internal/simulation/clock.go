package simulation

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// This file moves the cluster's time. A second of a bubble costs CPU time, because nodes renew their leases. So the time jumps from one
// due time to the next, but only while the run rests. Otherwise a fault of 2 s would last for days.

const (
	// restTime is how long a run has no event before it rests.
	restTime = 25 * time.Millisecond
	// userTime is how long the time does not jump after a user has done something. It is longer than the default timeout of a call.
	userTime = 35 * time.Second
	// sleepTime is how long Settle waits for a user that may be in time.Sleep.
	sleepTime = 5 * time.Minute
	// retryTime is what Settle gives to retries. It is longer than two of their longest default pauses.
	retryTime = 5 * time.Minute
	// stuckTime is how long work may be due while the run rests.
	stuckTime = 2 * time.Minute
	// lastYear is that of the cluster's time.
	lastYear = 2260
)

// clock is what a run knows about time.
type clock struct {
	// born is the begin of the bubble, began the end of Start, and latest the time of the latest event. jumped is the sum of the jumps.
	born, began, latest time.Time
	jumped              time.Duration
	// latestNews is the time of the latest call of noteNews.
	latestNews time.Time
	// jumps counts these, and sleeps the calls of Sleep.
	jumps, sleeps int
	// bubble is the number with which stacks name the bubble.
	bubble string
	// working counts the running code of the program and the requests for it, and faulting the faults that have not ended.
	working, faulting int
	running           map[*running]bool
	sleepers          []*sleeper
	// bell rings when somebody begins to sleep.
	bell chan struct{}
}

// A sleeper waits for a time of the cluster.
type sleeper struct {
	user  *user
	until time.Time
	// timer ends the wait at the latest this long after that time, because some programs never rest.
	timer *time.Timer
	grace time.Duration
	woken chan struct{}
}

func newClock() clock {
	return clock{born: time.Now(), latest: time.Now(), latestNews: time.Now(), running: make(map[*running]bool), bell: make(chan struct{}, 1)}
}

// work keeps the time from jumping until the call of end.
func (r *Run) work() (end func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.working++
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.working--
	}
}

// await reports whether a channel is closed within a time.
func (r *Run) await(closed <-chan struct{}, limit time.Duration) bool {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-closed:
		return true
	case <-timer.C:
		return false
	}
}

// Now returns the cluster's time.
func (r *Run) Now() time.Time { return r.cluster.Now() }

// Sleep lets the cluster's time pass for the user of ctx.
func (r *Run) Sleep(ctx context.Context, d time.Duration) {
	o := r.originOf(ctx)
	if o.user == nil {
		r.Fatal("cajuntest: Sleep needs the context of a user or of the Sim: in handlers and steps, use time.Sleep")
	}
	o.exitIfCrashed()
	o.act(func(u *user) {
		r.sleeps++
		d = u.beginRound(d)
		if !u.isPolling() {
			r.resumeFaults()
		}
	})
	r.sleep(ctx, o.user, d, 0)
	o.user.endRound()
	o.exitIfCrashed()
	if r.Failed() || r.Skipped() {
		runtime.Goexit() // a loop that waits for a result would never end
	}
}

// sleep lets d of the cluster's time pass. Then it waits until the run rests and nothing is due, but only for the grace.
func (r *Run) sleep(ctx context.Context, u *user, d, grace time.Duration) {
	d = max(d, 0)
	s := &sleeper{user: u, until: r.Now().Add(d), grace: grace, woken: make(chan struct{})}
	if !r.hasStarted() || s.until.Year() > lastYear {
		r.Fatalf("cajuntest: the time can pass only after Start, and until the year %d", lastYear)
	}
	s.timer = time.NewTimer(d + grace)
	defer s.timer.Stop()
	u.act(func(u *user) { u.sleeps, r.sleepers = u.sleeps+1, append(r.sleepers, s) })
	defer u.act(func(u *user) {
		u.sleeps, r.sleepers = u.sleeps-1, slices.DeleteFunc(r.sleepers, func(other *sleeper) bool { return other == s })
	})
	select {
	case r.bell <- struct{}{}:
	default:
	}
	select {
	case <-s.woken:
	case <-s.timer.C:
	case <-ctx.Done():
	}
}

// isResting reports whether a jump of the time would delay nothing but stored work. The caller holds r.mu.
func (r *Run) isResting() bool {
	invariant.Held(&r.mu)
	return r.working == 0 && r.faulting == 0 && time.Since(r.latest) >= restTime && !slices.ContainsFunc(r.users, (*user).isAwake)
}

// poll waits until a condition holds under the lock. It returns false if the run ends first.
func (r *Run) poll(condition func() bool) bool {
	for began := time.Now(); ; {
		r.mu.Lock()
		holds := condition()
		r.mu.Unlock()
		if holds || !sleep.For(r.ctx, min(max(restTime/5, time.Since(began)/4), time.Second)) {
			return holds
		}
	}
}

// keepTime moves the cluster's time while somebody sleeps, until the run ends.
func (r *Run) keepTime() {
	var stuck struct {
		due   []state.Actor
		since time.Time
	}
	mayJump := func() bool { return r.isResting() && !r.hasOnlyPollers() }
	for isTidy := true; r.awaitSleeper() && r.poll(mayJump); {
		due, next, err := r.cluster.Due()
		switch {
		case err != nil:
			r.hang("agenda", fmt.Sprintf("the stored work cannot be read: %v", err))
			return
		case len(due) > 0:
			if !slices.Equal(due, stuck.due) {
				stuck.due, stuck.since = due, time.Now()
			}
			if !r.awaitDue(due[0], stuck.since) {
				return
			}
		case r.hurryWriteBehind():
			time.Sleep(time.Millisecond)
		case r.jump(next):
			stuck.due = nil
			isTidy = false
		case !isTidy:
			r.cluster.Tidy()
			isTidy = true
		default:
			stuck.due = nil
			r.wake()
		}
	}
}

func (r *Run) awaitSleeper() bool {
	for {
		r.mu.Lock()
		found := len(r.sleepers) > 0
		r.mu.Unlock()
		if found {
			return r.ctx.Err() == nil
		}
		select {
		case <-r.bell:
		case <-r.ctx.Done():
			return false
		}
	}
}

// awaitDue gives the nodes some time for the work of an actor. It returns false if they never do it.
func (r *Run) awaitDue(a state.Actor, since time.Time) bool {
	r.mu.Lock()
	waited := min(time.Since(since), time.Since(r.latestProgress()))
	if waited > userTime {
		r.rollForward()
	}
	r.mu.Unlock()
	if waited > stuckTime {
		r.hang("stuck", fmt.Sprintf("work of %s has been due for %v, and makes no progress: a workflow may wait for something outside of its steps, "+
			"or for a version that the program lacks",
			actorName(a.Shard.Kind, a.Key), stuckTime))
		return false
	}
	return sleep.For(r.ctx, max(time.Millisecond, waited/4))
}

// jump moves the time to the next work or the first sleeper. It returns false if a sleeper has reached its time.
func (r *Run) jump(to time.Time) bool {
	now := r.Now()
	r.mu.Lock()
	for _, s := range r.sleepers {
		if !s.until.After(now) {
			r.mu.Unlock()
			return false
		} else if s.until.Before(to) {
			to = s.until
		}
	}
	if len(r.sleepers) == 0 || !r.isResting() || !to.After(now) || (r.lacksKind() && r.rollForward()) {
		r.mu.Unlock()
		time.Sleep(time.Millisecond)
		return true
	}
	r.jumps++
	r.jumped += to.Sub(now)
	for _, s := range r.sleepers {
		s.timer.Reset(s.until.Sub(to) + max(s.grace, 4*restTime)) // the work that is due at its time gets a moment
	}
	r.mu.Unlock()
	r.cluster.Jump(to)
	return true
}

// wake wakes the sleepers that have reached their time.
func (r *Run) wake() {
	now := r.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.isResting() {
		return
	}
	r.latest = time.Now() // they have yet to run
	r.sleepers = slices.DeleteFunc(r.sleepers, func(s *sleeper) bool {
		if !s.until.After(now) {
			close(s.woken)
		}
		return !s.until.After(now)
	})
}
