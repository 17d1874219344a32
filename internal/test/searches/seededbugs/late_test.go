package seededbugs

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
)

// These scenarios have their mistakes where a search may no longer cause faults.

// payAfter starts a process that pays after some time.
func payAfter(s *cajuntest.Sim, isMended bool, d time.Duration) (service, *cajun.Node) {
	card := newService(s, "charge")
	client := s.Start(1, things(adding), orders(func(p *process) error {
		p.Sleep("trial", d)
		return p.Step("pay", func(ctx context.Context, key string) error { return card.call(ctx, keyIf(isMended, key)) })
	}))
	fulfil(s, client)
	return card, client
}

// besideHeartbeat is so long that the budget is used up before the first fault.
func besideHeartbeat(s *cajuntest.Sim, isMended bool) {
	card, client := payAfter(s, isMended, 0)
	must(s, cajun.Schedule(s.Context(), pids.NewThingPid(client, "a").Tell, &value{}, cajun.Timer{Name: "beat", After: time.Minute, Every: time.Minute}))
	s.Settle(12 * time.Hour)
	card.want(1)
}

func inSecondSettle(s *cajuntest.Sim, isMended bool) {
	card, _ := payAfter(s, isMended, 24*time.Hour)
	s.Settle(time.Hour)
	card.want(0)
	s.Settle(48 * time.Hour)
	card.want(1)
}

// betweenSettles drops an error in a handler that the scenario itself calls.
func betweenSettles(s *cajuntest.Sim, isMended bool) {
	mail := newService(s, "mail")
	client := s.Start(1, things(func(ctx context.Context, _ *thing, _ *value) error {
		if err := mail.call(ctx, "welcome"); isMended {
			return err
		}
		return nil
	}))
	s.Settle(0)
	_, err := pids.NewThingPid(client, "user").Change(s.Context(), &value{})
	s.Settle(0)
	if err == nil {
		mail.want(1)
	}
}

// weakWriteAfterSettle counts at AT_LEAST_ONCE, and with a context of its own.
func weakWriteAfterSettle(s *cajuntest.Sim, isMended bool) {
	likes := pids.NewThingPid(s.Start(1, things(adding)), "likes")
	count := likes.Count
	if isMended {
		count = likes.Change
	}
	s.Settle(0)
	must(s, second(count(context.Background(), &value{})))
	s.Settle(0)
	wantState(s, likes, &value{Number: 1})
}

// readAfterSettle has a check that a fault would fail.
func readAfterSettle(s *cajuntest.Sim) {
	a := pids.NewThingPid(s.Start(1, things(adding)), "a")
	s.Settle(0)
	wantState(s, a, &value{})
	must(s, s.Outside(s.Context(), "check", func() {}))
}

// inTimeForRetries lets too little time pass for its payment.
func inTimeForRetries(s *cajuntest.Sim, isMended bool) {
	card, _ := payAfter(s, isMended, 2*time.Minute)
	s.Settle(time.Minute)
	card.want(1)
}

// serviceInTimeForRetries calls its second service after the time of Settle. It takes a failed request for one without an effect.
func serviceInTimeForRetries(s *cajuntest.Sim, isMended bool) {
	mail := newService(s, "mail")
	machine := newService(s, "start")
	refund := newService(s, "refund")
	fulfil(s, s.Start(1, orders(func(p *process) error {
		if err := p.Step("mail", mail.call); err != nil {
			return err
		}
		p.Sleep("trial", 2*time.Minute)
		if isMended {
			return p.Step("start", machine.call)
		} else if p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}).Step("start", machine.call) == nil {
			return nil
		}
		return p.Step("refund", refund.call)
	})))
	s.Settle(time.Minute)
	if len(machine.keys)+len(refund.keys) != 1 {
		s.Errorf("the machine has started %d times, with %d refunds", len(machine.keys), len(refund.keys))
	}
}

// userAfterRetries has a user that a fake starts, and that makes its call after the time for retries.
func userAfterRetries(s *cajuntest.Sim, isMended bool) {
	var likes pids.ThingPid
	read := sync.OnceFunc(func() {
		s.Go("reader", func(ctx context.Context) {
			s.Sleep(ctx, time.Hour)
			if isMended {
				must(s, second(likes.Change(ctx, &value{})))
			} else {
				must(s, second(likes.Count(ctx, &value{})))
			}
		})
	})
	client := s.Start(1, things(adding), orders(func(p *process) error {
		p.Sleep("wait", time.Hour)
		return p.Step("ask", func(ctx context.Context, _ string) error { return s.Outside(ctx, "mail", read) })
	}))
	likes = pids.NewThingPid(client, "likes")
	fulfil(s, client)
	s.Settle(90 * time.Minute)
	wantState(s, likes, &value{Number: 1})
}
