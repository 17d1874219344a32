package engine_test

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestTimerThatSetsItselfAgain checks a timer whose handler always sets the same timer again. The limit for chains of
// messages does not apply, because time passes in between.
func TestTimerThatSetsItselfAgain(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		again := &probev1.AddRequest{Amount: 1, Script: "again"}
		w.on("again", func(ctx context.Context, self *cajun.Self) error {
			return cajun.Schedule(ctx, counterFrom(self, self.Key()).Note, again, cajun.Timer{Name: "t", After: time.Second})
		})
		if err := cajun.Schedule(testContext(t), a.Note, again, cajun.Timer{Name: "t"}); err != nil {
			t.Fatal(err)
		}
		const long = 3 * cajun.MaxHops
		<-time.After(long * time.Second)
		if n := w.runsOf(key(a)); n < long*9/10 {
			t.Errorf("the timer has called %d times in %d seconds", n, long)
		}
	})
}

// lateAgendas returns agendas late while late is true.
type lateAgendas struct {
	late atomic.Bool
}

func (s *lateAgendas) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Agenda: s.agenda})
}

func (s *lateAgendas) agenda(ctx context.Context, id state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
	page, err := next(ctx, id, after, limit)
	if len(page) > 0 && s.late.Load() {
		<-time.After(3 * time.Second)
	}
	return page, err
}

// TestTimerSetDuringTakeover sets a timer while a new owner reads the agenda of its shard. The old entry in the
// agenda must not replace the new due time.
func TestTimerSetDuringTakeover(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(lateAgendas)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		a := w.counterOn(0, 1, "a")
		set := func(after time.Duration) {
			t.Helper()
			if err := cajun.Schedule(testContext(t), a.Note, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: after}); err != nil {
				t.Fatal(err)
			}
		}
		set(time.Hour)
		<-time.After(time.Minute)
		store.late.Store(true)
		w.Kill(1)
		if _, err := a.Get(testContext(t), &probev1.GetRequest{}); err != nil {
			t.Fatal(err)
		}
		set(5 * time.Second)
		<-time.After(time.Minute)
		if n := w.runsOf(key(a)); n != 2 { // one run of Get and one call of the timer
			t.Errorf("the handlers of the actor ran %d times, want 2", n)
		}
	})
}

// TestTimersThatAreNeverDue checks that a timer is refused if its due time is later than the largest possible time.
func TestTimersThatAreNeverDue(t *testing.T) {
	w := startProbes(t, 1)
	a := w.counterOn(0, 0, "a")
	for _, timer := range []cajun.Timer{{Name: "t", After: math.MaxInt64}, {Name: "t", Every: math.MaxInt64},
		{Name: "t", At: year9999}, {Name: "t", At: time.Unix(1<<62, 0)}} {
		err := cajun.Schedule(testContext(t), a.Note, &probev1.AddRequest{}, timer)
		wantRefusal(t, err, connect.CodeInvalidArgument, "can be at most")
	}
	if err := cajun.Schedule(testContext(t), a.Note, &probev1.AddRequest{}, cajun.Timer{Name: "t", After: cajun.MaxDelay, Every: cajun.MaxDelay}); err != nil {
		t.Error(err)
	}
}

// TestTimersOfHooks checks that OnActivate can set a timer for its own actor.
func TestTimersOfHooks(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		ctx := testContext(t)
		pid := w.counterOn(0, 1, "a")
		began := time.Now()
		w.hook = func(ctx context.Context, self *cajun.Self) error {
			return cajun.Schedule(ctx, counterFrom(self, self.Key()).Note, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "tick", After: time.Second})
		}
		<-time.After(time.Minute) // the actor leaves memory
		if _, err := pid.Add(ctx, &probev1.AddRequest{}); err != nil {
			t.Error(err)
		}
		t.Log(time.Since(began))
		w.sumOf(t, pid, 1)
	})
}

// TestTimerCallSendsMessage checks that a message is delivered if a call of a timer has sent it and nobody else calls
// the actor.
func TestTimerCallSendsMessage(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		source := w.counterOn(0, 2, "source")
		target := w.counterOn(0, owner, "target")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		if err := cajun.Schedule(ctx, source.Note, &probev1.AddRequest{Amount: 1, Script: "send"}, cajun.Timer{Name: "tick", After: 500 * time.Millisecond}); err != nil {
			t.Fatal(err)
		}
		<-time.After(600 * time.Millisecond)
		r, err := target.Get(ctx, &probev1.GetRequest{})
		if err != nil || r.GetSum() != 1 {
			t.Errorf("100 ms after the call of the timer, the receiver has %v, %v, want the sum 1", r, err)
		}
	})
}

