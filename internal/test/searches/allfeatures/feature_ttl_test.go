package allfeatures

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	ttlWaits   promise = "data: the ttl deletes no actor early"
	ttlDeletes promise = "data: the ttl deletes an unused actor"
)

// TTL gives the cells a ttl. The clients take a break, and come back while the cells expire.
func (catalog) TTL() feature {
	return feature{15, []promise{ttlWaits, ttlDeletes}, func(w *history, r *rand.Rand) {
		w.ttl = time.Minute
		latest := w.ttl + w.ttl/8 + 20*time.Second
		w.kinds = append(w.kinds, func(k *cajun.Kind) {
			if k.Name == promisesv1cajun.CellKind {
				k.TTL = w.ttl
			}
		})
		rest := w.ttl + faults.UpTo(r, latest-w.ttl)
		w.breaks = append(w.breaks, func(*client) { time.Sleep(rest) })
		w.waits = append(w.waits, func(context.Context) { time.Sleep(latest + 5*time.Second) })
		w.checks = append(w.checks, func() {
			for _, key := range w.cells {
				w.expect(ttlDeletes, w.store.states[key].GetLast() == 0, "%s still has {%v}", key, w.store.states[key])
				for _, r := range w.store.changes[key] {
					if r.deletes || !w.store.endsLife(r) {
						continue
					}
					end := w.store.emptied[r]
					if end == 0 { // one commit has the deletion and the next change
						end = w.store.next(r).id
					}
					w.expect(ttlWaits, w.timeOf(end)-w.timeOf(r.id) >= w.ttl, "%v is deleted at %v", r, end)
				}
			}
		})
	}}
}
