package engine_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/member"
)

const twoDays = 48 * time.Hour

// stepped runs a test for each kind of clock step: on the node of the actor or on all nodes, forwards or backwards.
func stepped(t *testing.T, f func(t *testing.T, w *probes, a probev1cajun.CounterPid, step func())) {
	for _, d := range []time.Duration{twoDays, -twoDays} {
		for _, nodes := range []int{1, 3} {
			t.Run(fmt.Sprintf("%v on %d of 3", d, nodes), func(t *testing.T) {
				fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
					f(t, w, w.counterOn(0, owner, "a"), func() {
						for i := range nodes {
							w.StepClock((owner+i)%3, d)
						}
					})
				})
			})
		}
	}
}

// TestKeysOutliveClockSteps checks that steps of the wall clocks do not make an actor forget an idempotency key.
func TestKeysOutliveClockSteps(t *testing.T) {
	stepped(t, func(t *testing.T, w *probes, a probev1cajun.CounterPid, step func()) {
		expect := func(when string, sum int64) {
			t.Helper()
			a = counterFrom(w.Node(0), key(a))
			r, err := a.Add(cajun.WithIdempotencyKey(testContext(t), "order"), &probev1.AddRequest{Amount: 1})
			if err != nil || r.GetSum() != sum {
				t.Fatalf("%s: the sum is %d with error %v, want %d", when, r.GetSum(), err, sum)
			}
		}
		expect("at first", 1)
		step()
		expect("after the step", 1)
		<-time.After(time.Minute)
		owner := w.Owner(a)
		w.Crash(owner)
		expect("after a restart of the owner", 1)
		for i := range 3 {
			w.Kill(i)
		}
		<-time.After(time.Hour)
		for i := range 3 {
			w.Restart(i)
		}
		expect("after a restart of all nodes", 1)
	})
}

// TestTimersOutliveClockSteps checks that steps of the wall clocks do not change when timers are due.
func TestTimersOutliveClockSteps(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	stepped(t, func(t *testing.T, w *probes, a probev1cajun.CounterPid, step func()) {
		schedule := func(name string) {
			t.Helper()
			timer := cajun.Timer{Name: name, After: 10 * time.Minute, Every: 10 * time.Minute}
			if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, timer); err != nil {
				t.Fatal(err)
			}
		}
		schedule("before")
		<-time.After(2 * time.Minute)
		step()
		schedule("after")
		<-time.After(7*time.Minute + 30*time.Second)
		w.sumOf(t, a, 0)
		<-time.After(35 * time.Second)
		w.sumOf(t, a, 1)
		<-time.After(2 * time.Minute)
		w.sumOf(t, a, 2)
		w.Kill(w.Owner(a))
		<-time.After(10 * time.Minute)
		for i := range 3 {
			if w.Node(i).Ready() == nil {
				a = counterFrom(w.Node(i), key(a))
			}
		}
		w.sumOf(t, a, 4)
	})
}

// TestRetriesOutliveClockSteps checks that steps of the wall clocks do not change the pause before a failed message
// is retried.
func TestRetriesOutliveClockSteps(t *testing.T) {
	stepped(t, func(t *testing.T, w *probes, a probev1cajun.CounterPid, step func()) {
		var runs atomic.Int64
		w.on("fail", func(context.Context, *cajun.Self) error {
			if runs.Add(1) < 4 {
				return errRehearsed
			}
			return nil
		})
		if err := a.NoteOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "fail"}); err != nil {
			t.Fatal(err)
		}
		step()
		w.Advance(10 * time.Minute)
		if n := runs.Load(); n != 4 { // a call would load the actor and could hide a missing retry
			t.Errorf("the handler has run %d times, want 4", n)
		}
		w.sumOf(t, a, 1)
	})
}

// TestOutage stops the whole cluster for two days. Overdue timers must call at once. If the machines kept running,
// they know the length of the outage, and idempotency keys expire. If only wall clocks know it, keys expire after 24
// hours in which the cluster was running.
func TestOutage(t *testing.T) {
	outage := func(t *testing.T, known bool, opts ...cajun.Option) {
		fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
			a := w.counterOn(0, owner, "a")
			add := func(when string, sum int64) {
				t.Helper()
				r, err := counterFrom(w.Node(0), key(a)).Add(cajun.WithIdempotencyKey(testContext(t), "order"), &probev1.AddRequest{Amount: 1})
				if err != nil || r.GetSum() != sum {
					t.Errorf("%s: the sum is %d with error %v, want %d", when, r.GetSum(), err, sum)
				}
			}
			add("at first", 1)
			if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 10}, cajun.Timer{Name: "t", After: time.Hour}); err != nil {
				t.Fatal(err)
			}
			w.Kill(0)
			w.Kill(1)
			<-time.After(twoDays)
			w.Restart(0)
			w.Restart(1)
			<-time.After(10 * time.Second)
			w.sumOf(t, counterFrom(w.Node(0), key(a)), 11)
			if known {
				add("after the outage", 12)
				return
			}
			add("after the outage", 1)
			w.Advance(24 * time.Hour)
			add("a day later", 12)
		}, opts...)
	}
	t.Run("machines keep running", func(t *testing.T) { outage(t, true) })
	t.Run("machines are restarted", func(t *testing.T) { outage(t, false, cajun.WithClock(lost{member.SystemClock()})) })
}

// lost is the clock of a machine that was restarted before each start of the process.
type lost struct{ member.Clock }

func (lost) BootID() string { return "" }

// sleeper is the clock of a machine that can sleep. Go's timers stop during the sleep.
type sleeper struct {
	member.Clock
	slept atomic.Int64
}

func (s *sleeper) At(now time.Time) member.Reading {
	r := s.Clock.At(now)
	r.Wall += time.Duration(s.slept.Load())
	return r
}

func (s *sleeper) Boot() time.Duration {
	return s.Clock.At(time.Now()).Mono + time.Duration(s.slept.Load())
}

// TestTimersAfterSleep checks that timers that became due while the machine slept call soon after it wakes up.
func TestTimersAfterSleep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		machine := &sleeper{Clock: member.SystemClock()}
		w := startProbes(t, 2, cajun.WithClock(machine))
		a := w.counterOn(0, 0, "a")
		if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: time.Hour}); err != nil {
			t.Fatal(err)
		}
		<-time.After(10 * time.Minute)
		machine.slept.Add(int64(50 * time.Minute))
		<-time.After(5 * time.Second)
		if runs := w.runsOf(key(a)); runs != 1 { // a call would load the actor and could hide a missing timer
			t.Errorf("the timer has called %d times, want 1", runs)
		}
	})
}
