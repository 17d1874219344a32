package processes

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// TestCrashWhileLoserCompensates has a branch of which only a wait is stored, because its step has been cancelled.
func TestCrashWhileLoserCompensates(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, _ := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "race", func(p *process) error {
				p.Sleep("pause", 0)
				return d.book(p, "hotel", time.Minute)
			}, func(p *process) error { return d.step(p, "flight", time.Second) })
			return err
		}, mode)
		time.Sleep(5 * time.Second)
		crash(c)
		d.want(t, time.Minute, "flight, undo hotel")
	})
}

// TestResultOfDeferredStepInLoser has a branch that loses in its first wait. Later runs must set its variable, too.
func TestResultOfDeferredStepInLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			receipt := "none"
			_, _ = cajun.First(p, "race", func(p *process) error {
				defer func() {
					receipt, _ = cajun.Step(p, "release", func(context.Context, string) (string, error) { return "released", nil })
				}()
				return stopped(p)
			}, func(p *process) error { p.Sleep("limit", time.Second); return nil })
			p.Sleep("new run", 10*time.Second)
			return setEnd(p, receipt)
		}, mode)
		if got := await(t, pid, "end").GetStringValue(); got != "released" {
			t.Errorf("the variable is %q", got)
		}
	})
}
