package processes

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The queue has admitted a retry, whose replay is slow. Pause returns meanwhile, so the attempt has to wait for Resume.
func TestPauseStopsAdmittedRetry(t *testing.T) {
	for name, step := range map[string]func(*process, func(context.Context) error) error{
		"Step": func(p *process, f func(context.Context) error) error {
			return p.Step("try", func(ctx context.Context, _ string) error { return f(ctx) })
		},
		"Turn": func(p *process, f func(context.Context) error) error {
			return p.Turn("try", func(ctx context.Context, _ *order) error { return f(ctx) })
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				var attempts atomic.Int64
				var isHeld atomic.Bool
				release := make(chan struct{})
				queued := cajun.NewOneWay[*wrappedInt](orders, "Fulfil", cajun.MethodOptions{Queue: new(cajun.QueueOptions)})
				c := harness.Start(t, 1, cajun.WithProcessReplay(false), hostMethod(queued, func(p *process, _ *wrappedInt) error {
					if attempts.Load() == 1 && !isHeld.Swap(true) {
						<-release
					}
					number := 0
					err := step(p, func(ctx context.Context) error {
						number = cajun.AttemptFrom(ctx).Number
						if attempts.Add(1) == 1 {
							return errBusy
						}
						return nil
					})
					if err != nil {
						return err
					}
					return setEnd(p, number)
				}))
				pid := cajun.NewPid(c.Client(), orders, "17")
				queue := cajun.QueueOf(orderPid{pid}.Fulfil)
				begin(t, pid, 1)
				harness.Until(t, time.Minute, "the replay", isHeld.Load)

				c.Must(queue.Pause(t.Context()))
				close(release)
				time.Sleep(time.Minute)
				if n := attempts.Load(); n != 1 {
					t.Fatalf("%d attempts have begun in the pause", n-1)
				}

				c.Must(queue.Resume(t.Context()))
				if n := await(t, pid, "end").GetNumberValue(); n != 2 {
					t.Errorf("the attempt after the pause has the number %v", n)
				}
			})
		})
	}
}
