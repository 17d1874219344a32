package admission_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/commit/delay"
)

// machine is a node in fake time. Its processors run the goroutines in the order in which they ask. It implements admission.Processors.
type machine struct {
	*admission.Gate
	ctx        context.Context
	processors chan struct{}
	demand     atomic.Int64
	commits    delay.Meter
	// longestWait is the longest wait for a processor in nanoseconds. The renewal of a lease would wait as long.
	longestWait atomic.Int64
}

func withMachine(t *testing.T, f func(t *testing.T, m *machine)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		m := &machine{ctx: ctx, processors: make(chan struct{}, 2)}
		m.Gate = admission.NewGate(admission.Config{Processors: m, Commits: []*delay.Meter{&m.commits}})
		var running sync.WaitGroup
		running.Go(func() { m.Run(ctx) })
		defer running.Wait()
		defer cancel()
		f(t, m)
		for _, s := range m.Statuses() {
			if s.Running+s.Waiting != 0 {
				t.Errorf("work is left: %+v", s)
			}
		}
	})
}

func (m *machine) sleep(d time.Duration) { sleep.For(m.ctx, d) }

// compute keeps a processor busy. The time is that which all processors together would need.
func (m *machine) compute(d time.Duration) {
	m.demand.Add(1)
	m.processors <- struct{}{}
	m.sleep(d * time.Duration(cap(m.processors)))
	<-m.processors
	m.demand.Add(-1)
}

// Count implements admission.Processors.
func (m *machine) Count() int { return cap(m.processors) }

// Demand implements admission.Processors.
func (m *machine) Demand() (time.Duration, int) {
	began := time.Now()
	m.compute(0)
	wait := time.Since(began)
	m.longestWait.Store(max(m.longestWait.Load(), int64(wait)))
	return wait, max(int(m.demand.Load()), cap(m.processors))
}

// commit takes the time d, whatever other commits there are.
func (m *machine) commit(d time.Duration) {
	began := m.commits.Begin()
	m.sleep(d)
	m.commits.End(began, 1, true)
}

// calls arrive at a fixed rate. Each waits for a processor, runs its handler, and then its commit. Both may be nil.
type calls struct {
	perSecond       int
	lasts, timeout  time.Duration
	handler, commit func()
}

type result struct{ good, refused, late atomic.Int64 }

func (r *result) String() string {
	return fmt.Sprintf("%d good, %d refused, %d late", r.good.Load(), r.refused.Load(), r.late.Load())
}

// run makes the calls of each lane at the same time, and returns when all have ended.
func (m *machine) run(lanes ...calls) (results []*result) {
	var all sync.WaitGroup
	for i, c := range lanes {
		lane := m.NewLane("kind", fmt.Sprint(i))
		r := new(result)
		results = append(results, r)
		all.Go(func() {
			for end := time.Now().Add(c.lasts); time.Now().Before(end); m.sleep(time.Second / time.Duration(c.perSecond)) {
				all.Go(func() { m.call(lane, c, r) })
			}
		})
	}
	all.Wait()
	return results
}

func (m *machine) call(lane *admission.Lane, c calls, r *result) {
	w := admission.Work{Arrived: time.Now(), Deadline: time.Now().Add(c.timeout)}
	if lane.Check(w) != nil {
		r.refused.Add(1)
		return
	}
	e := lane.Wait(m.ctx, w)
	defer e.Leave()
	if e.Refusal() != nil {
		r.refused.Add(1)
		return
	}
	c.begin(m, e)
	if time.Now().Before(w.Deadline) {
		r.good.Add(1)
	} else {
		r.late.Add(1)
	}
}

func (c calls) begin(m *machine, e *admission.Entry) {
	m.compute(0)
	began := e.BeginHandler()
	if c.handler != nil {
		c.handler()
	}
	e.EndHandler(began)
	if c.commit != nil {
		c.commit()
	}
}

func wantAllGood(t *testing.T, what string, r *result) {
	t.Helper()
	if r.good.Load() == 0 || r.refused.Load()+r.late.Load() > 0 {
		t.Errorf("%s: %v, want only good ones", what, r)
	}
}

