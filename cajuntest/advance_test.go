package cajuntest_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	day = 24 * time.Hour
	ttl = 10 * time.Minute
)

var (
	clerk = &cajun.Kind{Name: "test.Clerk", Shards: 16, IdleTimeout: time.Minute, Delivery: guarantee.ExactlyOnce}
	task  = cajun.NewOneWay[*greeterv1.GreetRequest](clerk, "Task", cajun.MethodOptions{})
	count = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](clerk, "Count", cajun.MethodOptions{})
	guest = &cajun.Kind{Name: "test.Guest", Shards: 16, TTL: ttl, IdleTimeout: time.Minute, Delivery: guarantee.ExactlyOnce}
	visit = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](guest, "Visit", cajun.MethodOptions{})
)

// office is a cluster whose actors note what they do.
type office struct {
	*cajuntest.Cluster
	t testing.TB

	mu   sync.Mutex
	done []string
	on   map[string]func(ctx context.Context, self *cajun.Self) error
	// instances has the contexts of the actors' instances, by key.
	instances map[string][]context.Context
}

// actor is a clerk or a guest.
type actor struct {
	office *office
	self   *cajun.Self
	state  *greeterv1.GreeterState
}

func (a *actor) Task(ctx context.Context, r *greeterv1.GreetRequest) error {
	a.office.mu.Lock()
	run := a.office.on[r.GetName()]
	a.office.mu.Unlock()
	if run != nil {
		if err := run(ctx, a.self); err != nil {
			return err
		}
	}
	a.office.note(r.GetName())
	return nil
}

func (a *actor) Count(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	a.state.ExactlyOnce++
	return &greeterv1.GreetResponse{Greetings: a.state.ExactlyOnce}, nil
}

func (o *office) note(what string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.done = append(o.done, what)
}

func (o *office) hire(self *cajun.Self, s *greeterv1.GreeterState) (*actor, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.instances[self.Key()] = append(o.instances[self.Key()], self.Context())
	return &actor{o, self, s}, nil
}

// hasRested reports whether an instance was passivated that the actor has got since the last call.
func (o *office) hasRested(key string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	instances := o.instances[key]
	delete(o.instances, key)
	return slices.ContainsFunc(instances, func(ctx context.Context) bool {
		return strings.Contains(fmt.Sprint(context.Cause(ctx)), "passivated")
	})
}

// expect compares what the actors have done since the last call.
func (o *office) expect(when string, want ...string) {
	o.t.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	if !slices.Equal(o.done, want) {
		o.t.Errorf("%s, the actors have done %q, want %q", when, o.done, want)
	}
	o.done = nil
}

func open(t testing.TB, nodes int) *office {
	t.Helper()
	o := &office{t: t, on: make(map[string]func(context.Context, *cajun.Self) error), instances: make(map[string][]context.Context)}
	o.Cluster = cajuntest.Start(t, nodes, cajun.HostWithState(clerk, o.hire, cajun.HandleOneWay(task, (*actor).Task),
		cajun.Handle(count, (*actor).Count)), cajun.HostWithState(guest, o.hire, cajun.Handle(visit, (*actor).Count)))
	return o
}

// everywhere runs a test in a bubble and in real time.
func everywhere(t *testing.T, nodes int, test func(t *testing.T, o *office)) {
	t.Run("bubble", func(t *testing.T) { bubble.Test(t, func(t *testing.T) { test(t, open(t, nodes)) }) })
	t.Run("real time", func(t *testing.T) { test(t, open(t, nodes)) })
}

// schedule sets a timer of a clerk. The name of the timer is also the name of its task.
func (o *office) schedule(clerk, name string, after, every time.Duration) {
	o.t.Helper()
	if err := set(o.t.Context(), o.Client(), clerk, name, after, every); err != nil {
		o.t.Fatal(err)
	}
}

func set(ctx context.Context, from cajun.Caller, key, name string, after, every time.Duration) error {
	send := func(ctx context.Context, r *greeterv1.GreetRequest) error {
		return task.Send(ctx, cajun.NewPid(from, clerk, key), r)
	}
	return cajun.Schedule(ctx, send, &greeterv1.GreetRequest{Name: name}, cajun.Timer{Name: name, After: after, Every: every})
}

func call(ctx context.Context, t *testing.T, m *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse],
	pid cajun.Pid) uint64 {
	t.Helper()
	r, err := m.Call(ctx, pid, &greeterv1.GreetRequest{})
	if err != nil {
		t.Fatal(err)
	}
	return r.GetGreetings()
}

