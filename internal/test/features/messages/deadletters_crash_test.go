package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// wantGivenUp checks that the work with the name "poison" is the only dead letter after this number of crashes.
func wantGivenUp(w *killers, crashes int) cajun.DeadLetter {
	w.Helper()
	letters := w.untilGivenUp()
	l := letters[0]
	if len(letters) != 1 || !strings.Contains(string(l.Request), "poison") || !strings.Contains(l.Reason, "its node crashed while it ran") {
		w.Fatalf("the dead letters are %+v", letters)
	}
	if crashes > 0 && w.crashes != crashes {
		w.Errorf("given up after %d crashes, want %d", w.crashes, crashes)
	}
	return l
}

func TestPoisonIsGivenUp(t *testing.T) { forEachSort(t, handlerSorts(), testPoisonIsGivenUp) }

// testPoisonIsGivenUp also checks that a dead letter that is sent again starts anew.
func testPoisonIsGivenUp(t *testing.T, sort string) {
	for maxAttempts, crashes := range map[int]int{0: attempt.MaxCrashes, 1: attempt.MinCrashes, 4: 5} {
		w := startKillers(t, 1, maxAttempts)
		w.work = func(ctx context.Context, _ string) error { return w.kill(ctx) }
		w.begin(sort, "a", "poison", 0)
		l := wantGivenUp(w, crashes)
		if l.Attempts != crashes-1 {
			t.Errorf("%d attempts after %d crashes", l.Attempts, crashes)
		}
		if maxAttempts == 1 {
			if err := w.Client().Resend(t.Context(), l); err != nil {
				t.Fatal(err)
			}
			w.untilBegun("poison", crashes+1)
			wantGivenUp(w, 2*crashes)
		}
	}
}

// TestPoisonedRetryOfDeadLetter: a message begins to kill nodes after it has left its queue.
func TestPoisonedRetryOfDeadLetter(t *testing.T) {
	forEachSort(t, []string{acceptedSort, messageSort, farMessageSort}, func(t *testing.T, sort string) {
		w := startKillers(t, 1, 0)
		w.work = func(ctx context.Context, name string) error {
			if w.count(&w.begun, name) <= 10 {
				return errors.New("no database")
			}
			return w.kill(ctx)
		}
		w.begin(sort, "a", "poison", 0)
		wantGivenUp(w, attempt.MaxCrashes)
	})
}

func TestPoisonedActivation(t *testing.T) { forEachSort(t, handlerSorts(), testPoisonedActivation) }

func testPoisonedActivation(t *testing.T, sort string) {
	w := startKillers(t, 1, 1)
	w.activate = func(ctx context.Context, _ string) error { return w.kill(ctx) }
	w.begin(sort, "a", "poison", 0)
	wantGivenUp(w, attempt.MinCrashes)
}

func TestOrdinaryCrashes(t *testing.T) { forEachSort(t, handlerSorts(), testOrdinaryCrashes) }

// testOrdinaryCrashes: work with one attempt survives three crashes, and any number of closed nodes between them.
func testOrdinaryCrashes(t *testing.T, sort string) {
	w := startKillers(t, 1, 1)
	const runs = 4 * (attempt.MinCrashes - 1)
	w.work = func(ctx context.Context, name string) error {
		if w.count(&w.begun, name) > runs {
			return nil
		}
		return takeTime(ctx, time.Hour)
	}
	w.begin(sort, "a", "innocent", 0)
	for run := range runs {
		w.untilBegun("innocent", run+1)
		if run%4 == 0 {
			w.crash()
		} else {
			w.Node(0).Close()
			w.Restart(0)
		}
	}
	w.untilDone("innocent")
	if len(w.deadLetters()) > 0 {
		t.Errorf("the dead letters are %+v", w.deadLetters())
	}
}

