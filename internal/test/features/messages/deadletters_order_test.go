package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"connectrpc.com/connect/v2"
	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"google.golang.org/protobuf/proto"
)

// A gauge records the readings that it gets. Its handlers need a service for negative readings.
var (
	gaugeKind    = &cajun.Kind{Name: "post.v1.Gauge", Delivery: guarantee.ExactlyOnce, Shards: 4}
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
	if r.GetValue() < 0 && g.failure != nil {
		return g.failure
	}
	g.state.Value = r.GetValue()
	g.recorded[g.self.Key()] = append(g.recorded[g.self.Key()], r.GetValue())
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

	mu sync.Mutex
	// failure is the error of the service, or nil.
	failure  error
	attempts map[int64]int
	recorded map[string][]int64
}

func startGauges(t *testing.T, opts ...cajun.Option) *gauges {
	w := &gauges{attempts: make(map[int64]int), recorded: make(map[string][]int64)}
	spawn := func(self *cajun.Self, s *number) (*gauge, error) { return &gauge{w, self, s}, nil }
	w.World = harness.Start(t, 3, append(opts, harness.Quiet(), cajun.HostWithState(gaugeKind, spawn,
		cajun.HandleOneWay(gaugeRecord, (*gauge).Record), cajun.HandleOneWay(gaugeCorrect, (*gauge).Record),
		cajun.HandleOneWay(gaugeEnqueue, (*gauge).Record), cajun.HandleOneWay(gaugeSeldom, (*gauge).Seldom),
		cajun.Handle(gaugeRun, (*gauge).Run), cajun.Handle(gaugeLatest, (*gauge).Latest)))...)
	return w
}

var errServiceDown = errors.New("the reading cannot be checked")

func (w *gauges) failWith(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.failure = err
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
	w.wantRecordedAt("main", want...)
}

func (w *gauges) wantRecordedAt(key string, want ...int64) {
	w.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Equal(w.recorded[key], want) {
		w.Errorf("the gauge %s has recorded %v, want %v", key, w.recorded[key], want)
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

func sendAllFrom(key string) route {
	return func(w *gauges, _ *cajun.OneWay[*number], reading int64) {
		w.in(key, func(ctx context.Context, _ *cajun.Self) error {
			return cajun.SendAll(ctx, gaugePid.Record, wrapperspb.Int64(reading), cajun.Keys{"main"})
		})
	}
}

// onRoutes runs a test for each route of one sender. Unless all is true, it leaves out SendAll, which ignores the method.
func onRoutes(t *testing.T, all bool, test func(w *gauges, send route)) {
	routes := map[string]route{"client": fromClient, "other actor": fromActor("sensor"), "same actor": fromActor("main")}
	if all {
		routes["SendAll"] = sendAllFrom("sensor")
	}
	for name, send := range routes {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { test(startGauges(t), send) })
		})
	}
}

// outage makes a dead letter of the reading -1, and sends further readings behind it.
func (w *gauges) outage(send route, method *cajun.OneWay[*number], later ...int64) cajun.DeadLetter {
	w.Helper()
	w.failWith(errServiceDown)
	send(w, method, -1)
	w.Advance(2 * time.Minute)
	for _, reading := range later {
		send(w, method, reading)
	}
	w.Advance(3 * time.Minute)

	w.wantRecorded()
	letters := w.deadLetters()
	if len(letters) != 1 || letters[0].NextAttempt.IsZero() {
		w.Fatalf("the dead letters are %+v, want one that is retried", letters)
	}
	return letters[0]
}

func TestMessagesWaitForARetriedDeadLetter(t *testing.T) {
	onRoutes(t, true, func(w *gauges, send route) {
		w.outage(send, gaugeRecord, 1, -2, 3)
		listed, err := extend.Engine(w.Client()).Admin().ListDeadLetters(w.Context(), new(adminv1.ListDeadLettersRequest))
		if err != nil || !listed.GetDeadLetters()[0].GetBlocksSender() {
			w.Errorf("operators see %v, %v", listed, err)
		}

		w.failWith(nil)
		send(w, gaugeCorrect, 4)
		w.Advance(3 * time.Minute)
		w.wantRecorded(-1, 1, -2, 3, 4)
		if left := w.deadLetters(); len(left) > 0 {
			w.Errorf("dead letters are left: %+v", left)
		}
	})
}

