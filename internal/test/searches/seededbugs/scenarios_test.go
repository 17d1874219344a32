package seededbugs

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
)

// A mistake is a scenario that passes without faults. With isMended, its program is correct.
type mistake struct {
	name string
	run  func(s *cajuntest.Sim, isMended bool)
	// plan is a pattern for the plan that shows the mistake.
	plan string
}

func allMistakes() []mistake {
	return []mistake{
		{"StepWithoutKey", stepWithoutKey, `^1; kill at step Order/17 pay ends#1$`},
		{"EffectInHandler", effectInHandler, `^1; kill at Thing/user.Change returns#1$`},
		{"CheckThenAct", checkThenAct, `^1; delay at [^;]*$`},
		{"GoField", goField, `^1; evict at Thing/invoices.Change returns#1$`},
		{"RandomKeys", randomKeys, `^1; evict at Thing/\*.Change returns#1$`},
		{"AtLeastOnce", atLeastOnce, `^1; kill at stored Thing/likes#1$`},
		{"VariableOfStep", variableOfStep, `^1; (kill|rerun) at [^;]*$`},
		{"NewStep", newStep, `^1; deploy at [^;]*$`},
		{"LastStepBesidePoller", lastStepBesidePoller, `^1; deploy at [^;]*$`},
		{"NoWayBack", noWayBack, `deploy at .*; roll-back at `},
		{"Overtaking", overtaking, `^1; [^;]*$`},
		{"OrderOfQueue", orderOfQueue, `^1; [^;]*$`},
		{"LateTimer", lateTimer, `^1; [^;]*$`},
		{"WatchAsEvents", watchAsEvents, `^1; [^;]*$`},
		{"CompensationAfterStep", compensationAfterStep, `^1; [^;]*$`},
		{"RetryAfterTimeout", retryAfterTimeout, `^1; timeout at ann calls Thing/ann.Change#1$`},
		{"ConsumerWithoutKey", consumerWithoutKey, `^1; crash at consumer has called Thing/stock.Change#1$`},
		{"ConsumerInAtomically", consumerInAtomically, `^1; crash at consumer has called Atomically#1$`},
		{"BesideHeartbeat", besideHeartbeat, `^1; kill at step Order/17 pay ends#1$`},
		{"InSecondSettle", inSecondSettle, `^1; kill at step Order/17 pay ends#1$`},
		{"BetweenSettles", betweenSettles, `^1; lose-request at outside mail#1$`},
		{"WeakWriteAfterSettle", weakWriteAfterSettle, `^1; kill at stored Thing/likes#1$`},
		{"PollingWorker", pollingWorker, `^1; [^;]* outside mail#1$`},
		{"AckBeforeWork", ackBeforeWork, `^1; crash at consumer has called outside ack#1$`},
		{"StreamWithGap", streamWithGap, `^1; [^;]*$`},
		{"InTimeForRetries", inTimeForRetries, `^1; kill at step Order/17 pay ends#1$`},
		{"ServiceInTimeForRetries", serviceInTimeForRetries, `^1; lose-reply at outside start#1$`},
		{"UserAfterRetries", userAfterRetries, `^1; kill at stored Thing/likes#1$`},
		{"LateStep", lateStep, `^1; pause at step Order/17 paid begins#1$`},
		{"LateStepWithTimeout", lateStepWithTimeout, `^1; pause at step Order/17 paid begins#1$`},
		{"LateStepOnOneNode", lateStepOnOneNode, `^1; pause at step Order/17 paid begins#1$`},
		{"LateChargeBesidePoller", lateChargeBesidePoller, `^1; pause at step Order/last pay begins#1$`},
		{"RandomSteps", randomSteps, `^1; pause at step Order/\* \* begins#1$`},
		{"GivesUp", givesUp, `^1(; lose-reply at outside start#[123]){3}$`},
		{"RewardForUnstoredScore", rewardForUnstoredScore, `^1; lose-unstored at Match/1 before its commit#1$`},
		{"TicketsFromUnstoredScore", ticketsFromUnstoredScore, `^1; lose-unstored at Match/1 before Score#1$`},
		{"RefundWithoutKey", refundWithoutKey, `^[0-9]+; [^;]*; [^;]*$`},
		{"ThirdAttempt", thirdAttempt, `^[0-9]+; [^;]*; [^;]*$`},
	}
}

