package processes

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

type receipt struct{ ID string }

// TestOrderSurvivesKills kills the owner while the card service works, and while the process waits for 30 days.
func TestOrderSurvivesKills(t *testing.T) {
	t.Parallel()
	for _, answers := range []bool{true, false} {
		t.Run(fmt.Sprint("answers ", answers), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				s := newServices()
				charged := make(chan struct{})
				c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
					paid, err := cajun.Step(p, "charge", func(ctx context.Context, key string) (receipt, error) {
						if s.call("card", key) == 1 {
							close(charged)
							<-ctx.Done() // the node is killed after the charge
							return receipt{}, ctx.Err()
						}
						return receipt{fmt.Sprintf("%s for %d cents", key, r.GetValue())}, nil
					})
					if err != nil {
						return err
					}
					if err := p.Turn("paid", func(_ context.Context, o *order) error { return o.set("receipt", paid.ID) }); err != nil {
						return err
					}
					if err := p.Step("mail", func(_ context.Context, key string) error {
						if s.call("mail", key) < 4 {
							return errors.New("the mail server is away")
						}
						return nil
					}); err != nil {
						return err
					}
					yes, answered := cajun.Wait(p, "refund approval", 30*day, approved)
					return setEnd(p, fmt.Sprint("approved: ", yes, ", answered: ", answered))
				})
				<-charged
				c.Kill(c.Owner(pid))
				await(t, pid, "receipt")
				harness.Until(t, time.Minute, "the mail", func() bool { return s.count("mail") >= 4 })
				c.Kill(c.Owner(pid)) // while the process waits
				await(t, pid, "receipt")
				c.Advance(29 * day)
				if answers {
					if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
						t.Fatal(err)
					}
				} else {
					c.Advance(2 * day)
				}
				if want, got := fmt.Sprint("approved: ", answers, ", answered: ", answers), await(t, pid, "end").GetStringValue(); got != want {
					t.Fatalf("got %v, want %q", got, want)
				}
				if len(s.effects) != 2 || s.calls["card"] != 2 || s.calls["mail"] < 4 || s.calls["mail"] > 5 { // the kill may hit the last mail
					t.Fatalf("the effects are wrong: %v", s.effects)
				}
			})
		})
	}
}