// TestProcessors checks that handlers which compute keep the processors busy, and never keep other goroutines waiting for long.
func TestProcessors(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	const each, lasts = 2 * time.Millisecond, 4 * time.Second
	for _, times := range []int{2, 10} {
		for _, timeout := range []time.Duration{time.Second, time.Minute} {
			t.Run(fmt.Sprint(times, " times, ", timeout), func(t *testing.T) {
				withMachine(t, func(t *testing.T, m *machine) {
					r := m.run(calls{times * int(time.Second/each), lasts, timeout, func() { m.compute(each) }, nil})[0]
					if timeout == time.Minute {
						wantAllGood(t, "callers with time", r)
					}
					if wait := time.Duration(m.longestWait.Load()); r.good.Load() < int64(lasts/each) || r.late.Load() > 50 || wait > 300*time.Millisecond {
						t.Errorf("%v, and a goroutine has waited for %v", r, wait)
					}
				})
			})
		}
	}
}

// TestOthersBesideBusyProcessors checks that a method which fills the processors gets no calls of other methods refused.
func TestOthersBesideBusyProcessors(t *testing.T) {
	withMachine(t, func(t *testing.T, m *machine) {
		const lasts = 5 * time.Second
		r := m.run(
			calls{1000, lasts, time.Second, func() { m.compute(5 * time.Millisecond) }, nil},
			calls{200, lasts, time.Second, nil, func() { m.commit(20 * time.Millisecond) }},
			calls{100, lasts, 10 * time.Second, func() { m.sleep(3 * time.Second) }, nil})
		if r[0].refused.Load() == 0 {
			t.Errorf("the processors were not full: %v", r[0])
		}
		wantAllGood(t, "cheap calls", r[1])
		wantAllGood(t, "calls that wait for another service", r[2])
	})
}

// TestOtherGoroutines checks that calls are not refused because other goroutines of the program fill the processors.
func TestOtherGoroutines(t *testing.T) {
	withMachine(t, func(t *testing.T, m *machine) {
		var others sync.WaitGroup
		defer others.Wait()
		for range 50 * cap(m.processors) {
			others.Go(func() {
				for end := time.Now().Add(4 * time.Second); time.Now().Before(end); {
					m.compute(2 * time.Millisecond / time.Duration(cap(m.processors)))
				}
			})
		}
		wantAllGood(t, "cheap calls", m.run(calls{600, 3 * time.Second, 2 * time.Second, nil, nil})[0])
	})
}

// TestSlowerStore checks that a store which has become slow, but takes any number of commits, is no overload for long.
func TestSlowerStore(t *testing.T) {
	withMachine(t, func(t *testing.T, m *machine) {
		m.commit(time.Millisecond)
		began := time.Now()
		wantAllGood(t, "calls", m.run(calls{200, 20 * time.Second, 30 * time.Second, nil, func() { m.commit(time.Second) }})[0])
		if took := time.Since(began); took > 30*time.Second {
			t.Errorf("the calls of 20 s have taken %v", took)
		}
	})
}

// TestSlowerStoreOfBusyNode is TestSlowerStore for a node that never has few commits, and whose callers have little time.
func TestSlowerStoreOfBusyNode(t *testing.T) {
	withMachine(t, func(t *testing.T, m *machine) {
		// Without the nanoseconds, commits would end at the very instant of an arrival or a sample, in an order that the scheduler picks.
		const quickCommit, slowCommit = 20*time.Millisecond + 13, 320*time.Millisecond + 101
		slow := time.Now().Add(time.Second)
		r := m.run(calls{500, 11 * time.Second, time.Second, nil, func() {
			if time.Now().Before(slow) {
				m.commit(quickCommit)
			} else {
				m.commit(slowCommit)
			}
		}})[0]
		t.Log(r)
		if r.good.Load() < 500*8 {
			t.Errorf("%v, want to lose less than three seconds", r)
		}
	})
}

// TestOneSlowPartition checks that one database of several does not stop all work.
func TestOneSlowPartition(t *testing.T) {
	withMachine(t, func(t *testing.T, m *machine) {
		var stuck delay.Meter
		m.Commits = append([]*delay.Meter{&stuck}, m.Commits...)
		stuck.Begin()
		m.sleep(time.Second)
		wantAllGood(t, "calls", m.run(calls{2000, time.Second, time.Second, nil, func() { m.commit(50 * time.Millisecond) }})[0])
	})
}
