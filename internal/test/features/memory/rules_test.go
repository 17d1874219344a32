package memory

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestLeastRecentlyUsedLeave scans ten times the limit in two kinds. Hot actors and those without a state stay.
func TestLeastRecentlyUsedLeave(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		w.add(w.unstored, "unstored", "", 1)
		kinds := []*kind{w.stored, w.other}
		for i := range 1000 {
			w.add(kinds[i%2], i, "", 1)
			synctest.Wait() // the use ends after the reply, so the next one could overtake it
			w.add(w.stored, fmt.Sprint("hot", i%5), "", int64(i/5+1))
		}
		gone := w.gone()
		if i := slices.IndexFunc(gone, func(key string) bool { return key[0] > '9' }); i >= 0 {
			t.Errorf("the actor %s has left memory", gone[i])
		}
		if len(gone) > 985 {
			t.Errorf("%d of 1,000 actors have left, which is more than necessary", len(gone))
		}
		<-time.After(time.Second)
		gone = w.gone()
		for i := range len(gone) {
			if !slices.Contains(gone, fmt.Sprint(i)) {
				t.Fatalf("the actor %d has stayed, although %d have left", i, len(gone))
			}
		}
		if got := w.metric("cajun_memory_evictions_total"); got != float64(len(gone)) {
			t.Errorf("the metric counts %v evictions, want %d", got, len(gone))
		}
		w.add(w.stored, 0, "", 2)
		w.wantPeak(90 * mib)
	})
}

// TestCallersWaitForRoom checks that many callers of slow handlers wait for each other, even if actors leave slowly. Only those
// without a state can, in OnPassivate.
func TestCallersWaitForRoom(t *testing.T) {
	for _, c := range []struct {
		script   string
		hasState bool
	}{{"wait 1s", true}, {"wait 1s", false}, {"call nested wait 1ms", true}, {"call nested wait 1ms", false}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				k := w.unstored
				if c.hasState {
					k = w.other
				}
				w.leaving = 300 * time.Millisecond
				var callers sync.WaitGroup
				for i := range 400 {
					callers.Go(func() { w.add(k, i, strings.Replace(c.script, "nested", fmt.Sprint("nested", i), 1), 1) })
				}
				<-time.After(100 * time.Millisecond)
				if got := engine.PartsOf(extend.Engine(w.node)).Actors().MemoryPressure(); got != memory.Delaying {
					t.Errorf("the pressure is %v, want Delaying", got)
				}
				callers.Wait()
				w.wantPeak(100 * mib)
			})
		})
	}
}

// TestActorsThatGrow checks that actors leave although no new one comes.
func TestActorsThatGrow(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		w.size = 0
		for round, script := range []string{"", "grow"} {
			for i := range 300 {
				w.add(w.stored, i, script, int64(round+1))
				<-time.After(2 * time.Millisecond)
			}
		}
		w.wantPeak(90 * mib)
	})
}

// TestActorsWithoutStateGoLast checks that they leave if nothing else can, the least recently used first.
func TestActorsWithoutStateGoLast(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		w.add(w.unstored, "first", "", 1)
		w.add(w.stored, "stored", "", 1)
		for i := range 500 {
			w.add(w.unstored, i, "", 1)
			w.add(w.unstored, "hot", "", int64(i+1))
		}
		if gone := w.gone(); gone[0] != "stored" || len(gone) > 440 {
			t.Errorf("%d actors have left, first %s", len(gone), gone[0])
		}
		w.add(w.unstored, "first", "", 1)
		if got := w.metric("cajun_memory_losses_total"); got < 400 {
			t.Errorf("the metric counts %v losses, want at least 400", got)
		}
		w.wantPeak(95 * mib)
	})
}

