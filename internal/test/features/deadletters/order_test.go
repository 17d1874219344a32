package deadletters

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// A gauge records the readings that it gets. Its handlers need a service, and fail for negative readings.
var (
	gauges  = &cajun.Kind{Name: "post.v1.Gauge", Delivery: guarantee.ExactlyOnce}
	record  = cajun.NewOneWay[*number](gauges, "Record", cajun.MethodOptions{})
	correct = cajun.NewOneWay[*number](gauges, "Correct", cajun.MethodOptions{})
	enqueue = cajun.NewOneWay[*number](gauges, "Enqueue", cajun.MethodOptions{Queue: &cajun.QueueOptions{}})
	// The first failure of Seldom makes a dead letter, whose only retry follows after an hour.
	seldom = cajun.NewOneWay[*number](gauges, "Seldom", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 2}})
	run    = cajun.NewMethod[*number, *number](gauges, "Run", cajun.MethodOptions{})
	latest = cajun.NewMethod[*number, *number](gauges, "Latest", cajun.MethodOptions{})
)

type gauge struct {
	*plant
	self  *cajun.Self
	state *number
}

// gaugePid is a Pid as the generator writes it.
type gaugePid struct{ cajun.Pid }

func (p gaugePid) Record(ctx context.Context, r *number) error { return record.Send(ctx, p.Pid, r) }

func (g *gauge) Record(_ context.Context, r *number) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.attempts[r.GetValue()]++
	if r.GetValue() < 0 && g.panics {
		panic("the reading is negative")
	}
	if g.isDown || r.GetValue() < 0 {
		return errors.New("the reading cannot be checked")
	}
	g.state.Value = r.GetValue()
	g.recorded = append(g.recorded, r.GetValue())
	return nil
}

func (g *gauge) Seldom(ctx context.Context, r *number) error {
	if err := g.Record(ctx, r); err != nil {
		return cajun.RetryIn(err, time.Hour)
	}
	return nil
}

func (g *gauge) Run(ctx context.Context, r *number) (*number, error) { return r, g.code(ctx, g.self) }

func (g *gauge) Latest(context.Context, *number) (*number, error) { return g.state, nil }

// plant is a cluster in which the gauge "main" gets readings.
type plant struct {
	*cajuntest.Cluster
	t *testing.T
	// code is what Run does next.
	code func(context.Context, *cajun.Self) error

	mu             sync.Mutex
	isDown, panics bool
	attempts       map[int64]int
	recorded       []int64
}

func startPlant(t *testing.T) *plant {
	p := &plant{t: t, attempts: make(map[int64]int)}
	spawn := func(self *cajun.Self, s *number) (*gauge, error) { return &gauge{p, self, s}, nil }
	p.Cluster = neutral.Start(t, 3, cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.HostWithState(gauges, spawn,
		cajun.HandleOneWay(record, (*gauge).Record), cajun.HandleOneWay(correct, (*gauge).Record),
		cajun.HandleOneWay(enqueue, (*gauge).Record), cajun.HandleOneWay(seldom, (*gauge).Seldom),
		cajun.Handle(run, (*gauge).Run), cajun.Handle(latest, (*gauge).Latest)))
	return p
}

func (p *plant) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *plant) setDown(isDown bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isDown = isDown
}

// in runs code in a handler of a gauge.
func (p *plant) in(key string, code func(context.Context, *cajun.Self) error) {
	p.t.Helper()
	p.code = code
	_, err := run.Call(neutral.Context(p.t), cajun.NewPid(p.Client(), gauges, key), new(number))
	p.must(err)
}

func (p *plant) wantRecorded(want ...int64) {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(p.recorded, want) {
		p.t.Errorf("the gauge has recorded %v, want %v", p.recorded, want)
	}
}

func (p *plant) attemptsOf(reading int64) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.attempts[reading]
}

func (p *plant) letters() (all []cajun.DeadLetter) {
	p.t.Helper()
	for letter, err := range p.Client().DeadLetters(neutral.Context(p.t), gauges.Name) {
		p.must(err)
		all = append(all, letter)
	}
	return all
}

// A route sends a reading to the gauge "main".
type route func(p *plant, method *cajun.OneWay[*number], reading int64)

func fromClient(p *plant, method *cajun.OneWay[*number], reading int64) {
	p.must(method.Send(neutral.Context(p.t), cajun.NewPid(p.Client(), gauges, "main"), wrapperspb.Int64(reading)))
}

func fromActor(key string) route {
	return func(p *plant, method *cajun.OneWay[*number], reading int64) {
		p.in(key, func(ctx context.Context, self *cajun.Self) error {
			return method.Send(ctx, cajun.NewPid(self, gauges, "main"), wrapperspb.Int64(reading))
		})
	}
}

func throughQueue(p *plant, _ *cajun.OneWay[*number], reading int64) { fromClient(p, enqueue, reading) }

