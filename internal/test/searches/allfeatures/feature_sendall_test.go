package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	waySendAll way = "SendAll"
	// waySendAllLine adds an element to the queue Line of each receiver.
	waySendAllLine way = "SendAll to Line"

	onlyReceivers  promise = "messages: SendAll reaches only its receivers"
	sendAllInOrder promise = "messages: those of SendAll and ordinary ones keep their order"
)

// SendAll adds messages to many cells, by their keys or by the rows of members.
func (catalog) SendAll() feature {
	return feature{50, []promise{onlyReceivers, sendAllInOrder}, func(w *history, _ *rand.Rand) {
		// strangers has a function for each part, which reports whether its cell must not get the message.
		strangers := map[*request]func() bool{}
		w.addStep(2, func(d draft) *step { return drawSendAll(d, strangers) })
		w.checks = append(w.checks, w.checkSendAllOrder, func() {
			for q, isStranger := range strangers {
				if q.isAccepted() && isStranger() {
					w.expect(onlyReceivers, q.effect() == nil, "%v has no such receiver", q)
				}
			}
		})
	}}
}

func drawSendAll(d draft, strangers map[*request]func() bool) *step {
	if !d.sends() {
		return nil
	}
	w := d.w
	inner := d.sent(d.cell())
	if isCell(d.actor) && d.IntN(2) == 0 { // groups often contain their sender
		inner = d.sent(d.actor)
	}
	// Each receiver runs the plan, so its messages would multiply. It makes at most one call.
	inner.depth = 1
	first := drawCall(inner)
	inner.depth = 0
	p := inner.plan(first)
	chosen := cajun.Keys{inner.actor, d.cell(), d.cell()}
	byRows := w.has["rows"] && isCell(d.actor) && d.IntN(2) == 0
	by := waySendAll
	method := promisesv1cajun.CellPid.Tell
	if w.has["queues"] && d.IntN(3) == 0 {
		by = waySendAllLine
		method = promisesv1cajun.CellPid.Line
	}
	return &step{text: string(by), do: func(ctx context.Context, r *run) error {
		keys := chosen
		to := cajun.Receivers(chosen)
		if byRows {
			keys = slices.Clone(r.actor.state.GetMembers())
			to = r.actor.rows.Members
		}
		all := &request{way: by, to: fmt.Sprint(keys, " by rows: ", byRows), plan: p, parts: map[string]*request{}}
		for _, key := range w.cells {
			isOpen := func() bool { return byRows && w.changesMemberAfter(r, key) }
			q := &request{way: by, to: key, plan: p, from: r, isWork: true}
			q.mayLack, all.parts[key] = func() bool { return !slices.Contains(keys, key) || isOpen() }, q
			w.locked(func() { strangers[q] = func() bool { return !slices.Contains(keys, key) && !isOpen() } })
		}
		err := submit(ctx, r, all, func(_ cajun.Caller, m *promisesv1.Request) error { return cajun.SendAll(ctx, method, m, to) })
		w.locked(func() {
			for _, key := range w.cells {
				q := all.parts[key]
				q.began, q.ended, q.err, w.requests = all.began, all.ended, err, append(w.requests, q)
			}
		})
		return passOn(err)
	}}
}

// changesMemberAfter reports whether a later transaction has added or deleted a member, which then gets the message once or not at all.
func (w *history) changesMemberAfter(sender *run, key string) bool {
	return slices.ContainsFunc(w.store.since(sender.key, sender.id), func(r *run) bool {
		return r.origin() != sender.origin() && slices.ContainsFunc(r.plan.steps, func(s *step) bool { return s.text == toggleText(key) })
	})
}

func (w *history) checkSendAllOrder() {
	for a, b := range w.pairs() {
		switch [2]way{a.way, b.way} {
		case [2]way{waySendAll, waySendAll}, [2]way{waySendAll, wayTell}, [2]way{wayTell, waySendAll}, [2]way{waySendAllLine, waySendAllLine}:
			w.expectOrder(sendAllInOrder, a, b)
		case [2]way{waySendAllLine, wayLine}, [2]way{wayLine, waySendAllLine}:
			if !w.isBehindFailure(a) {
				w.expectOrder(sendAllInOrder, a, b)
			}
		}
	}
}