// TestRefusal fills the memory with actors that have streams.
func TestRefusal(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		leave, err := w.fill()
		if connect.CodeOf(err) != connect.CodeResourceExhausted || cajun.OutcomeOf(err) != guarantee.NotExecuted ||
			!strings.Contains(err.Error(), "100 MiB from GOMEMLIMIT") || !strings.Contains(err.Error(), "add nodes") {
			t.Errorf("the refusal is %v, with the outcome %v", err, cajun.OutcomeOf(err))
		}
		began := time.Now()
		_, err = w.stored.add.Call(t.Context(), cajun.NewPid(w.Client(), w.stored.Kind, "remote"), new(text))
		if !errors.Is(err, cajun.ErrMemoryFull) || time.Since(began) > time.Second {
			t.Errorf("another node got %v after %v, want ErrMemoryFull at once", err, time.Since(began))
		}
		w.add(w.other, "held0", "call reserved", 1) // an actor in memory works, and its calls have a reserve
		if err := cajun.Unschedule(t.Context(), w.pid(w.stored, "cold"), "timer"); err != nil {
			t.Errorf("the removal of a timer is refused: %v", err)
		}
		<-time.After(time.Minute)
		if got := engine.PartsOf(extend.Engine(w.node)).Actors().MemoryPressure(); got != memory.Refusing || w.metric("cajun_memory_refusals_total") != 2 ||
			w.metric("cajun_memory_limit_bytes") != 100*mib || w.metric("cajun_memory_used_bytes") < 75*mib {
			t.Errorf("the pressure is %v, or the metrics are wrong", got)
		}
		w.change(func() {
			if w.forced > 80 {
				t.Errorf("the node has forced %d collections in a minute", w.forced)
			}
		})
		w.wantPeak(95 * mib)
		leave()
		<-time.After(time.Second)
		w.add(w.stored, "remote", "", 1)
	})
}

// TestRefusalBeforeTheDeadline checks that a caller with little time gets the reason, too.
func TestRefusalBeforeTheDeadline(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		var callers sync.WaitGroup
		for i := range 150 {
			callers.Go(func() { w.add(w.stored, i, "wait 4s", 1) })
		}
		<-time.After(time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := w.try(ctx, w.stored, "late", ""); !errors.Is(err, cajun.ErrMemoryFull) {
			t.Errorf("got %v, want ErrMemoryFull", err)
		}
		callers.Wait()
	})
}

// TestStoredWorkIsPostponed checks timers, messages and processes of actors that get no room. Each has only one attempt.
func TestStoredWorkIsPostponed(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		const timers = 300 // more than the node loads at the same time
		for i := range timers {
			w.schedule(w.stored, i, "", 2*time.Second)
		}
		w.schedule(w.other, "held0", "", 10*time.Second)
		w.schedule(w.other, "held1", "call timer", 10*time.Second)
		if err := errors.Join(w.stored.process.Send(t.Context(), w.pid(w.stored, "process"), new(text)),
			w.other.process.Send(t.Context(), w.pid(w.other, "held3"), wrapperspb.String("call step"))); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Second)
		if _, err := w.stored.watch.Open(t.Context(), w.pid(w.stored, "held"), new(text)); err != nil {
			t.Fatal(err)
		}
		leave, _ := w.fill()
		w.allocate(7 * mib) // the reserve for the calls of handlers
		w.Collect(false)
		w.add(w.other, "held2", "send receiver", 1)
		w.add(w.other, "held4", "send held call message", 1)
		if _, err := w.stored.watch.Open(t.Context(), w.pid(w.stored, "cold"), new(text)); !errors.Is(err, cajun.ErrMemoryFull) {
			t.Errorf("got %v, want ErrMemoryFull", err)
		}
		<-time.After(30 * time.Second)
		w.add(w.other, "held0", "", 2) // the timers of an actor in memory run
		w.wantPeak(100 * mib)
		leave()
		w.allocate(-7 * mib)
		<-time.After(40 * time.Second)
		for i := range timers {
			w.add(w.stored, i, "", 2)
		}
		for _, key := range []string{"timer", "step", "message", "receiver", "process"} {
			w.add(w.stored, key, "", 2)
		}
		if got := w.metric("cajun_dead_letters_total"); got != 0 {
			t.Errorf("there are %v dead letters", got)
		}
	})
}

