//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// A message of an actor to itself goes straight into its inbox, unless it would pass a SendAll there.
func TestOwnMessageFollowsSendAll(t *testing.T) {
	for _, isHeld := range []bool{false, true} {
		for _, in := range []string{"one turn", "one transaction", "two transactions"} {
			t.Run(fmt.Sprint(in, " ", isHeld), func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					w := startHeldActors(t)
					if isHeld {
						w.want(done, "acme/1", stepOf(hold))
					}
					w.sendAllAndTell("acme/1", in)
					harness.Must(w.try("acme/1", stepOf(release)))
					harness.Pass(time.Minute)
					w.wantCents("acme/1", 12)
				})
			})
		}
	}
}

// sendAllAndTell lets an invoice send itself the digits 1 and 2.
func (w heldActors) sendAllAndTell(key, in string) {
	first := w.Request(appendDigit(1))
	tell := w.tell(key, appendDigit(2))
	sendAll := func(ctx context.Context, _ *homeadmin.Invoice) error {
		return cajun.SendAll(ctx, tenantsv1cajun.InvoicePid.Tell, first, cajun.Keys{key})
	}
	switch in {
	case "one turn":
		w.run(key, func(ctx context.Context, i *homeadmin.Invoice) error {
			return errors.Join(sendAll(ctx, i), tell(ctx, i))
		})
	case "one transaction":
		w.run("acme/caller", func(ctx context.Context, i *homeadmin.Invoice) error {
			pid := tenantsv1cajun.NewInvoicePid(i.Self, key)
			if _, err := pid.Run(ctx, w.Request(sendAll)); err != nil {
				return err
			}
			_, err := pid.Run(ctx, w.Request(tell))
			return err
		})
	default:
		w.run(key, sendAll)
		w.run(key, tell)
	}
}

func TestHeldMessagesCountInTheirTurn(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const perTurn = 61 // so the limit is in the middle of a turn
		w := startHeldActors(t)
		w.want(done, "acme/1", stepOf(hold))
		send := w.tell("acme/9", homeadmin.Add(1))
		sent := int64(0)
		for range storedtask.MaxOutbox/perTurn + 1 {
			sent = w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
				for n := 0; n < perTurn && send(ctx, i) == nil; n++ {
					i.State.Cents++
				}
				return nil
			}).GetCents()
		}
		if sent != storedtask.MaxOutbox {
			t.Errorf("the actor has %d messages, want %d", sent, storedtask.MaxOutbox)
		}
	})
}
