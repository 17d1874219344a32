package seededbugs

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const day = 24 * time.Hour

// TestNaturalScenarios runs correct scenarios that are hard for a simulation, each with the plan that is hardest for it.
func TestNaturalScenarios(t *testing.T) {
	for _, c := range []struct {
		name, plan string
		run        func(*cajuntest.Sim)
	}{
		{"NewKind", "1; deploy at ann calls Thing/a.Change#2; roll-back at stored Thing/a#3", newKind},
		{"LongPoll", "1", longPoll},
		{"LongStep", "1", longStep},
		{"LongLease", "1", longLease},
		{"WaitsForMail", "1", waitsForMail},
		{"EndlessWorker", "1; crash at consumer has called Thing/stock.Change#1", endlessWorker},
		{"PollingWorker", "1; crash at relay has called outside mail#1", func(s *cajuntest.Sim) { pollingWorker(s, true) }},
		{"SlowPoller", "1; lose-request at outside fetch#5", slowPoller},
		{"PollerAfterPause", "1", pollerAfterPause},
		{"ReadsBesidePoller", "1", readsBesidePoller},
		{"PollerMovesNoTime", "1", pollerMovesNoTime},
		{"WritingWorker", "1", writingWorker},
		{"ReadAfterSettle", "1", readAfterSettle},
		{"WorkerWithGoroutines", "1; crash at consumer has called Thing/0.Change#1", workerWithGoroutines},
		{"ReopenedStream", "1; kill at stored Counter/a#1", func(s *cajuntest.Sim) { streamWithGap(s, true) }},
		{"WatcherThinks", "1", watcherThinks},
		{"WrongClocks", "1; clock at ann calls Order/17.Fulfil#1; kill at step Order/17 begin ends#1", wrongClocks},
		{"UserSleepsInGo", "1", userSleepsInGo},
		{"RetriesInStep", "1; slow-request at outside charge#1; kill at stored Thing/a#1", retriesInStep},
	} {
		t.Run(c.name, func(t *testing.T) {
			cajuntest.Replay(t, c.plan, c.run)
			if thorough.On() {
				cajuntest.Simulate(t, c.run)
			}
		})
	}
}

// newKind has work of a kind that no node hosts after a rollback.
func newKind(s *cajuntest.Sim) {
	mail := newService(s, "mail")
	a := pids.NewThingPid(s.Start(1, things(adding)), "a")
	s.Next(things(func(ctx context.Context, a *thing, r *value) error {
		a.state.Number++
		a.state.Cents++
		return pids.NewOrderPid(a.self, fmt.Sprint(a.state.Number)).Fulfil(ctx, r)
	}), orders(func(p *process) error {
		p.Sleep("one", time.Hour)
		p.Sleep("two", time.Hour)
		return p.Step("mail", mail.call)
	}))
	s.Go("ann", func(ctx context.Context) {
		for range 2 {
			must(s, second(a.Change(ctx, &value{})))
			s.Sleep(ctx, time.Minute)
		}
	})
	s.Settle(day)
	v, err := a.Get(s.Context(), &value{})
	must(s, err)
	mail.want(int(v.Cents))
}

// longPoll never rests.
func longPoll(s *cajuntest.Sim) {
	provider := newService(s, "poll")
	fulfil(s, s.Start(1, orders(func(p *process) error {
		if err := p.Step("poll", func(ctx context.Context, key string) error {
			time.Sleep(20 * time.Second)
			return provider.call(ctx, key)
		}); err != nil {
			return err
		}
		return p.Continue(&value{})
	})))
	s.Settle(time.Minute)
}

func longStep(s *cajuntest.Sim) {
	mail := newService(s, "mail")
	fulfil(s, s.Start(1, orders(func(p *process) error {
		return p.With(cajun.StepOptions{Timeout: time.Hour}).Step("render", func(ctx context.Context, key string) error {
			select {
			case <-time.After(21 * time.Minute):
			case <-ctx.Done():
			}
			return mail.call(ctx, key)
		})
	})))
	s.Settle(2 * time.Hour)
	mail.want(1)
}

// longLease would lose its call if a node stood still for its lease.
func longLease(s *cajuntest.Sim) {
	s.LeaveOut("pause")
	a := pids.NewThingPid(s.Start(3, things(adding), cajun.WithLeaseTTL(30*time.Second)), "a")
	s.Go("ann", func(ctx context.Context) { must(s, second(a.Change(ctx, &value{}))) })
}

