package messages

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// A gauge records the readings that it gets. Its handlers need a service, and fail for negative readings.
var (
	gaugeKind    = &cajun.Kind{Name: "post.v1.Gauge", Delivery: guarantee.ExactlyOnce}
	gaugeRecord  = cajun.NewOneWay[*number](gaugeKind, "Record", cajun.MethodOptions{})
	gaugeCorrect = cajun.NewOneWay[*number](gaugeKind, "Correct", cajun.MethodOptions{})
	gaugeEnqueue = cajun.NewOneWay[*number](gaugeKind, "Enqueue", cajun.MethodOptions{Queue: &cajun.QueueOptions{}})
	// The first failure of Seldom makes a dead letter, whose only retry follows after an hour.
	gaugeSeldom = cajun.NewOneWay[*number](gaugeKind, "Seldom", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 2}})
	gaugeRun    = cajun.NewMethod[*number, *number](gaugeKind, "Run", cajun.MethodOptions{})
	gaugeLatest = cajun.NewMethod[*number, *number](gaugeKind, "Latest", cajun.MethodOptions{})
)

type gauge struct {
	*gauges
	self  *cajun.Self
	state *number
}

// gaugePid is a Pid as the generator writes it.
type gaugePid struct{ cajun.Pid }

func (p gaugePid) Record(ctx context.Context, r *number) error {
	return gaugeRecord.Send(ctx, p.Pid, r)
}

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

// gauges is a cluster in which the gauge "main" gets readings.
type gauges struct {
	*harness.World
	// code is what Run does next.
	code func(context.Context, *cajun.Self) error

	mu             sync.Mutex
	isDown, panics bool
	attempts       map[int64]int
	recorded       []int64
}

func startGauges(t *testing.T) *gauges {
	w := &gauges{attempts: make(map[int64]int)}
	spawn := func(self *cajun.Self, s *number) (*gauge, error) { return &gauge{w, self, s}, nil }
	w.World = harness.Start(t, 3, harness.Quiet(), cajun.HostWithState(gaugeKind, spawn,
		cajun.HandleOneWay(gaugeRecord, (*gauge).Record), cajun.HandleOneWay(gaugeCorrect, (*gauge).Record),
		cajun.HandleOneWay(gaugeEnqueue, (*gauge).Record), cajun.HandleOneWay(gaugeSeldom, (*gauge).Seldom),
		cajun.Handle(gaugeRun, (*gauge).Run), cajun.Handle(gaugeLatest, (*gauge).Latest)))
	return w
}

func (w *gauges) setDown(isDown bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.isDown = isDown
}

// in runs code in a handler of a gauge.
func (w *gauges) in(key string, code func(context.Context, *cajun.Self) error) {
	w.Helper()
	w.code = code
	_, err := gaugeRun.Call(w.Context(), cajun.NewPid(w.Client(), gaugeKind, key), new(number))
	w.Must(err)
}

func (w *gauges) wantRecorded(want ...int64) {
	w.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Equal(w.recorded, want) {
		w.Errorf("the gauge has recorded %v, want %v", w.recorded, want)
	}
}

func (w *gauges) attemptsOf(reading int64) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.attempts[reading]
}

func (w *gauges) deadLetters() []cajun.DeadLetter {
	w.Helper()
	return listDeadLetters(w.World, w.Client(), gaugeKind.Name)
}

// A route sends a reading to the gauge "main".
type route func(w *gauges, method *cajun.OneWay[*number], reading int64)

func fromClient(w *gauges, method *cajun.OneWay[*number], reading int64) {
	w.Must(method.Send(w.Context(), cajun.NewPid(w.Client(), gaugeKind, "main"), wrapperspb.Int64(reading)))
}

func fromActor(key string) route {
	return func(w *gauges, method *cajun.OneWay[*number], reading int64) {
		w.in(key, func(ctx context.Context, self *cajun.Self) error {
			return method.Send(ctx, cajun.NewPid(self, gaugeKind, "main"), wrapperspb.Int64(reading))
		})
	}
}

func throughQueue(w *gauges, _ *cajun.OneWay[*number], reading int64) {
	fromClient(w, gaugeEnqueue, reading)
}

func throughSendAll(w *gauges, _ *cajun.OneWay[*number], reading int64) {
	w.in("sensor", func(ctx context.Context, _ *cajun.Self) error {
		return cajun.SendAll(ctx, gaugePid.Record, wrapperspb.Int64(reading), cajun.Keys{"main"})
	})
}

