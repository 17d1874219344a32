package processes

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestGoroutinesOfSteps has steps that leave a goroutine at a channel. It must not keep the run in memory.
func TestGoroutinesOfSteps(t *testing.T) {
	t.Parallel()
	for name, f := range map[string]func(p *process, work func()) error{
		"worker of a step": func(p *process, work func()) error {
			return p.Step("start", func(context.Context, string) error { go work(); return nil })
		},
		"step that goes on after it has lost": func(p *process, work func()) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				return p.Step("slow", func(context.Context, string) error { work(); return nil })
			}, func(p *process) error { p.Sleep("timeout", time.Second); return nil })
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				end := make(chan struct{})
				defer close(end)
				var ends atomic.Int32
				startOne(t, func(p *process) error {
					defer ends.Add(1)
					err := f(p, func() { <-end })
					p.Sleep("night", day)
					return err
				}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
				<-time.After(time.Minute)
				if ends.Load() == 0 { // fake time
					t.Error("the run is still in memory")
				}
			})
		})
	}
}