func TestSendAllAndMessagesWaitForEachOther(t *testing.T) {
	for _, sender := range []string{"sensor", "main"} {
		for name, routes := range map[string][2]route{
			"SendAll fails": {sendAllFrom(sender), fromActor(sender)},
			"message fails": {fromActor(sender), sendAllFrom(sender)},
		} {
			t.Run(sender+"/"+name, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					w := startGauges(t)
					w.failWith(errServiceDown)
					routes[0](w, gaugeRecord, -1)
					routes[1](w, gaugeRecord, 2) // before it is a dead letter
					routes[0](w, gaugeRecord, 3)
					w.Advance(5 * time.Minute)
					routes[1](w, gaugeRecord, 4)
					routes[0](w, gaugeRecord, 5)
					w.Advance(5 * time.Minute)
					w.wantRecorded()

					w.failWith(nil)
					w.Advance(3 * time.Minute)
					w.wantRecorded(-1, 2, 3, 4, 5)
				})
			})
		}
	}
}

func TestSendAllLeavesOutOnlyTheBlockedReceiver(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		letter := w.outage(fromActor("sensor"), gaugeRecord)
		w.in("sensor", func(ctx context.Context, self *cajun.Self) error {
			sendErr := cajun.SendAll(ctx, gaugePid.Record, wrapperspb.Int64(2), cajun.Keys{"main", "spare"})
			return errors.Join(sendErr, gaugeRecord.Send(ctx, cajun.NewPid(self, gaugeKind, "spare"), wrapperspb.Int64(3)))
		})
		w.Advance(time.Minute)
		w.wantLatest("sensor", "spare", 2)

		w.Must(w.Client().Discard(w.Context(), letter))
		w.Advance(time.Minute)
		w.wantRecorded(2)
		w.wantRecordedAt("spare", 2, 3)
	})
}

// wantLatest checks the reading that a handler of one gauge gets from another one.
func (w *gauges) wantLatest(caller, key string, want int64) {
	w.Helper()
	w.in(caller, func(ctx context.Context, self *cajun.Self) error {
		got, err := gaugeLatest.Call(ctx, cajun.NewPid(self, gaugeKind, key), new(number))
		if err == nil && got.GetValue() != want {
			w.Errorf("the call has seen the reading %d, want %d", got.GetValue(), want)
		}
		return err
	})
}

func TestCallsAndOtherSendersPassADeadLetter(t *testing.T) {
	onRoutes(t, true, func(w *gauges, send route) {
		w.outage(send, gaugeRecord, 1, 2)
		w.wantLatest("sensor", "main", 0)

		// The actors of a shard share a window at the receiver, and each of the four shards sends more than that.
		var want []int64
		for reading := range int64(8 * guarantee.MaxOutstanding) {
			fromActor(fmt.Sprint("other", reading%32))(w, gaugeRecord, 10+reading)
			want = append(want, 10+reading)
			time.Sleep(100 * time.Millisecond)
		}
		w.wantRecorded(want...)
	})
}

func TestBlockedSenderLeavesRoom(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.outage(fromClient, gaugeRecord)
		var err error
		for sent := 0; err == nil && sent <= storedtask.MaxInbox; sent++ {
			err = gaugeRecord.Send(w.Context(), cajun.NewPid(w.Client(), gaugeKind, "main"), wrapperspb.Int64(1))
		}
		harness.WantError(t, err, "wait for the dead letter")

		fromActor("main")(w, gaugeRecord, 2)
		w.Advance(time.Second)
		w.wantRecorded(2)
	})
}

func TestOrderOfDeadLettersSurvivesCrashes(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 2)
		for node := range 3 {
			w.Crash(node)
			time.Sleep(30 * time.Second)
		}
		w.failWith(nil)
		send(w, gaugeSeldom, 3)
		w.Advance(time.Minute)
		w.wantRecorded()
		w.Advance(time.Hour)
		w.wantRecorded(-1, 2, 3)
	})
}

func TestLaterMessagesKeepTheDelayOfADeadLetter(t *testing.T) {
	onRoutes(t, false, func(w *gauges, send route) {
		w.outage(send, gaugeSeldom, 1, 2, 3)
		if got := w.attemptsOf(-1); got != 1 {
			w.Errorf("the message has got %d attempts within its delay", got)
		}
	})
}

