package seededbugs

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// display starts a worker that polls, and never finds work.
func display(s *cajuntest.Sim, client *cajun.Node) {
	s.Worker("display", func(ctx context.Context) {
		for ; ; s.Sleep(ctx, time.Second) {
			_, _ = pids.NewThingPid(client, "lot").Get(ctx, &value{})
			_ = s.Outside(ctx, "show", func() {})
		}
	})
}

// lateChargeBesidePoller refunds only its last order. So a late charge does no harm at the earlier runs of the step.
func lateChargeBesidePoller(s *cajuntest.Sim, isMended bool) {
	isCharged := map[string]bool{}
	isRefunded := map[string]bool{}
	client := s.Start(3, things(adding), orders(func(p *process) error {
		car := p.Key()
		err := p.Step("pay", func(ctx context.Context, _ string) error {
			return s.Outside(ctx, "charge", func() { isCharged[car] = !isMended || !isRefunded[car] })
		})
		if err != nil || car != "last" {
			return err
		}
		return p.Step("refund", func(ctx context.Context, _ string) error {
			return s.Outside(ctx, "refund", func() { isCharged[car], isRefunded[car] = false, true })
		})
	}))
	display(s, client)
	s.Go("ann", func(ctx context.Context) {
		for _, car := range []string{"a", "b", "last"} {
			must(s, pids.NewOrderPid(client, car).Fulfil(ctx, &value{}))
			s.Sleep(ctx, 30*time.Second)
		}
	})
	s.Settle(time.Minute)
	if isCharged["last"] {
		s.Error("the card is charged after its refund")
	}
}

// TestEffectAmongPolls checks that a report has an effect with many polls before and after it.
func TestEffectAmongPolls(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		card, client := payAfter(s, true, time.Minute)
		display(s, client)
		s.Settle(time.Minute)
		card.want(0)
	})
	wantTexts(t, report.Text, "outside: charge", "outside: show")
	if strings.Count(report.Text, "outside: show") > 5 {
		t.Errorf("the report repeats the polls:\n%s", report.Text)
	}
}

// TestEffectAfterPause checks that a report has the request of a paused node, with many other events before and after it.
func TestEffectAfterPause(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		status := ""
		tell := func(p *process, text string) error {
			return p.Step(text, func(ctx context.Context, _ string) error { return s.Outside(ctx, text, func() { status = text }) })
		}
		fulfil(s, s.Start(3, orders(func(p *process) error { return errors.Join(tell(p, "paid"), tell(p, "shipped")) })))
		for i := range 60 {
			s.Sleep(s.Context(), time.Second/4)
			s.Log("event", i)
		}
		s.Settle(0)
		if status != "shipped" {
			s.Errorf("the status is %q", status)
		}
	})
	_, late, _ := strings.Cut(report.Text, "goes on after its pause")
	if !strings.Contains(late, "outside: paid") {
		t.Errorf("the report lacks the late request:\n%s", report.Text)
	}
}

// TestRetryAmongPolls checks that a report has both effects if a poller repeats a request after a fault.
func TestRetryAmongPolls(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		s.LeaveOut("crash")
		pollingWorker(s, false)
	})
	if strings.Count(report.Text, "outside: mail") != 2 {
		t.Errorf("the report does not have two mails:\n%s", report.Text)
	}
}

// TestPollThatFindsWork checks that the first polls of a service get their faults early. The third one can lose an order.
func TestPollThatFindsWork(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		_, client := payAfter(s, true, 30*time.Second)
		stock := pids.NewThingPid(client, "stock")
		broker := []string{"ping", "ping", "order"}
		s.Worker("consumer", func(ctx context.Context) {
			for {
				s.Sleep(ctx, time.Second)
				_ = s.Outside(ctx, "heartbeat", func() {})
				event := ""
				err := s.Outside(ctx, "pop", func() {
					if len(broker) > 0 {
						event = broker[0]
						broker = broker[1:]
					}
				})
				if err == nil && event == "order" {
					must(s, second(stock.Change(cajun.WithIdempotencyKey(ctx, event), &value{})))
				}
			}
		})
		s.Settle(time.Minute)
		wantState(s, stock, &value{Number: 1})
	})
	t.Logf("found in run %d: %s", report.Run, report.Plan)
	if !strings.HasSuffix(report.Plan, "pop#3") || report.Run > 60 {
		t.Errorf("want a fault at the third pop within 60 runs:\n%s", report.Text)
	}
}

// TestPollsAreNotRefused has a scenario that would be too long for a search if its polls had their full cost.
func TestPollsAreNotRefused(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	runs := 0
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		runs++
		if runs > 2 { // a refusal comes after two runs
			s.Error("the search has begun")
			return
		}
		payAfter(s, true, 0)
		s.Worker("display", func(ctx context.Context) {
			for ; ; s.Sleep(ctx, time.Second) {
				for _, screen := range "abcdefghijkl" {
					_ = s.Outside(ctx, "show "+string(screen), func() {})
				}
			}
		})
		s.Settle(45 * time.Minute)
	})
	wantTexts(t, report.Text, "the search has begun")
}
