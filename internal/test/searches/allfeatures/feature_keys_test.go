package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	keysRunOnce    promise = "delivery: the calls with one idempotency key have one effect and one reply"
	keysHaveEffect promise = "delivery: the reply for an idempotency key is that of a stored run"
)

// Keys lets clients and handlers repeat each other's calls with idempotency keys, and gives keys to messages.
func (catalog) Keys() feature {
	return feature{55, []promise{keysRunOnce, keysHaveEffect}, func(w *history, r *rand.Rand) {
		// Some calls in a row get the same key, so that a repeat often meets the commit of the first call.
		var uses atomic.Uint64
		repeats := 2 + r.Uint64N(3)
		var models sync.Map
		next := func() request {
			number := uses.Add(1) / repeats
			model, _ := models.LoadOrStore(number, w.keyedCall(number))
			return model.(request)
		}
		w.addStep(3, func(d draft) *step {
			if d.reads || d.isPreview || d.isKeyed || d.depth <= 0 {
				return nil
			}
			model := sync.OnceValue(next)
			return &step{text: "call with a key", do: func(ctx context.Context, r *run) error { return callStep(model()).do(ctx, r) }}
		})
		w.addOperation(1, func(ctx context.Context, c *client) {
			q := next()
			_ = call(ctx, c, &q)
		})
		w.addOperation(1, repeatCall)
		w.addOperation(1, repeatMessage)
		w.addOperation(1, repeatAtOnce)
		w.checks = append(w.checks, w.checkKeys)
	}}
}

// repeatCall repeats a call whose handler may fail. In between, the node looks for expired keys.
func repeatCall(ctx context.Context, c *client) {
	to := c.target()
	model := request{way: wayDo, to: to, plan: c.called(to).plan(), key: fmt.Sprint("key ", c.Uint64())}
	for _, q := range []request{model, model} {
		_ = call(ctx, c, &q)
		if c.machine >= 0 {
			engine.PartsOf(extend.Engine(c.node())).Actors().PruneKeys(ctx)
		}
	}
}

func repeatMessage(ctx context.Context, c *client) {
	to := c.cell()
	q := &request{way: wayTell, to: to, plan: c.sent(to).plan(), key: fmt.Sprint("key ", c.Uint64())}
	_ = send(ctx, c, q, func(p promisesv1cajun.CellPid, ctx context.Context, m *promisesv1.Request) error {
		if err := p.Tell(cajun.WithIdempotencyKey(ctx, q.key), m); err != nil {
			return err
		}
		_ = p.Tell(cajun.WithIdempotencyKey(ctx, q.key), m) // it must have no effect
		return nil
	})
}

// repeatAtOnce lets the handlers of several cells make the same call, among their other steps.
func repeatAtOnce(ctx context.Context, c *client) {
	keyed := callStep(c.w.keyedCall(c.Uint64()))
	var calls sync.WaitGroup
	defer calls.Wait()
	for _, i := range c.Perm(len(c.w.cells))[:3] {
		d := c.called(c.w.cells[i])
		d.depth = 0
		q := &request{way: wayDo, to: d.actor, plan: d.plan(keyed)}
		calls.Go(func() { _ = call(ctx, c, q) })
		time.Sleep(c.someTime(1) / 2)
	}
}

// keyedCall returns the call that has the key with this number.
func (w *history) keyedCall(number uint64) request {
	d := draft{Rand: rand.New(rand.NewPCG(w.seed, 1000+number)), w: w, depth: 2, isSure: true, isKeyed: true}
	to := d.cell()
	if len(w.desks) > 0 && d.IntN(2) == 0 {
		to = faults.Pick(d.Rand, w.desks...)
	}
	d = d.called(to)
	return request{way: wayDo, to: to, plan: d.plan(drawCall(d)), key: fmt.Sprint("key ", number)}
}

func (w *history) checkKeys() {
	first := map[string]*run{}
	for _, q := range w.requests {
		if q.key == "" {
			continue
		}
		results := slices.DeleteFunc(slices.Clone(q.runs), func(r *run) bool { return r.transaction == nil })
		if q.reply != nil && (q.from == nil || q.from.transaction != nil) {
			results = append(results, q.reply)
			for _, r := range q.reply.tree(false) {
				if q.err == nil && r.isMarked && q.isReplay() {
					w.expect(keysHaveEffect, r.stored != 0, "%v depends on %v", q, r)
				}
			}
		}
		for _, r := range results {
			first[q.key] = cmp.Or(first[q.key], r)
			w.expect(keysRunOnce, first[q.key] == r, "%v has the result of %v, and another call that of %v", q, r, first[q.key])
		}
	}
}
