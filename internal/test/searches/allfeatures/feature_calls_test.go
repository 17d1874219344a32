package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	wayDo  way = "Do"
	wayGet way = "Get"

	callsSucceed  promise = "delivery: without faults, a call ends in time, and fails only for a reason of the program"
	outcomesHold  promise = "delivery: a call that was not executed, not committed or answered with an error stores nothing"
	actorsRecover promise = "delivery: each actor answers after the faults"
	repliesAreOwn promise = "delivery: a call gets the reply of its own handler"
)

// The calls with one idempotency key need equal requests, so a header has their numbers.
const (
	inHeader     = -1
	numberHeader = "number"
)

// Calls lets clients and handlers call actors.
func (catalog) Calls() feature {
	return feature{100, []promise{callsSucceed, outcomesHold, actorsRecover, repliesAreOwn}, func(w *history, _ *rand.Rand) {
		w.addStep(8, drawCall)
		w.addStep(2, func(d draft) *step {
			pause := d.someTime(faults.Pick(d.Rand, 1, 1, 5))
			return &step{text: "sleep", do: func(context.Context, *run) error { time.Sleep(pause); return nil }}
		})
		w.addOperation(8, func(ctx context.Context, c *client) {
			q := c.request(c.target())
			_ = call(ctx, c, &q)
		})
		w.addOperation(1, crowd)
		w.repairs = append(w.repairs, w.probe)
		w.checks = append(w.checks, w.checkCalls)
	}}
}

func (a *actor) Do(ctx context.Context, m *promisesv1.Request) (*promisesv1.Reply, error) {
	if m.GetNumber() == inHeader {
		c, _ := cajun.CallFrom(ctx)
		m.Number = numberAfter(c.Header(numberHeader), "")
	}
	r, err := a.handle(ctx, m)
	return &promisesv1.Reply{Run: int64(r.id)}, err
}

func (a *actor) Get(ctx context.Context, m *promisesv1.Request) (*promisesv1.Reply, error) {
	return a.Do(ctx, m)
}

// request draws a call of an actor. Each use needs a copy.
func (d draft) request(to string) request {
	if d = d.called(to); d.reads || (isCell(to) && d.IntN(4) == 0) {
		d.reads = true
		return request{way: wayGet, to: to, plan: d.plan()}
	}
	return request{way: wayDo, to: to, plan: d.plan()}
}

// callee returns an actor that the plan can call, or false.
func (d draft) callee() (string, bool) {
	to := d.target()
	return to, d.depth > 0 && !slices.Contains(d.chain, to)
}

func drawCall(d draft) *step {
	if to, ok := d.callee(); ok {
		return callStep(d.request(to))
	}
	return nil
}

func callStep(model request) *step {
	return &step{text: fmt.Sprint(model.way, " ", model.to), do: func(ctx context.Context, r *run) error {
		q := model
		return passOn(call(ctx, r, &q))
	}}
}

// call makes a call, and records it.
func call(ctx context.Context, from agent, q *request) error {
	w, caller := from.sign(q)
	m := w.begin(q)
	method := promisesv1cajun.NewCellPid(caller, q.to).Do
	if isRoom(q.to) {
		ctx, method = roomMethod(ctx, promisesv1cajun.NewRoomPid(caller, q.to), q, m)
	} else if q.way == wayGet {
		m.Number, method = 0, promisesv1cajun.NewCellPid(caller, q.to).Get
	} else if !isCell(q.to) {
		method = w.desk(q.from, caller, q.to).Do
	}
	if q.key != "" {
		ctx = cajun.WithHeader(cajun.WithIdempotencyKey(ctx, q.key), numberHeader, fmt.Sprint(q.began))
		m.Number = inHeader
	}
	reply, err := method(ctx, m)
	return w.end(q, reply, err)
}

// crowd makes several calls at once that take the same path, as the users of one method do.
func crowd(ctx context.Context, c *client) {
	root := c.called(c.target())
	root.depth = 2
	second, ok := root.callee()
	if !ok {
		return
	}
	root.partner = faults.Pick(c.Rand, c.w.cells...)
	var calls sync.WaitGroup
	defer calls.Wait()
	for range 2 + c.IntN(6) {
		q := &request{way: wayDo, to: root.actor, plan: root.planOf(callStep(root.request(second)))}
		calls.Go(func() { _ = call(ctx, c, q) })
	}
}

// probe calls each actor, to find locks that have stayed.
func (w *history) probe(ctx context.Context) {
	c := w.newClient(-1)
	for _, key := range slices.Concat(w.cells, w.desks) {
		q := &request{way: wayDo, to: key, plan: c.planOf()}
		err := call(ctx, c, q)
		w.locked(func() { w.expect(actorsRecover, err == nil, "%v", q) })
	}
}

func (w *history) checkCalls() {
	for _, q := range w.requests {
		if q.reply != nil && q.key == "" {
			w.expect(repliesAreOwn, !q.isReplay() && q.reply.plan == q.plan, "%v has got %v", q, q.reply)
		}
		if q.ended == 0 || (q.from != nil && q.from.transaction == nil) {
			continue
		}
		if w.isCalm() {
			w.expect(callsSucceed, q.err == nil || w.hasReason(q), "%v", q)
		}
		if q.from == nil && q.err != nil && cajun.OutcomeOf(q.err) != guarantee.MaybeExecuted {
			w.expect(outcomesHold, !slices.ContainsFunc(q.runs, func(r *run) bool { return r.transaction != nil }), "%v is stored", q)
		}
	}
}

// hasReason reports whether the program explains the error of a request.
func (w *history) hasReason(q *request) bool {
	// Shared plans do not know their callers, so they may call one of them.
	return q.hasTimeout || (q.from != nil && q.from.isHurried) || says(q.err, "would wait for itself") ||
		slices.ContainsFunc(w.reasons, func(explains func(*request) bool) bool { return explains(q) })
}

func says(err error, text string) bool { return err != nil && strings.Contains(err.Error(), text) }
