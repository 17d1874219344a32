package seededbugs

import (
	"context"
	"iter"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// These scenarios have workers that never return, because they poll or read a stream.

// pollingWorker asks each second whether a timer has fired, and then sends a mail.
func pollingWorker(s *cajuntest.Sim, isMended bool) {
	mail := newService(s, "mail")
	isSent := false
	a := pids.NewThingPid(s.Start(1, things(adding)), "a")
	must(s, cajun.Schedule(s.Context(), a.Tell, &value{}, cajun.Timer{Name: "due", After: 30 * time.Second}))
	s.Worker("relay", func(ctx context.Context) {
		for {
			if v, _ := a.Get(ctx, &value{}); v.GetNumber() > 0 && !isSent {
				isSent = mail.call(ctx, keyIf(isMended, "due")) == nil
			}
			s.Sleep(ctx, time.Second)
		}
	})
	s.Settle(time.Minute)
	mail.want(1)
}

// slowPoller needs more time than Settle lets pass, for each of its events.
func slowPoller(s *cajuntest.Sim) {
	stock := pids.NewThingPid(s.Start(1, things(adding)), "stock")
	var broker []string
	s.Worker("consumer", func(ctx context.Context) {
		for ; ctx.Err() == nil; s.Sleep(ctx, time.Hour) {
			var events []string
			if s.Outside(ctx, "fetch", func() { events = broker }) == nil && len(events) > 0 {
				must(s, second(stock.Change(cajun.WithIdempotencyKey(ctx, events[0]), &value{})))
				broker = events[1:]
			}
		}
	})
	for i, events := range [][]string{{"a", "b", "c", "d", "e", "f", "g"}, {"h"}} {
		s.Go("producer", func(ctx context.Context) {
			for s.Outside(ctx, "publish", func() { broker = events }) != nil {
				s.Sleep(ctx, time.Second)
			}
		})
		s.Settle(0)
		wantState(s, stock, &value{Number: int64(7 + i)})
	}
}

// ackBeforeWork loses an event if its worker crashes behind the acknowledgement. Many polls come before that.
func ackBeforeWork(s *cajuntest.Sim, isMended bool) {
	stock := pids.NewThingPid(s.Start(1, things(adding)), "stock")
	isQueued := false
	s.Worker("consumer", func(ctx context.Context) {
		for ; ; s.Sleep(ctx, time.Second) {
			hasEvent := false
			if s.Outside(ctx, "fetch", func() { hasEvent = isQueued }) != nil || !hasEvent {
				continue
			}
			work := func() { must(s, second(stock.Change(cajun.WithIdempotencyKey(ctx, "event"), &value{}))) }
			if isMended {
				work()
			}
			_ = s.Outside(ctx, "ack", func() { isQueued = false })
			work()
		}
	})
	s.Go("producer", func(ctx context.Context) {
		for s.Sleep(ctx, 10*time.Minute); s.Outside(ctx, "publish", func() { isQueued = true }) != nil; {
		}
	})
	s.Settle(0)
	wantState(s, stock, &value{Number: 1})
}

// lastStepBesidePoller renames the last step of a process. A worker makes each run so long that the budget ends early.
func lastStepBesidePoller(s *cajuntest.Sim, isMended bool) {
	card := newService(s, "charge")
	program := func(isNext bool) cajun.Option {
		return orders(func(p *process) error {
			name := "pay"
			for _, earlier := range []string{"a", "b", "c"} {
				if err := p.Step(earlier, func(context.Context, string) error { return nil }); err != nil {
					return err
				}
			}
			if isNext && !isMended {
				name = "charge"
			}
			err := p.Step(name, func(ctx context.Context, _ string) error { return card.call(ctx, "order") })
			p.Sleep("use", time.Hour)
			return err
		})
	}
	client := s.Start(3, program(false))
	s.Next(program(true))
	s.Worker("idler", func(ctx context.Context) {
		for ; ; s.Sleep(ctx, time.Minute) {
			_ = s.Outside(ctx, "fetch", func() {})
		}
	})
	fulfil(s, client)
	s.Settle(3 * time.Hour)
	card.want(1)
}

// pollerAfterPause has stood still for long when the second Settle begins.
func pollerAfterPause(s *cajuntest.Sim) {
	s.Start(1)
	var isQueued atomic.Bool
	s.Worker("consumer", func(ctx context.Context) {
		for ; ; s.Sleep(ctx, time.Second) {
			isQueued.Store(false)
		}
	})
	for i := range 5 {
		s.Settle(0)
		if isQueued.Load() {
			s.Fatal("Settle has not waited for the consumer")
		}
		time.Sleep(2*time.Minute + time.Duration(i)*200*time.Millisecond)
		isQueued.Store(true)
	}
	s.Settle(0)
	time.Sleep(10 * time.Second)
	isQueued.Store(true)
	s.Sleep(s.Context(), time.Minute)
	if isQueued.Load() {
		s.Fatal("the time has passed without the consumer")
	}
}

// readsBesidePoller changes nothing for a long time.
func readsBesidePoller(s *cajuntest.Sim) {
	a := pids.NewThingPid(s.Start(1, things(adding)), "a")
	s.Worker("idler", func(ctx context.Context) {
		for {
			s.Sleep(ctx, time.Minute)
		}
	})
	for range 4 {
		time.Sleep(10 * time.Minute)
		_, _ = a.Get(s.Context(), &value{})
	}
}

// pollerMovesNoTime polls while Settle waits for a user in time.Sleep.
func pollerMovesNoTime(s *cajuntest.Sim) {
	s.Start(1)
	s.Worker("idler", func(ctx context.Context) {
		for {
			s.Sleep(ctx, time.Minute)
		}
	})
	s.Go("ann", func(context.Context) {
		began := s.Now()
		time.Sleep(time.Minute)
		if s.Now().Sub(began) > time.Hour {
			s.Errorf("%v have passed", s.Now().Sub(began))
		}
	})
}

// writingWorker changes a state in each round.
func writingWorker(s *cajuntest.Sim) {
	s.LeaveOut("crash")
	a := pids.NewThingPid(s.Start(1, things(adding)), "a")
	sent := int64(0)
	s.Worker("sensor", func(ctx context.Context) {
		for {
			must(s, second(a.Change(ctx, &value{})))
			sent++
			s.Sleep(ctx, time.Minute)
		}
	})
	s.Settle(0)
	before := sent
	time.Sleep(2 * time.Minute)
	wantState(s, a, &value{Number: before})
}

// streamer streams its sum. With isMended, a stream begins with the present one.
type streamer struct {
	probev1cajun.UnimplementedCounter
	state    *probev1.CounterState
	sums     cajun.Topic[*probev1.AddReply]
	isMended bool
}

func (c *streamer) AddOnce(ctx context.Context, _ *probev1.AddRequest) (*probev1.AddReply, error) {
	c.state.Sum++
	return &probev1.AddReply{}, c.sums.Publish(ctx, &probev1.AddReply{Sum: c.state.Sum})
}

func (c *streamer) Watch(ctx context.Context, _ *probev1.GetRequest) (iter.Seq2[*probev1.AddReply, error], error) {
	if c.isMended {
		return c.sums.Subscribe(ctx, &probev1.AddReply{Sum: c.state.Sum}), nil
	}
	return c.sums.Subscribe(ctx), nil
}

// streamWithGap opens a stream again after its end, and misses what has happened in between.
func streamWithGap(s *cajuntest.Sim, isMended bool) {
	a := probev1cajun.NewCounterPid(s.Start(1, probev1cajun.HostCounter(func(_ *cajun.Self, state *probev1.CounterState) (*streamer, error) {
		return &streamer{state: state, isMended: isMended}, nil
	})), "a")
	var shown atomic.Int64
	opened := make(chan bool, 1)
	s.Worker("display", func(ctx context.Context) {
		for ; ; s.Sleep(ctx, time.Second) {
			sums, err := a.Watch(ctx, &probev1.GetRequest{})
			if err != nil {
				continue
			}
			select {
			case opened <- true:
			default:
			}
			for v, err := range sums {
				if err == nil {
					shown.Store(v.GetSum())
				}
			}
		}
	})
	s.Go("ann", func(ctx context.Context) {
		<-opened
		must(s, second(a.AddOnce(ctx, &probev1.AddRequest{})))
	})
	s.Settle(0)
	if shown.Load() != 1 {
		s.Errorf("the display shows %d", shown.Load())
	}
}
