package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync/atomic"
)

// Chance lets a handler make another call when it runs again, because handlers need not be deterministic.
func (catalog) Chance() feature {
	return feature{40, nil, func(w *history, _ *rand.Rand) {
		w.addStep(2, func(d draft) *step {
			choices := []*step{drawCall(d), drawCall(d)}
			if d.reads || slices.Contains(choices, nil) {
				return nil
			}
			var runs atomic.Int64
			return &step{text: choices[0].text + " or " + choices[1].text, do: func(ctx context.Context, r *run) error {
				return choices[runs.Add(1)%2].do(ctx, r)
			}}
		})
	}}
}
