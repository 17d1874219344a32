package engine_test

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// nightly is due at 2:30 in Berlin. Tests with fake time begin on 1 January 2000.
var nightly = cajun.Timer{Name: "nightly", Cron: "30 2 * * *", Zone: "Europe/Berlin"}

// ticks returns the due times of all calls of timers, each with the number of due times that the call stands for.
func (w *probes) ticks() (due []string, n int) {
	for _, c := range w.calls() {
		if c.Ticks > 0 {
			due = append(due, c.Due.Format("01-02 15:04"))
			n += c.Ticks
		}
	}
	return due, n
}

// TestNightlyTimer checks the due times of half a year, with the night to summer time. The shard moves in between.
func TestNightlyTimer(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, nightly); err != nil {
			t.Fatal(err)
		}
		w.Advance(50 * 24 * time.Hour)
		w.Crash(owner)
		w.Advance(130 * 24 * time.Hour)
		var want []string
		for day := time.Date(2000, 1, 1, 1, 30, 0, 0, time.UTC); len(want) < 180; day = day.AddDate(0, 0, 1) {
			switch due := day.Format("01-02 "); {
			case due < "03-26 ":
				want = append(want, due+"01:30")
			case due == "03-26 ": // 2:30 is skipped
				want = append(want, due+"01:00")
			default:
				want = append(want, due+"00:30")
			}
		}
		if got, n := w.ticks(); !slices.Equal(got, want) || n != len(want) {
			t.Errorf("%d calls for %d due times: %q, want %q", len(got), n, got, want)
		}
		w.sumOf(t, counterFrom(w.Node(0), key(a)), 180)
	})
}

// TestCalendarAfterOutage checks that a program can set its timers at each start. The call that was missed meanwhile is made
// once, and says for how many due times.
func TestCalendarAfterOutage(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		at := time.Now().Add(time.Hour)
		every := cajun.Timer{Name: "every", At: at, Every: 7 * time.Hour}
		a := w.counterOn(0, owner, "a")
		start := func() {
			t.Helper()
			for _, timer := range []cajun.Timer{nightly, every} {
				request := &probev1.AddRequest{Amount: 1, Labels: map[string]int64{"b": 1, "a": 2, "c": 3}}
				if err := cajun.Schedule(testContext(t), counterFrom(w.Node(0), key(a)).NoteOnce, request, timer); err != nil {
					t.Fatal(err)
				}
			}
		}
		start()
		w.Advance(12 * time.Hour)
		start()
		w.Kill(0)
		w.Kill(1)
		<-time.After(3 * 24 * time.Hour)
		before := len(w.calls())
		w.Restart(0)
		w.Restart(1)
		start()
		<-time.After(time.Minute)
		start()
		calls := make(map[string]cajun.Call)
		for _, c := range w.calls()[before:] {
			if c.Ticks > 0 {
				name := strings.Split(c.ID, "/timer/")[1]
				name, _, _ = strings.Cut(name, "/")
				if _, twice := calls[name]; twice {
					t.Errorf("the timer %s has called again", name)
				}
				calls[name] = c
			}
		}
		if c := calls["nightly"]; c.Ticks != 3 || c.Due.Format("01-02 15:04") != "01-02 01:30" {
			t.Errorf("the nightly timer has called for %d due times since %v", c.Ticks, c.Due)
		}
		if c := calls["every"]; c.Ticks != 10 || !c.Due.Equal(at.Add(14*time.Hour)) {
			t.Errorf("the timer with a period has called for %d due times since %v", c.Ticks, c.Due)
		}
		w.Advance(24 * time.Hour)
		if _, n := w.ticks(); n != 5+16 {
			t.Errorf("the calls stand for %d due times", n)
		}
	})
}

// TestCalendarSetByItsCall checks a handler that sets the timer of its own call again, with the same and with other due times.
func TestCalendarSetByItsCall(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1-owner, "b")
		request := &probev1.AddRequest{Amount: 1, Script: "again"}
		w.on("again", func(ctx context.Context, self *cajun.Self) error {
			if err := cajun.Schedule(ctx, counterFrom(self, key(b)).NoteOnce, &probev1.AddRequest{Amount: 1}, nightly); err != nil {
				return err
			}
			return cajun.Schedule(ctx, counterFrom(self, self.Key()).NoteOnce, request, nightly)
		})
		if err := cajun.Schedule(testContext(t), a.NoteOnce, request, nightly); err != nil {
			t.Fatal(err)
		}
		w.Advance(10 * 24 * time.Hour)
		w.sumOf(t, a, 10)
		w.sumOf(t, b, 9)
	})
}

// withoutZones returns an unknown zone in the place of Berlin while unknown is true. So the node is in
// the same situation as one without a list of time zones.
type withoutZones struct {
	unknown atomic.Bool
}

func (s *withoutZones) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Commit: s.commit})
}

