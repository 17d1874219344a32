//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// endless has a process whose step ends only with its run.
type endless struct{}

func (endless) Collect(p *cajun.Process[*homeadmin.Invoice], _ *tenantsv1.Request) error {
	_, err := cajun.Step(p, "ask", func(ctx context.Context, _ string) (string, error) {
		<-ctx.Done()
		return "", ctx.Err()
	})
	return err
}

// The run can end while the step stores its hold. The actor is not replaced then, so the step must not be done.
func TestReplacementThatStopsARunIsNotDone(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		spawn := func(*cajun.Self, *tenantsv1.InvoiceState) (*homeadmin.Invoice, error) {
			return new(homeadmin.Invoice), nil
		}
		w := newHeldActors(t)
		w.startWithClient(1, tenantsv1cajun.HostInvoice(spawn, endless{}))
		for i := range 200 {
			key := fmt.Sprint("acme/", i)
			w.Must(w.invoice(key).Collect(neutral.Context(t), new(tenantsv1.Request)))
			harness.Pass(time.Millisecond)
			w.want(busy, key, stepOf(replace))
			harness.Pass(time.Millisecond)
			w.want(done, key, stepOf(replace))
		}
	})
}
