package processes

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// TestStoredStepsBesideAPause has a branch that goes through its stored steps while the other one waits for a retry. The run is not idle then.
func TestStoredStepsBesideAPause(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		startOne(t, func(p *process) error {
			_, err := cajun.First(p, "race", func(p *process) error {
				return cajun.All(p, "all", 0, func(p *process) error {
					slow := p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{InitialBackoff: day}})
					return slow.Step("fails", func(context.Context, string) error { return errBusy })
				})
			}, func(p *process) error {
				for i := range 3 {
					_ = d.step(p, fmt.Sprint(i), 0)
					p.Sleep(fmt.Sprint("pause ", i), 10*time.Second)
				}
				return nil
			})
			return err
		}, mode)
		d.want(t, 25*time.Second, "0, 1, 2")
	})
}
