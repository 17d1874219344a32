package processes

import (
	"errors"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// TestCauseIsFoundStepsLater asks about an error for the first time in a run that has not stored it.
func TestCauseIsFoundStepsLater(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		c, pid := startOne(t, func(p *process) error {
			err := failWith(p, "charge", errDeclined)
			cajun.Wait(p, "answer", day, approved)
			return setEnd(p, errors.Is(err, errDeclined))
		}, mode)
		sleeps(t, c, pid)
		c.Crash(0)
		answer(t, pid, true)
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the cause is not found")
		}
	})
}