// TestOwnHeap checks a program whose own data pass the limit, before or after it has used small actors without a state.
func TestOwnHeap(t *testing.T) {
	for _, c := range []struct {
		name         string
		before, lost int
		pause        time.Duration
	}{{"before the actors", 0, 0, 0}, {"after the actors", 320, 0, time.Second}, {"with few actors", 10, 0, 0}, {"with many actors", 320, 1, 0}} {
		t.Run(c.name, func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				w.size = 1000
				for i := range c.before {
					w.add(w.unstored, i, "", 1)
				}
				<-time.After(c.pause)
				w.allocate(110 * mib)
				<-time.After(time.Second)
				for i := range 500 {
					w.add(w.unstored, fmt.Sprint("later", i), "", 1)
				}
				<-time.After(time.Minute)
				if gone := w.gone(); len(gone) > c.lost {
					t.Errorf("%d actors have left, want at most %d", len(gone), c.lost)
				}
			})
		})
	}
}

// TestLimitChanges checks that the node follows the smallest limit, also if that is set later.
func TestLimitChanges(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		scan := func(from int, want int64) {
			t.Helper()
			<-time.After(2 * time.Second)
			for i := range 300 {
				w.add(w.stored, from+i, "", 1)
			}
			<-time.After(2 * time.Second)
			w.change(func() {
				if w.live > want*3/4 || w.live < want/4 {
					t.Errorf("the actors take %d MiB under a limit of %d MiB", w.live/mib, want/mib)
				}
			})
		}
		w.change(func() { w.reading.GoLimit = 0 })
		scan(0, 300*mib)
		w.change(func() { w.reading.CgroupLimit = 80 * mib })
		scan(1000, 80*mib)
	}, cajun.WithMemoryLimit(300*mib))
}

// TestTwoNodesInOneProcess checks that a node keeps its actors without a state while another one fills the heap.
func TestTwoNodesInOneProcess(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		second := *w
		second.node = cajuntest.Start(t, 1, w.hosts()).Node(0)
		w.size = 1000
		for i := range 100 {
			second.add(w.unstored, i, "", 1)
		}
		w.size = mib
		for i := range 500 {
			w.add(w.stored, i, "", 1)
			second.add(w.unstored, i%100, "", int64(i/100+2))
			<-time.After(time.Millisecond)
		}
		w.wantPeak(90 * mib)
	})
}

// TestWrongLimits checks the values that WithMemoryLimit refuses.
func TestWrongLimits(t *testing.T) {
	const want = "a number of bytes"
	if _, err := cajun.Start(t.Context(), cajun.WithMemoryLimit(512)); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
}

// TestRefusedCallIsNoAttempt has a timer and a message whose handlers run, and return that the actor which they call has got no room.
func TestRefusedCallIsNoAttempt(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		w.schedule(w.other, "held1", "call timer", 20*time.Second)
		if _, err := w.stored.watch.Open(t.Context(), w.pid(w.stored, "held"), new(text)); err != nil {
			t.Fatal(err)
		}
		leave, _ := w.fill()
		w.allocate(12 * mib) // more than the reserve for the calls of handlers
		w.Collect(false)
		<-time.After(2 * time.Second)
		w.add(w.other, "held2", "send held call message", 1)
		<-time.After(30 * time.Second)
		if err := w.other.process.Send(t.Context(), w.pid(w.other, "held1"), wrapperspb.String("call held")); err != nil {
			t.Fatal(err)
		}
		<-time.After(20 * time.Second)
		w.add(w.other, "held1", "", 2) // the timer has not held up the process
		leave()
		w.allocate(-12 * mib)
		<-time.After(time.Minute)
		w.add(w.stored, "timer", "", 2)
		w.add(w.stored, "message", "", 2)
		if got := w.metric("cajun_dead_letters_total"); got != 0 {
			t.Errorf("there are %v dead letters", got)
		}
	})
}

// TestRefusedActivationIsNoAttempt has a message whose receiver needs another actor to be created, which gets no room for a while.
func TestRefusedActivationIsNoAttempt(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		w.add(w.other, "sender", "", 1)
		w.change(func() { w.spawnError = fmt.Errorf("the settings: %w", cajun.ErrMemoryFull) })
		w.add(w.other, "sender", "send receiver", 2)
		<-time.After(30 * time.Second)
		w.change(func() { w.spawnError = nil })
		<-time.After(time.Minute)
		w.add(w.stored, "receiver", "", 2)
	})
}
