package processes

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// This file has edits without a new version that change no step.

func TestCompensationBehindLastStepIsNotSkipped(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		trip := func(frees bool) part {
			return func(p *process) error {
				return cajun.All(p, "book", 0, func(p *process) error {
					err := countingTurn(p, "take seat", "seats")
					if frees {
						p.Compensate(s.stepCode("free seat", 0))
					}
					return err
				}, func(p *process) error { p.Sleep("payment", time.Hour); return nil })
			}
		}
		s.run(trip(true))
		time.Sleep(time.Second)

		s.deploy(1, 1, trip(false))
		s.cancel()
		s.wantEffects(time.Minute, "")
		s.wantWaiting(`calls of Compensate directly after the end of "take seat"`)

		s.deploy(1, 1, trip(true))
		s.wantEnded(2*time.Minute, "free seat")
	})
}

// priced is a workflow that gets a price from a Step, a Turn or a Wait, and charges it later.
func priced[T int64 | int32 | float64](s *versionedOrders, from string) part {
	type quote struct{ Price T }
	return func(p *process) error {
		q := quote{250}
		switch from {
		case "Step":
			q, _ = cajun.Step(p, "price", func(context.Context, string) (quote, error) { return q, nil })
		case "Turn":
			q, _ = cajun.Turn(p, "price", func(context.Context, *order) (quote, error) { return q, nil })
		case "Wait":
			q, _ = cajun.Wait(p, "price", time.Hour, func(*order) (quote, bool) { return quote{250}, true })
		}
		p.Sleep("delivery", time.Minute)
		return s.step(p, fmt.Sprintf("charge %T", q.Price), 0)
	}
}

func TestIntegerIsNotReadAsFloat(t *testing.T) {
	for _, from := range []string{"Step", "Turn", "Wait"} {
		t.Run(from, func(t *testing.T) {
			withPlainVersions(t, func(s *versionedOrders) {
				s.run(priced[int64](s, from))
				time.Sleep(time.Second)

				s.deploy(1, 1, priced[float64](s, from))
				s.wantEffects(2*time.Minute, "")
				s.wantWaiting(`an integer at .price in the result of "price"`, "reads it as a float")

				s.deploy(1, 1, priced[int32](s, from))
				s.wantEnded(2*time.Minute, "charge int32")
			})
		})
	}
}
