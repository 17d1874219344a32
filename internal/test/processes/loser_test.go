package processes

import (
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
