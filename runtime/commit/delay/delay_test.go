package delay_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/delay"
)

func TestDurations(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		var m delay.Meter
		want := func(when string, d delay.Durations) {
			t.Helper()
			if got := m.Durations(); got != d {
				t.Errorf("%s: got %+v, want %+v", when, got, d)
			}
		}
		want("at first", delay.Durations{})
		began := m.Begin()
		sleep.For(t.Context(), 10*ms)
		m.End(began, 1, true)
		want("after a request", delay.Durations{Latest: 10 * ms, Each: 10 * ms, Fastest: 10 * ms})

		sleep.For(t.Context(), time.Hour)
		for range 4 {
			began = m.Begin()
		}
		want("with new requests", delay.Durations{Expected: 40 * ms, Each: 10 * ms, Fastest: 10 * ms})
		sleep.For(t.Context(), 5*ms)
		m.End(began, 20, false)
		want("after a failure", delay.Durations{Aged: 10 * ms, Expected: 45 * ms, Each: 15 * ms, Fastest: 10 * ms})

		m.Relearn()
		sleep.For(t.Context(), 25*ms)
		m.End(began, 20, true)
		want("after Relearn", delay.Durations{Aged: 60 * ms, Expected: 40 * ms, Latest: 30 * ms, Each: 20 * ms, Fastest: 30 * ms})

		began = m.Begin()
		sleep.For(t.Context(), time.Second)
		m.End(began, 1, true)
		if m.Durations().Fastest != time.Second {
			t.Errorf("a request that was alone has not replaced the fastest one: %+v", m.Durations())
		}

		m.MarkBusy(time.Minute)
		began = m.Begin()
		sleep.For(t.Context(), 2*time.Second)
		m.End(began, 1, true)
		if m.Durations().Fastest != time.Second {
			t.Errorf("a request has replaced the fastest one despite MarkBusy: %+v", m.Durations())
		}
	})
}
