package allfeatures

import (
	"cmp"
	"context"
	"math/rand/v2"
)

// Goroutines lets handlers make two calls at the same time.
func (catalog) Goroutines() feature {
	return feature{40, nil, func(w *history, _ *rand.Rand) {
		w.addStep(1, func(d draft) *step {
			a := drawCall(d)
			b := drawCall(d)
			if a == nil || b == nil {
				return nil
			}
			return &step{text: a.text + " beside " + b.text, do: func(ctx context.Context, r *run) error {
				other := make(chan error)
				go func() { other <- b.do(ctx, r) }()
				err := a.do(ctx, r)
				return cmp.Or(err, <-other)
			}}
		})
	}}
}
