// Package travel is an application with compensations, replies, Continue, large values, queue limits and sql_copy. It writes the
// stored data of releases, and later versions finish its processes. So do not change their steps.
package travel

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	travelv1 "github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
)

// largeBytes is the size of a value that does not fit into the row of its process.
const largeBytes = 130 << 10

// Agency is one version of the application.
type Agency struct {
	// Name appears in the results of steps, so a test sees which version has run them.
	Name string
	// Insurer is the outside service of the process Insure. The field may be nil.
	Insurer func(ctx context.Context, key string) error
}

var _ travelv1cajun.TripProcesses[*trip] = Agency{}

// Host returns the option for a node that hosts trips.
func (a Agency) Host() cajun.Option { return travelv1cajun.HostTrip(newTrip, a) }

type trip struct {
	self  *cajun.Self
	state *travelv1.TripState
	rows  travelv1cajun.TripCollections
}

func newTrip(self *cajun.Self, state *travelv1.TripState) (*trip, error) {
	return &trip{self, state, travelv1cajun.NewTripCollections(self)}, nil
}

func (t *trip) Enrol(ctx context.Context, r *travelv1.Enrolment) (*travelv1.TripState, error) {
	t.state.Traveller = r.GetTraveller()
	t.state.Passport = r.GetPassport()
	return t.state, t.rows.Stops.Append(ctx, &travelv1.Stop{City: r.GetCity()})
}

func (t *trip) Approve(context.Context, *emptypb.Empty) (*travelv1.TripState, error) {
	t.state.Approved = true
	return t.state, nil
}

func (t *trip) Upgrade(ctx context.Context, r *travelv1.Order) (*travelv1.TripState, error) {
	tickets := cajun.QueueOf(travelv1cajun.NewTripPid(t.self, t.self.Key()).Ticket)
	return t.state, tickets.SetLimits(ctx, cajun.QueueLimits{AtOnce: int(r.GetNumber()), Rate: 100, Per: time.Second})
}

func (t *trip) Close(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	return new(emptypb.Empty), t.self.Delete(ctx)
}

func (t *trip) Remind(_ context.Context, r *travelv1.Order) error {
	t.state.Log = append(t.state.Log, fmt.Sprint("reminder ", r.GetNumber()))
	return nil
}

func (t *trip) Get(context.Context, *emptypb.Empty) (*travelv1.TripState, error) { return t.state, nil }

func (t *trip) Stops(ctx context.Context, r *travelv1.StopsRequest) (*travelv1.StopsResponse, error) {
	stops, err := t.rows.Stops.After(r.GetAfter()).Limit(100).Collect(ctx)
	reply := &travelv1.StopsResponse{Stops: stops}
	if n := len(stops); n > 0 {
		reply.Next = &travelv1.StopsRequest{After: stops[n-1].GetNumber()}
	}
	return reply, err
}

// note adds a line to the log of the trip, in a turn with this name.
func (a Agency) note(p *cajun.Process[*trip], line string) error {
	return p.Turn(line, func(_ context.Context, t *trip) error {
		t.state.Log = append(t.state.Log, line+" by "+a.Name)
		return nil
	})
}

func awaitApproval(p *cajun.Process[*trip], name string) {
	cajun.Wait(p, name, cajun.NoLimit, func(t *trip) (bool, bool) { return true, t.state.GetApproved() })
}

// Book books a flight and a hotel. The compensation of the flight waits for the approval, too.
func (a Agency) Book(p *cajun.Process[*trip], _ *travelv1.Order) error {
	p.Compensate(func(p *cajun.Process[*trip]) error {
		awaitApproval(p, "approval of the refund")
		return a.note(p, "cancel flight")
	})
	if err := a.note(p, "book flight"); err != nil {
		return err
	}

	p.Compensate(func(p *cajun.Process[*trip]) error { return a.note(p, "cancel hotel") })
	if err := a.note(p, "book hotel"); err != nil {
		return err
	}

	awaitApproval(p, "approval")
	return a.note(p, "confirm")
}

