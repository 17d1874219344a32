package allfeatures

import (
	"math/rand/v2"
	"slices"

	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/state"
)

const readsStoreNothing promise = "fields: a read or a failed call creates no actor for constant default values"

// Defaults lets the constructor change the state. In half of the histories, it also keeps a pointer into it.
func (catalog) Defaults() feature {
	return feature{55, []promise{readsStoreNothing}, func(w *history, r *rand.Rand) {
		keepsPointer := r.IntN(2) == 0
		w.constructors = append(w.constructors, func(a *actor) {
			if a.state != nil && a.state.Defaults == nil {
				a.state.Defaults = &promisesv1.Defaults{Currency: "EUR"}
			}
			if keepsPointer {
				a.defaults = a.state.GetDefaults()
			}
		})
		hasOnlyDefaults := map[string]bool{}
		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) {
			key := c.Actor.Key
			s := w.store.states[c.Actor.Key]
			if s != nil && s.GetLast() == 0 && !hasOnlyDefaults[key] && !w.mayStartProcess(key) {
				w.expect(readsStoreNothing, s.GetDefaults() == nil, "commit %v stores %s after %v", now, key, w.latestOf(key))
			}
			hasOnlyDefaults[key] = s.GetLast() == 0 && s.GetDefaults() != nil
		})
	}}
}

// mayStartProcess reports whether the start of a process is on its way to a cell. That is a turn with an effect, but without a run.
func (w *history) mayStartProcess(key string) bool {
	return w.onceCells[key] || (w.ledger != nil && w.ledger.MayStart(key)) || slices.ContainsFunc(w.requests, func(q *request) bool {
		return q.to == key && (q.way == wayFlow || q.way == wayJob) && q.effect() == nil
	})
}

func (w *history) latestOf(key string) *run {
	for _, r := range slices.Backward(w.runs) {
		if r.key == key {
			return r
		}
	}
	return nil
}