// keyIf returns the key of a step, or a new one for each attempt.
func keyIf(isMended bool, key string) string {
	if isMended {
		return key
	}
	return rand.Text()
}

func stepWithoutKey(s *cajuntest.Sim, isMended bool) {
	card := newService(s, "charge")
	fulfil(s, s.Start(3, orders(func(p *process) error {
		return p.Step("pay", func(ctx context.Context, key string) error { return card.call(ctx, keyIf(isMended, key)) })
	})))
	s.Settle(time.Minute)
	card.want(1)
}

func effectInHandler(s *cajuntest.Sim, isMended bool) {
	mail := newService(s, "mail")
	client := s.Start(3, orders(func(p *process) error { return p.Step("mail", mail.call) }),
		things(func(ctx context.Context, a *thing, r *value) error {
			a.state.Text = r.Text
			if isMended {
				return pids.NewOrderPid(a.self, r.Text).Fulfil(ctx, r)
			}
			return mail.call(ctx, rand.Text())
		}))
	s.Go("ann", func(ctx context.Context) { _, _ = pids.NewThingPid(client, "user").Change(ctx, &value{Text: "ann"}) })
	s.Settle(time.Minute)
	mail.want(1)
}

func checkThenAct(s *cajuntest.Sim, isMended bool) {
	client := s.Start(3, things(func(_ context.Context, a *thing, r *value) error { a.state.Text = r.Text; return nil }))
	seat := pids.NewThingPid(client, "seat")
	sold := make(chan string, 2)
	for i, name := range []string{"ann", "bob"} {
		buy := func(ctx context.Context) error {
			if v, err := seat.Get(ctx, &value{}); err != nil || v.Text != "" {
				return errors.Join(err, errors.New("not free"))
			}
			return second(seat.Change(ctx, &value{Text: name}))
		}
		s.Go(name, func(ctx context.Context) {
			s.Sleep(ctx, time.Duration(i)*500*time.Millisecond)
			if (isMended && cajun.Atomically(ctx, client, buy) == nil) || (!isMended && buy(ctx) == nil) {
				sold <- name
			}
		})
	}
	s.Settle(0)
	if len(sold) != 1 {
		s.Errorf("the seat is sold %d times", len(sold))
	}
}

func goField(s *cajuntest.Sim, isMended bool)    { numberInvoices(s, isMended, "invoices") }
func randomKeys(s *cajuntest.Sim, isMended bool) { numberInvoices(s, isMended, rand.Text()) }

func numberInvoices(s *cajuntest.Sim, isMended bool, key string) {
	client := s.Start(3, things(func(ctx context.Context, a *thing, _ *value) error {
		if isMended {
			a.field = a.state.Number
		}
		a.field++
		a.state.Number = a.field
		return a.rows.Log.Append(ctx, &value{Cents: a.field})
	}))
	s.Go("ann", func(ctx context.Context) {
		for want := range int64(3) {
			if v, err := pids.NewThingPid(client, key).Change(ctx, &value{}); v.GetNumber() != want+1 {
				s.Fatalf("invoice %d has the number %d (error: %v)", want+1, v.GetNumber(), err)
			}
		}
	})
}

func atLeastOnce(s *cajuntest.Sim, isMended bool) {
	likes := pids.NewThingPid(s.Start(3, things(adding)), "likes")
	like := likes.Count
	if isMended {
		like = likes.Change
	}
	s.Go("ann", func(ctx context.Context) { must(s, second(like(ctx, &value{}))) })
	s.Settle(0)
	wantState(s, likes, &value{Number: 1})
}

func variableOfStep(s *cajuntest.Sim, isMended bool) {
	parcel := newService(s, "parcel")
	fulfil(s, s.Start(3, orders(func(p *process) error {
		var address string
		stored, err := cajun.Step(p, "look up", func(context.Context, string) (string, error) { address = "Oslo"; return address, nil })
		if isMended {
			address = stored
		}
		return errors.Join(err, p.Step("ship", func(ctx context.Context, _ string) error { return parcel.call(ctx, address) }))
	})))
	s.Settle(0)
	parcel.want(1)
	if !parcel.keys["Oslo"] {
		s.Error("the parcel has no address")
	}
}