// TestRepeatingTimerGoesOn: only the call of one due time is given up.
func TestRepeatingTimerGoesOn(t *testing.T) {
	forEachSort(t, []string{timerSort}, func(t *testing.T, _ string) {
		w := startKillers(t, 0, 1)
		w.work = func(ctx context.Context, name string) error {
			if w.count(&w.begun, name) > attempt.MinCrashes {
				return nil
			}
			return w.kill(ctx)
		}
		if err := w.schedule(cajun.NewPid(w.Client(), w.workers, "a"), "poison", cajun.Timer{Name: "t", After: time.Second, Every: time.Minute}); err != nil {
			t.Fatal(err)
		}
		wantGivenUp(w, attempt.MinCrashes)
		w.untilDone("poison")
	})
}

// TestInnocentHandlers: slow handlers run beside the poisoned one, and others wait behind it. All have one attempt.
func TestInnocentHandlers(t *testing.T) {
	forEachSort(t, handlerSorts(), func(t *testing.T, sort string) {
		w := startKillers(t, 2, 1)
		open := make(chan struct{})
		w.work = func(ctx context.Context, name string) error {
			select {
			case <-open:
			case <-ctx.Done():
				return ctx.Err()
			}
			if name != "poison" {
				return takeTime(ctx, 3*time.Second)
			}
			if err := takeTime(ctx, time.Second); err != nil {
				return err
			}
			return w.kill(ctx)
		}
		var names []string
		innocent := func(sort, key string, from int) {
			names = append(names, fmt.Sprint("innocent ", len(names)))
			w.begin(sort, key, names[len(names)-1], from)
		}
		for i := range 24 {
			innocent(handlerSorts()[i%4], fmt.Sprint("other ", i), 1+i/4)
		}
		w.begin(sort, "a", "poison", 0)
		if sort != acceptedSort { // its actor is busy
			innocent(sort, "a", 0)
			innocent(farMessageSort, "a", 1)
		}
		close(open)
		for _, name := range names {
			w.untilDone(name)
		}
		wantGivenUp(w, attempt.MinCrashes)
	})
}

// TestManyDueTimers: many slow timers are due together with the poisoned one. They are not run one after the other.
func TestManyDueTimers(t *testing.T) {
	forEachSort(t, []string{timerSort}, func(t *testing.T, _ string) {
		const timers, each = 400, 5 * time.Second
		w := startKillers(t, 0, 1)
		w.work = func(ctx context.Context, name string) error {
			if name == "poison" {
				return errors.Join(takeTime(ctx, each/2), w.kill(ctx))
			}
			return takeTime(ctx, each)
		}
		due := time.Now().Add(time.Minute)
		for i := range timers + 1 {
			name := "innocent"
			if i == timers/2 {
				name = "poison"
			}
			if err := w.schedule(cajun.NewPid(w.Client(), w.workers, fmt.Sprint(i)), name, cajun.Timer{Name: "t", At: due}); err != nil {
				t.Fatal(err)
			}
		}
		w.crashUntil("all timers have run", func() bool { return w.count(&w.done, "innocent") >= timers })
		wantGivenUp(w, attempt.MinCrashes)
		if time.Since(due) > timers*each/4 {
			t.Errorf("the timers took %v", time.Since(due))
		}
	})
}

// TestCallsKeepOrderAfterCrashes: a call waits for an earlier message also after two crashes.
func TestCallsKeepOrderAfterCrashes(t *testing.T) {
	forEachSort(t, []string{acceptedSort, messageSort}, func(t *testing.T, sort string) {
		w := startKillers(t, 0, 1)
		w.work = func(ctx context.Context, name string) error {
			if name == "message" && w.count(&w.begun, name) <= 2 {
				return takeTime(ctx, time.Hour)
			}
			return nil
		}
		w.begin(sort, "a", "message", 0)
		for run := range 2 {
			w.untilBegun("message", run+1)
			w.crash()
		}
		if err := callAsSender(w, sort); err != nil {
			t.Fatal(err)
		}
		if got := w.copyOf(&w.done); !slices.Equal(got, []string{"message", "call"}) {
			t.Errorf("the order is %q", got)
		}
	})
}