// waitsForMail has a user that needs the time of Settle.
func waitsForMail(s *cajuntest.Sim) {
	mail := make(chan bool, 9)
	fulfil(s, s.Start(1, orders(func(p *process) error {
		p.Sleep("wait", day)
		return p.Step("remind", func(ctx context.Context, _ string) error { return s.Outside(ctx, "mail", func() { mail <- true }) })
	})))
	s.Go("bob", func(context.Context) { <-mail })
	s.Settle(2 * day)
}

func endlessWorker(s *cajuntest.Sim) {
	stock := pids.NewThingPid(s.Start(1, things(adding)), "stock")
	broker := make(chan string, 1)
	broker <- "event 1"
	s.Worker("consumer", func(ctx context.Context) {
		for {
			select {
			case e := <-broker:
				must(s, second(stock.Change(cajun.WithIdempotencyKey(ctx, e), &value{})))
			case <-ctx.Done():
				s.Error("this comes after the end of the run")
				return
			}
		}
	})
	s.Settle(0)
	wantState(s, stock, &value{Number: 1})
}

func workerWithGoroutines(s *cajuntest.Sim) {
	client := s.Start(1, things(adding))
	s.Worker("consumer", func(ctx context.Context) {
		var all sync.WaitGroup
		var replies [2]*value
		for i := range replies {
			all.Go(func() {
				replies[i], _ = pids.NewThingPid(client, fmt.Sprint(i)).Change(cajun.WithIdempotencyKey(ctx, "e"), &value{})
			})
		}
		all.Wait()
		if replies[0].GetNumber()+replies[1].GetNumber() != 2 {
			s.Errorf("the replies are %v", replies)
		}
	})
}

// offers hosts things that are open for a day, and then expire unless a request has come.
func offers() cajun.Option {
	return things(func(ctx context.Context, a *thing, r *value) error {
		if r.Text == "open" {
			a.state.Text = r.Text
			return cajun.Schedule(ctx, a.pid("a").Tell, &value{Text: "expired"}, cajun.Timer{Name: "expiry", After: day})
		} else if a.state.Text == "open" {
			a.state.Text = r.Text
		}
		return nil
	})
}

// watcherThinks answers a moment after a change, while Settle lets days pass.
func watcherThinks(s *cajuntest.Sim) {
	a := pids.NewThingPid(s.Start(3, offers()), "a")
	must(s, cajun.Schedule(s.Context(), a.Tell, &value{Text: "open"}, cajun.Timer{Name: "opening", After: time.Hour}))
	s.Go("boss", func(ctx context.Context) {
		for v := range cajun.Watch(ctx, a.Get, &value{}) {
			if v.GetText() != "" {
				break
			}
		}
		time.Sleep(100 * time.Millisecond)
		must(s, second(a.Change(ctx, &value{Text: "approved"})))
	})
	s.Settle(2 * day)
	wantState(s, a, &value{Text: "approved"})
}

func userSleepsInGo(s *cajuntest.Sim) {
	a := pids.NewThingPid(s.Start(1, offers()), "a")
	s.Go("ann", func(ctx context.Context) {
		must(s, second(a.Change(ctx, &value{Text: "open"})))
		time.Sleep(2 * time.Minute)
		must(s, second(a.Change(ctx, &value{Text: "approved"})))
	})
	s.Settle(2 * day)
	wantState(s, a, &value{Text: "approved"})
}

// wrongClocks checks that no fault moves the cluster's time.
func wrongClocks(s *cajuntest.Sim) {
	began := time.Now()
	fulfil(s, s.Start(3, orders(func(p *process) error {
		return p.Step("begin", func(ctx context.Context, _ string) error {
			if off := cajun.Now(ctx).Sub(began); off.Abs() > 10*time.Minute {
				s.Errorf("the cluster's time is off by %v", off)
			}
			return nil
		})
	})))
}

// retriesInStep repeats a lost request without a pause, also on a node that is killed meanwhile.
func retriesInStep(s *cajuntest.Sim) {
	card := newService(s, "charge")
	client := s.Start(1, things(adding), orders(func(p *process) error {
		return p.Step("pay", func(ctx context.Context, key string) (err error) {
			for err = cajuntest.ErrOutside; errors.Is(err, cajuntest.ErrOutside); {
				err = card.call(ctx, key)
			}
			return err
		})
	}))
	fulfil(s, client)
	s.Go("bob", func(ctx context.Context) {
		time.Sleep(time.Second)
		must(s, second(pids.NewThingPid(client, "a").Change(ctx, &value{})))
	})
	s.Settle(0)
	card.want(1)
}