func newStep(s *cajuntest.Sim, isMended bool) {
	check := newService(s, "check")
	card := newService(s, "charge")
	parcel := newService(s, "parcel")
	old := func(p *process) error {
		if err := p.Step("pay", card.call); err != nil {
			return err
		}
		p.Sleep("cool off", time.Hour)
		return p.Step("ship", parcel.call)
	}
	client := s.Start(3, orders(old), cajun.WithProcessVersion(pids.OrderPid.Fulfil, 0))
	s.Next(orders(func(p *process) error {
		if !isMended || p.Version() >= 1 {
			if err := p.Step("check", check.call); err != nil {
				return err
			}
		}
		return old(p)
	}))
	fulfil(s, client)
	s.Settle(2 * time.Hour)
	card.want(1)
	parcel.want(1)
}

// noWayBack moves a balance to another field. The old program does not know that field.
func noWayBack(s *cajuntest.Sim, isMended bool) {
	account := pids.NewThingPid(s.Start(1, things(adding)), "ann")
	s.Next(things(func(_ context.Context, a *thing, _ *value) error {
		if isMended {
			a.state.Number++
			a.state.Cents = a.state.Number
		} else {
			a.state.Cents = a.state.Cents + a.state.Number + 1
			a.state.Number = 0
		}
		return nil
	}))
	s.Go("ann", func(ctx context.Context) {
		for want := range int64(2) {
			if v, err := account.Change(ctx, &value{}); max(v.GetNumber(), v.GetCents()) != want+1 {
				s.Fatalf("the balance is {%v} after %d deposits (error: %v)", v, want+1, err)
			}
		}
	})
}

// overtaking tells a ledger of an invoice, and lets another actor tell it of the payment.
func overtaking(s *cajuntest.Sim, isMended bool) {
	client := s.Start(3, things(func(ctx context.Context, a *thing, r *value) error {
		switch a.self.Key() {
		case "shop":
			return errors.Join(a.pid("ledger").Tell(ctx, &value{Cents: 5}), a.pid("bank").Tell(ctx, r))
		case "bank":
			return a.pid("ledger").Tell(ctx, &value{Cents: -5})
		}
		a.state.Cents += r.Cents
		if !isMended {
			a.state.Cents = max(a.state.Cents, 0) // a payment without an invoice
		}
		return nil
	}))
	s.Go("ann", func(ctx context.Context) { must(s, second(pids.NewThingPid(client, "shop").Change(ctx, &value{}))) })
	s.Settle(0)
	wantState(s, pids.NewThingPid(client, "ledger"), &value{})
}

// orderOfQueue needs the order of two senders, whose elements pass each other if one fails.
func orderOfQueue(s *cajuntest.Sim, isMended bool) {
	status := ""
	client := s.Start(3, things(func(ctx context.Context, a *thing, r *value) error {
		if hook := a.pid("hook"); a.self.Key() != "hook" && isMended {
			return hook.EnqueueInOrder(ctx, r)
		} else if a.self.Key() != "hook" {
			return hook.Enqueue(ctx, r)
		}
		return s.Outside(ctx, "webhook", func() { status = r.Text })
	}))
	s.Go("ann", func(ctx context.Context) {
		for _, text := range []string{"paid", "shipped"} {
			must(s, second(pids.NewThingPid(client, text).Change(ctx, &value{Text: text})))
			s.Sleep(ctx, 20*time.Millisecond)
			if isMended {
				s.Sleep(ctx, time.Minute) // two senders have no order
			}
		}
	})
	s.Settle(0)
	if status != "shipped" {
		s.Errorf("the customer sees %q", status)
	}
}