func TestLongDelayListsAMessageAtOnce(t *testing.T) {
	onRoutes(t, true, func(w *gauges, send route) {
		w.failWith(cajun.RetryIn(errServiceDown, time.Hour))
		send(w, gaugeRecord, -1)
		send(w, gaugeRecord, 2)
		w.Advance(time.Second)
		letters := w.deadLetters()
		if len(letters) != 1 {
			w.Fatalf("the dead letters are %+v, want the one that blocks its sender", letters)
		}
		w.Must(w.Client().Discard(w.Context(), letters[0]))
		w.Advance(time.Second)
		w.wantRecorded(2)
	})
}

func TestEndsOfADeadLetter(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*gauges, cajun.DeadLetter)
		want []int64
	}{
		"Discard":   {func(w *gauges, l cajun.DeadLetter) { w.Must(w.Client().Discard(w.Context(), l)) }, []int64{1, 2}},
		"exhausted": {func(w *gauges, _ cajun.DeadLetter) { w.Advance(time.Hour) }, []int64{1, 2}},
		"Resend": {func(w *gauges, l cajun.DeadLetter) {
			w.Must(w.Client().Resend(w.Context(), l))
			w.Advance(time.Minute)
			w.wantRecorded() // it has failed again
			w.failWith(nil)
			w.Must(w.Client().Resend(w.Context(), l))
		}, []int64{-1, 1, 2}},
		"deletion": {func(w *gauges, l cajun.DeadLetter) {
			w.in(l.Key, func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
			w.Advance(time.Minute)
			w.wantRecorded() // it keeps the messages that are retried
			w.failWith(nil)
			w.Advance(time.Hour)
		}, []int64{-1, 1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, false, func(w *gauges, send route) {
				c.end(w, w.outage(send, gaugeSeldom, 1, 2))
				w.Advance(time.Second)
				w.wantRecorded(c.want...)
			})
		})
	}
}

func TestErrorsThatEndTheRetries(t *testing.T) {
	refusal := connect.NewError(connect.CodeFailedPrecondition, "the gauge is not calibrated")
	errs := []struct {
		err  error
		ends bool
	}{
		{cajun.Final(errServiceDown), true},
		{fmt.Errorf("checking: %w", refusal), true},
		{connect.NewError(connect.CodeInvalidArgument, "the reading is negative"), true},
		{cajun.Final(cajun.RetryIn(errServiceDown, time.Second)), true},
		{cajun.RetryIn(refusal, time.Second), false},
		{rpc.HandlerError(cajun.Final(errServiceDown)).Err(), false}, // of a called actor on the same node
		{connect.NewError(connect.CodeNotFound, "of another service").WithRemote(), false},
		{connect.NewError(connect.CodeUnavailable, "the service is down"), false},
		{connect.NewError(connect.CodeUnimplemented, "the next version has it"), false},
	}
	test := func(w *gauges, send route) {
		for i, c := range errs {
			reading := int64(i + 1)
			w.failWith(c.err)
			send(w, gaugeRecord, -reading)
			send(w, gaugeRecord, reading)
			w.Advance(5 * time.Second)
			hasEnded := w.attemptsOf(-reading) == 1 && w.attemptsOf(reading) == 1
			if hasEnded != c.ends {
				w.Errorf("%v: the message has %d attempts, and the next one %d", c.err, w.attemptsOf(-reading), w.attemptsOf(reading))
			}
			w.failWith(nil)
			w.Advance(time.Minute)
		}
		if letters := w.deadLetters(); len(letters) != 4 {
			w.Errorf("the dead letters are %+v, want one for each error that ends the retries", letters)
		}
	}
	onRoutes(t, true, test)
	t.Run("queue", func(t *testing.T) {
		harness.FakeTime(t, func(t *testing.T) { test(startGauges(t), throughQueue) })
	})
}

func TestJobsPassARetriedDeadLetter(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.outage(throughQueue, nil)
		throughQueue(w, nil, 1)
		fromClient(w, gaugeRecord, 2)
		w.Advance(time.Second)
		if w.attemptsOf(1) != 1 || w.attemptsOf(2) != 1 {
			w.Error("the dead letter of a job blocks its sender")
		}
	})
}

