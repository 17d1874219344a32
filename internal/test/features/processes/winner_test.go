package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// TestResultsKeepTheirOrder collects results as they arrive. Later runs must get them in the same order.
func TestResultsKeepTheirOrder(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var orders sync.Map
		c, pid := startOne(t, func(p *process) error {
			var branches []part
			for _, i := range []time.Duration{3, 0, 4, 1, 2} {
				branches = append(branches, working(i.String(), i*time.Second))
			}
			got := orderOfEnds(p, "all", branches...)
			for night := range 5 {
				if err := p.Step(fmt.Sprint("use ", night), func(context.Context, string) error { orders.Store(got, true); return nil }); err != nil {
					return err
				}
				p.Sleep(fmt.Sprint("night ", night), day)
			}
			return setEnd(p, 1)
		}, mode)
		for range 5 {
			sleeps(t, c, pid)
			c.Advance(day)
		}
		await(t, pid, "end")
		for got := range orders.Range {
			if got != "[1 3 4 0 2]" {
				t.Errorf("a run has got the order %s", got)
			}
		}
	})
}

// TestAnswerBeforeDeadline waits for both with First. The deadline passes during the step of the answer, or later.
func TestAnswerBeforeDeadline(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, crashes := range []bool{false, true} {
			s := newServices()
			c, pid := startOne(t, func(p *process) error {
				if first, _ := cajun.First(p, "decision", stopped, pausing("deadline", time.Hour)); first == 1 {
					return s.note(p, "cancel")
				}
				if err := p.Step("ship", func(ctx context.Context, key string) error {
					if s.call("ship", key) == 1 && crashes {
						<-ctx.Done()
					}
					return ctx.Err()
				}); err != nil {
					return err
				}
				for i := range 5 {
					p.Sleep(fmt.Sprint("delivery ", i), day)
				}
				return setEnd(p, 1)
			}, mode)
			answer(t, pid, true)
			harness.Until(t, time.Minute, "the step", func() bool { return s.count("ship") > 0 })
			c.Kill(0)
			c.Advance(2 * time.Hour)
			c.Restart(0)
			for i := range 5 {
				harness.Until(t, time.Minute, "the sleep", func() bool { return strings.HasSuffix(shown(t, c, pid), fmt.Sprint("delivery ", i, "…")) })
				c.Advance(day)
			}
			await(t, pid, "end")
			if s.count("cancel") > 0 {
				t.Error("a later run has taken the other branch")
			}
		}
	})
}

// TestFirst waits for an answer, a deadline, and a step that fails or hangs.
func TestFirst(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		answers, pauses, hangs bool
		want                   float64
	}{"answer": {answers: true}, "deadline": {want: 1}, "answer beside a hanging step": {answers: true, hangs: true},
		"answer, and then the deadline during an outage": {answers: true, pauses: true}} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isDown atomic.Bool
				cluster, pid := startOne(t, func(p *process) error {
					var yes bool
					first, err := cajun.First(p, "decision",
						func(p *process) error {
							yes, _ = cajun.Wait(p, "answer", cajun.NoLimit, approved)
							if isDown.Load() {
								time.Sleep(100 * time.Millisecond)
							}
							return nil
						},
						func(p *process) error { p.Sleep("deadline", time.Hour); return nil },
						func(p *process) error {
							return p.Step("ask", func(ctx context.Context, _ string) error {
								if c.hangs {
									<-ctx.Done()
								}
								return errors.New("away")
							})
						})
					if err != nil {
						return err
					}
					p.Sleep("night", day)
					if yes != (first == 0) {
						return cajun.Final(errors.New("the branch has not run again"))
					}
					return setEnd(p, first)
				}, mode)
				time.Sleep(5 * time.Second)
				isDown.Store(c.pauses)
				if c.answers {
					answer(t, pid, true)
				}
				if c.pauses {
					cluster.Kill(0)
					cluster.Advance(2 * time.Hour)
					cluster.Restart(0)
				}
				cluster.Advance(day + 61*time.Minute)
				if got := await(t, pid, "end").GetNumberValue(); got != c.want {
					t.Errorf("the branch %v was first", got)
				}
			})
		})
	}
}
