package engine_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// TestManyTimers checks that waiting timers need no goroutines, and that all timers call after their node was killed.
func TestManyTimers(t *testing.T) {
	const each = 10
	actors := rounds(500, 2000)
	timers := actors * each
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		if owner == 0 {
			t.Skip("this test uses the actors of all nodes")
		}
		ctx := testContext(t)
		before := runtime.NumGoroutine()
		var setting sync.WaitGroup
		for part := range 100 {
			setting.Go(func() {
				for i := part; i < actors; i += 100 {
					w.on("set", func(ctx context.Context, self *cajun.Self) error {
						for k := range each {
							err := cajun.Schedule(ctx, probev1cajun.NewEchoPid(self, self.Key()).Note, &probev1.EchoRequest{Text: "tick"}, cajun.Timer{Name: fmt.Sprint(k), After: time.Hour})
							if err != nil {
								return err
							}
						}
						return nil
					})
					if _, err := probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint("t", i)).Echo(ctx, &probev1.EchoRequest{Text: "set"}); err != nil {
						t.Error(err)
					}
				}
			})
		}
		setting.Wait()
		<-time.After(2 * time.Minute)                         // the actors leave memory
		if now := runtime.NumGoroutine(); now > before+1000 { // two nodes keep up to 256 idle workers each
			t.Errorf("%d goroutines run with %d waiting timers, but only %d without timers", now, timers, before)
		}
		w.Kill(1)
		w.Advance(70 * time.Minute)
		ticks := 0
		for _, c := range w.calls() {
			if c.Method == "Note" {
				ticks++
			}
		}
		if ticks != timers {
			t.Errorf("%d of %d timers have called", ticks, timers)
		}
	})
}

// TestTimersOfHandlers checks that a handler can set and remove timers of its own and of other actors. The changes
// are undone if the turn fails.
func TestTimersOfHandlers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		fail := true
		w.on("set", func(ctx context.Context, self *cajun.Self) error {
			for _, k := range []string{self.Key(), key(b)} {
				if err := cajun.Schedule(ctx, counterFrom(self, k).NoteOnce, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: time.Second, Every: time.Second}); err != nil {
					return err
				}
			}
			if fail {
				return errRehearsed
			}
			return nil
		})
		w.on("remove", func(ctx context.Context, self *cajun.Self) error {
			for _, k := range []string{self.Key(), key(b)} {
				if err := cajun.Unschedule(ctx, counterFrom(self, k), "t"); err != nil {
					return err
				}
			}
			return nil
		})
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "set"}); err == nil {
			t.Fatal("the call returned no error although its handler failed")
		}
		<-time.After(10 * time.Second)
		w.sumOf(t, a, 0)
		w.sumOf(t, b, 0)
		fail = false
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "set"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(4500 * time.Millisecond)
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "remove"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		w.sumOf(t, a, 4)
		w.sumOf(t, b, 4)
		// A cluster that was started from a copy has the same due times, so the rest of the ID must differ.
		ticks := make(map[string]string)
		for _, c := range w.calls() {
			timer, _, _ := strings.Cut(c.ID, "@")
			if strings.Contains(timer, "/timer/") && ticks[timer] != "" && ticks[timer] != c.ID {
				t.Errorf("only the due times differ in %s and %s", ticks[timer], c.ID)
			}
			ticks[timer] = c.ID
		}
		if len(ticks) < 8 {
			t.Errorf("the calls of 8 ticks have the IDs %q", ticks)
		}
	})
}

// TestTimerCallChangesItsTimer checks that the handler of a timer's call can set this timer again, or remove it.
func TestTimerCallChangesItsTimer(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		w.on("again", func(ctx context.Context, self *cajun.Self) error {
			r := int64(w.runsOf(self.Key()))
			err := error(nil)
			if r < 5 {
				err = cajun.Schedule(ctx, counterFrom(self, self.Key()).Note, &probev1.AddRequest{Amount: 1, Script: "again"}, cajun.Timer{Name: "t", After: time.Duration(r) * time.Second})
			}
			return err
		})
		w.on("stop", func(ctx context.Context, self *cajun.Self) error {
			return cajun.Unschedule(ctx, counterFrom(self, self.Key()), "u")
		})
		if err := cajun.Schedule(ctx, a.Note, &probev1.AddRequest{Amount: 1, Script: "again"}, cajun.Timer{Name: "t"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		w.sumOf(t, a, 5)
		if err := cajun.Schedule(ctx, a.Note, &probev1.AddRequest{Amount: 1, Script: "stop"}, cajun.Timer{Name: "u", Every: time.Second}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		w.sumOf(t, a, 6)
	})
}

// TestMissedTimerCalls checks a periodic timer after all nodes were off. It calls once for all missed due times, and
// then continues with its old due times.
func TestMissedTimerCalls(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: time.Minute, Every: time.Minute}); err != nil {
			t.Fatal(err)
		}
		<-time.After(150 * time.Second)
		w.sumOf(t, a, 2)
		w.Kill(0)
		w.Kill(1)
		<-time.After(10 * time.Minute)
		w.Restart(0)
		w.Restart(1)
		<-time.After(20 * time.Second)
		a = counterFrom(w.Node(0), key(a))
		w.sumOf(t, a, 3) // 12 min 50 s after the start
		<-time.After(30 * time.Second)
		w.sumOf(t, a, 4) // 13 min 20 s after the start
	})
}