func TestRefusalOfAnInterceptorIsRetried(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var refusals atomic.Int32
		w := startGauges(t, cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				if req.(*number).GetValue() == 1 && refusals.Add(1) <= 3 {
					return nil, connect.NewError(connect.CodePermissionDenied, "not yet")
				}
				return next(ctx, call, req)
			}
		}))
		fromActor("sensor")(w, gaugeRecord, 1)
		w.Advance(time.Minute)
		w.wantRecorded(1)
	})
}

// sendReadings returns a handler that sends a reading to the gauge "main" many times.
func sendReadings(reading int64, times int) func(context.Context, *cajun.Self) error {
	return func(ctx context.Context, self *cajun.Self) error {
		for range times {
			if err := gaugeRecord.Send(ctx, cajun.NewPid(self, gaugeKind, "main"), wrapperspb.Int64(reading)); err != nil {
				return err
			}
		}
		return nil
	}
}

func TestBlockedSenderLeavesRoomInItsShard(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.outage(fromActor("sensor"), gaugeRecord)
		w.code = sendReadings(1, 60)
		var err error
		for sent := 0; err == nil && sent <= guarantee.MaxOpen; sent += 60 {
			_, err = gaugeRun.Call(w.Context(), cajun.NewPid(w.Client(), gaugeKind, "sensor"), new(number))
		}
		harness.WantError(t, err, "wait for the dead letter")

		neighbour := "n"
		for placement.ShardOf(neighbour, gaugeKind.Shards) != placement.ShardOf("sensor", gaugeKind.Shards) {
			neighbour += "n"
		}
		w.in(neighbour, sendReadings(2, 50))
		w.in(neighbour, sendReadings(2, 50))
		w.Advance(time.Minute)
		w.wantRecorded(slices.Repeat([]int64{2}, 100)...)
	})
}

func TestRefusedTicksMakeNoPileOfDeadLetters(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.failWith(connect.NewError(connect.CodeFailedPrecondition, "the gauge is not calibrated"))
		main := gaugePid{cajun.NewPid(w.Client(), gaugeKind, "main")}
		w.Must(cajun.Schedule(w.Context(), main.Record, wrapperspb.Int64(-1), cajun.Timer{Name: "periodic", Every: time.Second}))
		w.Must(cajun.Schedule(w.Context(), main.Record, wrapperspb.Int64(-2), cajun.Timer{Name: "once", After: time.Second}))
		w.Advance(time.Minute)
		if letters := w.deadLetters(); len(letters) != 1 || w.attemptsOf(-2) != 1 {
			w.Errorf("there are %d dead letters, want that of the one-shot timer", len(letters))
		}
	})
}

func TestTriggeredCallBlocksNoSender(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.failWith(errServiceDown)
		main := gaugePid{cajun.NewPid(w.Client(), gaugeKind, "main")}
		w.Must(cajun.Schedule(w.Context(), main.Record, wrapperspb.Int64(-1), cajun.Timer{Name: "later", After: time.Hour}))
		w.Must(cajun.TimerOf(main, "later").Trigger(w.Context()))
		w.Advance(3 * time.Minute)
		listed, err := extend.Engine(w.Client()).Admin().ListDeadLetters(w.Context(), new(adminv1.ListDeadLettersRequest))
		if err != nil || listed.GetDeadLetters()[0].GetBlocksSender() {
			w.Errorf("operators see %v, %v", listed, err)
		}
	})
}

func TestResentJobPassesADeadLetter(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startGauges(t)
		w.failWith(cajun.Final(errServiceDown))
		throughQueue(w, nil, -5)
		w.Advance(time.Second)
		job := w.deadLetters()[0]

		w.failWith(cajun.RetryIn(errServiceDown, time.Hour))
		fromClient(w, gaugeRecord, -1)
		w.Advance(time.Second)
		w.failWith(nil)
		w.Must(w.Client().Resend(w.Context(), job))
		throughQueue(w, nil, 2)
		w.Advance(time.Minute)
		if w.attemptsOf(-5) != 2 || w.attemptsOf(2) != 1 {
			w.Error("a job waits for the dead letter of a message")
		}
	})
}