// lateTimer lets a reservation expire after a day. The payment comes a second earlier.
func lateTimer(s *cajuntest.Sim, isMended bool) {
	seat := pids.NewThingPid(s.Start(3, things(func(ctx context.Context, a *thing, r *value) error {
		switch {
		case r.Text == "reserved":
			a.state.Text = r.Text
			return cajun.Schedule(ctx, a.pid("seat").Tell, &value{Text: "free"}, cajun.Timer{Name: "expiry", After: 24 * time.Hour})
		case r.Text == "paid" && a.state.Text != "reserved" && isMended:
			return errors.New("the reservation has expired")
		case r.Text == "paid":
			a.state.Cents = 5
			if a.state.Text == "reserved" {
				a.state.Text = r.Text
			}
			return cajun.Unschedule(ctx, a.pid("seat"), "expiry")
		}
		a.state.Text = r.Text
		return nil
	})), "seat")
	s.Go("ann", func(ctx context.Context) {
		must(s, second(seat.Change(ctx, &value{Text: "reserved"})))
		s.Sleep(ctx, 24*time.Hour-time.Second)
		_, _ = seat.Change(ctx, &value{Text: "paid"})
	})
	s.Settle(time.Minute)
	if v, err := seat.Get(s.Context(), &value{}); err != nil || v.Text == "reserved" || (v.Text == "paid") != (v.Cents == 5) {
		s.Errorf("the seat is {%v} (error: %v)", v, err)
	}
}

// watchAsEvents counts the results of a watch, which may leave some out.
func watchAsEvents(s *cajuntest.Sim, isMended bool) {
	likes := pids.NewThingPid(s.Start(3, things(adding)), "likes")
	s.Go("page", func(ctx context.Context) {
		shown := int64(-1)
		for v, err := range cajun.Watch(ctx, likes.Get, &value{}) {
			if err != nil {
				continue
			}
			shown++
			if isMended {
				shown = v.Number
			}
			if v.Number == 2 {
				break
			}
		}
		if shown != 2 {
			s.Errorf("the page shows %d of 2 likes", shown)
		}
	})
	s.Go("ann", func(ctx context.Context) {
		for range 2 {
			time.Sleep(500 * time.Millisecond)
			must(s, second(likes.Change(ctx, &value{})))
		}
	})
}

// compensationAfterStep books a room while the guest cancels.
func compensationAfterStep(s *cajuntest.Sim, isMended bool) {
	isBooked := false
	isReleased := false
	client := s.Start(3, orders(func(p *process) error {
		release := func(p *process) error {
			return p.Step("release", func(ctx context.Context, _ string) error {
				return s.Outside(ctx, "release", func() { isReleased = true })
			})
		}
		if isMended {
			p.Compensate(release)
		}
		err := p.Step("book", func(ctx context.Context, _ string) error { return s.Outside(ctx, "book", func() { isBooked = true }) })
		if !isMended {
			p.Compensate(release)
		}
		p.Sleep("stay", 24*time.Hour)
		return err
	}))
	s.Go("ann", func(ctx context.Context) {
		trip := pids.NewOrderPid(client, "17")
		must(s, trip.Fulfil(ctx, &value{}))
		s.Sleep(ctx, time.Second)
		must(s, cajun.Cancel(ctx, trip.Fulfil))
	})
	s.Settle(time.Minute)
	if isBooked && !isReleased {
		s.Error("the room is still booked")
	}
}

func retryAfterTimeout(s *cajuntest.Sim, isMended bool) {
	account := pids.NewThingPid(s.Start(3, things(adding)), "ann")
	s.Go("ann", func(ctx context.Context) {
		if isMended {
			ctx = cajun.WithIdempotencyKey(ctx, "deposit 1")
		}
		for err := errors.ErrUnsupported; err != nil; {
			ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
			_, err = account.Change(ctx, &value{})
			cancel()
			if cajun.OutcomeOf(err) == guarantee.Answered && err != nil {
				s.Fatalf("the handler has returned no error, but the caller gets %v", err)
			}
		}
	})
	s.Settle(0)
	wantState(s, account, &value{Number: 1})
}

// consumerWithoutKey reads events from a broker, and commits its offset after each.
func consumerWithoutKey(s *cajuntest.Sim, isMended bool) {
	stock := pids.NewThingPid(s.Start(3, things(adding)), "stock")
	offset := 0
	s.Worker("consumer", func(ctx context.Context) {
		for next := offset; next < 2; next++ {
			call := ctx
			if isMended {
				call = cajun.WithIdempotencyKey(ctx, fmt.Sprint("event ", next))
			}
			must(s, second(stock.Change(call, &value{})))
			offset = next + 1
		}
	})
	s.Settle(0)
	wantState(s, stock, &value{Number: 2})
}

