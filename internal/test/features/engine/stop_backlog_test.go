package engine_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// runs returns the runs so far.
func (s *series) runs() []seriesRun {
	s.lock.Lock()
	defer s.lock.Unlock()
	return slices.Clone(s.ran)
}

// TestLastHostRunsOneWayCallsAfterTheirDeadline has calls whose deadline passes in the mailbox.
func TestLastHostRunsOneWayCallsAfterTheirDeadline(t *testing.T) {
	type backlog struct {
		calls int
		work  time.Duration
	}
	cases := map[string]backlog{"short handlers": {30, 500 * time.Millisecond}, "handlers of 5.5 s": {6, 5500 * time.Millisecond}}
	inBubbles(t, cases, func(t *testing.T, b backlog) {
		s := newSeries(t, 1, b.work)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()

		s.note(ctx, s.Client(), b.calls)
		<-time.After(100 * time.Millisecond)
		s.wantDrained(s.drain(0, time.Minute))
		s.wantAll()
	})
}

func TestBacklogOfTheLastHostGoesToANewHost(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newSeries(t, 1, 200*time.Millisecond)
		s.note(t.Context(), s.Client(), 200)
		<-time.After(100 * time.Millisecond)
		drained := s.drain(0, 30*time.Second)

		<-time.After(5 * time.Second)
		s.Add()
		s.wantDrained(drained)
		s.wantAll()
	})
}

// TestQueuedCallAtTheLastHostIsNotExecuted begins the drain in attempts of the caller, and between them.
func TestQueuedCallAtTheLastHostIsNotExecuted(t *testing.T) {
	waits := make(map[string]time.Duration)
	for _, millis := range []time.Duration{100, 502, 1000, 4000, 20_000} {
		waits[fmt.Sprint(millis*time.Millisecond)] = millis * time.Millisecond
	}
	inBubbles(t, waits, func(t *testing.T, wait time.Duration) {
		s := newSeries(t, 1, wait+2*time.Second)
		pid := cajun.NewPid(s.Client(), roomyEchoes, s.key)
		s.note(t.Context(), s.Client(), 1)

		var calls []<-chan answer[*probev1.EchoReply]
		for _, level := range []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
			ctx, request := s.next(cajun.WithLevel(t.Context(), level))
			calls = append(calls, async(func() (*probev1.EchoReply, error) { return roomyCall.Call(ctx, pid, request) }))
		}
		<-time.After(wait)
		s.wantDrained(s.drain(0, 30*time.Second))

		for i, call := range calls {
			err := (<-call).err
			if err == nil || cajun.OutcomeOf(err) != guarantee.NotExecuted {
				t.Errorf("call %d has the outcome %v: %v", i, cajun.OutcomeOf(err), err)
			}
		}
		if runs := len(s.runs()); runs != 1 {
			t.Errorf("%d handlers have run", runs)
		}
	})
}

func TestStopWarnsOfCancelledHandlers(t *testing.T) {
	type stop struct {
		run      func(*series)
		warnings int
	}
	stops := map[string]stop{
		"long drain":  {func(s *series) { s.wantDrained(s.drain(0, 30*time.Second)) }, 0},
		"short drain": {func(s *series) { s.wantDrained(s.drain(0, 10*time.Second)) }, 1},
		"close":       {func(s *series) { _ = s.Node(0).Close() }, 1},
	}
	inBubbles(t, stops, func(t *testing.T, stop stop) {
		s := newSeries(t, 1, 8*time.Second)
		s.note(t.Context(), s.Client(), 1)
		<-time.After(100 * time.Millisecond)
		stop.run(s)

		if got := linesWith(s.log, "was cancelled", "the handler Note"); len(got) != stop.warnings {
			t.Errorf("want %d warnings: %q", stop.warnings, got)
		}
		<-time.After(10 * time.Second)
	})
}
