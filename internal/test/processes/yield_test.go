package processes

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
)

// TestReplayIsNoRest has a wait that looks again while another branch goes through its stored steps. If that counted as a rest, each run
// would give its place in the queue back before the next step.
func TestReplayIsNoRest(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		var runs atomic.Int32
		code := replying(func(p *process, n int64) (int64, error) {
			runs.Add(1)
			_, err := cajun.First(p, "race", stopped, func(p *process) error {
				for i := range 8 {
					_ = d.step(p, fmt.Sprint(i), 0)
				}
				p.Sleep("pause", time.Minute)
				return d.step(p, "last", 0)
			})
			return n, err
		})
		c := cajuntest.Start(t, 1, mode, cajun.HostWithState(groves, newOrder, cajun.HandleProcessWithReply(groveTwig, code.run),
			cajun.Handle(groveSignal, (*order).Signal)))
		pid := grove(c.Client(), "a")
		result := later(t.Context(), pid.Twig, 1)
		time.Sleep(time.Minute)
		for range 300 {
			time.Sleep(100 * time.Microsecond)
			if _, err := groveSignal.Call(t.Context(), pid.Pid, new(wrappedBool)); err != nil {
				t.Fatal(err)
			}
		}
		if got := result(); got != "1" || runs.Load() > 5 {
			t.Errorf("the result is %s after %d runs", got, runs.Load())
		}
	})
}
