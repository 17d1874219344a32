package allfeatures

import (
	"context"
	"math/rand/v2"

	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const foreignIsRefused promise = "guarantees: a request with a foreign context fails, and has no effect"

// Contexts lets handlers call through a client with a context that is not their own.
func (catalog) Contexts() feature {
	return feature{30, []promise{foreignIsRefused}, func(w *history, _ *rand.Rand) {
		w.addStep(1, func(draft) *step {
			return &step{text: "call with a foreign context", do: func(_ context.Context, r *run) error {
				_, err := promisesv1cajun.NewCellPid(w.cluster.Client(), "foreign").Do(context.Background(), new(promisesv1.Request))
				w.locked(func() { w.expect(foreignIsRefused, says(err, "another context than its own"), "%v gets %v", r, err) })
				return nil
			}}
		})
	}}
}
