//go:build slow

package reportedbugs

import (
	"context"
	"maps"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// unknownBooking gives a car back by the number that its step has returned. A step that is cancelled returns none, although it may have
// booked the car.
// After https://community.temporal.io/t/workflow-timeout-and-saga-compensation/8377
func unknownBooking(s *cajuntest.Sim, mended bool) {
	cars := &carHire{s: s, mended: mended, trips: map[string]string{}, cancelled: map[string]bool{}}
	pid := actors.NewTripPid(s.Start(3, actors.HostTrip(newTrip, cars)), "rome")
	s.Go("ann", func(ctx context.Context) {
		check(s, pid.Book(ctx, &empty{}))
		s.Sleep(ctx, time.Second)
		check(s, cajun.Cancel(ctx, pid.Book))
	})
	s.Settle(time.Minute)
	if len(cars.trips) != 0 {
		s.Error("the cancelled trip still has a car")
	}
}

type trip struct{ state *pb.TripState }

func newTrip(_ *cajun.Self, state *pb.TripState) (*trip, error) { return &trip{state}, nil }

func (t *trip) Get(context.Context, *empty) (*pb.TripState, error) { return t.state, nil }

func markBooked(_ context.Context, t *trip) error {
	t.state.Booked = true
	return nil
}

type carHire struct {
	s      *cajuntest.Sim
	mended bool
	trips  map[string]string // by the number of the booking
	// cancelled has the trips that get no car any more. A paused node can still send its booking after the compensation.
	cancelled map[string]bool
}

func (c *carHire) Book(p *cajun.Process[*trip], _ *empty) error {
	var number string
	p.Compensate(func(p *cajun.Process[*trip]) error {
		return p.Step("give back", outside(c.s, "give back", func() {
			if !c.mended {
				delete(c.trips, number)
				return
			}
			c.cancelled[p.Key()] = true
			maps.DeleteFunc(c.trips, func(_, trip string) bool { return trip == p.Key() })
		}))
	})
	number, err := cajun.Step(p, "hire", func(ctx context.Context, key string) (string, error) {
		return "car " + key, c.s.Outside(ctx, "hire", func() {
			if !c.cancelled[p.Key()] {
				c.trips["car "+key] = p.Key()
			}
		})
	})
	if err != nil {
		return err
	}
	p.Sleep("free cancellation", 24*time.Hour)
	return p.Turn("booked", markBooked)
}

// failedCompensation gives the compensations the single attempt that was meant for the bookings. It takes two faults: one fails a booking,
// and one its compensation.
// After https://community.temporal.io/t/exception-on-compensation/2403
func failedCompensation(s *cajuntest.Sim, mended bool) {
	desk := &travelDesk{s: s, mended: mended, booked: map[string]bool{}, cancelled: map[string]bool{}}
	pid := actors.NewTripPid(s.Start(3, actors.HostTrip(newTrip, desk)), "rome")
	s.Go("ann", func(ctx context.Context) { check(s, pid.Book(ctx, &empty{})) })
	s.Settle(time.Minute)
	if want := read(s, pid.Get).GetBooked(); desk.booked["flight"] != want || desk.booked["hotel"] != want {
		s.Errorf("the trip is booked: %t, but its parts are %v", want, desk.booked)
	}
}

type travelDesk struct {
	s      *cajuntest.Sim
	mended bool
	booked map[string]bool
	// cancelled has the parts that cannot be booked any more, as in carHire.
	cancelled map[string]bool
}

func (d *travelDesk) Book(p *cajun.Process[*trip], _ *empty) error {
	once := cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}
	for _, part := range []string{"flight", "hotel"} {
		p.Compensate(func(p *cajun.Process[*trip]) error {
			if !d.mended {
				p = p.With(once)
			}
			return p.Step("cancel "+part, outside(d.s, "cancel "+part, func() { d.booked[part], d.cancelled[part] = false, true }))
		})
		if err := p.With(once).Step("book "+part, outside(d.s, "book "+part, func() { d.booked[part] = !d.cancelled[part] })); err != nil {
			return err
		}
	}
	return p.Turn("booked", markBooked)
}