func (s *withoutZones) load(ctx context.Context, actor state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	found, err := next(ctx, actor, fence)
	for i, row := range found.Rows {
		if s.unknown.Load() {
			found.Rows[i].Value = bytes.ReplaceAll(row.Value, []byte("Europe/Berlin"), []byte("Europe/Nilreb"))
		}
	}
	return found, err
}

// commit stores the right zone again.
func (s *withoutZones) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		for i, row := range c.Put {
			c.Put[i].Value = bytes.ReplaceAll(row.Value, []byte("Europe/Nilreb"), []byte("Europe/Berlin"))
		}
	}
	return next(ctx, commits)
}

// TestTimerWithoutItsZone moves a timer to a node that does not know its time zone. The node must neither call at wrong times
// nor give the timer up, and operators must see the reason.
func TestTimerWithoutItsZone(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(withoutZones)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		a := w.counterOn(0, 1, "a")
		if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, nightly); err != nil {
			t.Fatal(err)
		}
		store.unknown.Store(true)
		w.Kill(1)
		w.Advance(27 * time.Hour) // longer than the retries of a call
		w.sumOf(t, a, 0)
		failing, err := extend.Engine(w.Node(0)).Admin().ListFailingMessages(testContext(t), new(adminv1.ListFailingMessagesRequest))
		if err != nil || len(failing.GetMessages()) != 1 || !strings.Contains(failing.GetMessages()[0].GetError(), "Europe/Nilreb") {
			t.Errorf("the failing messages are %v, %v", failing, err)
		}
		store.unknown.Store(false)
		w.Restart(1)
		w.Kill(0)
		<-time.After(3 * time.Minute)
		w.sumOf(t, counterFrom(w.Node(1), key(a)), 1)
		if due, n := w.ticks(); n != 2 {
			t.Errorf("the call stands for %d due times: %q", n, due)
		}
	})
}

// TestFailedTicks checks a timer whose handler fails for two days. Its calls become dead letters, and still stand for their due
// times when they are sent again.
func TestFailedTicks(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		var works atomic.Bool
		w.on("fail", func(ctx context.Context, _ *cajun.Self) error {
			if works.Load() {
				return nil
			}
			return errRehearsed
		})
		if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1, Script: "fail"}, nightly); err != nil {
			t.Fatal(err)
		}
		w.Advance(48 * time.Hour)
		works.Store(true)
		before := len(w.calls())
		resent := 0
		for letter, err := range w.Node(0).DeadLetters(testContext(t), probev1cajun.CounterKind) {
			if err == nil {
				err = w.Node(0).Resend(testContext(t), letter)
			}
			if err != nil {
				t.Fatal(err)
			}
			resent++
		}
		w.Advance(24 * time.Hour)
		n := 0
		for _, c := range w.calls()[before:] {
			n += c.Ticks
		}
		if n != 3 || resent == 0 {
			t.Errorf("the calls stand for %d due times, want 3; %d were dead letters", n, resent)
		}
	})
}

// TestOverdueTimers checks timers whose first due time has passed.
func TestOverdueTimers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		for _, timer := range []cajun.Timer{{Name: "1", At: time.Now().Add(-time.Hour)}, {Name: "2", After: -time.Hour},
			{Name: "3", At: time.Date(100, 1, 1, 0, 0, 0, 0, time.UTC)}, {Name: "4", At: time.Now().Add(time.Hour)}} {
			if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, timer); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(time.Minute)
		w.sumOf(t, a, 3)
		w.Advance(time.Hour)
		w.sumOf(t, a, 4)
	})
}

// TestTimerFields checks that a timer with wrong fields is refused at once.
func TestTimerFields(t *testing.T) {
	w := startProbes(t, 1)
	a := w.counterOn(0, 0, "a")
	now := time.Now()
	for _, c := range []struct {
		timer cajun.Timer
		says  string
	}{
		{cajun.Timer{Cron: "0 2 * *"}, "has 4 fields: write"},
		{cajun.Timer{Cron: "0 2 * * *", Zone: "Berlin"}, "such as \"Europe/Berlin\""},
		{cajun.Timer{Cron: "0 2 * * *", Every: time.Hour}, "leave out After, At and Every"},
		{cajun.Timer{Cron: "0 2 * * *", After: time.Hour}, "leave out After, At and Every"},
		{cajun.Timer{Cron: "0 2 * * *", At: now}, "leave out After, At and Every"},
		{cajun.Timer{Zone: "Europe/Berlin", Every: time.Hour}, "set Cron"},
		{cajun.Timer{After: time.Hour, At: now}, "leave out one of them"},
		{cajun.Timer{Every: -1}, "negative"},
		{cajun.Timer{At: now.AddDate(101, 0, 0)}, "at most"},
		{cajun.Timer{At: now.AddDate(5000, 0, 0)}, "at most"},
	} {
		c.timer.Name = "t"
		err := cajun.Schedule(testContext(t), a.Note, &probev1.AddRequest{}, c.timer)
		wantRefusal(t, err, connect.CodeInvalidArgument, c.says)
	}
}

