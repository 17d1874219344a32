package backlog_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/commit/backlog"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/bubble"
)

func TestDurations(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		var b backlog.Backlog
		want := func(when string, d backlog.Durations) {
			t.Helper()
			if got := b.Durations(); got != d {
				t.Errorf("%s: got %+v, want %+v", when, got, d)
			}
		}
		want("at first", backlog.Durations{})
		began := b.Begin()
		sleep.For(t.Context(), 10*ms)
		b.End(began, 1, true)
		want("after a request", backlog.Durations{Latest: 10 * ms, Each: 10 * ms, Fastest: 10 * ms})

		sleep.For(t.Context(), time.Hour)
		for range 4 {
			began = b.Begin()
		}
		want("with new requests", backlog.Durations{Expected: 40 * ms, Each: 10 * ms, Fastest: 10 * ms})
		sleep.For(t.Context(), 5*ms)
		b.End(began, 20, false)
		want("after a failure", backlog.Durations{Aged: 10 * ms, Expected: 45 * ms, Each: 15 * ms, Fastest: 10 * ms})

		b.Relearn()
		sleep.For(t.Context(), 25*ms)
		b.End(began, 20, true)
		want("after Relearn", backlog.Durations{Aged: 60 * ms, Expected: 40 * ms, Latest: 30 * ms, Each: 20 * ms, Fastest: 30 * ms})

		began = b.Begin()
		sleep.For(t.Context(), time.Second)
		if b.End(began, 1, true); b.Durations().Fastest != time.Second {
			t.Errorf("a request that was alone has not replaced the fastest one: %+v", b.Durations())
		}

		b.Hold(time.Minute)
		began = b.Begin()
		sleep.For(t.Context(), 2*time.Second)
		if b.End(began, 1, true); b.Durations().Fastest != time.Second {
			t.Errorf("a request has replaced the fastest one despite Hold: %+v", b.Durations())
		}
	})
}