// onRoutes runs a test for each route. Unless all is true, it leaves out those that ignore the method.
func onRoutes(t *testing.T, all bool, test func(w *gauges, send route)) {
	routes := map[string]route{"client": fromClient, "other actor": fromActor("sensor"), "same actor": fromActor("main")}
	if all {
		routes["queue"] = throughQueue
		routes["SendAll"] = throughSendAll
	}
	for name, send := range routes {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { test(startGauges(t), send) })
		})
	}
}

// outage makes dead letters of some readings.
func (w *gauges) outage(send route, method *cajun.OneWay[*number], readings ...int64) {
	w.Helper()
	w.setDown(true)
	for _, reading := range readings {
		send(w, method, reading)
	}
	time.Sleep(time.Duration(len(readings)+1) * time.Minute)
	if got := len(w.deadLetters()); got == 0 {
		w.Fatal("there are no dead letters")
	}
}

func TestDeadLettersRunBeforeALaterMessage(t *testing.T) {
	onRoutes(t, true, func(w *gauges, send route) {
		w.outage(send, gaugeRecord, 1, -1, 2, 3)
		w.setDown(false)
		send(w, gaugeRecord, 4)
		time.Sleep(time.Second)
		w.wantRecorded(1, 2, 3, 4)
	})
}

func TestDeadLettersAreRetriedInOrder(t *testing.T) {
	onRoutes(t, true, func(w *gauges, send route) {
		w.outage(send, gaugeRecord, 1, 2, 3, 4, 5)
		w.setDown(false)
		time.Sleep(3 * time.Minute)
		w.wantRecorded(1, 2, 3, 4, 5)
		if left := w.deadLetters(); len(left) > 0 {
			w.Errorf("dead letters are left: %+v", left)
		}
	})
}

func TestDeadLetterRunsBeforeAnotherMethodAndTheNextCall(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 1)
		w.setDown(false)
		send(w, gaugeCorrect, 2)
		w.in("sensor", func(ctx context.Context, self *cajun.Self) error {
			got, err := gaugeLatest.Call(ctx, cajun.NewPid(self, gaugeKind, "main"), new(number))
			if err == nil && got.GetValue() != 2 {
				w.Errorf("the call has seen the reading %d", got.GetValue())
			}
			return err
		})
		w.wantRecorded(1, 2)
	})
}

func TestOrderOfDeadLettersSurvivesCrashes(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 1, 2)
		for node := range 3 {
			w.Crash(node)
			time.Sleep(30 * time.Second)
		}
		w.setDown(false)
		send(w, gaugeSeldom, 3)
		time.Sleep(time.Second)
		w.wantRecorded(1, 2, 3)
	})
}

func TestPoisonMessageGetsFewExtraAttempts(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.panics = true
		send(w, gaugeRecord, -1)
		time.Sleep(10 * time.Minute)
		before := w.attemptsOf(-1)

		var want []int64
		for reading := range int64(30) {
			send(w, gaugeRecord, reading)
			want = append(want, reading)
		}
		time.Sleep(100 * time.Millisecond)
		w.wantRecorded(want...)
		if extras := w.attemptsOf(-1) - before; extras == 0 || extras > attempt.MaxOvertaken+1 {
			w.Errorf("the poison message has got %d further attempts", extras)
		}
	})
}

func TestExtraAttemptsUseUpNoRetries(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 1, 2, 3)
		if got := w.attemptsOf(1); got != 3 {
			w.Errorf("the first message has got %d attempts, want its own and one before each later message", got)
		}
		for _, letter := range w.deadLetters() {
			if letter.Attempts != 1 || time.Until(letter.NextAttempt) < 50*time.Minute {
				w.Errorf("extra attempts have changed %+v", letter)
			}
		}
	})
}

func TestEndedDeadLettersGetNoExtraAttempt(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 1)
		w.Must(w.Client().Discard(w.Context(), w.deadLetters()[0]))
		w.outage(send, gaugeSeldom, 2)
		time.Sleep(time.Hour) // its retries are exhausted

		w.setDown(false)
		send(w, gaugeSeldom, 3)
		time.Sleep(time.Second)
		w.wantRecorded(3)
	})
}
