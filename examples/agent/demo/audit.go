package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/examples/internal/audit"
)

// Report contains the results of the example.
type Report struct {
	Calls     int   `json:"tool_calls"`
	Timeouts  int   `json:"timeouts"`
	Replays   int   `json:"not_executed_again"`
	Approvals int   `json:"approvals"`
	Bookings  int   `json:"bookings"`
	Payments  int   `json:"payments"`
	Left      int64 `json:"cents_left"`
	audit.Findings
}

// auditRun compares the stored states with the approvals. Each booking and each payment to a friend is one payment of the user, and each
// must have an approval of its own, which has shown the money before and after.
func auditRun(ctx context.Context, node *cajun.Node, a *Agent) (*Report, error) {
	r := &Report{Calls: a.calls, Timeouts: a.timeouts, Replays: a.replays, Approvals: len(a.approved)}
	total := int64(0)
	paidStays := 0
	for account, err := range travelv1cajun.AccountsByKey(node).States(ctx) {
		if err != nil {
			return nil, err
		}
		total += account.State.GetCents()
		if account.Pid.Key() != user {
			continue
		}
		r.Left, r.Payments = openingCents, len(account.State.GetPayments())
		for i, p := range account.State.GetPayments() {
			if i >= len(a.approved) || !strings.Contains(a.approved[i], fmt.Sprintf("cents: %d → %d\n", r.Left, r.Left-p.GetCents())) {
				r.AddViolations(fmt.Sprintf("payment %d of %d cents to %q was not approved", i+1, p.GetCents(), p.GetTo()))
			}
			r.Left -= p.GetCents()
			if strings.HasPrefix(p.GetPurpose(), "booking ") {
				paidStays++
			}
		}
	}
	for hotel, err := range travelv1cajun.HotelsByKey(node).States(ctx) {
		if err != nil {
			return nil, err
		}
		r.Bookings += len(hotel.State.GetBookings())
	}
	if total != openingCents || r.Payments != r.Approvals || r.Bookings > paidStays {
		r.AddViolations(fmt.Sprintf("there are %d of %d cents, %d payments for %d approvals, and %d bookings of which %d are paid",
			total, openingCents, r.Payments, r.Approvals, r.Bookings, paidStays))
	}
	return r, nil
}

func (r *Report) print(w io.Writer, asJSON bool) error {
	verdict := r.Judge(nil)
	if asJSON {
		return errors.Join(verdict, audit.PrintJSON(w, r))
	}
	return errors.Join(verdict, r.Print(w, verdict,
		audit.Rowf("Tool calls", "%d: %d timeouts, %d not executed again", r.Calls, r.Timeouts, r.Replays),
		audit.Rowf("Approvals", "%d", r.Approvals),
		audit.Rowf("Stored", "%d bookings, %d payments, %d cents left", r.Bookings, r.Payments, r.Left)))
}