// TestAdvance checks that each due time of a month has its effect, in order, also of timers that handlers set. It fails
// if Advance skips a due time.
func TestAdvance(t *testing.T) {
	everywhere(t, 3, func(t *testing.T, o *office) {
		o.on["order"] = func(ctx context.Context, self *cajun.Self) error {
			return set(ctx, self, "b", "reminder", 36*time.Hour, 0)
		}
		o.schedule("a", "week", 7*day, 7*day)
		o.schedule("b", "order", 13*day, 0)
		o.schedule("c", "month", 30*day, 0)
		o.schedule("d", "later", 30*day+time.Minute, 0)
		o.Advance(time.Hour)
		o.expect("after an hour")
		o.Advance(30*day - time.Hour)
		o.expect("after a month", "week", "order", "week", "reminder", "week", "week", "month")
		o.Add()
		o.Advance(5 * day)
		o.expect("with a new node", "later", "week")
	})
}

// TestAdvanceIdle checks that a month of an idle cluster needs no time, and that its nodes keep their sessions.
func TestAdvanceIdle(t *testing.T) {
	everywhere(t, 3, func(t *testing.T, o *office) {
		began := time.Now()
		for range 30 {
			o.Advance(30 * day)
		}
		if took := time.Since(began); took > 5*time.Second {
			t.Errorf("30 idle months took %v", took)
		}
		for i := range 3 {
			if err := o.Node(i).Ready(); err != nil || members(o.Cluster, i) < 3 {
				t.Errorf("node %d sees %d members, and is not ready: %v", i, members(o.Cluster, i), err)
			}
		}
	})
}

// TestAdvanceRetries checks that failed messages and timers are retried at their times, and given up after a day.
func TestAdvanceRetries(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	everywhere(t, 2, func(t *testing.T, o *office) {
		fail := func(context.Context, *cajun.Self) error { return errors.New("no ink") }
		o.on["letter"], o.on["timer"], o.on["inner"] = fail, fail, fail
		o.on["outer"] = func(ctx context.Context, self *cajun.Self) error {
			return task.Send(ctx, cajun.NewPid(self, clerk, "b"), &greeterv1.GreetRequest{Name: "inner"})
		}
		send := func(name string) {
			if err := task.Send(t.Context(), cajun.NewPid(o.Client(), clerk, "a"), &greeterv1.GreetRequest{Name: name}); err != nil {
				t.Fatal(err)
			}
		}
		send("outer") // first, because a failing message blocks the later ones of its sender
		send("letter")
		o.schedule("c", "timer", time.Hour, 0)
		o.Advance(10 * time.Hour)
		letters := func() (all []cajun.DeadLetter) {
			for l, err := range o.Client().DeadLetters(t.Context(), clerk.Name) {
				if err != nil {
					t.Fatal(err)
				}
				all = append(all, l)
			}
			return all
		}
		if all := letters(); len(all) != 2 || all[0].NextAttempt.IsZero() || all[1].NextAttempt.IsZero() {
			t.Errorf("after 10 hours there are these dead letters: %+v", all)
		}
		o.mu.Lock()
		delete(o.on, "letter")
		o.mu.Unlock()
		o.Advance(3 * time.Minute)
		o.expect("without the first fault", "outer", "letter")
		o.Advance(16 * time.Hour)
		if all := letters(); len(all) != 2 || !all[0].NextAttempt.IsZero() || !all[1].NextAttempt.IsZero() {
			t.Errorf("after a day these dead letters are not given up: %+v", all)
		}
		o.expect("at the end")
	})
}

// TestAdvanceAges checks that idempotency keys are forgotten, that actors are deleted after their ttl, and that idle
// actors leave memory.
func TestAdvanceAges(t *testing.T) {
	everywhere(t, 2, func(t *testing.T, o *office) {
		a := cajun.NewPid(o.Client(), clerk, "a")
		b := cajun.NewPid(o.Client(), guest, "b")
		keyed := func() uint64 { return call(cajun.WithIdempotencyKey(t.Context(), "order"), t, count, a) }
		first := []uint64{keyed(), call(t.Context(), t, visit, b)}
		o.Advance(ttl / 2)
		second := []uint64{keyed(), call(t.Context(), t, visit, b)}
		o.Advance(ttl * 5 / 4)
		third := []uint64{keyed(), call(t.Context(), t, visit, b)}
		o.Advance(25 * time.Hour)
		last := []uint64{keyed(), call(t.Context(), t, visit, b)}
		if got := fmt.Sprint(first, second, third, last); got != "[1 1] [1 2] [1 1] [2 1]" {
			t.Errorf("the replies with an idempotency key, and of an actor with a ttl, are %s", got)
		}
		if !o.hasRested("a") {
			t.Error("an idle actor has not left memory")
		}
	})
}