// TestTimerOfActorWithLargeState checks that a timer can still call when the state of its actor almost fills a
// commit.
func TestTimerOfActorWithLargeState(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		w.chain("chain", step{b, &probev1.AddRequest{Amount: 1}})
		if err := cajun.Schedule(testContext(t), a.NoteSure, &probev1.AddRequest{Amount: 1, Script: "chain", Padding: make([]byte, 100<<10)}, cajun.Timer{Name: "t", After: time.Minute}); err != nil {
			t.Fatal(err)
		}
		if _, err := a.Add(testContext(t), &probev1.AddRequest{Labels: nearlyFull()}); err != nil {
			t.Fatal(err)
		}
		<-time.After(3 * time.Minute)
		w.sumOf(t, a, 1)
		w.sumOf(t, b, 1)
	})
}

// TestLargeTimerOfActorWithLargeState checks a timer with a large request. It calls, or becomes a dead letter, even
// if the state of its actor has grown since the timer was set.
func TestLargeTimerOfActorWithLargeState(t *testing.T) {
	for _, how := range []string{"fails", "succeeds"} {
		t.Run(how, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				a := w.counterOn(0, owner, "a")
				w.on("tick", func(context.Context, *cajun.Self) error {
					if how == "fails" {
						return errRehearsed
					}
					return nil
				})
				if err := cajun.Schedule(testContext(t), a.NoteSure, &probev1.AddRequest{Amount: 1, Script: "tick", Padding: make([]byte, 100<<10)}, cajun.Timer{Name: "t", After: time.Minute, Every: time.Hour}); err != nil {
					t.Fatal(err)
				}
				if _, err := a.Add(testContext(t), &probev1.AddRequest{Labels: nearlyFull()}); err != nil {
					t.Fatal(err)
				}
				<-time.After(70 * time.Second) // ten seconds after the due time
				// Dead letters and runs, including the run of Add.
				want := map[string][2]int{"fails": {1, 4}, "succeeds": {0, 2}}[how]
				if got := [2]int{len(w.deadLetters(t)), w.runsOf(key(a))}; got != want {
					t.Errorf("the numbers of dead letters and runs are %d, want %d", got, want)
				}
			})
		})
	}
}

// TestMessageWithLargeHeaders checks that headers count for the maximum size of stored requests.
func TestMessageWithLargeHeaders(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		ctx := testContext(t)
		for _, k := range []string{"a", "b", "c"} {
			ctx = cajun.WithHeader(ctx, k, strings.Repeat("x", 60<<10))
		}
		err := cajun.Schedule(ctx, a.NoteSure, &probev1.AddRequest{}, cajun.Timer{Name: "t"})
		wantRefusal(t, err, connect.CodeResourceExhausted, "store the bulk elsewhere")
		wantRefusal(t, a.NoteSure(ctx, &probev1.AddRequest{}), connect.CodeResourceExhausted, "store the bulk elsewhere")
	})
}

// TestBusyActorsWithTimers checks that a timer calls in time although 600 other actors are busy when their timers are
// due.
func TestBusyActorsWithTimers(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		ctx := testContext(t)
		w.hold("wait")
		for i := range 600 {
			e := probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint("e", i))
			if err := cajun.Schedule(ctx, e.NoteSure, &probev1.EchoRequest{}, cajun.Timer{Name: "t", After: 5 * time.Minute}); err != nil {
				t.Fatal(err)
			}
		}
		w.Kill(1)
		<-time.After(time.Minute)
		n := 0
		for i := range 600 {
			e := probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint("e", i))
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()
			go e.Echo(ctx, &probev1.EchoRequest{Text: "wait"})
			n++
		}
		<-time.After(10 * time.Minute)
		c := counterFrom(w.Node(0), "c")
		if err := cajun.Schedule(testContext(t), c.NoteSure, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: time.Second}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		r, err := c.Get(testContext(t), &probev1.GetRequest{})
		if err != nil || r.GetSum() != 1 {
			t.Errorf("a timer of one second has called %d times after a minute, want 1: %v", r.GetSum(), err)
		}
	})
}
