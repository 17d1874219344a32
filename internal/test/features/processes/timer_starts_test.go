package processes

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// TestOneShotTimerAlwaysStarts sets a timer again for each edit, as a debounce does. Its workflow is slower than the edits.
func TestOneShotTimerAlwaysStarts(t *testing.T) {
	for name, isTriggered := range map[string]bool{"due": false, "triggered": true} {
		t.Run(name, func(t *testing.T) {
			withOnce(t, 0, func(s *onceOrders) {
				for _, edit := range []string{"first", "second", "third", "last"} {
					s.Must(cajun.Schedule(s.Context(), s.order().Fulfil, say(edit), cajun.Timer{Name: "publish", After: time.Second}))
					if isTriggered {
						s.Must(cajun.TimerOf(s.order(), "publish").Trigger(s.Context()))
					}
					s.Advance(2 * time.Second)
				}
				s.wantCharges(5*workTime, "first second third last")
			})
		})
	}
}

// TestTriggersPileUpNoRuns triggers a periodic timer while its workflow runs. As for ticks, only one further run waits.
func TestTriggersPileUpNoRuns(t *testing.T) {
	withOnce(t, 0, func(s *onceOrders) {
		s.Must(cajun.Schedule(s.Context(), s.order().Fulfil, say("sync"), cajun.Timer{Name: "sync", After: day, Every: day}))
		for range 5 {
			s.Must(cajun.TimerOf(s.order(), "sync").Trigger(s.Context()))
			s.Advance(time.Second)
		}
		s.wantCharges(6*workTime, "sync sync")
	})
}
