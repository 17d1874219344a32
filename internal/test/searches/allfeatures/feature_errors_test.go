package allfeatures

import (
	"context"
	"math/rand/v2"

	"connectrpc.com/connect/v2"
)

const failurePrefix = "planned failure of run "

// Errors lets handlers fail and panic after their other steps.
func (catalog) Errors() feature {
	return feature{75, nil, func(w *history, r *rand.Rand) {
		hasPanics := r.IntN(2) == 0
		w.addStep(1, func(d draft) *step {
			if d.isSure || d.reads {
				return nil
			}
			return failStep(d.failures(), hasPanics && d.actor != "" && d.IntN(3) == 0)
		})
		w.reasons = append(w.reasons, func(q *request) bool { return failedRun(q.err) != 0 || (hasPanics && says(q.err, "panicked")) })
	}}
}

func failStep(fails func() bool, panics bool) *step {
	return &step{text: "fail", rank: 2, do: func(_ context.Context, r *run) error {
		if !fails() {
			return nil
		}
		if panics {
			panic("planned")
		}
		return connect.Errorf(connect.CodeDataLoss, "%s%d", failurePrefix, r.id)
	}}
}

// failedRun returns the run that has returned an error on purpose, or 0.
func failedRun(err error) int64 {
	if connect.CodeOf(err) != connect.CodeDataLoss {
		return 0
	}
	return numberAfter(err.Error(), failurePrefix)
}

// Timeouts lets handlers give up calls, and go on.
func (catalog) Timeouts() feature {
	return feature{30, nil, func(w *history, _ *rand.Rand) {
		w.addStep(1, func(d draft) *step {
			to, ok := d.callee()
			if !ok || d.reads {
				return nil
			}
			model := d.request(to)
			limit := d.someTime(4)
			model.hasTimeout = true
			inner := callStep(model)
			return &step{text: "hurried " + inner.text, do: func(ctx context.Context, r *run) error {
				ctx, cancel := context.WithTimeout(ctx, limit)
				defer cancel()
				_ = inner.do(ctx, r)
				return nil
			}}
		})
	}}
}
