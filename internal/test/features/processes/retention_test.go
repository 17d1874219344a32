package processes

import (
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestWithProcessHistory checks times that are shorter and longer than the default of 7 days.
func TestWithProcessHistory(t *testing.T) {
	for _, history := range []time.Duration{0, day, 30 * day} {
		t.Run(history.String(), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error { return setEnd(p, 1) }, cajun.WithProcessHistory(history))
				await(t, pid, "end")
				if history > 0 {
					c.Advance(history - time.Hour)
					if got := shown(t, c, pid); got != "ENDED: end" {
						t.Errorf("an hour before the end of the history, operators see %q", got)
					}
					c.Advance(2 * time.Hour)
				}
				harness.Until(t, time.Minute, "the record is gone", func() bool { return shown(t, c, pid) == "" })
			})
		})
	}
}
