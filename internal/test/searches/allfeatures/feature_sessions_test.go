package allfeatures

import (
	"context"
	"math/rand/v2"
	"sync"

	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/engine"
)

const clientsRejoin promise = "operations: a client node that has lost its session joins again, and its calls work"

// Sessions lets the client node lose its session in the middle of its calls, transactions and watches. At least half of the clients use
// that node. The checks of the other features cover deduplication, order and watches, because they take it for the same sender.
func (catalog) Sessions() feature {
	return feature{25, []promise{clientsRejoin}, func(w *history, r *rand.Rand) {
		others := w.disturb
		w.disturb = func(ctx context.Context) {
			var beside sync.WaitGroup
			defer beside.Wait()
			if others != nil {
				beside.Go(func() { others(ctx) })
			}

			for range 8 {
				if !sleep.For(ctx, faults.UpTo(r, 30*w.commit, 200*w.commit)) {
					return
				}
				w.endClientSession(ctx)
			}
		}
		w.repairs = append(w.repairs, w.probeClientNode)
	}}
}

// endClientSession revokes the lease of the client node, as its expiry would.
func (w *history) endClientSession(ctx context.Context) {
	node := w.cluster.Client()
	self := engine.PartsOf(extend.Engine(node)).Members().Find(node.ID())
	if self == nil || w.metadata.Revoke(ctx, self.Lease) != nil {
		return // it has not joined again yet
	}

	w.locked(func() {
		w.note("FAULT the client node loses its session", self.Session)
		w.numbers["lost sessions of the client node"]++
	})
}

// probeClientNode makes a call through the client node after the faults.
func (w *history) probeClientNode(ctx context.Context) {
	c := w.newClient(-2)
	c.machine = -1
	q := &request{way: wayDo, to: c.cell(), plan: c.planOf()}
	err := call(ctx, c, q)
	w.locked(func() { w.expect(clientsRejoin, err == nil, "%v", q) })
}