// TestChangedTimers pauses, resumes, skips and runs timers as an operator does.
func TestChangedTimers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		set := func(timer cajun.Timer) {
			t.Helper()
			if err := cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{Amount: 1}, timer); err != nil {
				t.Fatal(err)
			}
		}
		change := func(name string, change adminv1.TimerChange) bool {
			t.Helper()
			reply, err := extend.Engine(w.Node(0)).Admin().ChangeTimer(testContext(t), &adminv1.ChangeTimerRequest{
				Kind: probev1cajun.CounterKind, Key: key(a), Name: name, Change: change})
			if err != nil {
				t.Fatal(err)
			}
			return reply.GetFound()
		}
		const day = 24 * time.Hour
		set(nightly)
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_PAUSE)
		set(nightly) // by the next start of the program
		w.Advance(3 * day)
		w.sumOf(t, a, 0)
		shown, err := extend.Engine(w.Node(0)).Admin().ListTimers(testContext(t), &adminv1.ListTimersRequest{})
		if err != nil || len(shown.GetTimers()) != 1 || !shown.GetTimers()[0].GetPaused() ||
			shown.GetTimers()[0].GetCalendar() != "30 2 * * * Europe/Berlin" {
			t.Errorf("the list has %v, %v, want one paused timer", shown, err)
		}
		paused := func() (names string) {
			t.Helper()
			reply, err := extend.Engine(w.Node(0)).Admin().ListTimers(testContext(t), &adminv1.ListTimersRequest{Paused: true})
			if err != nil {
				t.Fatal(err)
			}
			for _, timer := range reply.GetTimers() {
				names += timer.GetName()
			}
			return names
		}
		set(cajun.Timer{Name: "yearly", After: 365 * day})
		if names := paused(); names != "nightly" {
			t.Errorf("the paused timers are %q", names)
		}
		if err := cajun.Unschedule(testContext(t), a.Pid, "yearly"); err != nil {
			t.Fatal(err)
		}
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_RUN)
		<-time.After(time.Second)
		w.sumOf(t, a, 1)
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_RESUME)
		<-time.After(time.Second)
		w.sumOf(t, a, 2) // once for the due times during the pause
		if names := paused(); names != "" {
			t.Errorf("after the pause, the paused timers are %q", names)
		}
		if due, n := w.ticks(); n != 4 {
			t.Errorf("the calls stand for %d due times: %q", n, due)
		}

		change("nightly", adminv1.TimerChange_TIMER_CHANGE_PAUSE)
		w.Advance(3 * day)
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_SKIP) // the missed calls
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_RESUME)
		<-time.After(time.Second)
		w.sumOf(t, a, 2)
		change("nightly", adminv1.TimerChange_TIMER_CHANGE_SKIP) // the next call
		w.Advance(day)
		w.sumOf(t, a, 2)
		w.Advance(day)
		w.sumOf(t, a, 3)

		set(cajun.Timer{Name: "once", After: 20 * time.Minute})
		change("once", adminv1.TimerChange_TIMER_CHANGE_RUN)
		w.Advance(30 * time.Minute)
		w.sumOf(t, a, 4)
		set(cajun.Timer{Name: "once", After: 20 * time.Minute})
		change("once", adminv1.TimerChange_TIMER_CHANGE_SKIP)
		w.Advance(30 * time.Minute)
		w.sumOf(t, a, 4)
		if change("once", adminv1.TimerChange_TIMER_CHANGE_PAUSE) {
			t.Error("a timer that has ended can be paused")
		}
	})
}

// TestRunTimerBeforeACall checks that the call of a timer that an operator runs has its due time, also if another call
// makes the actor handle it before its commit.
func TestRunTimerBeforeACall(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, cajun.WithState(new(slowAlone).wrap(memstate.New())))
		ctx := testContext(t)
		a := w.counterOn(0, 0, "a")
		if err := cajun.Schedule(ctx, a.NoteOnce, &probev1.AddRequest{Amount: 1}, nightly); err != nil {
			t.Fatal(err)
		}
		ran := make(chan error)
		go func() {
			_, err := extend.Engine(w.Node(0)).Admin().ChangeTimer(ctx, &adminv1.ChangeTimerRequest{
				Kind: probev1cajun.CounterKind, Key: key(a), Name: "nightly", Change: adminv1.TimerChange_TIMER_CHANGE_RUN})
			ran <- err
		}()
		<-time.After(5 * time.Millisecond) // the commit is on its way
		w.sumOf(t, a, 1)
		if err := <-ran; err != nil {
			t.Fatal(err)
		}
		if due, n := w.ticks(); n != 1 {
			t.Errorf("the calls stand for %d due times: %q, want 1", n, due)
		}
	})
}
