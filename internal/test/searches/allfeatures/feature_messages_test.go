package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	wayTell way = "Tell"
	wayHint way = "Hint"

	messagesInOrder  promise = "messages: those of one sender to one actor keep their order"
	actorsCallLater  promise = "messages: a call of an actor does not pass the messages of its earlier transactions"
	clientsCallLater promise = "messages: a call of a client does not pass its earlier messages"
	hintsInOrder     promise = "messages: a one-way call at AT_MOST_ONCE keeps its place"
)

// Messages adds one-way calls, and checks their order.
func (catalog) Messages() feature {
	return feature{85, []promise{messagesInOrder, actorsCallLater, clientsCallLater, hintsInOrder}, func(w *history, _ *rand.Rand) {
		w.addWork(4, func(d draft) (string, func(context.Context, agent) error) {
			return drawMessage(d.sent(d.target()), wayTell, promisesv1cajun.CellPid.Tell)
		})
		w.addOperation(1, func(ctx context.Context, c *client) {
			d := c.sent(c.cell())
			d.isSure = true
			q := &request{way: wayHint, to: d.actor, plan: d.plan()}
			q.mayLack = func() bool { return true }
			_ = send(ctx, c, q, promisesv1cajun.CellPid.Hint)
		})
		w.checks = append(w.checks, w.checkMessages)
	}}
}

func (a *actor) Tell(ctx context.Context, m *promisesv1.Request) error { return a.work(ctx, m) }
func (a *actor) Hint(ctx context.Context, m *promisesv1.Request) error { return a.work(ctx, m) }

// drawMessage draws a message to the actor of a draft, for addWork.
func drawMessage(d draft, by way, method oneWay) (string, func(context.Context, agent) error) {
	p := d.plan()
	return fmt.Sprint(by, " ", d.actor), func(ctx context.Context, from agent) error {
		return send(ctx, from, &request{way: by, to: d.actor, plan: p}, method)
	}
}

func (w *history) checkMessages() {
	for a, b := range w.pairs() {
		isCall := b.way == wayDo || b.way == wayGet
		switch {
		case isCall && a.from == nil && b.findsOwnLock(), b.way != wayTell && w.mayBeHeld(a, b):
		case a.way == wayTell && b.way == wayTell:
			w.expectOrder(messagesInOrder, a, b)
		case a.way == wayHint && (isCall || b.way == wayHint) && w.isCalm() && !w.has["overload"]:
			w.expectOrder(hintsInOrder, a, b)
		case a.way != wayTell || !isCall || w.isBehindFailure(a):
		case a.from == nil:
			w.expectOrder(clientsCallLater, a, b)
		case a.from.transaction != b.from.transaction && !w.mayWaitForCaller(b):
			w.expectOrder(actorsCallLater, a, b)
		}
	}
}

// mayWaitForCaller reports whether a call may be in a deadlock with the messages before it, which no other run can end. That needs a
// caller that handles a message of an actor, or a hook that waits meanwhile.
func (w *history) mayWaitForCaller(q *request) bool {
	if origin := q.from.transaction.request; origin.isWork && origin.from != nil {
		return true
	}
	return slices.ContainsFunc(w.runs, func(r *run) bool { return r.isHook && r.id < q.ended && r.ended > q.began })
}

// findsOwnLock reports whether the transaction of a call has reached its actor before. That may have been through another sender, which
// follows other messages. No message can run between the two.
func (q *request) findsOwnLock() bool {
	return q.from != nil && slices.ContainsFunc(q.from.w.requests, func(earlier *request) bool {
		if earlier.to != q.to || !earlier.isJoined() || earlier.began > q.ended || earlier.began < q.from.id || earlier.from == q.from {
			return false
		}
		return earlier.from.origin() == q.from.request || slices.Contains(q.from.tree(true), earlier.from)
	})
}
