package processes

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestLowerAtOnceOfCalls lowers the limit from 4 to 2 while calls wait in the line. The process n takes n hours.
func TestLowerAtOnceOfCalls(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var begun atomic.Int64
		c := startAgents(t, func(p *process, _ int64) (int64, error) {
			return 0, p.Turn("lower", func(ctx context.Context, o *order) error {
				return cajun.QueueOfCall(agent(o.self, "a").Shared).SetLimits(ctx, cajun.QueueLimits{AtOnce: 2})
			})
		}, func(p *process, n int64) (int64, error) {
			err := p.Step("begin", func(context.Context, string) error { begun.Add(1); return nil })
			p.Sleep("work", time.Duration(n)*time.Hour)
			return n, err
		})
		pid := agent(c.Client(), "a")
		for n := range int64(9) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, _ = pid.Shared(ctx, number(n+1)) // the process goes on
			cancel()
		}
		if got := later(t.Context(), pid.Plan, 0)(); got != "0" {
			t.Fatal(got)
		}
		for ended, want := range []int64{4, 4, 5, 6, 6} {
			c.Advance(time.Hour)
			if begun.Load() != want {
				t.Fatalf("%d processes have begun after %d hours, want %d", begun.Load(), ended+1, want)
			}
			if ended == 0 {
				crashOwner(c, pid)
			}
		}
	})
}
