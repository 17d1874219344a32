package allfeatures

import (
	"context"
	"errors"
	"math/rand/v2"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	wayWork way = "Work"
	wayLine way = "Line"

	elementsInOrder promise = "queues: the elements of one sender keep their order"
	strictOrder     promise = "queues: with strict_order, no element passes another one"
	queuesEmpty     promise = "queues: a queue is empty after its work"
)

// Queues adds a queue without rules, and a short one with strict_order.
func (catalog) Queues() feature {
	return feature{50, []promise{elementsInOrder, strictOrder, queuesEmpty}, func(w *history, _ *rand.Rand) {
		w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
			return drawMessage(d.sent(d.cell()), wayWork, promisesv1cajun.CellPid.Work)
		})
		w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
			return drawMessage(d.sent(d.cell()), wayLine, promisesv1cajun.CellPid.Line)
		})
		w.reasons = append(w.reasons, func(q *request) bool { return q.way == wayLine && errors.Is(q.err, cajun.ErrTooManyMessages) })
		w.repairs = append(w.repairs, w.inspectQueues)
		w.checks = append(w.checks, func() {
			for a, b := range w.pairs() {
				if a.way == wayLine && b.way == wayLine {
					w.expectOrder(strictOrder, a, b)
				} else if a.way == wayWork && b.way == wayWork && !w.mayBePassed(a) {
					w.expectOrder(elementsInOrder, a, b)
				}
			}
		})
	}}
}

func (a *actor) Work(ctx context.Context, m *promisesv1.Request) error { return a.work(ctx, m) }
func (a *actor) Line(ctx context.Context, m *promisesv1.Request) error { return a.work(ctx, m) }

func (w *history) inspectQueues(ctx context.Context) {
	for _, key := range w.cells {
		pid := promisesv1cajun.NewCellPid(w.cluster.Client(), key)
		for _, queue := range []cajun.Queue{cajun.QueueOf(pid.Work), cajun.QueueOf(pid.Line)} {
			status, err := queue.Status(ctx)
			w.locked(func() { w.expect(queuesEmpty, err == nil && status.Length == 0, "%s has %+v, %v", key, status, err) })
		}
	}
}
