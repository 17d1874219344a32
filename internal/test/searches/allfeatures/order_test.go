package allfeatures

import (
	"iter"
	"slices"
	"time"
)

// This file has what the features need to check the order of their work.

// sender returns the actor that has made a request, or the session of the client's node.
func (q *request) sender() string {
	if q.from == nil {
		return q.session
	}
	if q.from.actor == nil {
		return q.from.request.session
	}
	return q.from.key
}

// handler returns the run of a request that counts, or nil.
func (q *request) handler() *run {
	if q.isWork {
		return q.effect()
	}
	if q.isReplay() {
		return nil
	}
	return q.reply
}

// pairs returns all work with each later request of its sender to the same actor, if both have run and count.
func (w *history) pairs() iter.Seq2[*request, *request] {
	return func(yield func(a, b *request) bool) {
		earlier := map[[2]string][]*request{}
		for _, b := range w.requests {
			if b.handler() == nil || (b.from != nil && b.from.transaction == nil) || (!b.isWork && w.mayBeStale && b.reply.stored == 0) {
				continue
			}
			pair := [2]string{b.sender(), b.to}
			began := b.began
			if b.from != nil && b.from.actor == nil { // a transaction has no order with what other clients of its node send meanwhile
				began = b.from.request.began
			}
			for _, a := range earlier[pair] {
				if a.ended < began && !yield(a, b) {
					return
				}
			}
			if b.isWork && b.err == nil {
				earlier[pair] = append(earlier[pair], b)
			}
		}
	}
}

func (w *history) expectOrder(p promise, a, b *request) {
	w.expect(p, a.handler().id < b.handler().id, "%v\nhas passed %v,\nwhose effect is at %v", b, a, a.handler().id)
}

// mayBePassed reports whether a job may have failed so often or for so long that later ones go on.
func (w *history) mayBePassed(q *request) bool {
	failures := q.failures + w.crashes
	return failures >= 10 || (failures > 0 && w.timeOf(q.effect().id)-w.timeOf(q.began) >= time.Minute)
}

// isBehindFailure reports whether work has failed, or may have waited behind work of its sender that has. Calls and other sorts of work
// pass it then. From the second one, a crash counts as a failure.
func (w *history) isBehindFailure(q *request) bool {
	return w.crashes > 1 || slices.ContainsFunc(w.requests, func(failed *request) bool {
		if failed.failures == 0 || !failed.isWork || failed.began > q.ended || failed.sender() != q.sender() {
			return false
		}
		if failed.to != q.to && !w.hasSendAllBetween(failed, q) {
			return false
		}
		// The sender learns of the success a little later.
		r := failed.effect()
		return r == nil || !w.isCalm() || w.timeOf(r.stored)+20*w.commit > w.timeOf(q.began)
	})
}

// hasSendAllBetween reports whether a SendAll of their sender waits for one request at its receiver, and the other one for that SendAll.
func (w *history) hasSendAllBetween(first, last *request) bool {
	return slices.ContainsFunc(w.requests, func(q *request) bool {
		isSendAll := q.way == waySendAll || q.way == waySendAllLine
		return isSendAll && q.to == first.to && q.sender() == first.sender() && q.began > first.began && q.began < last.began
	})
}