func toAll(p *plant, _ *cajun.OneWay[*number], reading int64) {
	p.in("sensor", func(ctx context.Context, _ *cajun.Self) error {
		return cajun.SendAll(ctx, gaugePid.Record, wrapperspb.Int64(reading), cajun.Keys{"main"})
	})
}

// onRoutes runs a test for each route. Unless all is true, it leaves out those that ignore the method.
func onRoutes(t *testing.T, all bool, test func(p *plant, send route)) {
	routes := map[string]route{"client": fromClient, "other actor": fromActor("sensor"), "same actor": fromActor("main")}
	if all {
		routes["queue"] = throughQueue
		routes["SendAll"] = toAll
	}
	for name, send := range routes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) { test(startPlant(t), send) })
		})
	}
}

// outage makes dead letters of some readings.
func (p *plant) outage(send route, method *cajun.OneWay[*number], readings ...int64) {
	p.t.Helper()
	p.setDown(true)
	for _, reading := range readings {
		send(p, method, reading)
	}
	time.Sleep(time.Duration(len(readings)+1) * time.Minute)
	if got := len(p.letters()); got == 0 {
		p.t.Fatal("there are no dead letters")
	}
}

func TestDeadLettersRunBeforeALaterMessage(t *testing.T) {
	onRoutes(t, true, func(p *plant, send route) {
		p.outage(send, record, 1, -1, 2, 3)
		p.setDown(false)
		send(p, record, 4)
		time.Sleep(time.Second)
		p.wantRecorded(1, 2, 3, 4)
	})
}

func TestDeadLettersAreRetriedInOrder(t *testing.T) {
	onRoutes(t, true, func(p *plant, send route) {
		p.outage(send, record, 1, 2, 3, 4, 5)
		p.setDown(false)
		time.Sleep(3 * time.Minute)
		p.wantRecorded(1, 2, 3, 4, 5)
		if left := p.letters(); len(left) > 0 {
			p.t.Errorf("dead letters are left: %+v", left)
		}
	})
}

func TestDeadLetterRunsBeforeAnotherMethodAndTheNextCall(t *testing.T) {
	onRoutes(t, false, func(p *plant, send route) {
		p.outage(send, seldom, 1)
		p.setDown(false)
		send(p, correct, 2)
		p.in("sensor", func(ctx context.Context, self *cajun.Self) error {
			got, err := latest.Call(ctx, cajun.NewPid(self, gauges, "main"), new(number))
			if err == nil && got.GetValue() != 2 {
				p.t.Errorf("the call has seen the reading %d", got.GetValue())
			}
			return err
		})
		p.wantRecorded(1, 2)
	})
}

func TestOrderOfDeadLettersSurvivesCrashes(t *testing.T) {
	onRoutes(t, false, func(p *plant, send route) {
		p.outage(send, seldom, 1, 2)
		for node := range 3 {
			p.Kill(node)
			p.Restart(node)
			time.Sleep(30 * time.Second)
		}
		p.setDown(false)
		send(p, seldom, 3)
		time.Sleep(time.Second)
		p.wantRecorded(1, 2, 3)
	})
}

func TestPoisonMessageGetsFewExtraAttempts(t *testing.T) {
	onRoutes(t, false, func(p *plant, send route) {
		p.panics = true
		send(p, record, -1)
		time.Sleep(10 * time.Minute)
		before := p.attemptsOf(-1)

		var want []int64
		for reading := range int64(30) {
			send(p, record, reading)
			want = append(want, reading)
		}
		time.Sleep(100 * time.Millisecond)
		p.wantRecorded(want...)
		if extras := p.attemptsOf(-1) - before; extras == 0 || extras > attempt.MaxOvertaken+1 {
			p.t.Errorf("the poison message has got %d further attempts", extras)
		}
	})
}

func TestExtraAttemptsUseUpNoRetries(t *testing.T) {
	onRoutes(t, false, func(p *plant, send route) {
		p.outage(send, seldom, 1, 2, 3)
		if got := p.attemptsOf(1); got != 3 {
			p.t.Errorf("the first message has got %d attempts, want its own and one before each later message", got)
		}
		for _, letter := range p.letters() {
			if letter.Attempts != 1 || time.Until(letter.NextAttempt) < 50*time.Minute {
				p.t.Errorf("extra attempts have changed %+v", letter)
			}
		}
	})
}

func TestEndedDeadLettersGetNoExtraAttempt(t *testing.T) {
	onRoutes(t, false, func(p *plant, send route) {
		p.outage(send, seldom, 1)
		p.must(p.Client().Discard(neutral.Context(p.t), p.letters()[0]))
		p.outage(send, seldom, 2)
		time.Sleep(time.Hour) // its retries are exhausted

		p.setDown(false)
		send(p, seldom, 3)
		time.Sleep(time.Second)
		p.wantRecorded(3)
	})
}
