package allfeatures

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
)

// mostCrashes is the number of crashes that make no dead letter.
const mostCrashes = 3

// Faults adds faults of stores, links and nodes. Each history has some of their kinds. Those of the store and of the link can
// accompany the others.
func (catalog) Faults() feature {
	return feature{50, nil, func(w *history, r *rand.Rand) {
		kinds := []faults.Kind{faults.Store, faults.Pick(r, faults.All()...), faults.Pick(r, faults.All()...)}[r.IntN(2):]
		if r.IntN(4) == 0 {
			kinds = faults.All()
		}
		w.disturb = func(ctx context.Context) {
			in := &faults.Injector{Cluster: w.cluster, Nodes: w.nodes, Stores: w.stores, Delay: w.delay}
			for i := 0; i < 12 && sleep.For(ctx, faults.UpTo(r, 30*w.commit, 200*w.commit)); i++ {
				f := in.Draw(r, kinds...)
				if f.Kind == faults.Store && r.IntN(5) == 0 {
					f.Trouble = faults.Storm()
				}
				end := func() {}
				if beside := in.Draw(r, faults.Store, faults.Link); beside.Kind != f.Kind && r.IntN(4) == 0 {
					beside.Lasts = f.Lasts
					w.admit(beside)
					end = in.Begin(beside)
				}
				if w.admit(f) {
					_ = in.Cause(f) // a drain may be too short
				}
				end()
			}
			for range 10 { // a node needs time to notice that it has lost its lease
				time.Sleep(time.Second)
				in.Revive()
			}
			w.locked(func() { w.numbers["histories with faults"]++ })
		}
	}}
}

// admit records a fault, and what the checks must allow because of it. It returns false if the history cannot have it.
func (w *history) admit(f faults.Fault) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	isCut := f.Kind == faults.Partition || f.Kind == faults.Lose
	isStorm := f.Kind == faults.Store && f.Trouble.Metadata > 0
	mayCrash := f.Kind == faults.Kill || f.Kind == faults.Pause || isStorm
	if (isCut && w.nodes == 1) || (mayCrash && w.crashes == mostCrashes) {
		return false
	}
	if mayCrash {
		w.crashes++
	}
	w.mayBeStale = w.mayBeStale || isCut || isStorm || f.Kind == faults.Pause
	w.note("FAULT", f)
	w.numbers["faults"]++
	w.numbers["faults: "+string(f.Kind)]++
	return true
}