// Tour notes after the approval who has made its large request and its large result, and whether they are whole.
func (a Agency) Tour(p *cajun.Process[*trip], r *travelv1.Order) error {
	if err := a.note(p, fmt.Sprint("day ", r.GetNumber())); err != nil {
		return err
	}
	if r.GetNumber() < 3 {
		return p.Continue(&travelv1.Order{Number: r.GetNumber() + 1, Notes: a.largeText("n")})
	}

	guide, err := cajun.Step(p, "guide", func(_ context.Context, key string) (string, error) {
		_ = key // the step has no side effect
		return a.largeText("g"), nil
	})
	if err != nil {
		return err
	}

	awaitApproval(p, "approval")
	return a.note(p, fmt.Sprintf("notes of %s, guide of %s, read", authorOf(r.GetNotes(), "n"), authorOf(guide, "g")))
}

func (a Agency) largeText(letter string) string { return strings.Repeat(letter, largeBytes) + a.Name }

// authorOf returns the name in a result of largeText.
func authorOf(text, letter string) string {
	name, isWhole := strings.CutPrefix(text, strings.Repeat(letter, largeBytes))
	if !isWhole {
		return "a damaged text"
	}
	return name
}

// Plan starts a child at each partner.
func (a Agency) Plan(p *cajun.Process[*trip], r *travelv1.Order) (*travelv1.Offer, error) {
	offers := make([]*travelv1.Offer, len(r.GetPartners()))
	var branches []func(*cajun.Process[*trip]) error
	for i, partner := range r.GetPartners() {
		branches = append(branches, func(p *cajun.Process[*trip]) (err error) {
			order := &travelv1.Order{Number: int64(i + 1)}
			offers[i], err = cajun.Await(p, "quote of "+partner, travelv1cajun.NewTripPid(p, partner).Quote, order)
			return err
		})
	}
	if err := cajun.All(p, "quotes", 8, branches...); err != nil {
		return nil, err
	}

	sum := new(travelv1.Offer)
	for _, offer := range offers {
		sum.Cents += offer.GetCents()
		sum.Programs = append(sum.Programs, offer.GetPrograms()...)
	}
	return sum, nil
}

// Quote replies after the approval, with 100 cents for each number.
func (a Agency) Quote(p *cajun.Process[*trip], r *travelv1.Order) (*travelv1.Offer, error) {
	if err := a.note(p, "quote"); err != nil {
		return nil, err
	}

	awaitApproval(p, "approval")
	return &travelv1.Offer{Cents: 100 * r.GetNumber(), Programs: []string{a.Name}}, nil
}

var errNoVisa = errors.New("no visa")

// Visa notes after the approval what errors.Is and errors.As find in a stored error.
func (a Agency) Visa(p *cajun.Process[*trip], _ *travelv1.Order) error {
	failure := p.Step("apply", func(context.Context, string) error {
		return cajun.Final(fmt.Errorf("%w: %w", errNoVisa, &net.AddrError{Err: "refusal", Addr: a.Name}))
	})

	awaitApproval(p, "approval")
	var found *net.AddrError
	if !errors.Is(failure, errNoVisa) || !errors.As(failure, &found) {
		return a.note(p, "an unknown error, read")
	}
	return a.note(p, fmt.Sprintf("%s of %s, read", found.Err, found.Addr))
}

// Insure calls the insurer until that succeeds, with pauses of up to a minute. It notes whether the first attempt was enough.
func (a Agency) Insure(p *cajun.Process[*trip], _ *travelv1.Order) error {
	retry := guarantee.RetryPolicy{InitialBackoff: time.Minute, MaxBackoff: time.Minute, MaxAttempts: 100}
	patient := p.With(cajun.StepOptions{Timeout: 10 * time.Second, Retry: retry})
	isRetry, err := cajun.Step(patient, "insure", func(ctx context.Context, key string) (bool, error) {
		if cajun.AttemptID(ctx) == 0 {
			return false, cajun.Final(errors.New("the attempt has no ID"))
		}
		attempt := cajun.AttemptFrom(ctx)
		if a.Insurer == nil {
			return attempt.Number > 1, nil
		}
		return attempt.Number > 1, a.Insurer(ctx, key)
	})
	if err != nil {
		return err
	}

	if isRetry {
		return a.note(p, "insured in a retry")
	}
	return a.note(p, "insured at once")
}

// Ticket keeps its place in the queue until the approval.
func (a Agency) Ticket(p *cajun.Process[*trip], r *travelv1.Order) error {
	if err := a.note(p, fmt.Sprint("ticket ", r.GetNumber())); err != nil {
		return err
	}

	awaitApproval(p, "approval")
	return nil
}