func consumerInAtomically(s *cajuntest.Sim, isMended bool) {
	client := s.Start(1, things(adding))
	stock := pids.NewThingPid(client, "stock")
	isDone := false
	s.Worker("consumer", func(ctx context.Context) {
		if !isDone {
			must(s, cajun.Atomically(ctx, client, func(ctx context.Context) error {
				return second(stock.Change(cajun.WithIdempotencyKey(ctx, keyIf(isMended, "event 1")), &value{}))
			}))
			isDone = true
		}
	})
	s.Settle(0)
	wantState(s, stock, &value{Number: 1})
}

func lateStep(s *cajuntest.Sim, isMended bool)          { statuses{nodes: 3}.tell(s, isMended) }
func lateStepOnOneNode(s *cajuntest.Sim, isMended bool) { statuses{nodes: 1}.tell(s, isMended) }
func randomSteps(s *cajuntest.Sim, isMended bool) {
	statuses{nodes: 3, id: rand.Text()}.tell(s, isMended)
}

// lateStepWithTimeout has steps whose deadline passes during a pause.
func lateStepWithTimeout(s *cajuntest.Sim, isMended bool) {
	statuses{nodes: 3, timeout: 5 * time.Second}.tell(s, isMended)
}

// statuses is a process that tells a service two statuses, and the last request wins. The names of its steps end with the ID.
type statuses struct {
	nodes   int
	id      string
	timeout time.Duration
}

func (c statuses) tell(s *cajuntest.Sim, isMended bool) {
	if isMended {
		s.LeaveOut("pause")
	}
	status := ""
	tell := func(p *process, text string) error {
		return p.With(cajun.StepOptions{Timeout: c.timeout}).Step(text+c.id, func(ctx context.Context, _ string) error {
			return s.Outside(ctx, "status", func() { status = text })
		})
	}
	fulfil(s, s.Start(c.nodes, orders(func(p *process) error { return errors.Join(tell(p, "paid"), tell(p, "shipped")) })))
	s.Settle(0)
	if status != "shipped" {
		s.Errorf("the status is %q", status)
	}
}

// givesUp takes a step without retries left for one without an effect.
func givesUp(s *cajuntest.Sim, isMended bool) {
	machine := newService(s, "start")
	refund := newService(s, "refund")
	fulfil(s, s.Start(3, orders(func(p *process) error {
		if isMended {
			return p.Step("start", machine.call)
		} else if p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 3}}).Step("start", machine.call) == nil {
			return nil
		}
		return p.Step("refund", refund.call)
	})))
	s.Settle(time.Minute)
	if len(machine.keys)+len(refund.keys) != 1 {
		s.Errorf("the machine has started %d times, with %d refunds", len(machine.keys), len(refund.keys))
	}
}

// refundWithoutKey has its mistake in code that only runs after a fault.
func refundWithoutKey(s *cajuntest.Sim, isMended bool) {
	hotel := newService(s, "hotel")
	refund := newService(s, "refund")
	fulfil(s, s.Start(3, orders(func(p *process) error {
		if p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}).Step("book", hotel.call) == nil {
			return nil
		}
		return p.Step("refund", func(ctx context.Context, key string) error { return refund.call(ctx, keyIf(isMended, key)) })
	})))
	s.Settle(time.Minute)
	if len(refund.keys) > 1 {
		refund.want(1)
	}
}

// thirdAttempt takes another provider after two failures, although the first one may have charged the card.
func thirdAttempt(s *cajuntest.Sim, isMended bool) {
	card := newService(s, "charge")
	fulfil(s, s.Start(3, orders(func(p *process) error {
		return p.Step("pay", func(ctx context.Context, key string) error {
			if !isMended && cajun.AttemptFrom(ctx).Number > 2 {
				key += " at the other provider"
			}
			return card.call(ctx, key)
		})
	})))
	s.Settle(time.Minute)
	card.want(1)
}