// TestAdvanceWithFaults kills, pauses and disconnects nodes. Other nodes run the timers of dead ones.
func TestAdvanceWithFaults(t *testing.T) {
	everywhere(t, 3, func(t *testing.T, o *office) {
		for n := range 9 {
			o.schedule(fmt.Sprint("clerk", n), fmt.Sprint(n), day, day)
		}
		daily := func(when string, days int) {
			t.Helper()
			o.Advance(time.Duration(days) * day)
			o.mu.Lock()
			slices.Sort(o.done)
			o.mu.Unlock()
			var want []string
			for n := range 9 {
				want = append(want, slices.Repeat([]string{fmt.Sprint(n)}, days)...)
			}
			o.expect(when, want...)
		}
		daily("at first", 2)
		o.Partition(0, 1)
		daily("with a partition", 2)
		o.Heal()
		o.Kill(1)
		daily("with a killed node", 2)
		o.Restart(1)
		o.Pause(2)
		daily("with a paused node", 2)
		o.Resume(2)
		if o.Node(2).Ready() == nil {
			t.Error("a node is ready after a pause of two days")
		}
		<-o.Node(2).Done()
		o.Restart(2)
		daily("at the end", 1)
	})
}

// TestAdvanceWithoutNodes lets days pass while no node runs. The missed due times then have their effect once.
func TestAdvanceWithoutNodes(t *testing.T) {
	everywhere(t, 2, func(t *testing.T, o *office) {
		o.schedule("a", "daily", day, day)
		o.Advance(time.Hour)
		o.Kill(0)
		o.Kill(1)
		o.Advance(10 * day)
		o.expect("without nodes")
		o.Restart(1)
		o.Restart(0)
		o.Advance(time.Hour)
		o.expect("after the restart", "daily")
		o.Advance(day)
		o.expect("a day later", "daily")
	})
}

// TestAdvanceFails checks the errors for work that does not end.
func TestAdvanceFails(t *testing.T) {
	for name, want := range map[string]string{
		"tick": "after 1000 due times", "stuck": "work of the actor test.Clerk/a that is due: its handler still runs",
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				failing := &recorder{TB: t}
				o := open(failing, 1)
				defer failing.cleanup()
				end := make(chan struct{})
				defer close(end)
				o.on["stuck"] = func(context.Context, *cajun.Self) error {
					<-end
					return nil
				}
				o.schedule("a", name, time.Second, time.Second)
				if got := failing.run(func() { o.AdvanceSteps(30*day, 1000) }); !strings.Contains(got, want) {
					t.Errorf("the test fails with %q, want %q", got, want)
				}
			})
		})
	}
}

// TestAdvanceAfterCall lets the time jump while a node may still finish the turn whose reply has arrived, or wait for the decision
// about a transaction that is stored. The actors must be idle before the jump.
func TestAdvanceAfterCall(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(8)) // the operating system then interrupts the nodes more often
	everywhere(t, 2, func(t *testing.T, o *office) {
		o.on["nested"] = func(ctx context.Context, self *cajun.Self) error {
			_, err := count.Call(ctx, cajun.NewPid(self, clerk, self.Key()+" called"), new(greeterv1.GreetRequest))
			return err
		}
		leave := func(keys ...string) {
			o.Advance(2 * clerk.IdleTimeout)
			for _, key := range keys {
				if !o.hasRested(key) {
					t.Errorf("the idle actor %q has not left memory", key)
				}
			}
		}
		for n := range 200 {
			pid := cajun.NewPid(o.Client(), clerk, fmt.Sprint(n))
			call(t.Context(), t, count, pid)
			leave(pid.Key())
			if err := task.Send(t.Context(), pid, &greeterv1.GreetRequest{Name: "nested"}); err != nil {
				t.Fatal(err)
			}
			leave(pid.Key(), pid.Key()+" called")
		}
	})
}