// callAsSender calls the worker "a" in the way that a message of this sort has come.
func callAsSender(w *killers, sort string) (err error) {
	if ctx := w.TB.Context(); sort == acceptedSort {
		_, err = w.ask.Call(ctx, cajun.NewPid(w.Client(), w.workers, "a"), wrapperspb.String("call"))
	} else {
		_, err = w.relay[w.near].Call(ctx, cajun.NewPid(w.Client(), w.near, "0"), wrapperspb.String(`"a" "call"`))
	}
	return err
}

// TestPoisonThatCallsWaitFor: the sender is in a turn whenever its message runs.
func TestPoisonThatCallsWaitFor(t *testing.T) {
	forEachSort(t, []string{acceptedSort, messageSort}, func(t *testing.T, sort string) {
		w := startKillers(t, 0, 1)
		w.work = func(ctx context.Context, name string) error {
			if name == "call" {
				return nil
			}
			return w.kill(ctx)
		}
		w.begin(sort, "a", "poison", 0)
		answered := make(chan struct{})
		go func() {
			defer close(answered)
			for callAsSender(w, sort) != nil && t.Context().Err() == nil {
			}
		}()
		wantGivenUp(w, attempt.MinCrashes)
		<-answered
	})
}

// countingStore counts the commits that store a task, and those among them with a mark.
type countingStore struct {
	commits, marks atomic.Int64
}

func (s *countingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *countingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		if strings.HasPrefix(c.Actor.Shard.Kind, "crash.") {
			s.commits.Add(1)
		}
		for _, row := range c.Put {
			task := new(statev1.StoredTask)
			if strings.ContainsAny(row.Name[:1], "oidtp") && proto.Unmarshal(row.Value, task) == nil && attempt.IsMarked(task.GetRetry()) {
				s.marks.Add(1)
			}
		}
	}
	return next(ctx, commits)
}

func TestHealthyWorkPaysNoCommit(t *testing.T) {
	forEachSort(t, handlerSorts(), testHealthyWorkPaysNoCommit)
}

// testHealthyWorkPaysNoCommit counts the commits from the begin of a run to its end.
func testHealthyWorkPaysNoCommit(t *testing.T, sort string) {
	store := new(countingStore)
	w := startKillers(t, 1, 0, cajun.WithState(store.open()))
	w.work = func(ctx context.Context, _ string) error { return takeTime(ctx, 5*time.Second) }
	commits := func(name string, disturb func()) int64 {
		w.begin(sort, name, name, 0)
		w.untilBegun(name, 1)
		before := store.commits.Load()
		disturb()
		w.untilDone(name)
		time.Sleep(time.Second)
		return store.commits.Load() - before
	}
	usual := commits("undisturbed", func() {})
	if got := commits("closed", func() { w.Node(0).Close(); w.Restart(0) }); got != usual {
		t.Errorf("%d commits after Close, want %d", got, usual)
	}
	most := usual
	if sort == stepSort {
		most++ // a drain stores the result of a step at once, unless the workflow has ended before it notices
	}
	if got := commits("drained", func() {
		if err := w.Node(0).Drain(t.Context()); err != nil {
			t.Error(err)
		}
		w.Restart(0)
	}); got > most || store.marks.Load() > 0 {
		t.Errorf("%d commits after Drain, want at most %d; %d marks", got, most, store.marks.Load())
	}
	if err := w.schedule(cajun.NewPid(w.Client(), w.workers, "later"), "later", cajun.Timer{Name: "t", After: time.Minute}); err != nil {
		t.Fatal(err)
	}
	want := usual + 1 // the mark
	if sort == stepSort {
		want++ // the first step after a crash does not share the commit of the end
	}
	if got := commits("crashed", w.crash); got != want {
		t.Errorf("%d commits after a crash, want %d", got, want)
	}
	marks := store.marks.Load()
	commits("new", func() {})
	w.untilDone("later")
	if store.marks.Load() != marks {
		t.Error("work that was not due at the crash has stored a mark")
	}
}
